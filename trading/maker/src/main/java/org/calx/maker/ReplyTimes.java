package org.calx.maker;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;

/** How long a venue takes to answer, by the clock of a port's polling. One thread at a time. */
public final class ReplyTimes {
    private static final long WINDOW_NS = 1_000_000_000;

    private record Reply(long atNs, long tookNs) {}

    /** The oldest first. */
    private final SequencedMap<Object, Long> sentNs = new LinkedHashMap<>();

    /** Each is slower than all later ones, so the first is the slowest. */
    private final Deque<Reply> slowest = new ArrayDeque<>();

    private long nowNs;

    /** Sets the time by a clock that never goes back. */
    public void setTime(long newNowNs) {
        nowNs = newNowNs;
        while (!slowest.isEmpty() && nowNs - slowest.getFirst().atNs() >= WINDOW_NS) {
            slowest.removeFirst();
        }
    }

    /** A command has left. */
    public void sent(Object key) {
        sentNs.putIfAbsent(key, nowNs);
    }

    /** Its answer is here, or will never come. */
    public void answered(Object key) {
        Long sinceNs = sentNs.remove(key);
        if (sinceNs != null) {
            while (!slowest.isEmpty() && slowest.getLast().tookNs() <= nowNs - sinceNs) {
                slowest.removeLast();
            }
            slowest.addLast(new Reply(nowNs, nowNs - sinceNs));
        }
    }

    /** All are answered but these. */
    public void keepOnly(Set<?> waiting) {
        if (!waiting.containsAll(sentNs.keySet())) {
            sentNs.keySet().stream()
                    .filter(key -> !waiting.contains(key))
                    .toList()
                    .forEach(this::answered);
        }
    }

    /** The times, with what else the port knows. */
    public Vitals vitals(long fundsMicros, long marginMicros, long selfTrades) {
        return new Vitals(
                fundsMicros,
                marginMicros,
                selfTrades,
                slowest.isEmpty() ? 0 : slowest.getFirst().tookNs(),
                sentNs.isEmpty() ? 0 : nowNs - sentNs.firstEntry().getValue());
    }
}
