package org.calx.service.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.calx.api.internal.env.Environment;

/**
 * Notes which rows of a store change, so that a copy can follow it. Triggers append each changed row's primary key to a side table; the rows
 * themselves are read from a {@link Snapshot}. Writers run one after another, so the side tables' ids follow the order of commits.
 */
public final class ChangeLog {
    /** Begins the name of each side table, trigger and function. */
    static final String PREFIX = "calx_site_";

    static final String ID = "calx_id";
    private static final String GENERATION = PREFIX + "_generation";
    private static final String FOLLOWERS = PREFIX + "_follower";
    private static final String OUTBOX = "calx_outbox";
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    /** Changes kept for a copy that stays away; after more it needs a full copy. */
    private static final long MAX_KEPT = 20_000_000;

    /** A follower that has not trimmed for this long has been switched off. */
    private static final long FOLLOWER_GONE_MS = Duration.ofHours(1).toMillis();

    /** Bounds how long trimming holds the write lock. */
    private static final long MAX_TRIMMED = 200_000;

    /**
     * A state of a store.
     *
     * @param generation changes whenever the triggers are installed, since changes before that were not noted
     * @param ids the last change of each table
     */
    public record Position(String generation, Map<String, Long> ids) {}

    private ChangeLog() {}

    /** Starts to note changes, unless that is done already. */
    public static void install(Store store) {
        if (!isInstalled(store.read(READ_TIMEOUT, Tables::all))) {
            store.transact(transaction -> {
                install(transaction);
                return null;
            });
        }
    }

    static void install(Transaction transaction) {
        if (!isInstalled(Tables.all(transaction))) {
            remove(transaction);
            Tables.of(transaction).forEach(table -> install(transaction, table));
            transaction.script("CREATE TABLE " + GENERATION + " (name TEXT)");
            transaction.update(
                    "INSERT INTO " + GENERATION + " VALUES (?)",
                    Environment.randomUuid().toString());
        }
    }

    static boolean isInstalled(List<String> allTables) {
        Set<String> all = new HashSet<>(allTables);
        return all.contains(GENERATION)
                && Tables.of(allTables).stream().allMatch(table -> all.contains(PREFIX + table));
    }

    private static void install(Transaction transaction, String table) {
        Map<String, String> keys = Tables.primaryKey(transaction, table);
        String side = Tables.quote(PREFIX + table);
        List<String> columns = new ArrayList<>();
        columns.add(ID + (transaction.isSqlite() ? " INTEGER" : " BIGSERIAL") + " PRIMARY KEY");
        keys.forEach((name, type) -> columns.add(Tables.quote(name) + " " + type));
        transaction.script("CREATE TABLE " + side + " (" + String.join(", ", columns) + ")");
        // The oldest row marks how far back the changes reach, and is never a change itself.
        transaction.update("INSERT INTO " + side + " (" + ID + ") VALUES (0)");
        List<String> names = keys.keySet().stream().map(Tables::quote).toList();
        String on = " ON " + Tables.quote(table) + " FOR EACH ROW ";
        String isNewKey = names.isEmpty()
                ? "FALSE"
                : names.stream().map(name -> "OLD." + name + " <> NEW." + name).collect(Collectors.joining(" OR "));
        if (transaction.isSqlite()) {
            String trigger = "CREATE TRIGGER \"" + PREFIX + table + "_%s\" AFTER %s" + on + "%s BEGIN %s; END;";
            transaction.script(trigger.formatted("i", "INSERT", "", note(side, names, "NEW", "NULL"))
                    + trigger.formatted("u", "UPDATE", "", note(side, names, "NEW", "NULL"))
                    + trigger.formatted("k", "UPDATE", "WHEN " + isNewKey, note(side, names, "OLD", "NULL"))
                    + trigger.formatted("d", "DELETE", "", note(side, names, "OLD", "NULL")));
            return;
        }
        transaction.script("""
            CREATE FUNCTION %1$s() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$ BEGIN
                IF TG_OP <> 'DELETE' THEN %2$s; END IF;
                IF TG_OP = 'DELETE' OR TG_OP = 'UPDATE' AND (%3$s) THEN %4$s; END IF;
                RETURN NULL;
            END $$;
            CREATE TRIGGER %1$s AFTER INSERT OR UPDATE OR DELETE %5$s EXECUTE FUNCTION %1$s()
            """.formatted(
                        side, note(side, names, "NEW", "DEFAULT"), isNewKey, note(side, names, "OLD", "DEFAULT"), on));
    }

    private static String note(String side, List<String> keys, String row, String nextId) {
        return "INSERT INTO " + side + " VALUES (" + nextId
                + keys.stream().map(key -> ", " + row + "." + key).collect(Collectors.joining()) + ")";
    }

    /** Stops noting changes, and forgets those that were noted. */
    public static void remove(Store store) {
        store.transact(transaction -> {
            remove(transaction);
            return null;
        });
    }

    static void remove(Transaction transaction) {
        for (String name : Tables.all(transaction)) {
            if (!name.startsWith(PREFIX)) {
                continue;
            }
            if (transaction.isSqlite()) {
                List.of("_i", "_u", "_k", "_d")
                        .forEach(kind -> transaction.script("DROP TRIGGER IF EXISTS " + Tables.quote(name + kind)));
            } else {
                transaction.script("DROP FUNCTION IF EXISTS " + Tables.quote(name) + " CASCADE");
            }
            transaction.script("DROP TABLE " + Tables.quote(name));
        }
    }

    /** Forgets some of the changes that a copy has, or that are too many to keep. @param copied null if no copy is known */
    public static void trim(Store store, Position copied) {
        store.transact(transaction -> {
            trim(transaction, "site", copied);
            return null;
        });
    }

    static void trim(Transaction transaction, String follower, Position copied) {
        List<String> all = Tables.all(transaction);
        if (!isInstalled(all)) {
            return;
        }
        Position now = position(transaction, "", all);
        Map<String, Long> own =
                copied != null && copied.generation().equals(now.generation()) ? copied.ids() : Map.of();
        List<String> tables = List.copyOf(now.ids().keySet());
        List<String[]> followers = noteFollower(
                transaction,
                follower,
                tables.stream()
                        .map(table -> own.getOrDefault(table, 0L).toString())
                        .toList());
        Map<String, Long> oldest = bounds(transaction, "", "MIN", tables).ids();
        for (String table : tables) {
            long last = now.ids().get(table);
            long slowest = followers.stream()
                    .mapToLong(ids -> Long.parseLong(ids[tables.indexOf(table)]))
                    .min()
                    .orElseThrow();
            long limit = Math.min(Math.clamp(slowest, last - MAX_KEPT, last), oldest.get(table) + MAX_TRIMMED);
            if (limit > oldest.get(table)) {
                transaction.update(
                        "DELETE FROM %1$s WHERE %2$s < (SELECT MAX(%2$s) FROM %1$s WHERE %2$s <= ?)"
                                .formatted(Tables.quote(PREFIX + table), ID),
                        limit);
            }
        }
    }

    /** Stores a follower's ids, which are in the order of the tables' names, and returns those of all followers. */
    private static List<String[]> noteFollower(Transaction transaction, String follower, List<String> ids) {
        long nowMs = Environment.currentTimeMillis();
        transaction.script("CREATE TABLE IF NOT EXISTS " + FOLLOWERS + " (name TEXT, ids TEXT, seen_ms BIGINT)");
        transaction.update(
                "DELETE FROM " + FOLLOWERS + " WHERE name = ? OR seen_ms < ?", follower, nowMs - FOLLOWER_GONE_MS);
        transaction.update("INSERT INTO " + FOLLOWERS + " VALUES (?, ?, ?)", follower, String.join(",", ids), nowMs);
        return transaction.query(
                "SELECT ids FROM " + FOLLOWERS, row -> row.getString(1).split(","));
    }

    /** Whether the store's service may have sent a command that it did not know of at this position. */
    public static boolean mayHaveSentSince(Store store, Position position) {
        return store.read(READ_TIMEOUT, transaction -> bound(transaction, "MAX", OUTBOX))
                != position.ids().get(OUTBOX).longValue();
    }

    static boolean mayHaveSentSince(Transaction transaction, String schema, Position position) {
        return transaction.number("SELECT MAX(" + ID + ") FROM " + Tables.quote(schema) + "." + PREFIX + OUTBOX)
                != position.ids().get(OUTBOX).longValue();
    }

    static Position position(Transaction transaction, String qualifier, List<String> allTables) {
        return bounds(transaction, qualifier, "MAX", Tables.of(allTables));
    }

    /** Whether every change between two positions is still noted. */
    static boolean reaches(Transaction transaction, Position since, Position now) {
        return now.generation().equals(since.generation())
                && now.ids().keySet().equals(since.ids().keySet())
                && since.ids().entrySet().stream().allMatch(table -> {
                    long last = now.ids().get(table.getKey());
                    return table.getValue() == last
                            || table.getValue() < last && table.getValue() >= bound(transaction, "MIN", table.getKey());
                });
    }

    /** In one statement, since followers ask every few seconds. */
    private static Position bounds(Transaction transaction, String qualifier, String function, List<String> tables) {
        StringJoiner query = new StringJoiner(", ", "SELECT ", " FROM " + qualifier + GENERATION);
        // A server that has taken over may have lost commits, and gives their ids to other changes.
        query.add(transaction.isSqlite() ? "name" : "name || ' ' || extract(epoch FROM pg_postmaster_start_time())");
        tables.forEach(table -> query.add(
                "(SELECT " + function + "(" + ID + ") FROM " + qualifier + Tables.quote(PREFIX + table) + ")"));
        return transaction
                .first(query.toString(), row -> {
                    Map<String, Long> ids = new TreeMap<>();
                    for (int i = 0; i < tables.size(); i++) {
                        ids.put(tables.get(i), row.getLong(i + 2));
                    }
                    return new Position(row.getString(1), ids);
                })
                .orElseThrow();
    }

    private static long bound(Transaction transaction, String function, String table) {
        return transaction.number("SELECT " + function + "(" + ID + ") FROM " + Tables.quote(PREFIX + table));
    }
}
