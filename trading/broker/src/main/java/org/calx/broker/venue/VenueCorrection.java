package org.calx.broker.venue;

/**
 * A venue has busted a fill, which also returns its fee, or has changed its price.
 *
 * @param id unique at the venue, and the same when it is repeated
 * @param childId 0 if the venue names only the trade; all of the broker's fills with the execution id are then meant
 * @param executionId of the {@link VenueFill}
 * @param priceMicros the new price, or {@link #BUSTED}
 */
public record VenueCorrection(String id, long childId, String executionId, long priceMicros) {
    /** In place of a price. */
    public static final long BUSTED = Long.MIN_VALUE;
}
