package org.calx.service.store;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.calx.service.method.ApiJson;

/**
 * Entities that are stored as JSON, so that a new field needs no migration. The table has the columns {@code id} and {@code body}, and
 * a copy of each value by which entities are searched. Immutable.
 */
public final class EntityTable<T> {
    private final String name;
    private final String kind;
    private final Class<? extends T> type;
    private final ToLongFunction<T> id;
    private final Map<String, Function<T, Object>> columns;

    /** An entity's JSON as it is stored. */
    public record Row(long id, String body) {}

    private EntityTable(
            String name,
            String kind,
            Class<? extends T> type,
            ToLongFunction<T> id,
            Map<String, Function<T, Object>> columns) {
        this.name = name;
        this.kind = kind;
        this.type = type;
        this.id = id;
        this.columns = columns;
    }

    /** A table whose primary key is {@code id}. */
    public static <T> EntityTable<T> of(String name, Class<T> type, ToLongFunction<T> id) {
        return new EntityTable<>(name, null, type, id, Map.of());
    }

    /** With a column that queries can use. */
    public EntityTable<T> column(String column, Function<T, Object> value) {
        Map<String, Function<T, Object>> more = new LinkedHashMap<>(columns);
        more.put(column, value);
        return new EntityTable<>(name, kind, type, id, more);
    }

    /** The entities of one subclass, in a table whose primary key is {@code (kind, id)}. The kind is the simple name of the class. */
    public EntityTable<T> ofKind(Class<? extends T> subtype) {
        return new EntityTable<>(name, subtype.getSimpleName(), subtype, id, columns);
    }

    /** Above the highest id, and above those that a lost history may have used. */
    public long nextId(Transaction sql) {
        return sql.numberAfter(sql.number("SELECT MAX(id)" + from("id > 0")));
    }

    /** Inserts or replaces an entity. @return the entity */
    public T save(Transaction sql, T entity) {
        return save(sql, entity, body(entity));
    }

    /** Inserts or replaces an entity whose {@link #body} the caller has already, and returns the entity. */
    public T save(Transaction sql, T entity, String body) {
        Map<String, Object> values = new LinkedHashMap<>();
        columns.forEach((column, value) -> values.put(column, value.apply(entity)));
        values.put("body", body);
        String changes = values.keySet().stream()
                .map(column -> column + " = excluded." + column)
                .collect(Collectors.joining(", "));
        values.put("id", id.applyAsLong(entity));
        if (kind != null) {
            values.put("kind", kind);
        }
        sql.update(
                "INSERT INTO " + name + " (" + String.join(", ", values.keySet()) + ") VALUES ("
                        + String.join(", ", Collections.nCopies(values.size(), "?")) + ") ON CONFLICT ("
                        + (kind == null ? "id" : "kind, id") + ") DO UPDATE SET " + changes,
                values.values().toArray());
        return entity;
    }

    /** The entity with this id, if there is one. */
    public Optional<T> find(Transaction sql, long entityId) {
        return select(sql, "id = ?", entityId).stream().findFirst();
    }

    /** @param condition SQL after {@code WHERE}, which may end with an order and a limit */
    public List<T> select(Transaction sql, String condition, Object... arguments) {
        return rows(sql, condition, arguments).stream().map(this::parse).toList();
    }

    /** The same without parsing, for a caller that has some of them in memory. */
    public List<Row> rows(Transaction sql, String condition, Object... arguments) {
        return sql.query(
                "SELECT id, body" + from(condition), row -> new Row(row.getLong(1), row.getString(2)), arguments);
    }

    /** How many entities meet a condition. */
    public long count(Transaction sql, String condition, Object... arguments) {
        return sql.number("SELECT COUNT(*)" + from(condition), arguments);
    }

    /** The entity of a row. */
    public T parse(Row row) {
        return ApiJson.MAPPER.readValue(row.body(), type);
    }

    /** An entity as it would be stored. */
    public String body(T entity) {
        return ApiJson.MAPPER.writeValueAsString(entity);
    }

    private String from(String condition) {
        return " FROM " + name + " WHERE " + (kind == null ? "" : "kind = '" + kind + "' AND ") + condition;
    }
}
