package org.calx.finance.pool;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.calx.model.Currency;
import org.calx.pricing.numeric.Normal;

/**
 * Runs a pool's loans and waterfall over simulated paths of the rent index.
 *
 * <p>The index is lognormal. A borrower's rent is the index times a random walk of its own, and the borrower defaults in the first month in
 * which that rent is below its break-even. The collateral is then sold at a price that follows the index, so defaults and low recoveries come
 * together.
 *
 * @param volatility of the index, per year
 * @param decay the index's expected continuous decline, per year
 * @param correlation the index's share of the variance of a borrower's rent, above 0
 * @param collateralBeta the collateral's price is proportional to the index raised to this power
 */
public record PoolSimulation(
        double volatility, double decay, double correlation, double collateralBeta, int paths, long seed) {
    private static final int DRAW_BITS = 16;

    /** Borrowers' monthly steps are drawn from these normal quantiles, four for each random long. They reach 4.3 standard deviations. */
    private static final float[] QUANTILES = new float[1 << DRAW_BITS];

    static {
        for (int i = 0; i < QUANTILES.length; i++) {
            QUANTILES[i] = (float) Normal.inverse((i + 0.5) / QUANTILES.length);
        }
    }

    /**
     * An annuity.
     *
     * @param breakEven the share of today's rent at which the borrower just covers its instalments
     * @param collateral what a forced sale would bring today
     */
    public record Credit(double principal, double rate, int months, double breakEven, double collateral) {}

    /**
     * Means over the paths. Arrays by class have the senior first, and arrays by month begin with the first.
     *
     * @param expectedLoss principal never repaid, as a share of the class's balance
     * @param standardError of the expected loss
     * @param lossChance the share of paths on which the class loses at least a millionth
     * @param poolLoss the loans' loss as a share of their principal, by month
     * @param balances by month and class
     */
    public record Outcome(
            double[] expectedLoss,
            double[] standardError,
            double[] lossChance,
            double defaultChance,
            double[] poolLoss,
            double[][] balances) {}

    /** Balances in micros before the first month and after each. */
    private record Schedule(long[] balance, long[] payment, double barrier, double collateralMicros) {
        static Schedule of(Credit credit) {
            double rate = credit.rate() / 12;
            double balance = credit.principal() * Currency.MICROS;
            double payment =
                    rate == 0 ? balance / credit.months() : balance * rate / (1 - Math.pow(1 + rate, -credit.months()));
            long[] balances = new long[credit.months() + 1];
            long[] payments = new long[credit.months()];
            balances[0] = Math.round(balance);
            for (int month = 0; month < credit.months(); month++) {
                balance = balance * (1 + rate) - payment;
                balances[month + 1] = month + 1 == credit.months() ? 0 : Math.max(0, Math.round(balance));
                payments[month] = balances[month] - balances[month + 1] + Math.round(balances[month] * rate);
            }
            return new Schedule(
                    balances, payments, Math.log(credit.breakEven()), credit.collateral() * Currency.MICROS);
        }
    }

    /** One path's totals by month. */
    private record Flows(long[] collected, long[] performing, long[] losses) {
        Flows(int months) {
            this(new long[months], new long[months], new long[months]);
        }
    }

    /** The same seed gives the same outcome. @param start is not changed @param earlierLosses micros that already count for the triggers */
    public Outcome run(List<Credit> credits, Waterfall start, long earlierLosses) {
        List<Schedule> loans = credits.stream().map(Schedule::of).toList();
        int months = credits.stream().mapToInt(Credit::months).max().orElse(1);
        double principal =
                Math.max(1, loans.stream().mapToLong(loan -> loan.balance[0]).sum());
        int classes = start.balances.length;
        double[] mean = new double[classes];
        double[] square = new double[classes];
        double[] chance = new double[classes];
        double[] poolLoss = new double[months];
        double[][] balances = new double[months][classes];
        SplittableRandom random = new SplittableRandom(seed);
        long defaults = 0;
        for (int path = 0; path < paths; path++) {
            Flows flows = new Flows(months);
            double[] index = logIndex(months, random);
            for (Schedule loan : loans) {
                defaults += add(loan, index, flows, random) ? 1 : 0;
            }
            Waterfall waterfall = start.copy();
            long losses = 0;
            for (int month = 0; month < months; month++) {
                losses += flows.losses[month];
                waterfall.pay(flows.collected[month], flows.performing[month], earlierLosses + losses);
                poolLoss[month] += losses / principal / paths;
                for (int i = 0; i < classes; i++) {
                    balances[month][i] += (double) waterfall.balances[i] / Currency.MICROS / paths;
                }
            }
            for (int i = 0; i < classes; i++) {
                double loss = (double) waterfall.balances[i] / Math.max(1, start.balances[i]);
                mean[i] += loss / paths;
                square[i] += loss * loss / paths;
                chance[i] += loss >= 1e-6 ? 1.0 / paths : 0;
            }
        }
        double[] error = IntStream.range(0, classes)
                .mapToDouble(i -> Math.sqrt(Math.max(0, square[i] - mean[i] * mean[i]) / paths))
                .toArray();
        return new Outcome(
                mean, error, chance, (double) defaults / paths / Math.max(1, loans.size()), poolLoss, balances);
    }

    private double[] logIndex(int months, SplittableRandom random) {
        double[] index = new double[months];
        double level = 0;
        for (int month = 0; month < months; month++) {
            level += (-decay - volatility * volatility / 2) / 12 + volatility / Math.sqrt(12) * random.nextGaussian();
            index[month] = level;
        }
        return index;
    }

    /** The month, from 0, in which a loan defaults on a path; its term if it does not. */
    private static int defaultMonth(Schedule loan, double[] index, double step, SplittableRandom random) {
        double own = 0;
        long bits = 0;
        int month = 0;
        for (; month < loan.payment.length; month++) {
            bits = month % (Long.SIZE / DRAW_BITS) == 0 ? random.nextLong() : bits >>> DRAW_BITS;
            own += step * QUANTILES[(int) bits & QUANTILES.length - 1];
            if (index[month] + own < loan.barrier) {
                break;
            }
        }
        return month;
    }

    /** Adds a loan's payments to a path. @return whether it defaults */
    private boolean add(Schedule loan, double[] index, Flows flows, SplittableRandom random) {
        int end = defaultMonth(loan, index, volatility * Math.sqrt((1 - correlation) / correlation / 12), random);
        for (int month = 0; month < end; month++) {
            flows.collected[month] += loan.payment[month];
            flows.performing[month] += loan.balance[month + 1];
        }
        if (end == loan.payment.length) {
            return false;
        }
        long recovered =
                Math.min(loan.balance[end], Math.round(loan.collateralMicros * Math.exp(collateralBeta * index[end])));
        flows.collected[end] += recovered;
        flows.losses[end] += loan.balance[end] - recovered;
        return true;
    }
}
