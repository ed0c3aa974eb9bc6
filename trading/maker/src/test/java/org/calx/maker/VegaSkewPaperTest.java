package org.calx.maker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The closed form against figures 4 to 8 of B. Baldacci, P. Bergault and O. Guéant, "Algorithmic market making for options", Quantitative Finance 21
 * (2021), doi 10.1080/14697688.2020.1766099: the best bids for twenty calls over the portfolio's vega, with the parameters of its section 4.1.
 * Nothing is fitted to the figures. Money is in euros and time in years.
 */
class VegaSkewPaperTest {
    private static final double RISK_AVERSION = 1e-3;

    /** The volatility moves by half of Heston's ξ = 0.2. */
    private static final double DEVIATION_POINTS = 10;

    private static final double TRADE_EUROS = 5e5;

    /** Of the portfolio, for a whole 1 of volatility; the paper's limit is 1e7. */
    private static final double[] HELD_VEGAS = {-5e6, -2.5e6, 0, 2.5e6, 5e6};

    /** The paper's curves bend upwards, and the closed form is a straight line. */
    private static final double[] TOLERANCE_POINTS = {0.1, 0.05, 0.1, 0.2, 0.35};

    /**
     * A curve, with price and vega of its legend. Four of a strike end after 1, 1.5, 2 and 3 years.
     *
     * @param bidPoints "mid-to-bid divided by price" times price over vega, between the coordinates of the two nearest markers in the PDF
     */
    private record Call(int strike, double price, double vega, double... bidPoints) {
        double requests() {
            return 252 * 30 / (1 + 0.7 * Math.abs(10 - strike));
        }

        /** For a point. */
        double vegaOfTrade() {
            return TRADE_EUROS / price * vega / 100;
        }
    }

    private static final List<Call> CALLS = List.of(
            new Call(8, 2.06, 0.41, -0.07, 0.34, 0.83, 1.36, 1.92),
            new Call(8, 2.11, 0.46, -0.07, 0.34, 0.83, 1.37, 1.94),
            new Call(8, 2.16, 0.48, -0.07, 0.34, 0.83, 1.36, 1.92),
            new Call(8, 2.27, 0.46, -0.07, 0.34, 0.83, 1.37, 1.93),
            new Call(9, 1.21, 0.91, -0.07, 0.34, 0.83, 1.36, 1.92),
            new Call(9, 1.31, 0.84, -0.07, 0.34, 0.82, 1.35, 1.91),
            new Call(9, 1.41, 0.76, -0.07, 0.34, 0.83, 1.36, 1.93),
            new Call(9, 1.57, 0.65, -0.07, 0.34, 0.83, 1.37, 1.94),
            new Call(10, 0.58, 1.25, -0.03, 0.39, 0.88, 1.41, 1.97),
            new Call(10, 0.71, 1.05, -0.05, 0.37, 0.85, 1.39, 1.95),
            new Call(10, 0.83, 0.92, -0.07, 0.35, 0.83, 1.37, 1.94),
            new Call(10, 1.02, 0.76, -0.07, 0.34, 0.83, 1.36, 1.93),
            new Call(11, 0.21, 1.05, 0.07, 0.51, 1.01, 1.54, 2.10),
            new Call(11, 0.33, 0.96, 0.00, 0.43, 0.93, 1.47, 2.04),
            new Call(11, 0.44, 0.88, -0.03, 0.39, 0.89, 1.43, 1.99),
            new Call(11, 0.62, 0.75, -0.07, 0.34, 0.83, 1.36, 1.91),
            new Call(12, 0.06, 0.54, 0.26, 0.74, 1.28, 1.85, 2.45),
            new Call(12, 0.13, 0.65, 0.08, 0.53, 1.05, 1.60, 2.18),
            new Call(12, 0.21, 0.67, 0.01, 0.45, 0.95, 1.50, 2.08),
            new Call(12, 0.36, 0.65, -0.04, 0.38, 0.87, 1.41, 1.97));

    @Test
    void bidsAreNearThoseOfThePapersFigures() {
        double turnover = CALLS.stream()
                .mapToDouble(call -> call.requests() * call.vegaOfTrade())
                .sum();
        for (int i = 0; i < HELD_VEGAS.length; i++) {
            VegaSkew skew = new VegaSkew(
                    model(), new double[][] {{1}}, new double[] {turnover}, new double[] {HELD_VEGAS[i] / 100});
            for (Call call : CALLS) {
                assertThat(skew.bid(0, call.vegaOfTrade()))
                        .as("the call at %d for %s with %s held", call.strike(), call.price(), HELD_VEGAS[i])
                        .isCloseTo(call.bidPoints()[i], within(TOLERANCE_POINTS[i]));
            }
        }
    }

    /** The paper's chance that a request trades, with α = 0.7 and β = 150. */
    private static double chance(double points) {
        return 1 / (1 + Math.exp(0.7 + 1.5 * points));
    }

    /** The exponential that touches the paper's logistic where a maker without risk would quote, which is at 1 / k. */
    private static InventoryQuotes model() {
        double best = 0;
        for (int step = 0; step < 50; step++) {
            best = 1 / (1.5 * (1 - chance(best)));
        }
        return new InventoryQuotes(RISK_AVERSION, DEVIATION_POINTS, Math.E * chance(best), 1 / best);
    }
}
