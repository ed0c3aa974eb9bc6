package org.calx.records;

import java.util.List;
import java.util.stream.Stream;
import org.calx.gateway.json.Json;
import org.calx.service.store.Transaction;

/**
 * Takes the rows of events that the log has lost out of the history, since new events reuse their numbers and ids. They stay in the table
 * {@code lost_rows} as JSON: customers may have seen them, and nothing else shows an operator what to reconcile.
 */
final class LostRows {
    static final String MIGRATION = """
            CREATE TABLE lost_rows (id BIGINT PRIMARY KEY, source TEXT NOT NULL, content TEXT NOT NULL);
            """;

    private static final List<Table> KEPT_TABLES = Stream.concat(
                    Tables.EXPORTED.stream(), Stream.of(ServicePayments.TABLE))
            .toList();
    private static final List<String> DERIVED_TABLES = List.of("accounts", "hold_moves");

    private record TradedMinute(String instrument, long startMs) {}

    private LostRows() {}

    /** An order or withdrawal that was open at {@code survived} gets its row back with its next change. */
    static void setAside(Transaction sql, Tiers tiers, long survived) {
        tiers.unpackAfter(sql, survived);
        List<TradedMinute> minutes = sql.query(
                "SELECT DISTINCT instrument_name, timestamp_ms - timestamp_ms % ? FROM trades WHERE event_sequence > ?",
                row -> new TradedMinute(row.getString(1), row.getLong(2)), Minutes.MINUTE_MS, survived);
        for (Table table : KEPT_TABLES) {
            keep(sql, table, survived);
            delete(sql, table.name(), survived);
        }
        DERIVED_TABLES.forEach(table -> delete(sql, table, survived));
        minutes.forEach(minute -> sql.update("DELETE FROM last_trades WHERE instrument_name = ?", minute.instrument));
        sql.update("DELETE FROM minutes WHERE first_sequence > ?", survived);
        minutes.forEach(minute -> Candles.rebuild(sql, tiers, minute.instrument, minute.startMs));
        // If the last state image is lost too, recording goes on at the image that the restart has requested.
        sql.update("UPDATE coverage SET replay_after = ? WHERE replay_after > ?", survived, survived);
        sql.update("UPDATE coverage SET known_after = NULL, known_from_ms = NULL WHERE known_after > ?", survived);
    }

    private static void keep(Transaction sql, Table table, long survived) {
        long id = sql.number("SELECT COALESCE(MAX(id), 0) FROM lost_rows");
        for (Object[] cells : sql.query(
                "SELECT %s FROM %s WHERE event_sequence > ? ORDER BY event_sequence"
                        .formatted(table.names(), table.name()),
                table::read,
                survived)) {
            id++;
            sql.update("INSERT INTO lost_rows VALUES (?, ?, ?)", id, table.name(), Json.write(table.join(cells, true)));
        }
    }

    private static void delete(Transaction sql, String table, long survived) {
        sql.update("DELETE FROM " + table + " WHERE event_sequence > ?", survived);
    }
}
