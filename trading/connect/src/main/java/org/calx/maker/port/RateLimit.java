package org.calx.maker.port;

/**
 * A venue's limit on requests, as a token bucket.
 *
 * @param perSecond sustained rate, above 0
 * @param burst requests that may be sent back to back, 1 or above
 */
public record RateLimit(double perSecond, int burst) {
    /** No limit. */
    public static final RateLimit NONE = new RateLimit(Double.MAX_VALUE, Integer.MAX_VALUE);

    /** @throws IllegalArgumentException outside the ranges */
    public RateLimit {
        if (!(perSecond > 0) || burst < 1) {
            throw new IllegalArgumentException(
                    "a rate limit needs a rate above 0 and a burst of 1 or more, not " + perSecond + " and " + burst);
        }
    }
}
