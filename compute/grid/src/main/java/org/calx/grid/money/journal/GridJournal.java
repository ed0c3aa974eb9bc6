package org.calx.grid.money.journal;

import java.util.ArrayDeque;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.function.ObjLongConsumer;
import org.calx.grid.money.journal.PaymentCause.Purpose;
import org.calx.grid.state.Account;
import org.calx.grid.state.Document;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.service.account.PaymentPurpose;
import org.calx.service.facts.PaymentLinks;
import org.calx.service.money.Payment;
import org.calx.service.money.Payment.Subject;
import org.calx.service.money.Payments;
import org.calx.service.money.journal.DealId;
import org.calx.service.money.journal.Journal;
import org.calx.service.money.journal.JournalStore;
import org.calx.service.money.journal.Leg;
import org.calx.service.money.journal.Period;
import org.calx.service.money.journal.Pocket;
import org.calx.service.store.Transaction;

/** Moves the money of the compute market: it requests holds, and posts entries. Everything needs a transaction. */
public final class GridJournal {
    // The stored kinds of payment, which Escrow.Kind reads.
    private static final String PAY = "PAY";
    private static final String RELEASE = "RELEASE";
    private static final String CLAIM = "CLAIM";
    private static final String CARD_HOLD = "LEASE";

    private final Grid grid;
    private final Payments payments;
    private final Statements statements;
    private final Sales sales;
    private final LeaseMoney leases;
    private final OutageHours outageHours;
    private final Queue<Posting> waiting = new ArrayDeque<>();

    /** The transaction of the waiting entries, which are dropped if it fails. */
    private Transaction waitingIn;

    /**
     * Keeps the journals of this grid.
     *
     * @param budgets takes each amount that is billed for a lease
     */
    public GridJournal(Grid grid, ObjLongConsumer<Lease> budgets) {
        this.grid = grid;
        payments = new Payments(grid.runtime, grid.settings.currency(), grid::realS, Payments.Reference.SUBJECT);
        sales = new Sales(
                grid,
                grid.clock,
                grid.policy,
                new ProviderTax(grid, grid.clock, grid.runtime, grid.policy, grid.customers));
        statements = new Statements(grid, grid.clock, grid.policy, sales, grid.leases, budgets);
        leases = new LeaseMoney(grid.clock, grid.customers, this);
        outageHours = new OutageHours(grid, this);
        grid.beforeCommit(this::finish);
    }

    /** Returns what books the tax of its payments. */
    public Sales sales() {
        return sales;
    }

    /** Returns the payments that entries have caused, and their answers. */
    public Payments payments() {
        return payments;
    }

    /** Returns what derives bills and earnings from entries. */
    public Statements statements() {
        return statements;
    }

    /** Returns what requests and divides the cash of leases. */
    public LeaseMoney leases() {
        return leases;
    }

    /** Returns the venue's debts for hours during its outages. */
    public OutageHours outageHours() {
        return outageHours;
    }

    /** Begins an entry of a document's deal. */
    public Posting begin(GridEntryType type, Document subject) {
        return new Posting(this, type, () -> GridDeals.of(subject));
    }

    /** Begins an entry of a deal. */
    public Posting begin(GridEntryType type, DealId deal) {
        return new Posting(this, type, () -> deal);
    }

    /** Posts an entry that returns cash from one pocket to its owner. */
    public void release(Purpose purpose, Held from, long micros) {
        begin(GridEntryType.RELEASE, from.pocket().deal())
                .release(purpose, from, micros)
                .post();
    }

    /** Posts an entry that gives a document, which may be a draft, held cash from the deal that it comes from. */
    public void fund(Purpose purpose, Held from, Held to, long micros) {
        begin(GridEntryType.FUNDING, to.documents().getFirst())
                .move(purpose, from, to, micros)
                .post();
    }

    /**
     * Asks the exchange to hold cash for a pocket, or a lease's rent from card credit. A hold of 0 succeeds.
     *
     * @param kind selects who learns the answer, and posts the entry
     */
    public void requestHold(Enum<?> kind, Purpose purpose, Held to, long micros) {
        flush();
        DealId deal = to.pocket().deal();
        OptionalInt cardAccountId = CARD_HOLD.equals(kind.name())
                ? grid.cardCredit.take(grid.leases.find(deal.number()).orElseThrow(), micros)
                : OptionalInt.empty();
        // The subject's units name the customer of a hold of card money.
        Subject subject =
                new Subject(kind.name(), GridDeals.reference(deal), cardAccountId.isPresent() ? to.accountId() : 0);
        journal()
                .requestHold(
                        deal,
                        holdType(deal, purpose).word(),
                        to.period(),
                        cardAccountId.orElse(to.accountId()),
                        micros,
                        new Journal.Label(subject, PaymentCause.describe(purpose, deal, Period.NONE)));
    }

    /** Posts the entry of an accepted hold of a pocket's own account. */
    public void confirmHold(Purpose purpose, Held to, long micros) {
        DealId deal = to.pocket().deal();
        begin(holdType(deal, purpose), deal)
                .during(to.period())
                .hold(purpose, to.accountId(), to, micros)
                .post();
    }

    private static GridEntryType holdType(DealId deal, Purpose purpose) {
        return switch (deal.kind()) {
            case GridDeals.BID -> GridEntryType.ORDER_HOLD;
            case GridDeals.BOND -> GridEntryType.BOND_HOLD;
            case GridDeals.CONTRACT -> GridEntryType.CONTRACT_HOLD;
            default -> purpose == Purpose.RENT ? GridEntryType.RENT_HOLD : GridEntryType.GREEN_PURCHASE;
        };
    }

    /** Collects a debt that an earlier entry has stated, and whose cause is no longer known. */
    public void collect(DealId deal, int debtorId, int creditorId, long micros) {
        if (micros > 0 && debtorId != creditorId) {
            Leg debt = new Leg(Purpose.DEBT.word(), Pocket.owed(debtorId), Pocket.owed(creditorId), micros);
            collect(deal, debt, PaymentPurpose.UNKNOWN);
        }
    }

    /** Pays on what the exchange has held for a debt. */
    public void payCollected(Payment claim) {
        PaymentPurpose shown = PaymentLinks.purposeOf(grid.sql(), claim.id()).orElse(PaymentPurpose.UNKNOWN);
        DealId deal = new DealId(
                shown.subject().orElse(GridDeals.ACCOUNT), shown.subjectId().orElse((long) claim.accountId()));
        Purpose purpose = shown.purpose()
                .map(word -> Purpose.valueOf(word.toUpperCase(Locale.ROOT)))
                .orElse(Purpose.DEBT);
        long unitS = shown.hours().map(PaymentCause::unitS).orElse(0L);
        Held transit = Held.transit(deal, claim.accountId());
        long micros = claim.amount().micros();
        begin(GridEntryType.DEBT_PAYMENT, deal)
                .during(shown.fromS().orElse(0L), shown.toS().orElse(0L), unitS)
                .hold(purpose, claim.accountId(), transit, micros)
                .pay(new Flow(purpose, claim.accountId(), claim.toAccountId(), Flow.Booking.NONE), transit, micros)
                .post();
    }

    /**
     * Writes the entries that have waited for a draft's number. The transaction calls it before it commits.
     *
     * @throws IllegalStateException if a draft has got cash, and has not been stored
     */
    private void finish() {
        flush();
        if (!waiting.isEmpty()) {
            throw new IllegalStateException("a " + waiting.peek().deal().kind() + " has got cash, and is not stored");
        }
    }

    void post(Posting posting) {
        flush();
        waiting.add(posting);
        flush();
    }

    /** An entry for a draft waits for the draft's number, and later entries wait behind it, so that the journal keeps their order. */
    private void flush() {
        if (waitingIn != grid.sql()) {
            waiting.clear();
            waitingIn = grid.sql();
        }
        while (!waiting.isEmpty() && !waiting.peek().fundsDraft()) {
            write(waiting.remove());
        }
    }

    private void write(Posting posting) {
        DealId deal = posting.deal();
        EntryLegs legs = new EntryLegs(posting, grid.cardCredit, new JournalStore(grid.sql()), payments.currency());
        journal().post(legs.entry(), leg -> {
            String kind = leg.from().accountId() == leg.to().accountId() ? RELEASE : PAY;
            return new Journal.Label(new Subject(kind, GridDeals.reference(deal), 0), legs.describe(leg));
        });
        legs.collectable().forEach(debt -> collect(deal, debt, legs.describe(debt)));
        statements.derive(posting, legs.entry().legs(), legs.shares());
    }

    /** A declared defaulter's debts wait for their rank. Its estate pays in cash, so a debt in card money stays outside it. */
    private void collect(DealId deal, Leg debt, PaymentPurpose purpose) {
        Account debtor = grid.account(debt.from().accountId());
        if (debtor.closeOut != null && grid.cardCredit.funding(purpose).isEmpty()) {
            debtor.closeOut.addDebt(debt.to().accountId(), debt.micros());
        } else {
            Subject subject = new Subject(CLAIM, GridDeals.reference(deal), 0);
            journal()
                    .requestCollection(
                            deal, GridEntryType.DEBT_PAYMENT.word(), debt, new Journal.Label(subject, purpose));
        }
    }

    Journal journal() {
        return new Journal(payments, grid.sql(), grid::nowS);
    }
}
