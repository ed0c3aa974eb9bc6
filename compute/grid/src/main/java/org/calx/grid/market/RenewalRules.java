package org.calx.grid.market;

import java.time.Instant;
import java.util.Optional;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.market.matching.Tenancy;
import org.calx.grid.money.UserBudgets;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Ownership;
import org.calx.grid.state.Renewal;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.LeaseStates;
import org.calx.grid.state.parts.MarketPolicy;
import org.calx.grid.state.parts.Parties;
import org.calx.grid.state.parts.Supply;
import org.calx.service.account.Notice;

/**
 * The terms on which a lease renews. Its price rises only after its fixed time, after a notice, and as far as its buyer has accepted.
 * The price is then fixed again.
 */
record RenewalRules(
        GridClock clock,
        Parties parties,
        Supply supply,
        LeaseStates leaseStates,
        Pricing pricing,
        UserBudgets budgets) {
    /** A lease this young renews at its own price, which its own demand may since have raised. */
    private static final long FRESH_S = 300;

    /** The change that is due to a renewing lease. Finding it needs no transaction. */
    Optional<Runnable> step(Lease lease, long nowS) {
        Renewal renewal = lease.renewal;
        Renewal.Rise rise = renewal.rise;
        if (rise == null) {
            long fromS = Math.max(fixedToS(lease), lease.endS - Tenancy.STEP_S);
            return nowS + MarketPolicy.NOTICE_S >= fromS
                            && !lease.use.isOwnHoursOnly
                            && askedMicros(lease) > renewal.priceMicros
                    ? Optional.of(() -> announce(lease, nowS + MarketPolicy.NOTICE_S))
                    : Optional.empty();
        }
        if (nowS < rise.fromS()) {
            return Optional.empty();
        }
        long priceMicros = Math.min(rise.priceMicros(), askedMicros(lease));
        if (priceMicros <= renewal.priceMicros) {
            return Optional.of(() -> lease.renewal.rise = null);
        }
        return lease.withHeldTaxMicros(priceMicros) <= renewal.acceptedPriceMicros
                ? Optional.of(() -> fix(lease, priceMicros))
                : Optional.empty();
    }

    /** Sets how far a lease's price may rise. That also lets one that was limited to its account's own hours buy others. */
    void accept(Lease lease, long maxPriceMicros) {
        lease.requireUntransferred();
        if (lease.renewal == null || lease.isOver()) {
            throw GridErrors.WRONG_STATE.because(
                    "lease " + lease.id + " does not renew; while it runs, give it a budget first");
        }
        budgets.requireOwn(lease);
        lease.renewal.acceptedPriceMicros = maxPriceMicros;
        leaseStates.note(lease, "its buyer accepts a price of up to " + Amounts.decimal(maxPriceMicros));
        if (lease.use.isOwnHoursOnly
                && askedMicros(lease) <= maxPriceMicros
                && lease.current(lease.endS).stream().allMatch(placement -> placement.costMicros == null)
                && supply.providers().serves(supply.clusters().require(lease.clusterId), lease.accountId)) {
            lease.use.isOwnHoursOnly = false;
            fix(lease, askedMicros(lease));
        }
    }

    /** Why a lease can no longer buy hours at its price. */
    private Optional<String> priceRefusal(Lease lease) {
        if (lease.renewal == null) {
            return Optional.of("its price was fixed for 30 days, and the provider now asks more")
                    .filter(_ -> clock.nowS() > fixedToS(lease) && askedMicros(lease) > lease.priceMicros());
        }
        return warning(lease).filter(_ -> clock.nowS() >= lease.renewal.rise.fromS());
    }

    /** Describes a rise that is announced and not accepted. */
    static Optional<String> warning(Lease lease) {
        return Optional.ofNullable(lease.renewal)
                .map(renewal -> renewal.rise)
                .filter(rise -> lease.withHeldTaxMicros(rise.priceMicros()) > lease.renewal.acceptedPriceMicros
                        && !lease.jobs.isEmpty())
                .map(rise ->
                        "its price was fixed for 30 days, and the provider asks %1$s from %2$s; accept that with calx lease renew %3$d --max-price %1$s"
                                .formatted(
                                        Amounts.decimal(lease.withHeldTaxMicros(rise.priceMicros())),
                                        Instant.ofEpochSecond(rise.fromS()),
                                        lease.id));
    }

    private static long fixedToS(Lease lease) {
        return Math.max(lease.startS, lease.renewal == null ? 0 : lease.renewal.fixedS) + MarketPolicy.FIXED_PRICE_S;
    }

    /** What new buyers pay. */
    private long askedMicros(Lease lease) {
        Cluster cluster = supply.clusters().require(lease.clusterId);
        return cluster.prices.containsKey(lease.model) ? pricing.priceMicros(cluster, lease) : lease.priceMicros();
    }

    private void announce(Lease lease, long fromS) {
        lease.renewal.rise = new Renewal.Rise(askedMicros(lease), fromS);
        leaseStates.note(
                lease,
                "its provider asks " + Amounts.decimal(askedMicros(lease)) + " from " + Instant.ofEpochSecond(fromS));
        Notice notice = Notice.of(Notice.Topic.RENTAL_ENDING)
                .about(lease.id)
                .inState("price_rising")
                .by(fromS);
        parties.notifier().add(lease.accountId, "lease " + lease.id + " rises " + fromS, notice);
    }

    private void fix(Lease lease, long priceMicros) {
        leaseStates.note(lease, "it renews at " + Amounts.decimal(priceMicros) + ", which is fixed for 30 days");
        lease.renewal.reprice(priceMicros, clock.nowS());
    }

    long priceMicros(Cluster cluster, String model, Tier tier, long firstMicros) {
        return isDiscounted(cluster, model, firstMicros)
                ? Math.max(firstMicros, pricing.priceMicros(cluster, model, tier))
                : firstMicros;
    }

    private static boolean isDiscounted(Cluster cluster, String model, long priceMicros) {
        return cluster.falls.containsKey(model)
                || cluster.runningOffers.stream().anyMatch(offer -> offer.priceMicros == priceMicros);
    }

    long priceMicros(Lease lease) {
        Cluster cluster = supply.clusters().require(lease.clusterId);
        return (lease.hasOfferPrice || isDiscounted(cluster, lease.model, lease.priceMicros()))
                        && cluster.prices.containsKey(lease.model)
                ? Math.max(lease.priceMicros(), pricing.priceMicros(cluster, lease))
                : lease.priceMicros();
    }

    void enable(Lease lease, Optional<Long> budgetMicros) {
        lease.requireUntransferred().requireNoDeadline();
        Cluster cluster = supply.clusters().require(lease.clusterId);
        if (lease.isOver()
                || lease.units == 0
                || lease.origin != Lease.Origin.JOB && lease.origin != Lease.Origin.RENT
                || !cluster.prices.containsKey(lease.model)) {
            throw GridErrors.WRONG_STATE.because(
                    "only machines that are rented from a provider's offer renew, until their lease is over");
        }
        budgets.requireOwn(lease);
        if (budgetMicros.equals(Optional.of(0L))) {
            leaseStates.note(lease, "it does not renew");
            lease.renewOn(null);
            return;
        }
        Renewal renewal = new Renewal();
        if (lease.renewal != null) {
            renewal.priceMicros = lease.renewal.priceMicros;
            renewal.fixedS = lease.renewal.fixedS;
            renewal.acceptedPriceMicros = lease.renewal.acceptedPriceMicros;
            renewal.rise = lease.renewal.rise;
        } else if (lease.origin == Lease.Origin.JOB && clock.nowS() - lease.startS <= FRESH_S) {
            renewal.priceMicros = priceMicros(lease);
        } else {
            renewal.priceMicros = Math.max(lease.priceMicros(), pricing.priceMicros(cluster, lease));
        }
        renewal.budgetMicros = budgetMicros.orElseGet(() -> lease.budgetedMicros()
                + Amounts.valueMicros(
                        renewal.priceMicros,
                        lease.units,
                        Math.max(0, lease.startS + Tenancy.DEFAULT_BUDGET_S - lease.endS)));
        leaseStates.note(
                lease,
                "it renews at " + Amounts.decimal(renewal.priceMicros) + " while it has a job, within a budget of "
                        + Amounts.decimal(renewal.budgetMicros));
        lease.renewOn(renewal);
    }

    /** Why a lease buys no more hours, whatever its budget and its nodes allow. */
    Optional<String> refusal(Lease lease) {
        if (lease.use.isOwnHoursOnly) {
            return Optional.of(
                    "it runs only on your own hours, since you have not accepted its provider or its on-demand price");
        }
        if (!parties.customers().isActive(lease.accountId)) {
            return Optional.of("the account is restricted");
        }
        if (parties.ownership().isOverdue(lease)) {
            return Optional.of(Ownership.ORPHANED);
        }
        return priceRefusal(lease);
    }

    /** The price limit that a renewal must keep to after an offer's price, or at a higher rate of VAT. */
    static Optional<Long> maxPriceMicros(Lease lease) {
        return Optional.ofNullable(lease.maxPriceMicros)
                .filter(_ -> lease.hasOfferPrice
                        || lease.withHeldTaxMicros(lease.renewal.priceMicros) > lease.renewal.priceMicros)
                .map(micros -> Math.max(micros, lease.renewal.acceptedPriceMicros));
    }

    /** Whether the next hour of a renewing lease costs more than its owner has accepted. */
    boolean isAbovePriceLimit(Lease lease) {
        long priceMicros = lease.withHeldTaxMicros(lease.renewal.priceMicros);
        return lease.use.isOwnHoursOnly
                || priceRefusal(lease).isPresent()
                || maxPriceMicros(lease).filter(max -> max < priceMicros).isPresent();
    }

    void warn(Lease lease, String problem) {
        if (lease.renewal == null || !problem.equals(lease.renewal.problem)) {
            leaseStates.note(lease, "it cannot renew: " + problem);
        }
        if (lease.renewal != null) {
            lease.renewal.problem = problem;
        }
        Notice notice = Notice.of(Notice.Topic.RENTAL_ENDING)
                .about(lease.id)
                .inState("cannot_renew")
                .by(lease.endS);
        parties.notifier().add(lease.accountId, "lease " + lease.id + " ends " + lease.endS, notice);
    }
}
