package org.calx.grid.job.storage;

import java.time.Duration;
import java.util.Optional;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Instance;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Node;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Transactions;

/** Bounds a node's starts without machines. They are free, and take a little of the memory and processor time that others have rented. */
public record FileVisits(Transactions transactions, GridClock clock, Table<Instance> instances, Node node) {
    private static final int MAX_AT_ONCE = 2;
    private static final long MIN_HOURS_PER_DAY = 2;
    private static final long MAX_HOURS_PER_DAY = 8;

    /** So much of a buyer's disks adds an hour, which copies it at less than 6 MB/s. */
    private static final long GB_PER_HOUR = 20;

    private static final long DAY_S = Duration.ofDays(1).toSeconds();

    /** Why an account cannot have an hour now. */
    public Optional<String> obstacle(int accountId) {
        if (node.bookings.stream().anyMatch(booking -> booking.units == 0 && booking.lease.accountId == accountId)) {
            return Optional.of("another of your instances has access to its files on that node; stop it first");
        }
        long hours = Math.min(MAX_HOURS_PER_DAY, MIN_HOURS_PER_DAY + diskGb(accountId) / GB_PER_HOUR);
        if (usedS(accountId) + Amounts.HOUR_S > hours * Amounts.HOUR_S) {
            return Optional.of("less than an hour is left of your " + hours
                    + " free hours a day on that node; the next day begins at 00:00 UTC");
        }
        return Optional.of("its node gives " + MAX_AT_ONCE + " other instances access to their files at present")
                .filter(_ -> node.bookings.stream()
                                .filter(booking -> booking.units == 0)
                                .count()
                        >= MAX_AT_ONCE);
    }

    private long diskGb(int accountId) {
        return instances.open().stream()
                .filter(each -> each.isKept() && each.nodeId == node.id && each.accountId == accountId)
                .mapToLong(each -> each.diskGb)
                .sum();
    }

    private long usedS(int accountId) {
        return node.visitDay == clock.nowS() / DAY_S ? node.visitsS.getOrDefault(accountId, 0L) : 0;
    }

    /** Adds to an account's time of today. It needs an open transaction. */
    public void count(int accountId, long seconds) {
        if (node.visitDay != clock.nowS() / DAY_S) {
            node.visitDay = clock.nowS() / DAY_S;
            node.visitsS.clear();
        }
        node.visitsS.merge(accountId, seconds, Long::sum);
    }

    /** Gives back what a lease without machines has left of its hour when it ends. */
    public static void giveBack(
            Transactions transactions, GridClock clock, Table<Node> nodes, Table<Instance> instances, Lease lease) {
        Node node = nodes.get(lease.placements.getFirst().nodeId);
        if (lease.units == 0 && node != null && lease.startS / DAY_S == clock.nowS() / DAY_S) {
            new FileVisits(transactions, clock, instances, node)
                    .count(lease.accountId, Math.min(clock.nowS(), lease.endS) - lease.startS - Amounts.HOUR_S);
        }
    }
}
