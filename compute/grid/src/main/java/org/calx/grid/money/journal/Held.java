package org.calx.grid.money.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Trading.OrderState;
import org.calx.grid.state.Account;
import org.calx.grid.state.Conversion;
import org.calx.grid.state.Document;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Order;
import org.calx.service.money.journal.DealId;
import org.calx.service.money.journal.Period;
import org.calx.service.money.journal.Pocket;

/**
 * One pocket of held cash, with the field of its document that shows the balance. Only a {@link Posting} and the audit's repair change these
 * fields, so they follow from the journal.
 */
public final class Held {
    private static final String RENT = "rent";
    private static final String COVER = "cover";
    private static final String TRANSIT = "transit";

    private final Supplier<DealId> deal;
    private final String name;
    private final int accountId;
    private final LongSupplier balanceMicros;
    private final LongConsumer change;
    private final List<Document> documents = new ArrayList<>();

    private Held(Supplier<DealId> deal, String name, int accountId, LongSupplier balanceMicros, LongConsumer change) {
        this.deal = deal;
        this.name = name;
        this.accountId = accountId;
        this.balanceMicros = balanceMicros;
        this.change = change;
    }

    private Held(Document owner, String name, int accountId, LongSupplier balanceMicros, LongConsumer change) {
        this(() -> GridDeals.of(owner), name, accountId, balanceMicros, change);
        documents.add(owner);
    }

    /** Returns the buyer's cash for a lease's unpaid time. */
    public static Held rent(Lease lease) {
        return new Held(lease, RENT, lease.accountId, () -> lease.heldMicros, micros -> lease.heldMicros += micros);
    }

    /** Returns the cash of the account that has resold a lease at a loss. */
    public static Held cover(Lease lease) {
        return new Held(lease, COVER, lease.seller, () -> lease.coverMicros, micros -> lease.coverMicros += micros);
    }

    /** Returns the cash of an earlier reseller, by its index in {@link Lease#resellers}. */
    public static Held earlierCover(Lease lease, int index) {
        Lease.Reseller reseller = lease.resellers.get(index);
        return new Held(
                lease,
                COVER + "_" + (index + 1),
                reseller.accountId,
                () -> reseller.coverMicros,
                micros -> reseller.coverMicros += micros);
    }

    /** Returns a bid's cash, or that for the loss of an offer. */
    public static Held order(Order order) {
        return new Held(order, RENT, order.accountId, () -> order.heldMicros, micros -> order.heldMicros += micros);
    }

    /** Returns a provider's whole bond. */
    public static Held bond(Account provider) {
        return new Held(
                provider,
                GridDeals.BOND,
                provider.accountId,
                () -> provider.bondMicros,
                micros -> provider.bondMicros += micros);
    }

    /** Returns the part of a provider's bond that is committed to a guaranteed lease. */
    public static Held bond(Account provider, Lease lease) {
        Held part = new Held(provider, GridDeals.BOND, provider.accountId, () -> lease.coverMicros, micros -> {
            provider.bondMicros += micros;
            commitBond(provider, lease, micros);
        });
        part.documents.add(lease);
        return part;
    }

    /** Returns a party's own cash under a contract. */
    public static Held security(FirmContract contract, FirmContract.Party party) {
        return new Held(
                contract, "security", party.accountId, () -> party.heldMicros, micros -> party.heldMicros += micros);
    }

    /** Returns a guarantor's cash for a party. */
    public static Held guarantee(FirmContract contract, FirmContract.Party party, int guarantorId) {
        return new Held(
                contract,
                "guarantee",
                guarantorId,
                () -> party.guaranteesMicros.getOrDefault(guarantorId, 0L),
                micros -> party.addGuarantee(guarantorId, micros));
    }

    /** Returns the deposit of a conversion's provider, until its contract takes that over. */
    public static Held deposit(Conversion conversion) {
        return new Held(
                conversion,
                "deposit",
                conversion.seller,
                () -> conversion.depositMicros,
                micros -> conversion.depositMicros += micros);
    }

    /** Returns the pocket for cash that one entry both holds and pays on. */
    public static Held transit(DealId deal, int accountId) {
        return new Held(() -> deal, TRANSIT, accountId, () -> 0, _ -> {});
    }

    /** Returns the pockets that a document shows. A pending order has none yet, and a guaranteed lease's cover is part of a bond. */
    public static List<Held> allOf(Document document) {
        List<Held> all = new ArrayList<>();
        switch (document) {
            case Lease lease -> {
                all.add(rent(lease));
                if (lease.tier != Tier.GUARANTEED) {
                    all.add(cover(lease));
                }
                for (int index = 0; index < lease.resellers.size(); index++) {
                    all.add(earlierCover(lease, index));
                }
            }
            case FirmContract contract -> {
                all.addAll(allOf(contract, contract.buyer));
                all.addAll(allOf(contract, contract.provider));
            }
            case Order order when order.state != OrderState.PENDING -> all.add(order(order));
            case Conversion conversion -> all.add(deposit(conversion));
            case Account provider -> all.add(bond(provider));
            default -> {
                // No other document holds cash.
            }
        }
        return all;
    }

    /** Returns a party's own cash, and then its guarantors' in the order of their accounts. */
    public static List<Held> allOf(FirmContract contract, FirmContract.Party party) {
        List<Held> all = new ArrayList<>(List.of(security(contract, party)));
        party.guaranteesMicros.keySet().forEach(id -> all.add(guarantee(contract, party, id)));
        return all;
    }

    /** Sets what a pending order asks the exchange to hold. It counts against budgets before it is held. */
    public static void setRequested(Order pending, long micros) {
        pending.heldMicros = micros;
    }

    /** Commits a part of a bond to a lease, or frees it if the amount is negative. No cash moves. */
    static void commitBond(Account provider, Lease lease, long micros) {
        lease.coverMicros += micros;
        provider.bondCommittedMicros += micros;
    }

    /** Returns what can be paid. An overdrawn pocket has nothing, and is left to the audit. */
    public long micros() {
        return Math.max(0, balanceMicros());
    }

    long balanceMicros() {
        return balanceMicros.getAsLong();
    }

    /** Returns the account whose money it is, also if that has paid by card. */
    public int accountId() {
        return accountId;
    }

    /** Returns the journal's pocket. Its document must have a number. */
    public Pocket pocket() {
        return Pocket.held(deal.get(), name, accountId);
    }

    List<Document> documents() {
        return documents;
    }

    void add(long micros) {
        change.accept(micros);
    }

    /** Returns the hours that a hold for this pocket is for, while it waits for its answer. A bond has none. */
    public Period period() {
        return switch (documents().isEmpty() ? null : documents().getFirst()) {
            case Lease lease when lease.pendingEndS > 0 -> new Period(lease.endS, lease.pendingEndS, 0);
            case Lease lease -> new Period(Math.min(lease.settledS, lease.endS), lease.endS, 0);
            case Order order -> new Period(order.window.startS(), order.window.endS(), 0);
            case Conversion conversion -> new Period(conversion.startS, conversion.endS, 0);
            case FirmContract contract -> period(contract);
            case null, default -> Period.NONE;
        };
    }

    /** An instalment is for its month, and security for the whole term. */
    private Period period(FirmContract contract) {
        boolean isInstalment = accountId() == contract.accountId && contract.buyer.pendingRentMicros > 0;
        return contract.months.stream()
                .filter(month -> isInstalment && month.isUnpaid())
                .findFirst()
                .map(month -> new Period(month.startS, month.endS, 0))
                .orElse(new Period(contract.months.getFirst().startS, contract.months.getLast().endS, 0));
    }
}
