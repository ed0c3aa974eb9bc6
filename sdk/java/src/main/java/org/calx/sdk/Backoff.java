package org.calx.sdk;

import java.util.concurrent.ThreadLocalRandom;

/** Delays that double from 50 ms to 2 s. Each is cut by up to half at random, so that clients do not return together. */
final class Backoff {
    private static final long FIRST_MS = 50;
    private static final long MAX_MS = 2_000;

    private long ceilingMs = FIRST_MS;

    long nextMs() {
        long delayMs = ThreadLocalRandom.current().nextLong(ceilingMs / 2, ceilingMs + 1);
        ceilingMs = Math.min(2 * ceilingMs, MAX_MS);
        return delayMs;
    }

    void reset() {
        ceilingMs = FIRST_MS;
    }
}
