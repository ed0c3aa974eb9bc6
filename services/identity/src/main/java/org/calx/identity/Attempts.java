package org.calx.identity;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Limits failed sign-ins by IPv4 address or IPv6 network, in windows of a minute. A wrong password never locks its user out. Thread-safe. */
final class Attempts {
    private static final int MAX_FAILURES = 10;
    private static final long WINDOW_MS = 60_000;

    private final Map<String, Integer> failures = new HashMap<>();
    private long window;

    /** Counts the attempt first and takes it back on success, so that parallel guesses cannot slip past the limit. */
    <T> T limit(String clientAddress, long nowMs, Supplier<T> attempt) {
        String address = Confirmations.network(clientAddress);
        synchronized (this) {
            if (nowMs / WINDOW_MS != window) {
                window = nowMs / WINDOW_MS;
                failures.clear();
            }
            if (failures.getOrDefault(address, 0) >= MAX_FAILURES) {
                throw Errors.TOO_MANY_ATTEMPTS.because("try again in a minute");
            }
            failures.merge(address, 1, Integer::sum);
        }
        T result = attempt.get();
        synchronized (this) {
            failures.computeIfPresent(address, (_, count) -> count == 1 ? null : count - 1);
        }
        return result;
    }
}
