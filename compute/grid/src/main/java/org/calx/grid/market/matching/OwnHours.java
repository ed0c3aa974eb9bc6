package org.calx.grid.market.matching;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.money.UserBudgets;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.protocol.internal.Drawing;
import org.calx.grid.state.Account;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Draw;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;
import org.calx.grid.state.Lease;
import org.calx.grid.state.LeaseUse;
import org.calx.grid.state.Node;
import org.calx.grid.state.Placement;

/**
 * Finds the hours that an account has bought and does not use, for a workload of one of its users. Changes nothing.
 *
 * @param userId 0 for the whole account
 */
public record OwnHours(Grid grid, int accountId, int userId, Tier tier) {

    /** What a workload may have of a booking, before other workloads' draws. */
    private record Source(Placement booking, int units, long toS, long budgetPriceMicros) {}

    public OwnHours(Grid grid, int accountId, int userId) {
        this(grid, accountId, userId, Tier.STANDARD);
    }

    /** The same for a workload of another tier. */
    public OwnHours in(Tier workload) {
        return new OwnHours(grid, accountId, userId, workload);
    }

    /** A guaranteed workload uses only hours for which a bond answers. */
    static boolean suits(Tier hours, Tier workload) {
        return workload != Tier.GUARANTEED || hours == Tier.GUARANTEED;
    }

    public boolean mayUse(Lease lease) {
        return lease.holder() == accountId
                && lease.isLive()
                && lease.isCommitted()
                && suits(lease.tier, tier)
                && (lease.accountId != accountId || grid.ownership.mayEnter(lease, userId));
    }

    /**
     * The draws that a placement can have in an interval. Hours that end first are used first.
     *
     * @param taken how many units of a booking are kept for what names its lease
     */
    public List<Draw> idle(Placement placement, long fromS, long toS, ToIntFunction<Placement> taken) {
        Node node = placement.node;
        List<Source> sources = node.bookings.stream()
                .filter(booking -> mayUse(booking.lease))
                .map(booking -> source(booking, booking.units - taken.applyAsInt(booking), placement))
                .sorted(Comparator.comparingLong(Source::toS).thenComparingLong(source -> source.booking.lease.id))
                .toList();
        List<Draw> draws = new ArrayList<>();
        if (sources.isEmpty() || !node.cluster.features.contains(Drawing.FEATURE)) {
            return draws;
        }
        List<Draw> others = node.bookings.stream()
                .filter(booking -> booking != placement)
                .flatMap(booking -> booking.draws.stream())
                .toList();
        TreeSet<Long> edgesS = new TreeSet<>(List.of(fromS, toS));
        sources.forEach(source -> Collections.addAll(edgesS, source.booking.fromS, source.toS));
        others.forEach(draw -> Collections.addAll(edgesS, draw.fromS(), draw.toS()));
        for (long atS : edgesS.subSet(fromS, Math.max(fromS, toS))) {
            int needed = placement.units;
            for (Source source : sources) {
                long leaseId = source.booking.lease.id;
                int drawn = others.stream()
                        .filter(draw -> draw.leaseId() == leaseId)
                        .mapToInt(draw -> draw.unitsAt(atS))
                        .sum();
                int units = Math.min(needed, source.units - drawn);
                if (units > 0 && source.booking.fromS <= atS && atS < source.toS) {
                    new Draw(leaseId, units, atS, edgesS.higher(atS), source.budgetPriceMicros).addTo(draws);
                    needed -= units;
                }
            }
        }
        return draws;
    }

    /** Hours that a colleague has bought last as long as the user's budget would pay for them. */
    private Source source(Placement booking, int units, Placement drawing) {
        Lease lease = booking.lease;
        long toS = Math.min(booking.toS, lease.endS);
        Account account = grid.accounts.get(accountId);
        if (lease.userId == userId
                || account == null
                || !account.userBudgetsMicros.containsKey(userId)
                || lease.priceMicros() == 0) {
            return new Source(booking, units, toS, 0);
        }
        long leftMicros = grid.read(() -> new UserBudgets(grid).leftMicros(account, userId));
        Lease workload = drawing.lease;
        long sinceS = workload == null ? grid.nowS() : workload.use.countedS;
        long affordableS = leftMicros
                * Amounts.HOUR_S
                / (lease.priceMicros() * (workload == null ? drawing.units : workload.units));
        return new Source(
                booking, units, Math.min(toS, Math.max(sinceS, booking.fromS) + affordableS), lease.priceMicros());
    }

    /**
     * The units of a booking that are kept for logins and for jobs that name its lease, or an earlier lease of its place.
     *
     * @param withWaiting whether those count that have no GPUs yet
     */
    public int takenUnits(Placement booking, boolean withWaiting) {
        int units = 0;
        for (Placement each : booking.node.bookings) {
            Lease lease = each.lease;
            if (lease.place() != booking.lease.place() || lease.startS > booking.lease.startS) {
                continue;
            }
            if (withWaiting && (lease.use.hasLoginProcesses || grid.realS() - lease.use.loginS < LeaseUse.LOGIN_S)) {
                return booking.units;
            }
            units += lease.jobs.stream()
                    .filter(job -> withWaiting || job.state == JobState.RUNNING)
                    .mapToInt(job -> unitsOf(job, each))
                    .sum();
        }
        return units > 0 && !booking.node.cluster.features.contains(Drawing.RESIZE)
                ? booking.units
                : Math.min(units, booking.units);
    }

    /** What a job uses of a placement of its lease. */
    public static int unitsOf(Job job, Placement placement) {
        return job.carriedUnits > 0 ? job.carriedUnits : job.units > 0 ? job.units : placement.units;
    }

    /** A new workload's placement, if idle hours pay for at least a part of its start. */
    public Optional<Placement> place(Node node, int units, long fromS, long toS) {
        if (node.isDown()
                || node.state == NodeState.DRAINING
                || node.hasMaintenance(fromS, Math.min(toS, fromS + Tenancy.STEP_S))
                || units == 0
                || units > node.spec.units()) {
            return Optional.empty();
        }
        Placement placement = Placement.on(node, units, fromS, toS);
        placement.draws = idle(
                placement,
                fromS,
                Long.MAX_VALUE,
                booking -> booking.lease.fault != null ? booking.units : takenUnits(booking, true));
        return Optional.of(placement).filter(_ -> placement.boughtUnits(fromS) < units);
    }

    /** The nodes on which the user may use hours of a model at a time. */
    public Stream<Node> nodes(String model, long atS) {
        return grid.leases
                .open(lease -> mayUse(lease) && lease.model.equals(model))
                .flatMap(lease -> lease.during(atS, atS + 1).stream())
                .map(placement -> placement.node)
                .filter(Objects::nonNull)
                .distinct();
    }
}
