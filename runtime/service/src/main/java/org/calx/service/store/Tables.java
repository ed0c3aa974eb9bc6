package org.calx.service.store;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What a store's catalogue says, in either engine. */
final class Tables {
    static final String MIGRATIONS = "calx_migration";

    private Tables() {}

    /** Every table, in the order of creation, in which foreign keys can be met. */
    static List<String> all(Transaction transaction) {
        return transaction.query(
                transaction.isSqlite()
                        ? "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%' ORDER BY rowid"
                        : "SELECT relname FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace"
                                + " WHERE relkind = 'r' AND nspname = current_schema() ORDER BY c.oid",
                row -> row.getString(1));
    }

    /** The same for several schemas of a PostgreSQL database, in one statement. A schema without tables is left out. */
    static Map<String, List<String>> bySchema(Transaction transaction, Collection<String> schemas) {
        Map<String, List<String>> tables = new LinkedHashMap<>();
        transaction.query(
                "SELECT nspname, relname FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace"
                        + " WHERE relkind = 'r' AND has_schema_privilege(n.oid, 'USAGE') AND nspname IN ("
                        + String.join(", ", Collections.nCopies(schemas.size(), "?")) + ") ORDER BY c.oid",
                row -> tables.computeIfAbsent(row.getString(1), _ -> new ArrayList<>())
                        .add(row.getString(2)),
                schemas.toArray());
        return tables;
    }

    /** Those that hold the service's data. */
    static List<String> of(Transaction transaction) {
        return of(all(transaction));
    }

    static List<String> of(List<String> all) {
        return all.stream()
                .filter(table -> !MIGRATIONS.equals(table) && !table.startsWith(ChangeLog.PREFIX))
                .toList();
    }

    /** The columns of a table's primary key with their types; none if it has no such key. */
    static Map<String, String> primaryKey(Transaction transaction, String table) {
        Map<String, String> columns = new LinkedHashMap<>();
        transaction.query(
                transaction.isSqlite()
                        ? "SELECT name, type FROM pragma_table_info(?) WHERE pk > 0 ORDER BY pk"
                        : "SELECT attname, format_type(atttypid, atttypmod) FROM pg_index JOIN pg_attribute"
                                + " ON attrelid = indrelid AND attnum = ANY (indkey)"
                                + " WHERE indisprimary AND indrelid = quote_ident(?)::regclass ORDER BY attnum",
                row -> columns.put(row.getString(1), row.getString(2)),
                table);
        return columns;
    }

    static String quote(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
