package org.calx.acceptance.simulator.venue.story;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.calx.service.money.journal.JournalStore;
import org.calx.service.money.journal.Leg;
import org.calx.service.money.journal.Pocket;
import org.calx.service.money.journal.PostedEntry;
import org.calx.service.store.Transaction;

/** Reads the journals of grid and finance from their stores, also during faults, and hands each entry to the checks once. */
public final class JournalFeed {
    public static final String GRID = "grid";
    public static final String FINANCE = "finance";
    public static final List<String> SERVICES = List.of(GRID, FINANCE);

    private final World world;
    private final Map<String, List<PostedEntry>> entries = Map.of(GRID, new ArrayList<>(), FINANCE, new ArrayList<>());
    private final Set<String> checkedTypes = new HashSet<>();
    private Map<String, Set<Long>> writtenRows = Map.of();

    JournalFeed(World world) {
        this.world = world;
    }

    /** Returns the name of a type's check, such as {@code grid.usage} for {@code GridEntryType.USAGE}. */
    public static String checkName(Enum<?> type) {
        String service = type.getDeclaringClass().getSimpleName().replace("EntryType", "");
        return (service + "." + type.name()).toLowerCase(Locale.ROOT);
    }

    /** Declares that a check compares the legs of one of a service's entry types in {@link Check#onCommit}. */
    public void declareChecked(Enum<?> type) {
        checkedTypes.add(checkName(type));
        world.tally().declare(checkName(type));
    }

    /** Returns a service's entries that were handed over and not lost, oldest first. */
    public List<PostedEntry> of(String service) {
        return Collections.unmodifiableList(entries.get(service));
    }

    /** Returns the micros that those entries leave in each pocket of held cash that is not empty. */
    public Map<Pocket, Long> held(String service) {
        Map<Pocket, Long> micros = new LinkedHashMap<>();
        for (PostedEntry posted : of(service)) {
            for (Leg leg : posted.entry().legs()) {
                micros.merge(leg.from(), -leg.micros(), Long::sum);
                micros.merge(leg.to(), leg.micros(), Long::sum);
            }
        }
        micros.entrySet().removeIf(each -> !each.getKey().isHeld() || each.getValue() == 0);
        return micros;
    }

    /** Returns the {@code rowid} of each row of a table that the current commit may have changed or deleted. */
    public Set<Long> writtenRows(String table) {
        return writtenRows.getOrDefault(table, Set.of());
    }

    /** Follows the commits from now on. The first brings all earlier rows and entries. */
    public void start() {
        for (String service : SERVICES) {
            world.venue().commits().watch("service-" + service, rows -> onCommit(service, rows));
        }
    }

    private void onCommit(String service, Map<String, Set<Long>> rows) {
        // Most commits only move the runtime's cursor.
        if (rows.containsKey("calx_entry")
                || FINANCE.equals(service) && rows.containsKey("calx_payment")
                || !rows.keySet().stream().allMatch(table -> table.startsWith("calx_"))) {
            writtenRows = rows;
            world.venue().readStore(service, sql -> {
                feed(service, sql);
                return null;
            });
        }
    }

    private void feed(String service, Transaction sql) {
        List<PostedEntry> known = entries.get(service);
        List<PostedEntry> added = new JournalStore(sql)
                .after(known.isEmpty() ? 0 : known.getLast().id(), Integer.MAX_VALUE);
        added.forEach(posted -> world.journal().onEntry(world.now(), service, posted));
        world.check(check -> check.onCommit(service, sql, added));
        for (PostedEntry posted : added) {
            count(service + "." + posted.entry().type());
            world.quiet().onChanged(service, posted.entry().deal());
            known.add(posted);
            world.check(check -> check.onEntry(service, posted));
        }
    }

    private void count(String check) {
        if (checkedTypes.contains(check)) {
            world.tally().judged(check);
        } else {
            world.journal().onError(check + " has no amount check");
        }
    }

    /** Forgets the entries that a service's store has lost, and notifies the checks. The service has not started again yet. */
    public void onStoreBack(String service) {
        long lastId = world.venue().readStore(service, sql -> sql.number("SELECT MAX(id) FROM calx_entry"));
        List<PostedEntry> lost =
                of(service).stream().filter(posted -> posted.id() > lastId).toList();
        entries.get(service).removeIf(posted -> posted.id() > lastId);
        world.check(check -> check.onStoreBack(service, lost));
    }
}
