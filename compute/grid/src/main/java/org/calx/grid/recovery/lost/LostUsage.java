package org.calx.grid.recovery.lost;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.calx.grid.protocol.Usage.Interval;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Draw;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Placement;
import org.calx.grid.state.Table;
import org.calx.grid.state.Timeline;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Owners;
import org.calx.grid.state.parts.Supply;
import org.calx.grid.state.parts.Transactions;
import org.calx.service.ServiceRuntime;
import org.calx.service.history.Losses;
import org.calx.service.recovery.Difference;
import org.calx.service.recovery.OpenItems;
import org.calx.service.recovery.Recovery;

/** Keeps an open item for each lease's delivered hours that a loss of data has left unbilled. Needs a transaction. */
public record LostUsage(
        Transactions transactions, GridClock clock, ServiceRuntime runtime, Supply supply, Table<Lease> leases) {
    /** The kind of note with a lease, and the time from which it buys hours in place of drawn ones. No report shows that. */
    public static final String FALLBACK_NOTE = "fallback";

    /** An agent may take this long to follow a change of its plan. */
    private static final long LAG_S = 300;

    /** An agent can invent leases. */
    private static final int MAX_OPEN_PER_CLUSTER = 1_000;

    /** Bounds the size of an item. */
    private static final int MAX_STEPS = 4_000;

    /** What an item stores: the unbilled units of each node. */
    private record Unbilled(TreeMap<String, Timeline> usage) {}

    /** Takes the notes that the store has lost. Call it when the service is created. */
    public void declare() {
        runtime.recovery().onLostNote(FALLBACK_NOTE, (_, note) -> leases.find(note.number(1))
                .ifPresent(lease -> listDraws(lease, note.number(2))));
    }

    private void listDraws(Lease lease, long fromS) {
        for (Placement node : lease.placements) {
            for (Draw draw : node.draws) {
                Interval bought =
                        new Interval(lease.id, node.nodeName, draw.fromS(), draw.toS(), draw.units(), Optional.empty());
                list(
                        supply.clusters().require(node.clusterId),
                        lease.id,
                        bought,
                        Math.max(fromS, draw.fromS()),
                        draw.toS());
            }
        }
    }

    /** Returns whether a time lies before the end of the last loss of data. */
    public boolean isBeforeRecovery(long atS) {
        return Losses.last(transactions.sql())
                .filter(loss -> atS < timeS(loss.toNs()))
                .isPresent();
    }

    /**
     * Lists what no lease bills of a reported interval. Call it after the whole report is applied.
     *
     * @param place the leases that the agent knows by the interval's number; none if the store has lost them
     */
    public void onUsage(Cluster cluster, List<Lease> place, Interval interval) {
        if (place.isEmpty()) {
            list(cluster, interval.leaseId(), interval, interval.fromS(), interval.toS());
            return;
        }
        TreeSet<Long> edgesS = edgesS(place, interval);
        for (long fromS : edgesS.subSet(interval.fromS(), Math.max(interval.fromS(), interval.toS()))) {
            long toS = edgesS.higher(fromS);
            Lease begun = place.stream().reduce(place.getFirst(), (last, next) -> next.startS < toS ? next : last);
            if (begun.priceMicros() != 0
                    && begun.origin != Lease.Origin.DISK
                    && !isBilled(cluster, place, interval.node(), toS - 1)
                    && toS - LAG_S > place.getFirst().startS
                    && !isBilled(cluster, place, interval.node(), toS - LAG_S)) {
                Losses.last(transactions.sql())
                        .filter(loss -> toS > timeS(loss.fromNs()) + LAG_S)
                        .ifPresent(loss -> list(
                                cluster,
                                begun.id,
                                interval,
                                Math.max(fromS, timeS(loss.fromNs())),
                                Math.min(toS, timeS(loss.toNs()))));
            }
        }
    }

    /** Returns an interval's ends, and the times at which its billing may change. */
    private static TreeSet<Long> edgesS(List<Lease> place, Interval interval) {
        TreeSet<Long> edgesS = new TreeSet<>(List.of(interval.fromS(), interval.toS()));
        for (Lease lease : place) {
            edgesS.addAll(lease.pricesMicros.tailMap(interval.fromS()).keySet());
            for (Placement node : lease.placements) {
                edgesS.addAll(List.of(node.fromS, node.toS));
                node.draws.forEach(draw -> edgesS.addAll(List.of(draw.fromS(), draw.toS())));
            }
        }
        return edgesS;
    }

    private boolean isBilled(Cluster cluster, List<Lease> place, String nodeName, long atS) {
        return place.stream()
                .filter(lease -> Optional.ofNullable(lease.pricesMicros.floorEntry(atS))
                        .filter(price -> price.getValue() == 0)
                        .isEmpty())
                .flatMap(lease -> lease.placements.stream())
                .filter(node -> node.clusterId == cluster.id && node.nodeName.equals(nodeName) && node.covers(atS))
                .anyMatch(node -> node.draws.stream().allMatch(draw -> isPaid(draw, atS)));
    }

    /** A draw outlasts the lease that should pay for it, if that lease's release was lost. */
    private boolean isPaid(Draw draw, long atS) {
        return draw.unitsAt(atS) == 0
                || leases.find(draw.leaseId())
                        .filter(source -> source.usedUnitS(atS, atS + 1) > 0)
                        .isPresent();
    }

    /** Adds a part of an interval to a lease's item. A lease that the store has gets a new item after each loss. */
    private void list(Cluster cluster, long leaseId, Interval interval, long fromS, long toS) {
        long endS = Math.min(toS, clock.nowS());
        if (fromS >= endS || interval.units() == 0 || !Owners.hasLoss(transactions.sql())) {
            return;
        }
        OpenItems items = new OpenItems(transactions.sql());
        String deal = "lease " + leaseId;
        String keyStart = "cluster " + cluster.id + " ";
        String key = keyStart
                + deal
                + leases.find(leaseId)
                        .flatMap(_ -> Losses.last(transactions.sql()))
                        .map(loss -> " after " + loss.toNs())
                        .orElse("");
        Optional<Unbilled> listed = items.find(Recovery.USAGE, key)
                .filter(item -> !item.difference.data().isEmpty())
                .map(item -> item.difference.dataAs(Unbilled.class));
        boolean isCredible = supply.providers().isAdmitted(cluster) || items.hasHad(Recovery.PAYMENTS, deal);
        if (listed.isEmpty() && (!isCredible || items.countOpen(Recovery.USAGE, keyStart) >= MAX_OPEN_PER_CLUSTER)) {
            return;
        }
        TreeMap<String, Timeline> usage = listed.map(Unbilled::usage).orElseGet(TreeMap::new);
        if (usage.values().stream().mapToInt(node -> node.steps.size()).sum() < MAX_STEPS) {
            usage.computeIfAbsent(interval.node(), _ -> new Timeline()).set(fromS, endS, interval.units());
        }
        items.reportOnce(Difference.of(Recovery.USAGE, deal, describe(cluster, usage.values()), cluster.accountId)
                .withKey(key)
                .withRemedies(null, "the venue does not pay these hours")
                .withData(new Unbilled(usage)));
    }

    private static String describe(Cluster cluster, Collection<Timeline> nodes) {
        TreeSet<Long> edgesS = new TreeSet<>();
        nodes.forEach(node -> edgesS.addAll(node.steps.keySet()));
        long unitS =
                nodes.stream().mapToLong(node -> node.sum(0, Long.MAX_VALUE)).sum();
        BigDecimal hours =
                BigDecimal.valueOf(unitS).divide(BigDecimal.valueOf(Amounts.HOUR_S), 2, RoundingMode.HALF_UP);
        return "account %d reports %s unit-hours from %s to %s that are not billed; calx venue recover --correct pays them"
                .formatted(
                        cluster.accountId,
                        hours,
                        Instant.ofEpochSecond(edgesS.first()),
                        Instant.ofEpochSecond(edgesS.last()));
    }

    private long timeS(long logNs) {
        return TimeUnit.NANOSECONDS.toSeconds(
                clock.followsVenueClock() ? runtime.venue().venue().venueTimeNs(logNs) : logNs);
    }
}
