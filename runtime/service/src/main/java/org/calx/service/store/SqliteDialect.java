package org.calx.service.store;

/** Faster forms in SQLite of the SQL that both engines take. */
final class SqliteDialect {
    /** See {@link Store#migrate}. */
    static final String CLUSTERED = "/* clustered */";

    private SqliteDialect() {}

    /** Stores clustered tables in their primary key's tree, which saves a second one. */
    static String migration(String script) {
        return script.replace("BIGINT PRIMARY KEY " + CLUSTERED, "INTEGER PRIMARY KEY")
                .replace(") " + CLUSTERED, ") WITHOUT ROWID");
    }
}
