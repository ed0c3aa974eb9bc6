package org.calx.api.client;

/** What a command's caller allows. Mutable, so that the commands of a batch need no new one. */
final class Bounds {
    /** By the client's monotonic clock. */
    long deadlineNs;

    long keyToken;
    long requestToken;

    /** The earliest deadline in log time that the command has been offered with. */
    long validUntilNs;

    Bounds set(long newDeadlineNs, long key, long request) {
        deadlineNs = newDeadlineNs;
        keyToken = key;
        requestToken = request;
        validUntilNs = Long.MAX_VALUE;
        return this;
    }

    boolean isOver(long nowNs) {
        return nowNs - deadlineNs >= 0;
    }
}
