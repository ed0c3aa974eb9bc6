package org.calx.maker;

/**
 * What a venue's port knows of the account's capital and of the way there; 0 for what it does not know.
 *
 * @param fundsMicros what covers margin
 * @param marginMicros what the venue asks for positions and orders
 * @param selfTrades how often own orders have met so far, whether they traded or the venue prevented it
 * @param roundTripNs the slowest answer of the last second
 * @param waitedNs by the oldest command that has no answer
 */
public record Vitals(long fundsMicros, long marginMicros, long selfTrades, long roundTripNs, long waitedNs) {
    /** Nothing is known. */
    public static final Vitals NONE = new Vitals(0, 0, 0, 0, 0);
}
