package org.calx.grid.market;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.market.matching.Packing;
import org.calx.grid.market.matching.Purpose;
import org.calx.grid.market.matching.Tenancy;
import org.calx.grid.market.matching.Want;
import org.calx.grid.state.Account;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Job;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Node;
import org.calx.grid.state.Placement;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Parties;
import org.calx.grid.state.parts.Tenancies;
import org.calx.service.account.Notice;

/**
 * Keeps workloads on their nodes. Hours that have not begun can change nodes within their cluster at no cost to anybody, so they move to
 * their buyer's workload, and away from a stranger's. Where they cannot, that stranger gets notice.
 */
record Places(GridClock clock, Parties parties, Tenancies tenancies, Table<FirmContract> contracts, Matcher matcher) {
    /** Call it whenever a lease has changed. */
    void review(Lease lease) {
        if (lease.tier == Tier.SPOT || lease.origin == Lease.Origin.DISK) {
            return;
        }
        for (Placement placement : lease.placements) {
            if (placement.node != null) {
                if (isMovable(placement)) {
                    moveToWorkload(placement);
                }
                giveNotice(placement.node);
            }
        }
    }

    /** Hours that follow others of their holder stay with those, since its files are on that node. */
    private boolean isMovable(Placement placement) {
        Lease lease = placement.lease;
        return lease.state == LeaseState.RESERVED
                && lease.origin != Lease.Origin.JOB
                && lease.tier != Tier.SPOT
                && lease.jobs.isEmpty()
                && lease.place() == lease.id
                && placement.node.bookings.contains(placement)
                // A node that was replaced must not come back.
                && lease.placements.stream().allMatch(each -> each.fromS < each.toS)
                && lease.startS > clock.nowS() - Want.GRACE_S
                && placement.node.bookings.stream()
                        .noneMatch(before -> before.toS == placement.fromS
                                && (before.lease.holder() == lease.holder() || before.lease.contractId == lease.id));
    }

    private void moveToWorkload(Placement placement) {
        Account buyer = parties.customers()
                .accounts()
                .get(Purpose.of(contracts, placement.lease).accountId());
        long nowS = clock.nowS();
        List<Node> homes = Stream.ofNullable(buyer)
                .flatMap(account -> account.leases.stream())
                .filter(lease -> lease.clusterId == placement.clusterId && lease.isOccupied(nowS))
                .flatMap(lease -> lease.current(nowS).stream())
                .map(each -> each.node)
                .distinct()
                .toList();
        if (homes.isEmpty() || servesWorkload(placement)) {
            return;
        }
        for (Node home : homes) {
            if (isHome(placement, home)) {
                move(placement, home);
                return;
            }
            for (Placement other : List.copyOf(home.bookings)) {
                if (isMovable(other)
                        && without(other, () -> isHome(placement, home))
                        && !servesWorkload(other)
                        && without(placement, () -> fits(other, placement.node))) {
                    move(other, placement.node);
                    move(placement, home);
                    return;
                }
            }
        }
    }

    private boolean isHome(Placement placement, Node node) {
        return fits(placement, node) && space(placement, node).ownUnits() > 0;
    }

    private boolean servesWorkload(Placement placement) {
        return placement.node.bookings.stream()
                        .flatMap(booking -> booking.draws.stream())
                        .anyMatch(draw -> draw.leaseId() == placement.lease.id)
                || without(placement, () -> space(placement, placement.node).ownUnits() > 0);
    }

    /** Whether another node is as good for buyer and payee, and has room without interrupting anybody. */
    private boolean fits(Placement placement, Node node) {
        return node.spec.model().equals(placement.node.spec.model())
                && node.payee() == placement.payee
                && matcher.pledged.mayMove(placement, node)
                && node.isSellable(placement.lease.grade, clock)
                && node.isOffered(placement.fromS, placement.toS)
                && node.share().covers(placement.node.share())
                && placement.lease.placements.stream().noneMatch(each -> each.node == node)
                && space(placement, node).spareUnits() >= placement.units;
    }

    private Tenancy.Space space(Placement placement, Node node) {
        return new Tenancy(contracts, node, clock.nowS()).space(want(placement), false);
    }

    private Want want(Placement placement) {
        Lease lease = placement.lease;
        return new Want(lease.model, placement.units, placement.fromS, placement.toS, lease.tier, lease.grade, null, 0)
                .with(Purpose.of(contracts, lease));
    }

    private static boolean without(Placement booking, BooleanSupplier test) {
        int index = booking.node.bookings.indexOf(booking);
        booking.node.bookings.remove(index);
        try {
            return test.getAsBoolean();
        } finally {
            booking.node.bookings.add(index, booking);
        }
    }

    private void move(Placement placement, Node node) {
        tenancies
                .states()
                .note(placement.lease, "placed on " + node.spec.name() + ", so that a running workload keeps its node");
        placement.node.bookings.remove(placement);
        placement.nodeId = node.id;
        placement.nodeName = node.spec.name();
        tenancies.bookings().book(placement.lease, placement);
    }

    private void giveNotice(Node node) {
        long nowS = clock.nowS();
        new Tenancy(contracts, node, nowS).displacements().forEach((job, hereS) -> {
            if (hereS == (job.displacedS == 0 ? Tenancy.NEVER : job.displacedS)) {
                return;
            }
            Lease lease = tenancies.leases().get(job.leaseId);
            long atS = displacedS(lease, job);
            if (atS == Tenancy.NEVER) {
                job.displacedS = 0;
                tenancies.states().note(lease, "its node is no longer needed for another buyer");
            } else if (atS != job.displacedS) {
                job.displacedS = atS;
                tenancies.states().note(lease, describe(atS));
                Notice notice = Notice.of(Notice.Topic.RENTAL_ENDING)
                        .about(lease.id)
                        .inState("node_sold")
                        .by(atS);
                parties.notifier().add(job.accountId, "job " + job.id + " displaced " + atS, notice);
            }
        });
    }

    static String describe(long atS) {
        return "its node is sold to another buyer from " + Instant.ofEpochSecond(atS);
    }

    private long displacedS(Lease lease, Job job) {
        return lease.current(lease.endS).stream()
                .mapToLong(placement -> new Tenancy(contracts, placement.node, clock.nowS())
                        .displacements()
                        .getOrDefault(job, Tenancy.NEVER))
                .min()
                .orElse(Tenancy.NEVER);
    }

    /** How far a lease can renew, up to a wanted end, after a last look for other nodes for what is sold. */
    long clearUntilS(Lease lease, long wantedS) {
        Job job = lease.jobs.getFirst();
        for (Placement placement : lease.current(lease.endS)) {
            for (Placement sold : List.copyOf(placement.node.bookings)) {
                if (sold.fromS >= lease.endS && sold.fromS < wantedS && displacedS(lease, job) < wantedS) {
                    moveAway(sold, lease.endS);
                }
            }
            giveNotice(placement.node);
        }
        return lease.current(lease.endS).stream()
                .filter(_ -> lease.tier != Tier.SPOT)
                .mapToLong(placement -> placement.fitsUntilS(lease.endS, wantedS, true))
                .reduce(Math.clamp(displacedS(lease, job), lease.endS, wantedS), Math::min);
    }

    /** An offer that nobody has taken by a workload's last renewal loses that node. */
    private void moveAway(Placement sold, long paidS) {
        Lease lease = sold.lease;
        Optional<Node> other = isMovable(sold) && !servesWorkload(sold)
                ? matcher.rooms(sold.node.cluster, want(sold)).stream()
                        .map(Packing.Room::node)
                        .filter(node -> fits(sold, node))
                        .findFirst()
                : Optional.empty();
        if (other.isPresent()) {
            move(sold, other.get());
        } else if (sold.fromS == paidS
                && parties.customers().account(lease.accountId).orders.stream()
                        .anyMatch(order -> order.leaseId == lease.id && !order.isResale)) {
            tenancies.states().note(lease, "node " + sold.nodeName + " was not sold, and stays with its workload");
            sold.cut(0, clock.nowS());
        }
    }
}
