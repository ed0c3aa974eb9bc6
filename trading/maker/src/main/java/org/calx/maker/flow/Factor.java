package org.calx.maker.flow;

import java.util.EnumSet;
import java.util.Set;

/** What a model knows about an order that has traded an option. Signed factors are positive where they agree with the order. */
public enum Factor {
    /** The log of the traded lots. */
    SIZE,
    /** The log of the traded vega, in ticks for a point. */
    VEGA,
    /** How far the order paid beyond the maker's value, in points, after taking out the future's move. */
    EDGE,
    /** The traded lots over those at the best price. */
    DEPTH,
    /** The prices that it swept. */
    LEVELS,
    /** The option's absolute delta. */
    DELTA,
    /** The option's years of variance. */
    YEARS,
    /** Other options of the product that traded in the 10 ms before. */
    BURST,
    /** Recent demand for volatility in the product's options. */
    VOLATILITY_DEMAND,
    /** Recent demand for direction in the product's options. */
    DIRECTION_DEMAND,
    /** Recent order-flow imbalance in the product's futures. */
    FUTURE_ORDERS,
    /** Recent net lots bought in the product's futures. */
    FUTURE_TRADES,
    /** The future's move since the maker's last cycle, in ticks. */
    FUTURE_MOVE;

    /** Those that describe executed orders. The others read the book, so an order that is later cancelled can change them for free. */
    public static Set<Factor> executed() {
        return EnumSet.complementOf(EnumSet.of(DEPTH, FUTURE_ORDERS, FUTURE_MOVE));
    }
}
