package org.calx.testkit.process;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for a condition that another process brings about. */
public final class Poll {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private Poll() {}

    /** Returns once the condition holds. @throws AssertionError with the description if it never does */
    public static void until(String description, BooleanSupplier condition) {
        long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError("timed out waiting until " + description);
            }
            Thread.yield();
        }
    }
}
