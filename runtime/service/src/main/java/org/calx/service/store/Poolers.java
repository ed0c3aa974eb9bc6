package org.calx.service.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * A pooler such as PgBouncer may give each transaction another server session. A statement that the driver has prepared under a name is
 * then missing there, or is another client's.
 */
final class Poolers {
    private Poolers() {}

    /** Makes a PostgreSQL connection name no statements if it leads through a pooler, which states a process id of its own. */
    static void adapt(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet server = statement.executeQuery("SELECT pg_backend_pid()")) {
            // The driver is on the class path only at run time.
            Class<?> driverApi = Class.forName("org.postgresql.PGConnection");
            Object own = connection.unwrap(driverApi);
            server.next();
            if (server.getInt(1) != (int) driverApi.getMethod("getBackendPID").invoke(own)) {
                driverApi.getMethod("setPrepareThreshold", int.class).invoke(own, 0);
            }
        } catch (ReflectiveOperationException e) {
            throw new SQLException("the PostgreSQL driver is of an unknown version", e);
        }
    }
}
