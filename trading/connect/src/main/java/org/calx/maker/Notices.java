package org.calx.maker;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Log lines from a venue connector for the operator: rejections, lost connections, instruments that are left out. The first line of each cause is
 * emitted immediately and its repeats are counted into one line per ten seconds, so a flood is neither lost nor floods the log. Not thread-safe.
 */
public final class Notices {
    private static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int MAX_CAUSES = 100;
    private static final int MAX_LINES = 1_000;
    private static final int MAX_CHARS = 500;

    /** Repeats of one cause since its last line. */
    private static final class Repeats {
        private long sinceNs;
        private long count;
        private String last;
    }

    private final Map<String, Repeats> byCause = new LinkedHashMap<>();
    private final Map<String, String> states = new LinkedHashMap<>();
    private final List<String> lines = new ArrayList<>();
    private long nowNs;

    /** Sets the time by a monotonic clock, and emits the counts that are due. */
    public void setTime(long newNowNs) {
        nowNs = newNowNs;
        if (!byCause.isEmpty()) {
            byCause.values().removeIf(this::isOver);
        }
    }

    private boolean isOver(Repeats repeats) {
        if (nowNs - repeats.sinceNs < WINDOW_NS) {
            return false;
        }
        if (repeats.count == 0) {
            return true;
        }
        emit(repeats.last + " (" + repeats.count + " more like this in 10 s)");
        repeats.sinceNs = nowNs;
        repeats.count = 0;
        return false;
    }

    /** Reports an event. @param cause the same for events that may be counted together */
    public void add(String cause, String line) {
        // A venue may put an order's id into each of its texts.
        String key = byCause.size() < MAX_CAUSES || byCause.containsKey(cause) ? cause : "";
        Repeats repeats = byCause.get(key);
        if (repeats == null) {
            repeats = new Repeats();
            repeats.sinceNs = nowNs;
            byCause.put(key, repeats);
            emit(line);
        } else {
            repeats.count++;
            repeats.last = line;
        }
    }

    /** Reports a lasting condition, once for each change. @param line empty when the condition is over */
    public void state(String subject, String line) {
        if (!line.equals(states.put(subject, line)) && !line.isEmpty()) {
            emit(line);
        }
    }

    /** A venue's text must not forge log lines or control the terminal. */
    private void emit(String line) {
        if (lines.size() < MAX_LINES) {
            String cut = line.length() > MAX_CHARS ? line.substring(0, MAX_CHARS) + "..." : line;
            lines.add(cut.replaceAll("\\p{Cc}", " "));
        }
    }

    /** Returns the lines since the last call. */
    public List<String> drain() {
        if (lines.isEmpty()) {
            return List.of();
        }
        List<String> drained = List.copyOf(lines);
        lines.clear();
        return drained;
    }
}
