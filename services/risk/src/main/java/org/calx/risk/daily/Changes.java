package org.calx.risk.daily;

import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.calx.service.Outage;
import org.calx.service.store.EntityTable;
import org.calx.service.store.Transaction;

/** The stored changes. Only {@link #activate} raises a value, so none rises without notice. */
final class Changes {
    private static final Duration KEPT = Duration.ofDays(400);
    private static final EntityTable<Change> TABLE = EntityTable.of("risk_change", Change.class, Change::id)
            .column("state", change -> change.state().name())
            .column("changed_ns", Change::changedNs);

    private final long noticeNs;
    private final Consumer<Change> listener;

    /** Those that are proposed, announced or in force, oldest first. */
    private final Map<Change.Key, NavigableMap<Long, Change>> live = new LinkedHashMap<>();

    /** @param listener gets each change that is announced or comes into force, once that is committed */
    Changes(Duration notice, Consumer<Change> listener) {
        noticeNs = notice.toNanos();
        this.listener = listener;
    }

    void load(Transaction sql) {
        live.clear();
        TABLE.select(sql, "state IN ('PROPOSED', 'ANNOUNCED', 'IN_FORCE') ORDER BY id")
                .forEach(this::remember);
    }

    void postpone(Transaction sql, Outage outage) {
        for (Change change : all(Change.State.ANNOUNCED)) {
            long dueS = TimeUnit.NANOSECONDS.toSeconds(change.dueNs());
            long lostS =
                    dueS > outage.fromS() ? outage.secondsAfter(TimeUnit.NANOSECONDS.toSeconds(change.changedNs())) : 0;
            if (lostS > 0) {
                save(
                        sql,
                        change.decided(
                                change.state(),
                                change.dueNs() + TimeUnit.SECONDS.toNanos(lostS),
                                change.changedNs(),
                                change.decidedBy()));
            }
        }
    }

    /** The newest one in a live state. */
    Optional<Change> find(Change.Key key, Change.State state) {
        NavigableMap<Long, Change> changes = live.get(key);
        if (changes != null) {
            for (Change change : changes.descendingMap().values()) {
                if (change.state() == state) {
                    return Optional.of(change);
                }
            }
        }
        return Optional.empty();
    }

    long inForce(Change.Key key, long otherwise) {
        return find(key, Change.State.IN_FORCE).map(Change::after).orElse(otherwise);
    }

    /** The highest value that is in force, announced or proposed; 0 for none. */
    long highest(Change.Key key) {
        return Stream.ofNullable(live.get(key))
                .flatMap(changes -> changes.values().stream())
                .mapToLong(Change::after)
                .max()
                .orElse(0);
    }

    /** All in a live state, oldest first. */
    List<Change> all(Change.State state) {
        return live.values().stream()
                .flatMap(changes -> changes.values().stream())
                .filter(change -> change.state() == state)
                .sorted(Comparator.comparingLong(Change::id))
                .toList();
    }

    Optional<Change> byId(Transaction sql, long id) {
        return TABLE.find(sql, id);
    }

    List<Change> latest(Transaction sql, int count) {
        return TABLE.select(sql, "state <> 'PROPOSED' ORDER BY changed_ns DESC, id DESC LIMIT ?", count);
    }

    /** The last one that an operator has rejected since a time. */
    Optional<Change> rejected(Transaction sql, Change.Key key, long sinceNs) {
        return TABLE.select(sql, "state = 'REJECTED' AND changed_ns >= ? ORDER BY id DESC", sinceNs).stream()
                .filter(change -> change.key().equals(key))
                .findFirst();
    }

    /** Gives notice of a change. An earlier notice keeps its turn, or daily changes would put each other off for ever. */
    void announce(Run run, Change.Key key, long before, long after, String reason) {
        if (before != after && find(key, Change.State.ANNOUNCED).isEmpty()) {
            add(run, key, before, after, reason, Change.State.ANNOUNCED);
        }
    }

    /** Asks an operator, in place of an earlier proposal. */
    void propose(Run run, Change.Key key, long before, long after, String reason) {
        withdraw(run, key);
        add(run, key, before, after, reason, Change.State.PROPOSED);
    }

    void withdraw(Run run, Change.Key key) {
        find(key, Change.State.PROPOSED).ifPresent(change -> end(run, change));
    }

    void end(Run run, Change change) {
        save(run.sql(), change.to(Change.State.ENDED, run.nowNs()));
    }

    /** An approval starts the notice. */
    Change decide(Transaction sql, Change proposed, boolean isApproved, String caller, long nowNs) {
        return save(
                sql,
                proposed.decided(
                        isApproved ? Change.State.ANNOUNCED : Change.State.REJECTED,
                        isApproved ? nowNs + noticeNs : 0,
                        nowNs,
                        caller));
    }

    /** Puts the changes in force whose notice has run out. @return those */
    List<Change> activate(Run run) {
        List<Change> due = all(Change.State.ANNOUNCED).stream()
                .filter(change -> change.dueNs() <= run.nowNs()
                        && (change.market().isEmpty()
                                || change.market().equals(run.market().spec.code())))
                .sorted(Comparator.comparingLong(Change::dueNs))
                .toList();
        for (Change change : due) {
            find(change.key(), Change.State.IN_FORCE).ifPresent(old -> end(run, old));
            save(run.sql(), change.to(Change.State.IN_FORCE, run.nowNs()));
        }
        // The newest row stays, so that no number is used twice.
        run.sql()
                .update(
                        "DELETE FROM risk_change WHERE state IN ('REJECTED', 'ENDED') AND changed_ns < ? AND id < ?",
                        run.nowNs() - KEPT.toNanos(),
                        run.sql().number("SELECT MAX(id) FROM risk_change"));
        return due;
    }

    /** Lowers a value in force at once, and drops the notices that were given on the old one. */
    void lower(Transaction sql, Change old, long after, String reason, long nowNs) {
        List.copyOf(live.get(old.key()).values()).forEach(change -> save(sql, change.to(Change.State.ENDED, nowNs)));
        save(
                sql,
                new Change(
                        TABLE.nextId(sql),
                        old.kind(),
                        old.subject(),
                        old.accountId(),
                        old.market(),
                        old.after(),
                        after,
                        reason,
                        Change.State.IN_FORCE,
                        0,
                        nowNs,
                        ""));
    }

    private void add(Run run, Change.Key key, long before, long after, String reason, Change.State state) {
        save(
                run.sql(),
                new Change(
                        TABLE.nextId(run.sql()),
                        key.kind(),
                        key.subject(),
                        key.accountId(),
                        key.accountId() == 0 ? run.market().spec.code() : "",
                        before,
                        after,
                        reason,
                        state,
                        state == Change.State.ANNOUNCED ? run.nowNs() + noticeNs : 0,
                        run.nowNs(),
                        ""));
    }

    private Change save(Transaction sql, Change change) {
        remember(TABLE.save(sql, change));
        if (change.state() == Change.State.ANNOUNCED || change.state() == Change.State.IN_FORCE) {
            sql.afterCommit(() -> listener.accept(change));
        }
        return change;
    }

    private void remember(Change change) {
        NavigableMap<Long, Change> changes = live.computeIfAbsent(change.key(), _ -> new TreeMap<>());
        changes.put(change.id(), change);
        changes.values().removeIf(each -> each.state() == Change.State.REJECTED || each.state() == Change.State.ENDED);
        if (changes.isEmpty()) {
            live.remove(change.key());
        }
    }
}
