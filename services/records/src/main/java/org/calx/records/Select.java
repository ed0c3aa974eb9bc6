package org.calx.records;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.calx.service.method.ApiException;
import org.calx.service.store.Transaction;

/** A query of one table, read in pages by its key. Values are always bound, never written into the SQL. */
final class Select {
    private final Table table;
    private final List<String> key;
    private final List<String> conditions = new ArrayList<>(List.of("1 = 1"));
    private final List<Object> arguments = new ArrayList<>();

    /** @param key the columns that order the rows which the conditions will select */
    Select(Table table, List<String> key) {
        this.table = table;
        this.key = key;
    }

    Table table() {
        return table;
    }

    /** Adds a condition, in which the table is {@code t}. */
    Select where(String condition, Object... values) {
        conditions.add("(" + condition + ")");
        Collections.addAll(arguments, values);
        return this;
    }

    /** Keeps the rows beyond a position. @throws ApiException if it is not from {@link #position} */
    Select beyond(String position, boolean oldestFirst) {
        String[] parts = position.split(":", key.size());
        Object[] values = new Object[parts.length];
        try {
            for (int i = 0; i < parts.length; i++) {
                values[i] = table.column(key.get(i)).type() == Column.Type.TEXT
                        ? parts[i]
                        : (Object) Long.valueOf(parts[i]);
            }
        } catch (NumberFormatException e) {
            throw ApiException.invalid("continuation", "must be the continuation of an earlier page");
        }
        return where(
                "(%s) %s (%s)"
                        .formatted(
                                String.join(", ", key.subList(0, parts.length)),
                                oldestFirst ? ">" : "<",
                                String.join(", ", Collections.nCopies(parts.length, "?"))),
                values);
    }

    /** The position of a row, as text. */
    String position(Object[] cells) {
        return key.stream().map(column -> table.cell(cells, column).toString()).collect(Collectors.joining(":"));
    }

    List<Object[]> rows(Transaction transaction, boolean oldestFirst, int limit, long offset) {
        String order = key.stream()
                .map(column -> oldestFirst ? column : column + " DESC")
                .collect(Collectors.joining(", "));
        return transaction.query(
                "SELECT " + table.names() + from() + " ORDER BY " + order + " LIMIT " + limit + " OFFSET " + offset,
                table::read,
                arguments.toArray());
    }

    long count(Transaction transaction) {
        return transaction.number("SELECT COUNT(*)" + from(), arguments.toArray());
    }

    private String from() {
        return " FROM " + table.name() + " t WHERE " + String.join(" AND ", conditions);
    }
}
