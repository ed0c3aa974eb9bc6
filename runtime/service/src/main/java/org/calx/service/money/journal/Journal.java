package org.calx.service.money.journal;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.calx.service.account.PaymentPurpose;
import org.calx.service.facts.PaymentLegs;
import org.calx.service.money.Payment.Step;
import org.calx.service.money.Payment.Subject;
import org.calx.service.money.Payments;
import org.calx.service.money.Payments.Order;
import org.calx.service.recovery.EntryNote;
import org.calx.service.store.Transaction;
import org.calx.support.Money;

/**
 * Moves a service's money. Held cash is paid only by {@link #post posting} an entry, and entry and payments commit together.
 *
 * <p>The exchange may reject a hold, so a hold is first requested, and its entry is posted with the answer.
 *
 * @param payments sends the commands; its currency is that of requested holds
 * @param sql the open transaction
 * @param clockS dates the entries, in seconds since 1970
 */
public record Journal(Payments payments, Transaction sql, LongSupplier clockS) {
    /** Dates the entries by the clock of the payments. */
    public Journal(Payments payments, Transaction sql) {
        this(payments, sql, payments.clockS());
    }

    /**
     * How the list of payments and the customers' statements name a payment.
     *
     * @param subject comes back with the exchange's answer
     * @param purpose what the customers are shown
     */
    public record Label(Subject subject, PaymentPurpose purpose) {}

    /** Asks the exchange to hold an account's cash for a deal. If it accepts, the service posts an entry of this type. */
    public void requestHold(DealId deal, String type, int accountId, long micros, Label label) {
        requestHold(deal, type, Period.NONE, accountId, micros, label);
    }

    /** Asks the exchange to hold an account's cash for a period of a deal. If it accepts, the service posts an entry of this type. */
    public void requestHold(DealId deal, String type, Period period, int accountId, long micros, Label label) {
        Order hold = new Order(Step.HOLD, label.subject(), accountId, 0, new Money(micros), label.purpose(), null);
        payments.start(sql, note(deal, type, period), List.of(hold));
    }

    /** Asks the exchange to hold a debtor's cash, again and again until it has enough. The service then posts an entry of this type. */
    public void requestCollection(DealId deal, String type, Leg debt, Label label) {
        payments.start(sql, note(deal, type, Period.NONE), List.of(order(Step.CLAIM, debt, label)));
    }

    /**
     * Appends an entry to its deal's journal, and sends its payments in the order of its legs. An entry without legs and quantity is left out.
     *
     * @param labels names the payment of each leg of the kind {@link Leg.Kind#PAYMENT}
     */
    public void post(Entry entry, Function<Leg, Label> labels) {
        if (entry.legs().isEmpty() && entry.period().quantity() == 0) {
            return;
        }
        long entryId = new JournalStore(sql).append(entry, clockS.getAsLong()).id();
        if (entry.legs().stream().anyMatch(leg -> leg.kind() == Leg.Kind.HOLD)) {
            new PaymentLegs(sql).linkLastHold(entryId);
        }
        List<Order> orders = entry.legs().stream()
                .filter(leg -> leg.kind() == Leg.Kind.PAYMENT)
                .map(leg -> order(Step.PAY, leg, labels.apply(leg)))
                .toList();
        payments.in(entry.currency()).start(sql, note(entry.deal(), entry.type(), entry.period()), orders);
        if (!orders.isEmpty()) {
            new PaymentLegs(sql).linkLastPayments(entryId, orders.size());
        }
    }

    /**
     * Appends an entry that only holds cash, moves it between pockets, or states a debt.
     *
     * @throws IllegalArgumentException if a leg is a payment
     */
    public void post(Entry entry) {
        post(entry, leg -> {
            throw new IllegalArgumentException("a payment needs a label: " + leg);
        });
    }

    /** Appends an entry that the store has lost, and sends nothing, because the exchange has moved its cash already. */
    public void restore(Entry entry) {
        new JournalStore(sql).append(entry, clockS.getAsLong());
    }

    private static Optional<EntryNote> note(DealId deal, String type, Period period) {
        return Optional.of(new EntryNote(deal.toString(), type, period.fromS(), period.toS()));
    }

    private static Order order(Step step, Leg leg, Label label) {
        return new Order(
                step,
                label.subject(),
                leg.from().accountId(),
                leg.to().accountId(),
                new Money(leg.micros()),
                label.purpose(),
                leg.from().isHeld() ? leg.from().deal().toString() : null);
    }
}
