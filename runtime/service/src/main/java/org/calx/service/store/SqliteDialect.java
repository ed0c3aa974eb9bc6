package org.calx.service.store;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Faster forms in SQLite of the SQL that both engines take. */
final class SqliteDialect {
    /** See {@link Store#migrate}. */
    static final String CLUSTERED = "/* clustered */";

    private static final Pattern PLAIN_INSERT = Pattern.compile(
            "INSERT (INTO [\\w\"]+(?: \\([\\w, ]+\\))? VALUES )(\\([?, ]+\\))( ON CONFLICT DO NOTHING|)");

    private SqliteDialect() {}

    /** Stores clustered tables in their primary key's tree, which saves a second one. */
    static String migration(String script) {
        return script.replace("BIGINT PRIMARY KEY " + CLUSTERED, "INTEGER PRIMARY KEY")
                .replace(") " + CLUSTERED, ") WITHOUT ROWID");
    }

    /** An insert of several rows at once; null if the statement is no plain insert of one. */
    static String multiRowInsert(String sql, int rows) {
        Matcher insert = PLAIN_INSERT.matcher(sql);
        if (!insert.matches()) {
            return null;
        }
        // Without OR FAIL, SQLite copies pages to undo this statement alone; we undo the whole transaction.
        return "INSERT OR FAIL " + insert.group(1) + insert.group(2) + (", " + insert.group(2)).repeat(rows - 1)
                + insert.group(3);
    }
}
