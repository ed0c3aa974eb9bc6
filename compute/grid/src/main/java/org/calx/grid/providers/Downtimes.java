package org.calx.grid.providers;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.money.Settlement;
import org.calx.grid.protocol.internal.Availability.Downtime;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Instance;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Node;
import org.calx.grid.state.OfferCalendar;
import org.calx.grid.state.OfferCalendar.Maintenance;
import org.calx.grid.state.Placement;
import org.calx.grid.state.Settings;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.LeaseStates;
import org.calx.grid.state.parts.Notifier;
import org.calx.grid.state.parts.Transactions;
import org.calx.service.account.Notice;
import org.calx.service.method.ApiException;

/**
 * Announced maintenance. It frees the provider of nothing: leases keep their nodes, and the provider pays for the hours that it takes
 * back what a buyer pays for giving hours back.
 */
public record Downtimes(
        Transactions transactions,
        GridClock clock,
        Settings settings,
        Notifier notifier,
        LeaseStates leaseStates,
        Table<Lease> leaseTable,
        Table<Instance> instances,
        Settlement settlement) {
    private static final long MAX_LENGTH_S = Duration.ofDays(14).toSeconds();
    private static final long MAX_AHEAD_S = Duration.ofDays(366).toSeconds();
    private static final long GRACE_S = 300;
    private static final long DISK_NOTICE_S = Duration.ofDays(1).toSeconds();
    private static final int MAX_WINDOWS = 100;

    /** Closes a time for new leases, and credits and notifies the buyers who have it. A repeat changes nothing. */
    public void announce(Cluster cluster, Downtime request, BigDecimal maxCredit) {
        String node = Listings.nodeName(cluster, request.node());
        OfferCalendar calendar = cluster.calendar;
        if (calendar.maintenance.stream()
                .anyMatch(old ->
                        old.node().equals(node) && old.fromS() == request.startS() && old.toS() == request.endS())) {
            return;
        }
        requireValid(calendar, node, request);
        Map<Lease, Long> creditsMicros = creditsMicros(cluster, request);
        BigDecimal total = Amounts.decimal(
                creditsMicros.values().stream().mapToLong(Long::longValue).sum());
        if (total.compareTo(maxCredit) > 0) {
            throw GridErrors.OVER_BUDGET.because(
                    "leases are sold for that time, and their buyers would get a credit of " + total.toPlainString()
                            + "; allow that much as the max credit, or choose another time");
        }
        Maintenance window = new Maintenance(
                nextNumber(cluster),
                node,
                request.startS(),
                request.endS(),
                creditsMicros.keySet().stream().map(lease -> lease.id).toList());
        calendar.maintenance.removeIf(old -> old.toS() <= clock.nowS());
        calendar.maintenance.add(window);
        creditsMicros.forEach((lease, micros) -> {
            settlement.creditMaintenance(
                    lease,
                    cluster.accountId,
                    micros,
                    Math.max(window.fromS(), lease.startS),
                    Math.min(window.toS(), lease.endS));
            leaseStates.note(
                    lease,
                    "maintenance " + describe(window)
                            + (lease.origin == Lease.Origin.DISK
                                    ? "; its instance cannot run then"
                                    : "; time without its nodes is not billed, and releasing it has no fee"));
            notify(cluster, window, lease, "announced");
        });
    }

    private void requireValid(OfferCalendar calendar, String node, Downtime request) {
        long nowS = clock.nowS();
        if (request.startS() < nowS - GRACE_S || request.startS() > nowS + MAX_AHEAD_S) {
            throw ApiException.invalid("downtime.start_s", "must be within the next 366 days");
        }
        if (request.endS() <= Math.max(nowS, request.startS()) || request.endS() - request.startS() > MAX_LENGTH_S) {
            throw ApiException.invalid("downtime.end_s", "must be after the start, by at most 14 days");
        }
        if (calendar.hasMaintenance(node, request.startS(), request.endS())) {
            throw GridErrors.WRONG_STATE.because("maintenance is announced for a part of that time already");
        }
        if (calendar.maintenance.stream().filter(old -> old.toS() > nowS).count() >= MAX_WINDOWS) {
            throw GridErrors.LIMIT_REACHED.because("a cluster has at most " + MAX_WINDOWS + " announcements");
        }
    }

    /** The release fee of each lease's hours in that time. Spot, which its buyer gives back for free, gets none. */
    private Map<Lease, Long> creditsMicros(Cluster cluster, Downtime request) {
        Map<Lease, Long> credits = new LinkedHashMap<>();
        for (Node node : request.node()
                .map(name -> List.of(cluster.nodes.get(name)))
                .orElse(List.copyOf(cluster.nodes.values()))) {
            for (Placement booking : sold(node, request)) {
                long fromS = Math.max(clock.nowS(), Math.max(request.startS(), booking.fromS));
                long toS = Math.min(request.endS(), booking.toS);
                if (fromS < toS) {
                    Lease lease = requireSettled(booking.lease);
                    long valueMicros = Math.ceilDiv(lease.valueMicros(fromS, toS), lease.units) * booking.units;
                    credits.merge(
                            lease,
                            lease.tier == Tier.SPOT
                                    ? 0
                                    : lease.netMicros(valueMicros) * settings.releaseFeePercent() / 100,
                            Long::sum);
                }
            }
        }
        return credits;
    }

    /** A node's bookings, and the disks that it keeps for instances, running or stopped. */
    private List<Placement> sold(Node node, Downtime request) {
        List<Placement> sold = new ArrayList<>(node.bookings);
        for (Instance instance : instances.open()) {
            Lease disk = leaseTable.get(instance.diskLeaseId);
            if (instance.nodeId != node.id || !instance.isPlaced() || disk == null || disk.isOver()) {
                continue;
            }
            if (request.startS() < clock.nowS() + DISK_NOTICE_S
                    && request.startS() < disk.endS
                    && disk.endS <= request.endS()) {
                throw GridErrors.WRONG_STATE.because(
                        "a buyer's disk expires in that time; give a day's notice, so that its files can be fetched");
            }
            sold.addAll(disk.placements);
        }
        return sold;
    }

    /** Hours that the clearing house or a coming buyer relies on cannot be taken back, and an unpaid lease must not earn a credit. */
    private static Lease requireSettled(Lease lease) {
        if (lease.origin == Lease.Origin.AUCTION || lease.origin == Lease.Origin.DELIVERY) {
            throw GridErrors.WRONG_STATE.because(
                    "nodes are set aside for an auction, a standing offer or a forward in that time");
        }
        if (lease.state == LeaseState.PENDING || lease.pendingEndS > 0) {
            throw GridErrors.WRONG_STATE.because("lease " + lease.id + " is just being paid for; try again");
        }
        return lease;
    }

    /** Opens the time again. Credits stay with their buyers. */
    public void cancel(Cluster cluster, long id) {
        Maintenance window = cluster.calendar.maintenance.stream()
                .filter(each -> each.id() == id && each.toS() > clock.nowS())
                .findFirst()
                .orElseThrow(() -> GridErrors.NOT_FOUND.because("the cluster has no maintenance " + id + " to come"));
        List<Lease> leases = window.leases().stream()
                .flatMap(leaseId -> leaseTable.find(leaseId).stream())
                .toList();
        // Otherwise a provider could scare a buyer off, and sell the same hours again.
        leases.stream()
                .filter(lease -> lease.tier != Tier.SPOT && lease.origin != Lease.Origin.DISK && !lease.isLive())
                .findFirst()
                .ifPresent(lease -> {
                    throw GridErrors.WRONG_STATE.because(
                            "lease " + lease.id + " has ended since the announcement, so the time stays closed");
                });
        cluster.calendar.maintenance.remove(window);
        leases.stream().filter(Lease::isLive).forEach(lease -> {
            leaseStates.note(lease, "the maintenance " + describe(window) + " is called off");
            notify(cluster, window, lease, "cancelled");
        });
    }

    private void notify(Cluster cluster, Maintenance window, Lease lease, String state) {
        Notice notice = new Notice(
                Notice.Topic.MAINTENANCE,
                Optional.of(Long.toString(lease.id)),
                Optional.of(state),
                Optional.empty(),
                Optional.empty(),
                Optional.of(window.fromS()));
        String name = "maintenance " + cluster.id + " " + window.id() + " " + state + " " + lease.id;
        notifier.add(lease.holder(), name, notice);
    }

    private static String describe(Maintenance window) {
        return "from " + Instant.ofEpochSecond(window.fromS()) + " to " + Instant.ofEpochSecond(window.toS());
    }

    private long nextNumber(Cluster cluster) {
        cluster.calendar.lastMaintenanceId = transactions.sql().numberAfter(cluster.calendar.lastMaintenanceId);
        return cluster.calendar.lastMaintenanceId;
    }
}
