package org.calx.contracts.value;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.calx.contracts.wasm.Execution;
import org.calx.contracts.wasm.PayoffModule;
import org.calx.model.PayoffTerms;

/** Prices a payoff by running its module on simulated fixings, in antithetic pairs. There is no discounting. */
public record MonteCarlo(PayoffModule module, PayoffTerms terms, Market market) {
    private static final double DAYS_A_YEAR = 365;

    /**
     * The mean payout of a lot.
     *
     * @param payingShare the share of paths that pay anything
     * @param fallbackShare the share of paths that trap or run out of fuel
     */
    public record Price(
            long valueMicros, long standardErrorMicros, int paths, double payingShare, double fallbackShare) {}

    /**
     * Simulates the rest of the period.
     *
     * @param daysAhead for each fixing still to come, in how many calendar days; ascending
     * @param paths at least 4; rounded down to an even number
     */
    public Price price(int[] daysAhead, int paths, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        double[] first = new double[daysAhead.length];
        double[] second = new double[daysAhead.length];
        int pairs = paths / 2;
        double mean = 0;
        double squares = 0;
        int paying = 0;
        int failed = 0;
        for (int pair = 1; pair <= pairs; pair++) {
            walk(random, daysAhead, first, second);
            double pairMean = 0;
            for (int sign = -1; sign <= 1; sign += 2) {
                Execution run = module.run(
                        terms,
                        fixings(market.first(), daysAhead, first, sign),
                        fixings(market.second(), daysAhead, second, sign));
                long payout = terms.payoutMicros(run.toRun());
                pairMean += payout / 2.0;
                paying += payout > 0 ? 1 : 0;
                failed += run.trap() == null ? 0 : 1;
            }
            double deviation = pairMean - mean;
            mean += deviation / pair;
            squares += deviation * (pairMean - mean);
        }
        return new Price(
                Math.round(mean),
                Math.round(Math.sqrt(squares / (pairs - 1) / pairs)),
                2 * pairs,
                paying / (2.0 * pairs),
                failed / (2.0 * pairs));
    }

    /** Two correlated Brownian motions at the days of the fixings. */
    private void walk(SplittableRandom random, int[] daysAhead, double[] first, double[] second) {
        double independent = Math.sqrt(1 - market.correlation() * market.correlation());
        for (int i = 0; i < daysAhead.length; i++) {
            double scale = Math.sqrt((daysAhead[i] - (i == 0 ? 0 : daysAhead[i - 1])) / DAYS_A_YEAR);
            double shock = random.nextGaussian();
            first[i] = (i == 0 ? 0 : first[i - 1]) + scale * shock;
            if (market.second() != null) {
                second[i] = (i == 0 ? 0 : second[i - 1])
                        + scale * (market.correlation() * shock + independent * random.nextGaussian());
            }
        }
    }

    private static long[] fixings(Market.Index index, int[] daysAhead, double[] motion, int sign) {
        if (index == null) {
            return new long[0];
        }
        int known = index.knownMicros().length;
        long[] fixings = Arrays.copyOf(index.knownMicros(), Math.min(known + daysAhead.length, PayoffTerms.MAX_DAYS));
        for (int i = 0; known + i < fixings.length; i++) {
            double variance = index.volatility() * index.volatility() * daysAhead[i] / DAYS_A_YEAR;
            fixings[known + i] =
                    Math.round(index.forwardMicros() * Math.exp(sign * index.volatility() * motion[i] - variance / 2));
        }
        return fixings;
    }
}
