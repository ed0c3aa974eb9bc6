package org.calx.acceptance.simulator.venue.rent;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.service.store.Transaction;

/** A copy of one table of the store, which also knows the rows from before the latest commit. */
public final class Mirror<T> {
    /** A row that the latest commit has written. {@code before} is null for a new one. */
    public record Change<T>(T before, T after) {}

    /** Reads the current row of a result. */
    interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    private final String table;
    private final String keyColumn;
    private final Reader<T> reader;
    private final Map<Long, T> rows = new TreeMap<>();
    private final Map<Long, Change<T>> changes = new TreeMap<>();

    Mirror(String table, String keyColumn, Reader<T> reader) {
        this.table = table;
        this.keyColumn = keyColumn;
        this.reader = reader;
    }

    /** Returns the row with a key, or null. */
    public T get(long key) {
        return rows.get(key);
    }

    /** Returns all rows, in the order of their keys. */
    public Stream<T> all() {
        return rows.values().stream();
    }

    /** Returns the rows that the latest commit has written. */
    public Collection<Change<T>> changes() {
        return changes.values();
    }

    /** A row as it was before the latest commit, or null. */
    T before(long key) {
        return changes.containsKey(key) ? changes.get(key).before : rows.get(key);
    }

    Stream<T> allBefore() {
        return rows.keySet().stream().map(this::before).filter(Objects::nonNull);
    }

    void follow(Transaction sql, JournalFeed feed) {
        changes.clear();
        feed.writtenRows(table).forEach(rowId -> read(sql, rowId, rowId));
    }

    void reload(Transaction sql) {
        rows.clear();
        read(sql, Long.MIN_VALUE, Long.MAX_VALUE);
        changes.clear();
    }

    private void read(Transaction sql, long minRowId, long maxRowId) {
        String query = "SELECT " + keyColumn + ", * FROM " + table + " WHERE rowid BETWEEN ? AND ?";
        for (Map.Entry<Long, T> row :
                sql.query(query, found -> Map.entry(found.getLong(1), reader.read(found)), minRowId, maxRowId)) {
            changes.put(row.getKey(), new Change<>(rows.put(row.getKey(), row.getValue()), row.getValue()));
        }
    }
}
