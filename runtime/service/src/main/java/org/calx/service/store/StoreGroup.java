package org.calx.service.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/**
 * A venue's stores, read at one point of the log. It needs two connections to each database, however many stores are in it. One
 * thread at a time uses it, and closes it after a failure. Internal: not a supported API.
 */
public final class StoreGroup implements AutoCloseable {
    private final Map<String, String> locations;

    /** By location. */
    private final Map<String, Store> writers = new HashMap<>();

    private final Map<String, StatementCache> readers = new HashMap<>();
    private final Map<String, Transaction> readings = new HashMap<>();

    /** By service. */
    private final Map<String, Snapshot> snapshots = new TreeMap<>();

    /**
     * Connects to nothing yet.
     *
     * @param locations the URL or the existing file of each service's store
     */
    public StoreGroup(Map<String, String> locations) {
        this.locations = new TreeMap<>(locations);
    }

    /**
     * Takes snapshots while no service can commit, and so none can send a command that its snapshot lacks.
     *
     * @param logEnd finds the log's end, given the latest event that a store knows of
     * @return that end
     */
    public <T> T cutLocked(LongFunction<T> logEnd) {
        return whileLocked(new TreeSet<>(locations.keySet()), () -> {
            takeSnapshots();
            return logEnd.apply(lastEvent());
        });
    }

    /**
     * Takes snapshots that have a {@link Snapshot#position}. It checks afterwards that no service has sent a command meanwhile, so
     * services normally do not wait. Only one that has is locked for the next attempt.
     *
     * @param logEnd as for {@link #cutLocked}; it is called in each attempt
     */
    public <T> T cutFollowing(LongFunction<T> logEnd) {
        SortedSet<String> locked = new TreeSet<>();
        while (true) {
            List<String> unnoted = new ArrayList<>();
            List<String> senders = new ArrayList<>();
            T end = whileLocked(locked, () -> {
                takeSnapshots();
                snapshots.keySet().stream()
                        .filter(service -> snapshots.get(service).position().isEmpty())
                        .forEach(unnoted::add);
                if (!unnoted.isEmpty()) {
                    return null;
                }
                T found = logEnd.apply(lastEvent());
                snapshots.keySet().stream()
                        .filter(service -> !locked.contains(service) && mayHaveSent(service))
                        .forEach(senders::add);
                return found;
            });
            if (unnoted.isEmpty() && senders.isEmpty()) {
                return end;
            }
            release();
            unnoted.forEach(service -> write(service, ChangeLog::install));
            locked.addAll(senders);
        }
    }

    private boolean mayHaveSent(String service) {
        return ChangeLog.mayHaveSentSince(
                writer(service).direct(),
                isUrl(service) ? service : "main",
                snapshots.get(service).position().orElseThrow());
    }

    /** Locks are taken in the order of the names, so that a backup and an archive cannot wait for each other. */
    private <T> T whileLocked(SortedSet<String> services, Supplier<T> work) {
        release();
        Map<String, Transaction> locks = new HashMap<>();
        try {
            for (String service : services) {
                boolean isFirst = !locks.containsKey(locations.get(service));
                Transaction lock = locks.computeIfAbsent(
                        locations.get(service), _ -> writer(service).direct());
                lock.script(isFirst ? begin(service) : StoreLocks.lock(service));
            }
            return work.get();
        } finally {
            locks.values().forEach(Transaction::end);
        }
    }

    private String begin(String service) {
        return isUrl(service) ? StoreLocks.begin(service) : StoreLocks.SQLITE_BEGIN;
    }

    private void takeSnapshots() {
        Map<String, String> schemas = new HashMap<>();
        Map<String, Map<String, List<String>>> tables = new HashMap<>();
        locations.forEach((service, location) -> {
            StatementCache reader = readers.computeIfAbsent(
                    location, _ -> writer(service).readers().forSnapshots());
            Transaction reading = readings.computeIfAbsent(
                    location, _ -> writer(service).readers().beginOn(reader));
            Runnable selectSchema = () -> {
                if (!service.equals(schemas.put(location, service))) {
                    reading.script(StoreLocks.select(service));
                }
            };
            Snapshot snapshot = isUrl(service)
                    ? new Snapshot(
                            reader.connection(),
                            reading,
                            selectSchema,
                            Tables.quote(service) + ".",
                            tables.computeIfAbsent(location, _ -> Tables.bySchema(reading, locations.keySet()))
                                    .getOrDefault(service, List.of()))
                    : new Snapshot(reader.connection(), reading);
            if (snapshot.isUsed()) {
                snapshots.put(service, snapshot);
            }
        });
    }

    private long lastEvent() {
        return snapshots.values().stream().mapToLong(Snapshot::lastEvent).max().orElse(0);
    }

    /** The last cut by service, without stores that were never used. The group closes them. */
    public Map<String, Snapshot> snapshots() {
        return Collections.unmodifiableMap(snapshots);
    }

    /** Ends the last cut, whose snapshots keep the engines from reclaiming space. */
    public void release() {
        readings.values().forEach(Transaction::end);
        readings.clear();
        snapshots.clear();
    }

    /**
     * Forgets the changes that this follower and all others have.
     *
     * @param copied its position in each service's store
     */
    public void trim(String follower, Map<String, ChangeLog.Position> copied) {
        copied.forEach((service, position) -> write(service, sql -> ChangeLog.trim(sql, follower, position)));
    }

    private void write(String service, Consumer<Transaction> work) {
        Transaction transaction = writer(service).direct();
        try {
            transaction.script(begin(service));
            work.accept(transaction);
            transaction.commit();
        } finally {
            transaction.end();
        }
    }

    private Store writer(String service) {
        return writers.computeIfAbsent(locations.get(service), location -> Store.at(location, service));
    }

    private boolean isUrl(String service) {
        return Store.isUrl(locations.get(service));
    }

    /** Gives up all connections but those of the snapshots, for the time of a long copy. */
    public void closeWriters() {
        CloseHelper.quietCloseAll(writers.values());
        writers.clear();
    }

    /** Closes the connections. A later cut opens new ones. */
    @Override
    public void close() {
        release();
        CloseHelper.quietCloseAll(readers.values());
        readers.clear();
        closeWriters();
    }
}
