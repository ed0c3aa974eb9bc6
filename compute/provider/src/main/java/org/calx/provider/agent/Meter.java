package org.calx.provider.agent;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.calx.grid.protocol.Usage;
import org.calx.grid.protocol.Usage.Complete;
import org.calx.grid.protocol.Usage.Interval;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Slot;
import org.calx.provider.engine.Run;

/**
 * Turns the engine's accounting into usage intervals. It is a function of what it is shown, and all its state is saved.
 * The venue overwrites the seconds of an interval, so an older copy of this state can only repeat, never add.
 *
 * @param cursorsS how far each reservation ({@code LEASE/NODE}) and each run ({@code LEASE/NAME}) is metered
 * @param failuresS for each node, the starts and ends of its failures in turn; an odd count means that it is failed now
 * @param intervals not yet acknowledged
 * @param completeS likewise, by lease
 */
record Meter(
        Map<String, Long> cursorsS,
        Map<String, List<Long>> failuresS,
        List<Interval> intervals,
        Map<Long, Long> completeS) {
    /** Accounting learns of a start or an end this much later, at worst. */
    static final long ACCOUNTING_LAG_S = 15;

    /** A reservation that nobody watched for longer is not billed for that time. */
    static final long MAX_UNWATCHED_S = 120;

    private static final int MAX_FAILURE_TIMES = 100;

    /** The power of one GPU of a node. */
    interface Power {
        Optional<Double> unitW(String node);
    }

    Meter() {
        this(new HashMap<>(), new HashMap<>(), new ArrayList<>(), new TreeMap<>());
    }

    /** Times between two others that leave no unwatched gap; none after the time 0. */
    static LongStream stepsS(long fromS, long toS) {
        long stepS = MAX_UNWATCHED_S / 2;
        return LongStream.iterate(fromS + stepS, atS -> fromS > 0 && atS < toS, atS -> atS + stepS);
    }

    void health(String node, boolean failed, long nowS) {
        List<Long> times = failuresS.computeIfAbsent(node, _ -> new ArrayList<>());
        if (failed != isFailed(node)) {
            times.add(nowS);
        }
        if (times.size() > MAX_FAILURE_TIMES) {
            times.subList(0, 2).clear();
        }
    }

    /** Starts a node's failure at an earlier time, and takes back what its leases have been metered since. */
    void failSince(String node, Collection<Assignment> leases, long fromS, long nowS) {
        if (isFailed(node)) {
            return;
        }
        health(node, true, failuresS.getOrDefault(node, List.of()).stream().reduce(fromS, Math::max));
        leases.stream()
                .filter(lease ->
                        lease.slots().stream().anyMatch(slot -> slot.node().equals(node)))
                .forEach(lease -> lower(lease, List.of(new Slot(node, 0)), fromS, nowS));
    }

    /** Corrects metered time to fewer units. */
    void lower(Assignment lease, List<Slot> delivered, long fromS, long toS) {
        if (fromS < toS) {
            delivered.forEach(slot -> intervals.add(
                    new Interval(lease.leaseId(), slot.node(), fromS, toS, slot.units(), Optional.empty())));
        }
    }

    /** Leaves the time since a node's reservations were last metered unbilled, however short it is. */
    void skipGap(String node) {
        cursorsS.keySet().removeIf(key -> key.endsWith("/" + node));
    }

    boolean isFailed(String node) {
        return failuresS.getOrDefault(node, List.of()).size() % 2 == 1;
    }

    /** Meters a lease that the engine has held since the last call, or holds from now. */
    void reservation(Assignment lease, long nowS, Power power) {
        reservation(lease, lease.slots(), nowS, power);
    }

    /** The same for what is delivered of its slots. */
    void reservation(Assignment lease, List<Slot> delivered, long nowS, Power power) {
        long toS = Math.min(nowS, lease.endS());
        for (Slot slot : delivered) {
            Long fromS = cursorsS.put(lease.leaseId() + "/" + slot.node(), toS);
            if (fromS != null && toS - fromS <= MAX_UNWATCHED_S) {
                healthyTime(lease.leaseId(), slot, fromS, toS, power);
            }
        }
        completeS.put(lease.leaseId(), toS);
    }

    /** Meters a run on the slots that it was submitted to. */
    void run(Run run, List<Slot> slots, long nowS, Power power) {
        if (run.startS() == null) {
            return;
        }
        long leaseId = run.job().leaseId();
        String key = leaseId + "/" + run.job().name();
        long fromS = cursorsS.getOrDefault(key, run.startS());
        long toS = run.endS() != null ? run.endS() : Math.max(fromS, nowS - ACCOUNTING_LAG_S);
        int left = run.units();
        for (Slot slot : slots) {
            int units = Math.min(left, slot.units());
            left -= units;
            if (toS < fromS) {
                intervals.add(new Interval(leaseId, slot.node(), toS, fromS, 0, Optional.empty()));
            }
            healthyTime(leaseId, new Slot(slot.node(), units), fromS, toS, power);
        }
        cursorsS.put(key, toS);
        if (toS > fromS) {
            completeS.merge(leaseId, toS, Math::max);
        }
    }

    /** Takes back time that turned out not to have been delivered. */
    void erase(Assignment lease, long fromS, long toS) {
        lower(
                lease,
                lease.slots().stream().map(slot -> new Slot(slot.node(), 0)).toList(),
                fromS,
                toS);
    }

    /** The lease has left the engine. */
    void close(long leaseId, long nowS) {
        cursorsS.keySet().removeIf(key -> key.startsWith(leaseId + "/"));
        completeS.put(leaseId, nowS);
    }

    /** Drops a lease's unreported time, since its number now means another lease. */
    void forget(long leaseId) {
        intervals.removeIf(interval -> interval.leaseId() == leaseId);
        completeS.remove(leaseId);
    }

    private void healthyTime(long leaseId, Slot slot, long fromS, long toS, Power power) {
        List<Long> times = failuresS.getOrDefault(slot.node(), List.of());
        for (int at = 0; at <= times.size(); at += 2) {
            long startS = at == 0 ? fromS : Math.max(fromS, times.get(at - 1));
            long endS = at == times.size() ? toS : Math.min(toS, times.get(at));
            if (startS < endS) {
                Optional<Long> energyJ = power.unitW(slot.node())
                        .filter(_ -> endS - startS <= MAX_UNWATCHED_S)
                        .map(unitW -> Math.round(unitW * slot.units() * (endS - startS)));
                add(new Interval(leaseId, slot.node(), startS, endS, slot.units(), energyJ));
            }
        }
    }

    /** Joins an interval to the last of its lease and node, so that an outage of the venue does not pile them up. */
    private void add(Interval next) {
        for (int at = intervals.size() - 1; at >= 0; at--) {
            Interval last = intervals.get(at);
            if (last.leaseId() == next.leaseId() && last.node().equals(next.node())) {
                Optional<Interval> joined = join(last, next);
                if (joined.isEmpty()) {
                    break;
                }
                intervals.set(at, joined.get());
                return;
            }
        }
        intervals.add(next);
    }

    /** Two intervals of a lease and node as one, if the second continues the first. */
    static Optional<Interval> join(Interval last, Interval next) {
        if (last.toS() != next.fromS()
                || last.units() != next.units()
                || last.energyJ().isPresent() != next.energyJ().isPresent()) {
            return Optional.empty();
        }
        Optional<Long> energyJ =
                last.energyJ().map(joules -> joules + next.energyJ().orElseThrow());
        return Optional.of(new Interval(last.leaseId(), last.node(), last.fromS(), next.toS(), last.units(), energyJ));
    }

    /** The next batch. A lease is declared complete only with its last interval, since earlier time can then not be raised. */
    Optional<Usage.Report> next(long sequence) {
        List<Interval> batch =
                intervals.stream().limit(Usage.MAX_ITEMS_PER_CALL).toList();
        List<Complete> complete = completeS.entrySet().stream()
                .limit(batch.size() == intervals.size() ? Usage.MAX_ITEMS_PER_CALL : 0)
                .map(entry -> new Complete(entry.getKey(), entry.getValue()))
                .toList();
        return batch.isEmpty() && complete.isEmpty()
                ? Optional.empty()
                : Optional.of(new Usage.Report(sequence, batch, complete));
    }

    void acknowledge(Usage.Report report) {
        intervals.subList(0, report.intervals().size()).clear();
        report.complete().forEach(complete -> completeS.remove(complete.leaseId()));
    }
}
