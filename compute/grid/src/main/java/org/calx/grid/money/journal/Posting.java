package org.calx.grid.money.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.calx.grid.money.journal.PaymentCause.Purpose;
import org.calx.service.money.journal.DealId;
import org.calx.service.money.journal.Period;

/**
 * An entry that is being put together. Each line changes its pockets' balances at once, so that the next line sees what is left.
 * {@link #post} then turns the lines into the journal's entry, from which the payments, the bill and the earnings follow.
 */
public final class Posting {
    final GridEntryType type;
    final List<Line> lines = new ArrayList<>();
    Period period = Period.NONE;

    /** Null unless a flow is on a buyer's bill. */
    BillItem billItem;

    /** Null unless it is for stored files. */
    StorageSale storageSale;

    private final GridJournal journal;
    private final Supplier<DealId> deal;

    /** Which part of a flow a line is. */
    public enum Part {
        /** What the payee itself gets. */
        OWN,
        SOLD_RENT,
        COMMISSION,
        /** Tax that the venue keeps back from the payee. */
        TAX,
        /** Tax above the rate that the deal's price includes. */
        ADDED_TAX,
        /** Commission that stays with the payee, because the venue owes it tax. */
        RETURNED_TAX,
        /** The venue's debt for hours during an outage, and commission that stays with the payee to pay that. */
        OUTAGE,
        /** A debt that the finance service collects from the payer's titles. */
        TITLES,
        /** A debt that cancels one of the payee's. */
        SET_OFF
    }

    /** One amount of an entry. */
    sealed interface Line {
        long micros();
    }

    /** Cash that the exchange has held in an account, which is the card account for card money. */
    record Hold(Purpose purpose, int accountId, Held to, long micros) implements Line {}

    /** Held cash that changes its pocket. */
    record Move(Purpose purpose, Held from, Held to, long micros) implements Line {}

    /** A part of a flow that is paid from a pocket, or owed if that is null. */
    record Transfer(Flow flow, Part part, Held from, int toAccountId, long micros) implements Line {}

    Posting(GridJournal journal, GridEntryType type, Supplier<DealId> deal) {
        this.journal = journal;
        this.type = type;
        this.deal = deal;
    }

    /** Sets the time for which the entry pays, and the unit-seconds in it. */
    public Posting during(long fromS, long toS, long unitS) {
        period = new Period(fromS, toS, unitS);
        return this;
    }

    /** Sets the time for which the entry holds or pays. */
    public Posting during(Period time) {
        period = time;
        return this;
    }

    /** Sets the line of the buyer's bill that sums the entry's charges and credits. */
    public Posting billedAs(BillItem item) {
        billItem = item;
        return this;
    }

    /** Adds cash that the exchange has held in an account: the pocket's own, or the venue's card account. */
    public Posting hold(Purpose purpose, int accountId, Held to, long micros) {
        return add(new Hold(purpose, accountId, to, micros), null, to);
    }

    /** Moves held cash between two pockets of one account. */
    public Posting move(Purpose purpose, Held from, Held to, long micros) {
        return add(new Move(purpose, from, to, micros), from, to);
    }

    /** Returns held cash to its owner. An overdrawn pocket returns nothing, and is left to the audit. */
    public Posting release(Purpose purpose, Held from, long micros) {
        Flow flow = new Flow(purpose, from.accountId(), from.accountId(), Flow.Booking.NONE);
        return from.balanceMicros() < 0 ? this : pay(flow, from, micros);
    }

    /** Pays held cash to a flow's payee. */
    public Posting pay(Flow flow, Held from, long micros) {
        return pay(flow, Part.OWN, from, flow.payeeId(), micros);
    }

    /** Pays a part of a flow from held cash, to the account that this part goes to. */
    public Posting pay(Flow flow, Part part, Held from, int toAccountId, long micros) {
        return add(new Transfer(flow, part, from, toAccountId, micros), from, null);
    }

    /** Makes a flow's payer owe its payee. The payer sells nothing while the exchange rejects the collection. */
    public Posting owe(Flow flow, long micros) {
        return owe(flow, Part.OWN, flow.payeeId(), micros);
    }

    /** Makes a flow's payer owe a part of it to the account that this part goes to. */
    public Posting owe(Flow flow, Part part, int toAccountId, long micros) {
        return pay(flow, part, null, toAccountId, micros);
    }

    /** Ends the entry. One without amounts and unit-seconds is left out. */
    public void post() {
        journal.post(this);
    }

    DealId deal() {
        return deal.get();
    }

    /** Whether it moves cash to a document that has no number yet. */
    boolean fundsDraft() {
        return lines.stream()
                .anyMatch(
                        line -> line instanceof Move move && move.to.documents().getFirst().id == 0);
    }

    private Posting add(Line line, Held from, Held to) {
        if (line.micros() < 0) {
            throw new IllegalArgumentException(
                    type.word() + " of " + deal() + " has a negative amount: " + line.micros());
        }
        if (line.micros() > 0) {
            lines.add(line);
            change(from, -line.micros());
            change(to, line.micros());
        }
        return this;
    }

    private void change(Held pocket, long micros) {
        if (pocket != null) {
            pocket.add(micros);
        }
    }
}
