package org.calx.service.store;

import java.io.DataOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/** One committed state of a store. Copies are SQLite files, whichever engine the store has: both take the same migrations. */
public final class Snapshot implements AutoCloseable {
    private static final int ROWS_AT_ONCE = 2_000;

    private final Connection connection;
    private final Transaction reading;
    private final boolean isSqlite;

    private final Runnable selectSchema;
    private final String qualifier;
    private final List<String> allTables;
    private long lastEvent = -1;
    private ChangeLog.Position position;

    Snapshot(Connection connection, Transaction reading) {
        // Both engines choose the state at the first read.
        this(connection, reading, () -> {}, "", Tables.all(reading));
    }

    /**
     * One of the snapshots of a {@link StoreGroup} that share a transaction.
     *
     * @param selectSchema runs before each use of plain table names
     * @param qualifier the quoted schema and a dot, which saves that round trip in the queries of every cut
     */
    Snapshot(
            Connection connection,
            Transaction reading,
            Runnable selectSchema,
            String qualifier,
            List<String> allTables) {
        this.connection = connection;
        this.reading = reading;
        this.selectSchema = selectSchema;
        isSqlite = reading.isSqlite();
        this.qualifier = qualifier;
        this.allTables = allTables;
    }

    private Transaction reading() {
        selectSchema.run();
        return reading;
    }

    /** Whether a service has ever written to the store. */
    public boolean isUsed() {
        return allTables.contains("calx_cursor") && lastEvent() > 0;
    }

    /** The random id that tells this store and its copies from those of other venues; empty until its service has worked with it. */
    public Optional<String> identity() {
        return allTables.contains("calx_identity")
                ? reading().first("SELECT id FROM calx_identity", row -> row.getString(1))
                : Optional.empty();
    }

    /** The latest event that the store knows of. */
    public long lastEvent() {
        if (lastEvent < 0) {
            lastEvent = reading.number("SELECT CASE WHEN owner > last_event THEN owner ELSE last_event END FROM "
                    + qualifier + "calx_cursor");
        }
        return lastEvent;
    }

    /**
     * Writes it to a new SQLite file.
     *
     * @param migrate creates the service's tables in a store
     */
    public void writeTo(Path file, Consumer<Store> migrate) {
        if (isSqlite) {
            String path = file.toAbsolutePath().toString();
            String quote = path.contains("'") ? "\"" : "'";
            reading.script("backup to " + quote + path + quote);
            return;
        }
        try (Store copy = Store.sqlite(file)) {
            migrate.accept(copy);
            copyTo(copy);
        }
    }

    /** Its place in the store's {@link ChangeLog}; empty if changes are not noted. */
    public Optional<ChangeLog.Position> position() {
        if (position == null && ChangeLog.isInstalled(allTables)) {
            position = ChangeLog.position(reading, qualifier, allTables);
        }
        return Optional.ofNullable(position);
    }

    /** Whether {@link #writeChanges} can bring a copy from that position to this state. */
    public boolean hasChangesSince(ChangeLog.Position since) {
        return position()
                .filter(now -> now.equals(since) || ChangeLog.reaches(reading(), since, now))
                .isPresent();
    }

    /** Writes the rows that have changed since a position, for {@link RowChanges#apply}. */
    public void writeChanges(ChangeLog.Position since, DataOutput out) throws IOException {
        RowChanges.write(connection, reading(), since, position().orElseThrow(), out);
    }

    /** Replaces all rows of a store that has the same migrations, in one transaction. */
    public void copyTo(Store target) {
        target.transact(transaction -> {
            String count = "SELECT COUNT(*) FROM " + Tables.MIGRATIONS;
            if (reading().number(count) != transaction.number(count)) {
                throw new StoreException("the store was last opened by another release; use that one", null);
            }
            List<String> tables = Tables.of(reading());
            tables.reversed().forEach(table -> transaction.update("DELETE FROM \"" + table + "\""));
            tables.forEach(table -> copy(table, transaction));
            return null;
        });
    }

    /** For each table, the number of its rows and a digest of them that depends neither on their order nor on the engine. */
    public Map<String, String> digests() {
        Map<String, String> digests = new TreeMap<>();
        for (String table : Tables.of(reading())) {
            try (Statement statement = connection.createStatement()) {
                statement.setFetchSize(ROWS_AT_ONCE);
                ResultSet row = statement.executeQuery("SELECT * FROM " + Tables.quote(table));
                ResultSetMetaData columns = row.getMetaData();
                TableDigest digest = new TableDigest();
                while (row.next()) {
                    digest.add(cells(row, columns));
                }
                digests.put(table, digest.toString());
            } catch (SQLException e) {
                throw new StoreException(table + " cannot be read: " + e.getMessage(), e);
            }
        }
        return digests;
    }

    private void copy(String table, Transaction target) {
        try (Statement statement = connection.createStatement()) {
            statement.setFetchSize(ROWS_AT_ONCE);
            ResultSet row = statement.executeQuery("SELECT * FROM \"" + table + "\"");
            ResultSetMetaData columns = row.getMetaData();
            String insert = "INSERT INTO \"%s\" VALUES (%s)"
                    .formatted(table, String.join(", ", Collections.nCopies(columns.getColumnCount(), "?")));
            List<Object[]> rows = new ArrayList<>();
            while (row.next()) {
                rows.add(cells(row, columns));
                if (rows.size() == ROWS_AT_ONCE) {
                    target.batch(insert, rows);
                    rows.clear();
                }
            }
            target.batch(insert, rows);
        } catch (SQLException e) {
            throw new StoreException(table + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static Object[] cells(ResultSet row, ResultSetMetaData columns) throws SQLException {
        Object[] cells = new Object[columns.getColumnCount()];
        for (int i = 0; i < cells.length; i++) {
            cells[i] = row.getObject(i + 1);
            // SQLite keeps a boolean as a number, which PostgreSQL would reject.
            if (cells[i] instanceof Number number && "BOOLEAN".equalsIgnoreCase(columns.getColumnTypeName(i + 1))) {
                cells[i] = number.intValue() != 0;
            }
        }
        return cells;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(connection);
    }
}
