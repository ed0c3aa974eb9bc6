package org.calx.grid.market;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renewing.RenewalTerms;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.Extend;
import org.calx.grid.api.Renting.Quote;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.money.Escrow;
import org.calx.grid.money.UserBudgets;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Instance;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Ownership;
import org.calx.grid.state.Renewal;
import org.calx.model.RejectReason;
import org.calx.service.account.Notice;
import org.calx.service.account.Notices;
import org.calx.service.method.ApiException;

/** Extends leases by the hour while they have jobs, within their budgets, and warns those buyers whose leases will end. */
public record Renewals(Grid grid, Leases leases, Pricing pricing) {
    /** How much a renewal adds. */
    public static final long STEP_S = Amounts.HOUR_S;

    /** The default budget pays for this long. */
    public static final long DEFAULT_BUDGET_S = Duration.ofDays(7).toSeconds();

    /** A lease renews this long before its end, which is the time that a warned buyer has. */
    private static final long LEAD_S = STEP_S / 2;

    /** A provider is bound to the price this long. After that, see {@link PriceRises}. */
    static final long FIXED_PRICE_S = Duration.ofDays(30).toSeconds();

    /** A lease this young renews at its own price, which its own demand may since have raised. */
    private static final long FRESH_S = 300;

    private static final long RETRY_S = 60;

    /** The price at which machines that are rented now renew. A discount on near hours, or an offer's price, is not for later ones. */
    public long priceMicros(Cluster cluster, String model, Tier tier, long firstMicros) {
        return cluster.falls.containsKey(model)
                        || cluster.runningOffers.stream().anyMatch(offer -> offer.priceMicros == firstMicros)
                ? Math.max(firstMicros, pricing.priceMicros(cluster, model, tier))
                : firstMicros;
    }

    /** The same for a quote. */
    public long priceMicros(Quote quote, Demand demand) {
        String model = leases.matcher.offeredName(demand.model());
        long firstMicros = Amounts.micros("price", quote.price());
        return grid.clusters.open().stream()
                .filter(cluster -> cluster.name.equals(quote.provider()) && cluster.prices.containsKey(model))
                .mapToLong(cluster -> priceMicros(cluster, model, demand.tier(), firstMicros))
                .max()
                .orElse(firstMicros);
    }

    /** The same for a new lease, whose offer may have ended since. */
    public long priceMicros(Lease lease) {
        Cluster cluster = grid.cluster(lease.clusterId);
        return lease.hasOfferPrice && cluster.prices.containsKey(lease.model)
                ? Math.max(lease.priceMicros(), pricing.priceMicros(cluster, lease.model, lease.tier))
                : priceMicros(cluster, lease.model, lease.tier, lease.priceMicros());
    }

    /**
     * The terms of a lease that is about to be rented.
     *
     * @param first the quote of its first stretch
     * @param budgetMicros empty for a week's rent
     * @throws ApiException if the budget does not cover the first stretch
     */
    public static RenewalTerms terms(Quote first, int units, long priceMicros, Optional<Long> budgetMicros) {
        long firstMicros = Amounts.micros("total", first.total());
        long firstS = first.endS() - first.startS();
        long budget = budgetMicros.orElseGet(
                () -> firstMicros + Amounts.valueMicros(priceMicros, units, Math.max(0, DEFAULT_BUDGET_S - firstS)));
        if (budget < firstMicros) {
            throw ApiException.invalid("budget", "must cover the " + first.total() + " that is held at the start");
        }
        return terms(priceMicros, budget, firstS + affordableS(budget - firstMicros, priceMicros, units));
    }

    /** The terms of a lease, if it renews. */
    public static Optional<RenewalTerms> terms(Lease lease) {
        return Optional.ofNullable(lease.renewal)
                .filter(_ -> !lease.isOver())
                .map(renewal ->
                        terms(renewal.priceMicros, renewal.budgetMicros, lease.endS - lease.startS + leftS(lease)));
    }

    private static RenewalTerms terms(long priceMicros, long budgetMicros, long seconds) {
        return new RenewalTerms(
                Amounts.decimal(priceMicros),
                Amounts.decimal(budgetMicros),
                BigDecimal.valueOf(seconds).divide(BigDecimal.valueOf(Amounts.HOUR_S), 1, RoundingMode.DOWN));
    }

    /** What a lease may still hold for renewals. */
    public static long leftMicros(Lease lease) {
        return lease.renewal == null || lease.isOver()
                ? 0
                : Math.max(0, lease.renewal.budgetMicros - lease.valueMicros(lease.startS, lease.endS));
    }

    /** How much time its budget can still add. */
    public static long leftS(Lease lease) {
        return lease.renewal == null ? 0 : affordableS(leftMicros(lease), lease.renewal.priceMicros, lease.units);
    }

    private static long affordableS(long micros, long priceMicros, int units) {
        return priceMicros * units == 0
                ? Want.MAX_AHEAD_S
                : Math.min(Want.MAX_AHEAD_S, micros * Amounts.HOUR_S / (priceMicros * units));
    }

    /**
     * Lets a lease renew, or changes its budget.
     *
     * @param budgetMicros the most that the whole lease may be worth; empty for a week's rent, and 0 to end the renewal
     * @throws ApiException unless it was rented from a provider and is not over
     */
    public void enable(Lease lease, Optional<Long> budgetMicros) {
        DeadlineLeases.requireNone(Leases.requireUntransferred(lease));
        Cluster cluster = grid.cluster(lease.clusterId);
        if (lease.isOver()
                || lease.units == 0
                || lease.origin != Lease.Origin.JOB && lease.origin != Lease.Origin.RENT
                || !cluster.prices.containsKey(lease.model)) {
            throw GridErrors.WRONG_STATE.because(
                    "only machines that are rented from a provider's offer renew, until their lease is over");
        }
        new UserBudgets(grid).requireOwn(lease);
        if (budgetMicros.equals(Optional.of(0L))) {
            grid.note(lease, "it does not renew");
            lease.renewal = null;
            return;
        }
        Renewal renewal = new Renewal();
        if (lease.renewal != null) {
            renewal.priceMicros = lease.renewal.priceMicros;
            renewal.fixedS = lease.renewal.fixedS;
            renewal.acceptedPriceMicros = lease.renewal.acceptedPriceMicros;
            renewal.rise = lease.renewal.rise;
        } else if (lease.origin == Lease.Origin.JOB && grid.nowS() - lease.startS <= FRESH_S) {
            renewal.priceMicros = priceMicros(lease);
        } else {
            renewal.priceMicros = Math.max(lease.priceMicros(), pricing.priceMicros(cluster, lease.model, lease.tier));
        }
        renewal.budgetMicros = budgetMicros.orElseGet(() -> lease.valueMicros(lease.startS, lease.endS)
                + Amounts.valueMicros(
                        renewal.priceMicros, lease.units, Math.max(0, lease.startS + DEFAULT_BUDGET_S - lease.endS)));
        grid.note(
                lease,
                "it renews at " + Amounts.decimal(renewal.priceMicros) + " while it has a job, within a budget of "
                        + Amounts.decimal(renewal.budgetMicros));
        lease.renewal = renewal;
    }

    /**
     * Sets the price of a unit-hour up to which a lease goes on once its own is no longer fixed.
     *
     * @throws ApiException if the lease does not renew
     */
    public void acceptPrice(Lease lease, long maxPriceMicros) {
        new PriceRises(grid, pricing).accept(lease, maxPriceMicros);
    }

    private void followPrices(long nowS) {
        PriceRises rises = new PriceRises(grid, pricing);
        List<Runnable> due = grid.leases.open().stream()
                .filter(lease -> lease.renewal != null && lease.isLive() && !lease.jobs.isEmpty())
                .flatMap(lease -> rises.step(lease, nowS).stream())
                .toList();
        if (!due.isEmpty()) {
            grid.transact(() -> {
                due.forEach(Runnable::run);
                return null;
            });
        }
    }

    /** Call it every second. */
    public void doWork() {
        long nowS = grid.nowS();
        followPrices(nowS);
        List<Lease> due = grid.leases.open().stream()
                .filter(lease -> lease.renewal != null
                        && lease.isLive()
                        && lease.preemptedS == 0
                        && lease.pendingMicros == 0
                        && lease.pendingEndS == 0
                        && lease.holder() == lease.accountId
                        && !lease.jobs.isEmpty()
                        && lease.use.unpaidS == 0
                        && !lease.use.isInterrupted
                        && lease.use.lostEndS <= lease.endS
                        && !Fallbacks.isResumable(lease, nowS)
                        // A try at its end comes too late, and would hide that it ends for want of its node.
                        && (nowS < lease.endS || !lease.renewal.wasNodeDown)
                        && lease.endS - nowS <= LEAD_S
                        && nowS >= lease.renewal.retryS)
                .toList();
        if (!due.isEmpty()) {
            grid.transact(() -> {
                due.forEach(this::renew);
                return null;
            });
        }
    }

    private void renew(Lease lease) {
        if (awaitsDisk(lease)) {
            return;
        }
        lease.renewal.retryS = grid.nowS() + RETRY_S;
        long endS = lease.endS + Math.min(STEP_S, leftS(lease));
        long coveredS = coveredS(lease);
        if (coveredS <= lease.endS) {
            return;
        }
        grid.changed(lease).renewal.wasNodeDown = lease.current(lease.endS).stream()
                .anyMatch(placement -> placement.node != null && placement.node.isDown());
        try {
            requireRenewable(lease, endS);
            endS = new Places(grid, leases.matcher).clearUntilS(lease, Math.min(endS, coveredS));
            if (endS == lease.endS) {
                grid.changed(lease).renewal.soldS = endS;
                throw GridErrors.NO_CAPACITY.because(Places.describe(endS));
            }
            grid.actor.set(lease.accountId, lease.userId);
            Optional<BigDecimal> maxPrice = Optional.ofNullable(lease.maxPriceMicros)
                    .filter(_ -> lease.hasOfferPrice)
                    .map(micros -> Math.max(micros, lease.renewal.acceptedPriceMicros))
                    .map(Amounts::decimal);
            new Extensions(grid, leases).add(lease, new Extend(lease.id, endS, maxPrice), true);
        } catch (ApiException e) {
            warn(lease, e.reason());
        }
    }

    /** From when its account has other hours for a rented lease's jobs. A workload's own lease goes on through such hours. */
    private long coveredS(Lease lease) {
        return lease.current(lease.endS).stream()
                .filter(_ -> lease.origin != Lease.Origin.JOB && Tenancy.isOccupied(lease, grid.nowS()))
                .mapToLong(placement -> new Tenancy(grid, placement.node, grid.nowS()).coveredS(placement))
                .max()
                .orElse(Tenancy.NEVER);
    }

    private void requireRenewable(Lease lease, long endS) {
        if (endS == lease.endS) {
            throw GridErrors.OVER_BUDGET.because(
                    "its budget of " + Amounts.decimal(lease.renewal.budgetMicros) + " is used up");
        }
        refusal(lease).ifPresent(reason -> {
            throw GridErrors.WRONG_STATE.because(reason);
        });
        if (isDiskShort(lease, endS)) {
            throw GridErrors.OVER_BUDGET.because("the rent of its disk for the days after a stop cannot be held");
        }
    }

    private boolean isDiskShort(Lease lease, long endS) {
        Instance instance = grid.instances.get(lease.instanceId);
        Lease disk = instance == null ? null : grid.leases.get(instance.diskLeaseId);
        return disk != null
                && disk.endS < Math.min(endS + instance.keepS(), InstanceRentals.maxDiskEndS(grid, instance));
    }

    /** After an outage, an instance's disk is extended first. Only a failure of that is a reason to warn. */
    private boolean awaitsDisk(Lease lease) {
        if (!isDiskShort(lease, lease.endS + STEP_S) || refusal(lease).isPresent()) {
            return false;
        }
        Instance instance = grid.instances.get(lease.instanceId);
        return instance.diskRetryS == 0 || grid.leases.get(instance.diskLeaseId).pendingEndS > 0;
    }

    /** Why a lease buys no more hours, whatever its budget and its nodes allow. */
    Optional<String> refusal(Lease lease) {
        if (lease.use.isOwnHoursOnly) {
            return Optional.of(
                    "it runs only on your own hours, since you have not accepted its provider or its on-demand price");
        }
        if (!grid.isActive(lease.accountId)) {
            return Optional.of("the account is restricted");
        }
        if (grid.ownership.isOverdue(lease)) {
            return Optional.of(Ownership.ORPHANED);
        }
        return new PriceRises(grid, pricing).refusal(lease);
    }

    /** Takes the exchange's answer to a hold, after the lease has. */
    public void onHold(Escrow.Movement hold, RejectReason reason) {
        Lease lease = grid.leases.get(hold.reference());
        if (lease == null || lease.renewal == null || !lease.isLive()) {
            return;
        }
        if (reason == RejectReason.NONE) {
            grid.changed(lease).renewal.problem = null;
            lease.renewal.retryS = 0;
        } else if (lease.use.lostEndS <= lease.endS) {
            // A workload may afford its next hour although it cannot hold all the lost ones again.
            warn(lease, reason.text());
        }
    }

    void warn(Lease lease, String problem) {
        if (lease.renewal == null || !problem.equals(lease.renewal.problem)) {
            grid.note(lease, "it cannot renew: " + problem);
        }
        if (lease.renewal != null) {
            lease.renewal.problem = problem;
        }
        Notice notice = Notice.of(Notice.Topic.RENTAL_ENDING)
                .about(lease.id)
                .inState("cannot_renew")
                .by(lease.endS);
        Notices.add(grid.runtime, grid.sql(), lease.accountId, "lease " + lease.id + " ends " + lease.endS, notice);
    }

    /** Why a lease will end although it has a job, if it will. */
    public static Optional<String> warning(Lease lease) {
        return Optional.ofNullable(lease.renewal)
                .filter(_ -> lease.isLive() && !lease.jobs.isEmpty())
                .map(renewal -> renewal.problem)
                .map(problem -> "lease " + lease.id + " ends at " + Instant.ofEpochSecond(lease.endS)
                        + ", since it cannot renew: " + problem)
                .or(() -> lease.jobs.stream()
                        .map(job -> job.displacedS)
                        .filter(atS -> atS != 0)
                        .min(Comparator.naturalOrder())
                        .map(atS -> "lease " + lease.id + " will be interrupted, since " + Places.describe(atS)))
                .or(() -> PriceRises.warning(lease).map(rise -> "lease " + lease.id + " will end, since " + rise));
    }
}
