package org.calx.grid.market;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.Extend;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.Quote;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.internal.Quoted;
import org.calx.grid.job.workloads.FailedStarts;
import org.calx.grid.market.contracts.ContractRules;
import org.calx.grid.market.leases.Hours;
import org.calx.grid.market.leases.Rentals;
import org.calx.grid.market.matching.BuyerRate;
import org.calx.grid.market.matching.Match;
import org.calx.grid.money.Bills;
import org.calx.grid.money.BookTrades;
import org.calx.grid.money.ContractDamages;
import org.calx.grid.money.Escrow;
import org.calx.grid.money.Settlement;
import org.calx.grid.money.UserBudgets;
import org.calx.grid.money.journal.DealRates;
import org.calx.grid.money.journal.GridJournal;
import org.calx.grid.money.journal.LeaseMoney;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.state.Account;
import org.calx.grid.state.Commission;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Shape;
import org.calx.grid.state.parts.FairShares;
import org.calx.model.RejectReason;
import org.calx.service.method.ApiException;

/** Starts, extends and ends leases. */
public final class Leases implements Hours {
    private static final int MAX_OPEN_PER_ACCOUNT = 10_000;

    private final Grid grid;
    final Matcher matcher;

    final GridJournal journal;
    final Settlement settlement;
    private final Bills bills;
    private final LeaseMoney money;
    final LeavingFees fees;
    final RenewalRules renewals;
    final Extensions extensions;
    final JobMatcher jobMatcher;
    final ContractRules contractRules;
    private final Rentals rentals;
    private final UserBudgets userBudgets;
    private Consumer<Lease> releaseListener = _ -> {};

    /** Runs the leases of this grid. */
    public Leases(Grid grid, Matcher matcher, Pricing pricing, Escrow escrow, Settlement settlement, Bills bills) {
        this.grid = grid;
        this.matcher = matcher;
        journal = escrow.journal();
        this.settlement = settlement;
        this.bills = bills;
        money = journal.leases();
        contractRules =
                new ContractRules(grid.clock, grid.runtime, grid.policy, grid.accounts, grid.leases, grid.forwardDeals);
        fees = new LeavingFees(grid, settlement, new ContractDamages(grid, escrow, bills), contractRules);
        userBudgets = new UserBudgets(grid);
        renewals = new RenewalRules(grid.clock, grid.parties, grid.supply, grid.leaseStates, pricing, userBudgets);
        extensions = new Extensions(grid, matcher, renewals, fees, bills, money, userBudgets, contractRules);
        jobMatcher = new JobMatcher(
                grid, matcher, new FailedStarts(grid.clock, grid.customers, grid.leases, grid.leaseStates), 0);
        rentals = new Rentals(grid, grid.clock, grid.policy, grid.relations, grid.clusters, grid.leases);
    }

    /** Books the best match and asks the exchange to hold its total. A repeated request returns the first lease. */
    @Override
    public Lease rent(int buyer, String requestId, Demand demand, Lease.Origin origin) {
        return rent(
                buyer,
                requestId,
                origin,
                () -> origin == Lease.Origin.JOB
                        ? jobMatcher.match(buyer, demand, Shape.ANY, Set.of(), 0, _ -> true)
                        : matcher.match(
                                demand,
                                origin == Lease.Origin.RENT ? matcher.sources(buyer) : Matcher.Sources.FREE_NODES,
                                cluster -> grid.providers.serves(cluster, buyer)));
    }

    /** The same for machines that have at least so much in all, from one provider if the buyer names one. */
    public Lease rent(int buyer, String requestId, Demand demand, Shape minimum, Optional<Long> providerId) {
        grid.providers.requireMayPay(buyer, providerId);
        return rent(
                buyer,
                requestId,
                Lease.Origin.RENT,
                () -> matcher.match(
                        demand, minimum, matcher.sources(buyer), grid.providers.forRental(buyer, providerId), 0));
    }

    Lease rent(int buyer, String requestId, Lease.Origin origin, Supplier<Match> best) {
        String key = key(origin, requestId);
        return grid.leases.ofRequest(buyer, key).orElseGet(() -> {
            Match match = best.get();
            if (origin == Lease.Origin.JOB && match.offer() == null) {
                // A workload may name its node, and so pass the matcher by.
                matcher.pledged.requireLettable(
                        match, matcher.pricing.netMicros(match.cluster(), match.want(), match.priceMicros()));
            }
            BuyerRate rate = matcher.pricing.buyerRate(match);
            long heldMicros = rate.grossMicros(match.heldMicros());
            checkLimits(buyer, heldMicros);
            grid.shares.requireRoom(buyer, match.need());
            Lease lease = match.lease(buyer, origin, key);
            if (match.resold() != null) {
                lease.buyFrom(match.resold().accountId, match.resold());
                lease.placements.clear();
            }
            lease.use.isOwnHoursOnly = lease.hasDrawsAfter(0)
                    && !new OwnMatcher(grid, matcher, buyer, 0).mayBuy(match.cluster(), match.want());
            open(lease);
            if (lease.origin == Lease.Origin.RESALE) {
                lease.holdTaxFrom(lease.startS, rate.bps());
            }
            hold(lease, heldMicros);
            matcher.running.use(match, lease);
            if (match.resold() != null) {
                Lease.Resale offer = match.resold().resale;
                match.resold().offerRest(new Lease.Resale(offer.fromS(), offer.priceMicros(), lease.id));
            }
            return lease;
        });
    }

    /** A lease whose machines the account may use. @throws ApiException if it has none of this number */
    @Override
    public Lease held(int accountId, long leaseId) {
        return grid.ownership.requireEntry(heldByAnyone(accountId, leaseId));
    }

    /** The same, even if it is a colleague's. */
    public Lease heldByAnyone(int accountId, long leaseId) {
        Lease lease = grid.leases
                .find(leaseId)
                .filter(found -> found.holder() == accountId)
                .orElse(null);
        return lease != null ? lease : grid.leases.owned(accountId, leaseId).requireUntransferred();
    }

    /** The lease, if its buyer still holds it. Nobody may shorten or change hours that another account holds. */
    public static Lease requireUntransferred(Lease lease) {
        return lease.requireUntransferred();
    }

    /** Keeps the request ids of different methods apart. */
    static String key(Lease.Origin origin, String requestId) {
        return origin + " " + requestId;
    }

    /** @throws ApiException if holding this much more would exceed a monthly budget */
    @Override
    public void checkBudget(int buyer, long micros) {
        bills.checkBudget(buyer, micros);
    }

    @Override
    public void renewWithin(Lease lease, long budgetMicros) {
        renewals.enable(lease, Optional.of(budgetMicros));
    }

    @Override
    public String offeredName(String model) {
        return matcher.offeredName(model);
    }

    void checkLimits(int buyer, long micros) {
        bills.checkBudget(buyer, micros);
        grid.cardCredit.requireNoDebt(buyer);
        contractRules.requireNoClaim(buyer);
        Account account = grid.accounts.get(buyer);
        if (account != null && account.leases.size() >= MAX_OPEN_PER_ACCOUNT) {
            throw GridErrors.LIMIT_REACHED.because("an account has at most " + MAX_OPEN_PER_ACCOUNT + " open leases");
        }
    }

    /** A part or a resale has the rate of the deal that it comes from, so that all their prices can be compared. */
    private Long taxBps(Lease lease) {
        if (lease.contractId != 0) {
            return grid.leases.find(lease.contractId).orElseThrow().taxBps;
        }
        return DealRates.of(grid)
                .agreed(lease.seller, lease.accountId, lease.startS, lease.endS)
                .bps();
    }

    void open(Lease lease) {
        lease.includeTax(taxBps(lease));
        if (FairShares.counts(lease)) {
            grid.shares.enter(lease.accountId);
        }
        grid.attach(grid.leases.add(lease));
        contractRules.bind(lease);
        fees.onOpened(lease);
        rentals.record(lease);
        lease.placements.forEach(
                placement -> placement.draws.forEach(draw -> grid.note(lease, draw.describe(lease.model))));
        if (lease.contractId != 0) {
            grid.sql().update("INSERT INTO lease_part VALUES (?, ?)", lease.contractId, lease.id);
        }
        if (lease.isTraded) {
            grid.sql().update("INSERT INTO traded_lease (lease) VALUES (?)", lease.id);
        }
        if (lease.allInMicros != null) {
            grid.sql().update("UPDATE traded_lease SET all_in_micros = ? WHERE lease = ?", lease.allInMicros, lease.id);
        }
    }

    void hold(Lease lease, long micros) {
        extensions.hold(lease, micros);
    }

    /** Takes the exchange's answer to a hold. @return the lease if that was its first */
    Optional<Lease> onHold(Escrow.Movement hold, RejectReason reason) {
        Lease lease = grid.leases.find(hold.reference()).orElseThrow();
        lease.onHoldAnswered(reason);
        boolean accepted = reason == RejectReason.NONE;
        if (accepted) {
            lease.use.unpaidS = 0;
        } else {
            lease.use.failedPurchaseS = lease.use.unpaidS == 0 ? lease.use.failedPurchaseS : grid.nowS();
        }
        if (lease.state == LeaseState.PENDING) {

            return Optional.of(lease);
        }
        if (accepted && lease.pendingEndS > 0) {
            lease.confirmExtension();
            grid.note(lease, "extended to " + Instant.ofEpochSecond(lease.endS));
        } else if (!accepted) {
            money.commitBond(lease, -Math.min(Settlement.freeCoverMicros(lease), Matcher.coverMicros(hold.micros())));
            cut(lease, lease.endS);
            matcher.running.giveBack(lease);
            grid.note(lease, "not extended: " + reason.text());
        } else if (lease.isOpen()) {
            settlement.releaseSurplus(lease);
        }
        return Optional.empty();
    }

    /** Explains a rejected hold to the owner of the cash. */
    String whyNotHeld(Escrow.Movement hold, RejectReason reason) {
        return grid.customers.whyNotHeld(hold.accountId(), grid.settings.currency(), hold.micros(), reason);
    }

    /** Ends a lease that never started, and returns its money. */
    void reject(Lease lease, String reason) {
        cut(lease, lease.startS);
        stop(lease, LeaseState.REJECTED, reason);
        settlement.close(lease);
    }

    /** Adds time on the same nodes, at today's price. */
    public void extend(Lease lease, Extend request) {
        extensions.add(lease, request, false);
    }

    /** What {@link #extend} would cost. */
    public Quote quoteExtension(Lease lease, Extend request) {
        Match added = extensions.match(lease, request, false);
        return matcher.pricing.extensionRate(lease, request.endS()).quote(added);
    }

    /** The rate of VAT in an extension's quote; null if that includes any rate. Internal: not a supported API. */
    public Long extensionTaxBps(Lease lease, Extend request) {
        return matcher.pricing.extensionRate(lease, request.endS()).bps();
    }

    /** The same with the commission and the cost of leaving. */
    public Quoted.Quote quoteExtensionTerms(Lease lease, Extend request) {
        Match added = extensions.match(lease, request, false);
        BuyerRate rate = matcher.pricing.extensionRate(lease, request.endS());
        return new Quoted.Quote(
                rate.quote(added),
                Commission.of(grid.sql(), lease.contract()).quoted(),
                LeavingFees.quote(grid, rate.reprice(added)).filter(_ -> lease.tier != Tier.SPOT),
                Optional.empty());
    }

    /** From when the hours of a job that is booked now cost the release fee; {@link Long#MAX_VALUE} for never. */
    public static long jobCommitsFromS(Grid grid, long startS) {
        return grid.policy.jobCommitsFromS(grid.nowS(), startS);
    }

    /** Gives the machines back. */
    @Override
    public void release(Lease lease) {
        if (lease.isOver()) {
            return;
        }
        lease.requireUntransferred().requireLive();
        if (lease.origin == Lease.Origin.DELIVERY) {
            throw GridErrors.WRONG_STATE.because(
                    "the hours of a forward cannot be released; give them to another account with transfer_lease, or ask the operator to end delivery "
                            + lease.sourceId + ", which costs you its penalty and any fall of the index");
        }
        if (lease.jobs.isEmpty() && grid.jobs.get(lease.use.jobId) != null || lease.use.bookedFor != null) {
            lease.requireNoDeadline();
        }
        contractRules.requireReleasable(lease);

        userBudgets.requireOwn(lease);
        if (lease.isTraded) {
            BookTrades.withdrawFromIndex(grid, lease);
        }
        fees.charge(lease);
        end(lease, "released");
        releaseListener.accept(lease);
    }

    /** Sets what else must change in the transaction of a release. */
    void onRelease(Consumer<Lease> listener) {
        releaseListener = listener;
    }

    /** What {@link #release} costs now, with the VAT that its buyer pays. */
    public long releaseFeeMicros(Lease lease) {
        return DealRates.of(grid).chargeMicros(lease, fees.feeMicros(lease));
    }

    /** Keeps the nodes of a match off the market. */
    Lease setAside(Match match, String purpose) {
        Lease lot = match.lease(match.cluster().accountId, Lease.Origin.AUCTION, null);
        grid.leaseStates.move(lot, LeaseState.RESERVED);
        open(lot);
        grid.note(lot, "set aside for " + purpose);
        return lot;
    }

    /** Puts the nodes that are still set aside back on the market. */
    void free(Lease lot) {
        lot.placements.forEach(placement -> placement.cut(0, grid.nowS()));
        settlement.close(lot);
    }

    /** Ends a live lease now. */
    @Override
    public void end(Lease lease, String reason) {
        if (lease.committedToS > grid.nowS()) {
            fees.charge(lease);
        }
        long formerEndS = lease.endS;
        cut(lease, Math.clamp(grid.nowS(), lease.startS, lease.endS));
        stop(lease, LeaseState.ENDED, reason);
        settlement.releaseSurplus(lease, formerEndS);
    }

    /** Moves the end to a later time on the same nodes. The caller sees to its rent. */
    void prolong(Lease lease, long endS) {
        lease.prolong(endS, placement -> grid.book(lease, placement));
    }

    /** Moves the end to an earlier time, and drops an extension that waits for its money. */
    void cut(Lease lease, long endS) {
        lease.cut(endS, grid.nowS());
    }

    private void stop(Lease lease, LeaseState state, String reason) {
        grid.note(lease, reason);
        grid.shares.onEnding(lease);
        grid.leaseStates.move(lease, state);
        if (state == LeaseState.REJECTED || lease.origin == Lease.Origin.JOB) {
            matcher.running.giveBack(lease);
        }
        lease.offerRest(null);
        grid.resales.remove(lease);
        for (Job job : List.copyOf(lease.jobs)) {
            grid.finish(
                    job,
                    JobState.CANCELLED,
                    "lease " + lease.id + ": " + reason + (lease.fault == null ? "" : "; " + lease.fault));
            job.isCutShort = true;
        }
    }
}
