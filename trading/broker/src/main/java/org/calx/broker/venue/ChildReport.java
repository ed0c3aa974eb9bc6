package org.calx.broker.venue;

/**
 * The venue's word on an order. A timeout, a lost connection and a rejected cancel are not reports.
 *
 * @param filledLots the order's total so far; it must be exact once the status is final
 * @param reason the venue's text, or empty
 */
public record ChildReport(long childId, Status status, long filledLots, String reason) {
    /** Every status but {@code WORKING} is final. */
    public enum Status {
        WORKING,
        /** Filled, cancelled or expired. */
        DONE,
        REJECTED
    }
}
