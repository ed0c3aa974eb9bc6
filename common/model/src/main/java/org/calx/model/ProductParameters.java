package org.calx.model;

import org.calx.annotation.Internal;

/**
 * What the operator may change about a product while it trades.
 *
 * @param productId the product
 * @param makerFeeMicrosPerLot fee of a resting order's fill, negative for a rebate
 * @param takerFeeMicrosPerLot fee of an aggressor's fill
 * @param settlementFeeMicrosPerLot fee per lot held at final settlement
 * @param bandTicks an order's price may be at most this far beyond the reference price on its aggressive side
 * @param protectionTicks a market order trades at most this far from the best opposite price
 * @param maxOrderLots largest order
 * @param positionLimitLots largest long or short position in one instrument that an account's orders may reach
 * @param calendarChargeMicros flat charge per possible calendar spread of one lot
 * @param settlementSpreadTicks widest bid-offer spread whose mid may serve as settlement price
 * @param settlementMinLots least volume of the settlement window for its average to serve as settlement price
 * @param markStaleNs age, in log time, above which a mark is no longer used
 */
public record ProductParameters(
        int productId,
        long makerFeeMicrosPerLot,
        long takerFeeMicrosPerLot,
        long settlementFeeMicrosPerLot,
        long bandTicks,
        long protectionTicks,
        long maxOrderLots,
        long positionLimitLots,
        long calendarChargeMicros,
        long settlementSpreadTicks,
        long settlementMinLots,
        long markStaleNs) {
    private static final int FLOOR_DIVISOR = 4;
    private static final int MIN_LISTING_TICKS = 400;

    /** Largest order and position limit that any product may have, lots. */
    public static final long MAX_LOTS = 25_000;

    /** The settlement spread of a product of {@code venue.conf}. The log carries the {@link #baseTicks base tick} in this way. */
    @Internal
    public static final long SETTLEMENT_SPREAD_BASE_TICKS = 20;

    /**
     * The ticks in a base tick: 1, 10 or 100. Settings and tolerances count base ticks, so that a product whose options need a finer tick keeps their
     * value in money. No rule of the core reads it.
     */
    @Internal
    public int baseTicks() {
        boolean isScaled = settlementSpreadTicks == 10 * SETTLEMENT_SPREAD_BASE_TICKS
                || settlementSpreadTicks == 100 * SETTLEMENT_SPREAD_BASE_TICKS;
        return isScaled ? (int) (settlementSpreadTicks / SETTLEMENT_SPREAD_BASE_TICKS) : 1;
    }

    /** The most that a fill of one lot may cost in fees: the dearer of the two sides, and nothing for rebates. */
    public long highestFeeMicrosPerLot() {
        return Math.max(0, Math.max(makerFeeMicrosPerLot, takerFeeMicrosPerLot));
    }

    /**
     * The least magnitude that a price counts for where margin or a price range is a percentage of it, from protocol version 12. Without it
     * both would vanish at a price of 0. It is a quarter of the band or of the listing price, whichever is less, in whole ticks; the
     * listing price counts for at least {@value #MIN_LISTING_TICKS} ticks.
     */
    public long floorPriceMicros(InstrumentSpec contract, long tickMicros) {
        long listingTicks = Math.max(MIN_LISTING_TICKS, Math.abs(contract.referencePriceMicros()) / tickMicros);
        return -Math.floorDiv(-Math.min(bandTicks, listingTicks), FLOOR_DIVISOR) * tickMicros;
    }

    /** A width that was set beside the fixed band, in the same proportion to the present band; rounded down, and at most that band. */
    public long scaledTicks(long widthTicks, long presentBandTicks) {
        return presentBandTicks
                * (Math.min(widthTicks, bandTicks) * RiskRules.UNIT_BPS / bandTicks)
                / RiskRules.UNIT_BPS;
    }
}
