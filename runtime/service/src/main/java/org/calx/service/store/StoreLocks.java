package org.calx.service.store;

/** The statements by which the transactions of a store's processes run one after another. */
final class StoreLocks {
    /** How long a process waits for the transaction of another. */
    static final int TIMEOUT_MS = 30_000;

    static final String SQLITE_BEGIN = "BEGIN IMMEDIATE";

    /** After this PostgreSQL ends the transaction of a process that hangs, so that its standby can take over. */
    private static final int IDLE_TIMEOUT_MS = 20_000;

    private StoreLocks() {}

    /** At a stricter default level, a transaction would not see what was committed while it waited for the lock. */
    static String begin(String schema) {
        return "BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL lock_timeout = " + TIMEOUT_MS
                + "; SET LOCAL idle_in_transaction_session_timeout = " + IDLE_TIMEOUT_MS + "; " + select(schema) + "; "
                + lock(schema);
    }

    static String select(String schema) {
        return "SET LOCAL search_path = " + Tables.quote(schema);
    }

    static String lock(String schema) {
        return "DO 'BEGIN PERFORM pg_advisory_xact_lock(" + Store.checksum(schema) + "); END'";
    }
}
