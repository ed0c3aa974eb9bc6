package org.calx.broker.venue;

/**
 * One execution.
 *
 * @param executionId the same live and in a reconciliation, and unique for the order
 * @param feeMicros the venue's fee in its quote currency, negative for a rebate, or {@link #FEE_UNKNOWN}
 */
public record VenueFill(long childId, String executionId, long lots, long priceMicros, long feeMicros) {
    /** The venue does not report fees, so the broker uses the configured ones. */
    public static final long FEE_UNKNOWN = Long.MIN_VALUE;
}
