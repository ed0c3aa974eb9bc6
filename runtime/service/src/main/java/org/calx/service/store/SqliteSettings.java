package org.calx.service.store;

import java.util.Properties;
import org.calx.api.internal.env.Environment;

/** The options of every connection to a SQLite store. */
final class SqliteSettings {
    private static final int OPEN_READWRITE = 0x2;
    private static final int OPEN_CREATE = 0x4;
    private static final int OPEN_URI = 0x40;
    private static final int OPEN_NOMUTEX = 0x8000;

    private SqliteSettings() {}

    static Properties create() {
        Properties settings = new Properties();
        settings.setProperty("busy_timeout", Integer.toString(StoreLocks.TIMEOUT_MS));
        settings.setProperty("journal_mode", "WAL");
        settings.setProperty("synchronous", Environment.isSimulated() ? "OFF" : "FULL");
        // In KiB, and taken only as needed. The default of 2 MiB holds too little of a large store's indexes.
        settings.setProperty("cache_size", "-65536");
        // A backup holds a snapshot for long; afterwards the write-ahead log shrinks to this again.
        settings.setProperty("journal_size_limit", Long.toString(256L << 20));
        settings.setProperty("foreign_keys", "true");
        // Otherwise the driver runs a query after each insert.
        settings.setProperty("jdbc.get_generated_keys", "false");
        // The driver locks each connection already.
        settings.setProperty("open_mode", Integer.toString(OPEN_READWRITE | OPEN_CREATE | OPEN_URI | OPEN_NOMUTEX));
        // Erased rows must not linger in free pages.
        settings.setProperty("secure_delete", "true");
        return settings;
    }
}
