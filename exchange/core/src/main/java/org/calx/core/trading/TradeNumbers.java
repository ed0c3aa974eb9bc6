package org.calx.core.trading;

/** Numbers trades, from 1. */
final class TradeNumbers {
    private long last;

    long next() {
        return ++last;
    }

    /** The last trade's, 0 before the first. */
    long last() {
        return last;
    }

    void restore(long number) {
        last = number;
    }
}
