package org.calx.gateway.internal.order;

import org.calx.model.PositionEffect;
import org.calx.model.TimeInForce;

/**
 * An amendment changes the price and the total quantity; other terms may be repeated but not changed. What a quantity means after fills
 * is for the exchange to decide, because only it knows all fills.
 */
public final class AmendmentMeaning {
    /** The price of an amendment that states none. */
    public static final long NO_PRICE = Long.MIN_VALUE;

    private AmendmentMeaning() {}

    /** The new limit. As in a new order, 0 states none for a market order, which keeps the limit that protects it. */
    public static long priceTicks(long statedTicks, boolean isMarket, long currentTicks) {
        return statedTicks == NO_PRICE || isMarket && statedTicks == 0 ? currentTicks : statedTicks;
    }

    /** Whether a time in force repeats the order's, either as it was stated or as it was resolved. */
    public static boolean repeats(TimeInForce stated, boolean isMarket, TimeInForce current) {
        return stated == current
                || isMarket && stated == TimeInForce.GOOD_TIL_CANCELLED && current == TimeInForce.IMMEDIATE_OR_CANCEL;
    }

    /** Whether a position effect agrees with the order's. Any reduce-only order closes. */
    public static boolean repeats(PositionEffect stated, boolean isReduceOnly, PositionEffect current) {
        return switch (stated) {
            case NONE -> true;
            case OPEN -> !current.closes();
            case CLOSE -> isReduceOnly;
            default -> stated == current;
        };
    }
}
