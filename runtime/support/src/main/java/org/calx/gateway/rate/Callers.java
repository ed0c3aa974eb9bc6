package org.calx.gateway.rate;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * What is remembered of callers, by name. At most {@value #MOST} are remembered; the one that has been silent longest is
 * forgotten first.
 */
public final class Callers<T> {
    /** Most callers that are remembered. */
    public static final int MOST = 10_000;

    private final Supplier<T> fresh;
    private final Map<String, T> known = new LinkedHashMap<>(64, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, T> eldest) {
            return size() > MOST;
        }
    };

    /** @param fresh what is known of somebody who calls for the first time */
    public Callers(Supplier<T> fresh) {
        this.fresh = fresh;
    }

    /** What is remembered of a caller. */
    public synchronized T of(String caller) {
        T remembered = known.get(caller);
        return remembered != null ? remembered : known.computeIfAbsent(caller, unused -> fresh.get());
    }
}
