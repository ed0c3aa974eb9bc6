package org.calx.maker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The closed form against the whole equation of Baldacci, Bergault and Guéant, solved as they do it: by Euler's steps back from the end on a grid of
 * vegas, beyond which nothing is traded. Nothing of the closed form is used for it.
 */
class VegaSkewTest {
    private static final InventoryQuotes MODEL = new InventoryQuotes(0.1, 0.05, 0.2, 1.5);

    /** @param share of the model's intensity */
    private record Traded(int bucket, int vega, double share) {}

    @Test
    void optionsOfUnlikeVegaUnderOneVolatilityAsInThePaper() {
        compare(List.of(new Traded(0, 1, 0.6), new Traded(0, 2, 0.3), new Traded(0, 3, 0.1)), 0, 0);
    }

    @Test
    void twoBucketsWhoseVolatilitiesMoveTogether() {
        compare(List.of(new Traded(0, 1, 0.7), new Traded(0, 2, 0.3), new Traded(1, 1, 0.5)), 0.7, 14);
    }

    /** Leans go up to a quarter of a point here; the two agree within a hundredth of a point. */
    private static void compare(List<Traded> options, double correlation, int mostSecond) {
        int mostFirst = 16;
        double[][] value = solve(options, correlation, mostFirst, mostSecond);
        double[] turnover = new double[2];
        options.forEach(option -> turnover[option.bucket()] += option.share() * option.vega());
        for (int first = -4; first <= 4; first++) {
            for (int second = -mostSecond / 4; second <= mostSecond / 4; second++) {
                double[][] matrix = {{1, correlation}, {correlation, 1}};
                VegaSkew skew = new VegaSkew(MODEL, matrix, turnover, new double[] {first, second});
                for (Traded option : options) {
                    int x = mostFirst + first;
                    int y = mostSecond + second;
                    double[] exact = {distance(value, x, y, option, 1), distance(value, x, y, option, -1)};
                    double[] closed = {
                        skew.bid(option.bucket(), option.vega()), skew.ask(option.bucket(), option.vega())
                    };
                    assertThat(closed)
                            .as("%s with %d and %d held", option, first, second)
                            .containsExactly(exact, within(0.01));
                }
            }
        }
    }

    /** The best distance, NaN where a trade would leave the grid. */
    private static double distance(double[][] value, int x, int y, Traded option, int sign) {
        int toX = x + (option.bucket() == 0 ? sign * option.vega() : 0);
        int toY = y + (option.bucket() == 1 ? sign * option.vega() : 0);
        boolean isInside = toX >= 0 && toX < value.length && toY >= 0 && toY < value[0].length;
        return isInside ? 1 / MODEL.decay() + (value[x][y] - value[toX][toY]) / option.vega() : Double.NaN;
    }

    private static double[][] solve(List<Traded> options, double correlation, int mostFirst, int mostSecond) {
        double[][] value = new double[2 * mostFirst + 1][2 * mostSecond + 1];
        double stepSeconds = 1.5;
        for (int step = 0; step < 1_000; step++) {
            double[][] before = new double[value.length][value[0].length];
            for (int x = 0; x < value.length; x++) {
                for (int y = 0; y < value[0].length; y++) {
                    double first = x - mostFirst;
                    double second = y - mostSecond;
                    double variance = MODEL.deviation()
                            * MODEL.deviation()
                            * (first * first + 2 * correlation * first * second + second * second);
                    double rate = gains(value, x, y, options) - MODEL.riskAversion() / 2 * variance;
                    before[x][y] = value[x][y] + stepSeconds * rate;
                }
            }
            value = before;
        }
        return value;
    }

    /** Trades a second times what each brings beyond the change of the value, which is vega over decay. */
    private static double gains(double[][] value, int x, int y, List<Traded> options) {
        double sum = 0;
        for (Traded option : options) {
            for (int sign = -1; sign <= 1; sign += 2) {
                double trades = option.share()
                        * MODEL.intensity()
                        * Math.exp(-MODEL.decay() * distance(value, x, y, option, sign));
                sum += Double.isNaN(trades) ? 0 : trades * option.vega() / MODEL.decay();
            }
        }
        return sum;
    }

    /** 150 calls at the money are held; the call at 2.75, worth 20.3 ticks, has a delta of 0.43 and that at the money one of 0.56. */
    @Test
    void vegaOfOneBucketLeansAnotherAsFarAsTheyMoveTogether() {
        assertThat(bidOfFarCall(150, 0)).isEqualTo(bidOfFarCall(0, 0));
        assertThat(bidOfFarCall(150, 0.7)).isLessThan(bidOfFarCall(0, 0.7));
        assertThat(bidOfFarCall(150, 1)).isLessThan(bidOfFarCall(150, 0.7));
    }

    private static long bidOfFarCall(long heldLots, double correlation) {
        Chain chain = new Chain();
        chain.callLots = heldLots;
        MakerSettings settings = Chain.settings(
                "buckets.on=true",
                "buckets.deltas=0.5",
                "buckets.delta-correlation=" + correlation,
                "inventory.volatility-deviation=1");
        return new Strategy(settings)
                .decide(chain.picture()).stream()
                        .filter(decision -> decision instanceof Decision.Place place
                                && place.instrumentId() == 6
                                && place.side().sign() > 0)
                        .mapToLong(decision -> ((Decision.Place) decision).priceTicks())
                        .findFirst()
                        .orElseThrow();
    }
}
