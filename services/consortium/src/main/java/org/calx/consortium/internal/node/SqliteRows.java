package org.calx.consortium.internal.node;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SequencedSet;
import java.util.SortedMap;
import org.calx.consortium.internal.rules.Rows;

/** The state in a SQLite file. A power cut may lose the last blocks' changes as a whole; the engine has synced those blocks, and replays them. */
final class SqliteRows implements Rows, AutoCloseable {
    private static final int MAX_ABSENT_KEYS = 65_536;
    private static final int MAX_ABSENT_KEY_LENGTH = 128;
    /** Keys are hashes, so a full block changes pages all over the file. Larger pages and a longer log need fewer system calls. */
    private static final int PAGE_BYTES = 16_384;

    private static final int CHECKPOINT_PAGES = 4_096;

    /** The engine shows a waiting entry after each block, and each time its outcome is looked up. */
    private final SequencedSet<String> absentKeys = new LinkedHashSet<>();

    private final Connection connection;
    private final PreparedStatement select;
    private final PreparedStatement range;
    private final PreparedStatement upsert;
    private final PreparedStatement delete;

    SqliteRows(Path file) {
        Properties settings = new Properties();
        settings.putAll(Map.of(
                "locking_mode", "EXCLUSIVE",
                "synchronous", "NORMAL",
                "cache_size", "-65536",
                "jdbc.get_generated_keys", "false"));
        try {
            connection = DriverManager.getConnection("jdbc:sqlite:" + file.toUri(), settings);
            try (Statement statement = connection.createStatement()) {
                // The page size is fixed once the file has a log.
                statement.execute("PRAGMA page_size = " + PAGE_BYTES);
                statement.execute("PRAGMA journal_mode = WAL");
                statement.execute("PRAGMA wal_autocheckpoint = " + CHECKPOINT_PAGES);
                statement.execute(
                        "CREATE TABLE IF NOT EXISTS state (key TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID");
            }
            connection.setAutoCommit(false);
            select = connection.prepareStatement("SELECT value FROM state WHERE key = ?");
            range = connection.prepareStatement("SELECT key FROM state WHERE key > ? AND key < ? ORDER BY key LIMIT ?");
            upsert = connection.prepareStatement("INSERT OR REPLACE INTO state VALUES (?, ?)");
            delete = connection.prepareStatement("DELETE FROM state WHERE key = ?");
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    @Override
    public synchronized Optional<String> get(String key) {
        if (absentKeys.contains(key)) {
            return Optional.empty();
        }
        try {
            select.setString(1, key);
            try (ResultSet row = select.executeQuery()) {
                if (row.next()) {
                    return Optional.of(row.getString(1));
                }
            }
        } catch (SQLException e) {
            throw failure(e);
        }
        if (key.length() <= MAX_ABSENT_KEY_LENGTH && absentKeys.add(key) && absentKeys.size() > MAX_ABSENT_KEYS) {
            absentKeys.removeFirst();
        }
        return Optional.empty();
    }

    @Override
    public synchronized List<String> keys(String after, String before, int limit) {
        try {
            range.setString(1, after);
            range.setString(2, before);
            range.setInt(3, limit);
            List<String> keys = new ArrayList<>();
            try (ResultSet rows = range.executeQuery()) {
                while (rows.next()) {
                    keys.add(rows.getString(1));
                }
            }
            return keys;
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    @Override
    public synchronized void write(SortedMap<String, Optional<String>> changes) {
        try {
            for (Map.Entry<String, Optional<String>> change : changes.entrySet()) {
                absentKeys.remove(change.getKey());
                PreparedStatement statement = change.getValue().isPresent() ? upsert : delete;
                statement.setString(1, change.getKey());
                if (change.getValue().isPresent()) {
                    statement.setString(2, change.getValue().get());
                }
                statement.executeUpdate();
            }
            connection.commit();
        } catch (SQLException e) {
            // Closing discards the part that was written, and keeps anything from building on it.
            close();
            throw failure(e);
        }
    }

    @Override
    public synchronized void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    private static IllegalStateException failure(SQLException cause) {
        return new IllegalStateException("the ledger's store failed: " + cause.getMessage(), cause);
    }
}
