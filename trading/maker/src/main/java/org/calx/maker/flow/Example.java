package org.calx.maker.flow;

/**
 * An order to learn from.
 *
 * @param laterPoints how far the marks' volatility at the option's moneyness and tenor had moved one horizon later
 */
public record Example(FlowOrder order, double laterPoints) {
    /** Positive where volatility went the order's way. */
    double label() {
        return order.sign * laterPoints;
    }
}
