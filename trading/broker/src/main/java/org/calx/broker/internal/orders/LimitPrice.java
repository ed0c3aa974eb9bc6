package org.calx.broker.internal.orders;

/** The limit in a request or a view. There 0 means a market order, so a spread's price of zero has a value of its own. */
public final class LimitPrice {
    private static final long ZERO = Long.MIN_VALUE;

    private LimitPrice() {}

    /** Returns the limit of an order at this price. */
    public static long of(long priceMicros) {
        return priceMicros == 0 ? ZERO : priceMicros;
    }

    /** Returns the price that a limit stands for. */
    public static long micros(long limit) {
        return limit == ZERO ? 0 : limit;
    }
}
