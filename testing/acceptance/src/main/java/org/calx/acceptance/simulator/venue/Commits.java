package org.calx.acceptance.simulator.venue;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.sqlite.SQLiteConnection;

/** Lets a watcher see a part's store after each of its commits, before anything else can happen. */
public final class Commits {
    private final Map<String, Consumer<Map<String, Set<Long>>>> watchers = new HashMap<>();
    private final Map<String, Map<String, Set<Long>>> writtenRows = new HashMap<>();
    private boolean isWatching;

    Commits() {}

    /**
     * Sets the watcher of a part's commits. It runs outside the simulation, so it meets no fault and cannot call the venue.
     *
     * @param watcher takes SQLite's {@code rowid} of each row that may have changed, by table
     */
    public void watch(String part, Consumer<Map<String, Set<Long>>> watcher) {
        watchers.put(part, watcher);
    }

    boolean isWatching() {
        return isWatching;
    }

    void onOpened(String part, SQLiteConnection connection) {
        connection.addUpdateListener((_, _, table, rowId) -> writtenRows
                .computeIfAbsent(part, _ -> new TreeMap<>())
                .computeIfAbsent(table, _ -> new TreeSet<>())
                .add(rowId));
    }

    void onCommitted(String part) {
        if (!watchers.containsKey(part) || !writtenRows.containsKey(part)) {
            return;
        }
        isWatching = true;
        try {
            watchers.get(part).accept(writtenRows.remove(part));
        } finally {
            isWatching = false;
        }
    }
}
