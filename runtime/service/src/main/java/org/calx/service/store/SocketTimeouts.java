package org.calx.service.store;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.calx.api.internal.env.Waits;

/** Notices a PostgreSQL server that has gone without closing its connections, as in a failover. SQLite ignores these timeouts. */
final class SocketTimeouts {
    /** Well above the wait for another process's transaction. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** For all hosts of a URL together. */
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(45);

    /** An option of ours, which the driver ignores. */
    private static final Pattern PASSWORD_FILE = Pattern.compile("[?&]passwordFile=([^&]+)");

    private static final String TOO_MANY_CONNECTIONS = "53300";

    /** Long enough for other stores to close the readers that they no longer need. */
    private static final int FULL_TRIES = 40;

    private static final long FULL_RETRY_NS = Duration.ofMillis(250).toNanos();

    private SocketTimeouts() {}

    /** Connects to PostgreSQL. The URL's own options take precedence. */
    static Connection connect(String url) throws SQLException {
        Properties settings = new Properties();
        settings.setProperty("tcpKeepAlive", "true");
        settings.setProperty("socketTimeout", Long.toString(TIMEOUT.toSeconds()));
        settings.setProperty("loginTimeout", Long.toString(LOGIN_TIMEOUT.toSeconds()));
        if (url.matches("[^?]*//[^/?]*,.*")) {
            // By default the driver takes the first host that answers, even a read-only standby.
            settings.setProperty("targetServerType", "primary");
        }
        Matcher passwordFile = PASSWORD_FILE.matcher(url);
        if (passwordFile.find()) {
            settings.setProperty("password", password(passwordFile.group(1)));
        }
        Connection connection = connectWhenFree(url, settings);
        try {
            Poolers.adapt(connection);
            return connection;
        } catch (SQLException e) {
            CloseHelper.quietClose(connection);
            throw e;
        }
    }

    private static Connection connectWhenFree(String url, Properties settings) throws SQLException {
        for (int tries = 1; ; tries++) {
            try {
                return DriverManager.getConnection(url, settings);
            } catch (SQLException e) {
                if (tries == FULL_TRIES || !TOO_MANY_CONNECTIONS.equals(e.getSQLState())) {
                    throw e;
                }
                Waits.parkNanos(FULL_RETRY_NS);
            }
        }
    }

    /** Why a connection failed. The driver's own message may repeat a URL with a password. */
    static String cause(SQLException failure) {
        return TOO_MANY_CONNECTIONS.equals(failure.getSQLState())
                ? "PostgreSQL has no free connection; raise max_connections or the user's limit"
                : failure.getSQLState();
    }

    /** Read for each connection, so that a new password needs no restart. */
    private static String password(String encodedPath) throws SQLException {
        Path file = Path.of(URLDecoder.decode(encodedPath, StandardCharsets.UTF_8));
        try {
            return Files.readString(file).replaceFirst("\\R\\z", "");
        } catch (IOException e) {
            throw new SQLException("its password file " + file + " cannot be read", e);
        }
    }

    /** Runs statements whose duration grows with the store. */
    static void suspendDuring(Connection connection, Runnable work) {
        try {
            int timeoutMs = connection.getNetworkTimeout();
            connection.setNetworkTimeout(Runnable::run, 0);
            try {
                work.run();
            } finally {
                // Fails only on a broken connection, and must not hide why it broke.
                CloseHelper.quietClose(() -> connection.setNetworkTimeout(Runnable::run, timeoutMs));
            }
        } catch (SQLException e) {
            throw new StoreException("the connection is closed: " + e.getSQLState(), e);
        }
    }

    /** Adds the time after which a reader cancels its own queries. */
    static void extend(Connection connection, Duration queryTimeout) throws SQLException {
        connection.setNetworkTimeout(
                Runnable::run, Math.clamp(TIMEOUT.plus(queryTimeout).toMillis(), 0, Integer.MAX_VALUE));
    }
}
