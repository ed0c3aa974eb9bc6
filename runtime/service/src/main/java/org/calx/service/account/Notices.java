package org.calx.service.account;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Field;
import org.calx.service.store.Transaction;

/**
 * A service's outbox of {@link Notice}s. One is stored in the transaction of its cause, and waits there until the service {@code home}
 * has confirmed it, so no crash of either loses it.
 */
public final class Notices {
    /** One of the runtime's migrations. */
    public static final String TABLE = """
            CREATE TABLE calx_notice (name TEXT PRIMARY KEY, account INTEGER NOT NULL, time_ms BIGINT NOT NULL, body TEXT NOT NULL,
                is_taken BOOLEAN NOT NULL);
            CREATE INDEX calx_notice_waiting ON calx_notice (is_taken, time_ms);
            """;

    /** The most that one call takes. */
    public static final int PAGE = 200;

    private static final long KEPT_MS = Duration.ofDays(30).toMillis();

    /** A notice that has not been confirmed. */
    public record Waiting(
            @Field("Its name, which is unique in the service.")
            String name,

            @Field("Whom it is for.") int accountId,

            @Field(value = "The log time of its cause.", unit = "ms")
            long timeMs,

            @Field("What it says.") Notice notice) {}

    private Notices() {}

    /** Adds a notice, unless one of this name was added in the last 30 days. @param name such as {@code job 7} */
    public static void add(ServiceRuntime runtime, Transaction sql, int accountId, String name, Notice notice) {
        long nowMs = TimeUnit.NANOSECONDS.toMillis(runtime.venue().estimatedLogNs());
        int added = sql.update(
                "INSERT INTO calx_notice VALUES (?, ?, ?, ?, FALSE) ON CONFLICT DO NOTHING",
                name,
                accountId,
                nowMs,
                ApiJson.MAPPER.writeValueAsString(notice));
        if (added > 0) {
            sql.update("DELETE FROM calx_notice WHERE is_taken IN (FALSE, TRUE) AND time_ms < ?", nowMs - KEPT_MS);
        }
    }

    /** Marks the confirmed notices, and returns the oldest of the others. */
    static List<Waiting> take(Transaction sql, List<String> confirmed) {
        confirmed.forEach(name -> sql.update("UPDATE calx_notice SET is_taken = TRUE WHERE name = ?", name));
        return sql.query(
                "SELECT name, account, time_ms, body FROM calx_notice WHERE is_taken = FALSE ORDER BY time_ms LIMIT "
                        + PAGE,
                row -> new Waiting(
                        row.getString(1),
                        row.getInt(2),
                        row.getLong(3),
                        ApiJson.MAPPER.readValue(row.getString(4), Notice.class)));
    }
}
