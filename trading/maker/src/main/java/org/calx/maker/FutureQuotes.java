package org.calx.maker;

/**
 * Settings of a maker that quotes futures around their values instead of options. It does not hedge: its position limit is what bounds its risk.
 *
 * @param isOn whether futures are quoted, and options are not
 * @param halfSpreadTicks distance of a bid or offer from the value without a position, 1 or above
 * @param maxPositionLots max position in one future, long or short; quotes shrink so that fills cannot exceed it
 */
public record FutureQuotes(boolean isOn, long halfSpreadTicks, long maxPositionLots) {
    /** The defaults: options are quoted. */
    public static final FutureQuotes OFF = new FutureQuotes(false, 2, 50);
}
