package org.calx.service;

/**
 * A time in which customers could not reach a service, or whose work it has lost.
 *
 * @param fromS its start, in seconds since 1970-01-01
 * @param toS its end, exclusive
 */
public record Outage(long fromS, long toS) {
    /** A deadline with the time that it had left at the start. One that had passed by then, or is 0 for none, stays. */
    public long postpone(long dueS) {
        return dueS <= fromS || dueS == Long.MAX_VALUE ? dueS : dueS + toS - fromS;
    }

    /** The start of a period, moved so that the outage does not count towards it. 0 for none stays. */
    public long postponeStart(long sinceS) {
        return sinceS == 0 ? 0 : sinceS + secondsAfter(sinceS);
    }

    /** How much of it lies after a time. */
    public long secondsAfter(long timeS) {
        return Math.max(0, toS - Math.max(fromS, timeS));
    }
}
