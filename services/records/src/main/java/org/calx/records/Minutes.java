package org.calx.records;

import org.calx.service.store.Transaction;

/** The first event of each minute of log time. It turns a time range into a range of events, so no other table needs an index by time. */
final class Minutes {
    static final long MINUTE_MS = 60_000;

    private long lastMs = Long.MIN_VALUE;

    void add(Batch batch, long sequence, long timestampMs) {
        if (timestampMs >= lastMs + MINUTE_MS) {
            lastMs = timestampMs - Math.floorMod(timestampMs, MINUTE_MS);
            batch.add("INSERT INTO minutes VALUES (?, ?) ON CONFLICT DO NOTHING", lastMs, sequence);
        }
    }

    /** When the minute of an event began. It takes longer the older the event is. */
    static long startOf(Transaction transaction, long sequence) {
        return transaction.number(
                "SELECT start_ms FROM minutes WHERE first_sequence <= ? ORDER BY start_ms DESC LIMIT 1", sequence);
    }

    /** The first event of the first minute that begins at or after this time; {@link Long#MAX_VALUE} if there is none yet. */
    static long firstFrom(Transaction transaction, long timestampMs) {
        return transaction
                .first(
                        "SELECT first_sequence FROM minutes WHERE start_ms >= ? ORDER BY start_ms LIMIT 1",
                        row -> row.getLong(1),
                        timestampMs)
                .orElse(Long.MAX_VALUE);
    }
}
