package org.calx.service.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.agrona.CloseHelper;

/** A connection's recently used statements. A service repeats a few of them, and preparing one costs more than running it. */
final class StatementCache implements AutoCloseable {
    private static final int MAX_STATEMENTS = 128;

    private final Connection connection;
    private final SequencedMap<String, PreparedStatement> idle = new LinkedHashMap<>();

    StatementCache(Connection connection) {
        this.connection = connection;
    }

    Connection connection() {
        return connection;
    }

    /** A statement that is the caller's alone, so that a row's reader can run the same query. Release or close it. */
    PreparedStatement acquire(String sql) throws SQLException {
        PreparedStatement statement = idle.remove(sql);
        return statement == null ? connection.prepareStatement(sql) : statement;
    }

    /** Keeps a statement that has run without error. */
    void release(String sql, PreparedStatement statement) throws SQLException {
        statement.clearParameters();
        CloseHelper.quietClose(idle.put(sql, statement));
        if (idle.size() > MAX_STATEMENTS) {
            CloseHelper.quietClose(idle.pollFirstEntry().getValue());
        }
    }

    /** Closes the connection, and the statements with it. */
    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
