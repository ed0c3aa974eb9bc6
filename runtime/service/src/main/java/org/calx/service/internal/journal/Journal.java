package org.calx.service.internal.journal;

import java.util.function.Function;
import org.calx.service.account.PaymentPurpose;
import org.calx.service.money.Payment.Subject;
import org.calx.service.money.Payments;
import org.calx.service.store.Transaction;
import org.calx.support.Money;

/**
 * Moves a service's money. Held cash is paid only by {@link #post posting} an entry, and entry and payments commit together.
 *
 * <p>The exchange may reject a hold, so a hold is first requested, and its entry is posted with the answer.
 *
 * @param payments sends the commands; its currency is that of requested holds
 * @param sql the open transaction
 */
public record Journal(Payments payments, Transaction sql) {
    /**
     * How the list of payments and the customers' statements name a payment.
     *
     * @param subject comes back with the exchange's answer
     * @param purpose what the customers are shown
     */
    public record Label(Subject subject, PaymentPurpose purpose) {}

    /** Asks the exchange to hold an account's cash for a deal. If it accepts, the service posts an entry of this type. */
    public void requestHold(DealId deal, String type, int accountId, long micros, Label label) {
        payments.hold(sql, label.subject(), accountId, new Money(micros), label.purpose());
    }

    /** Asks the exchange to hold a debtor's cash, again and again until it has enough. The service then posts an entry of this type. */
    public void requestCollection(DealId deal, String type, Leg debt, Label label) {
        payments.claim(
                sql,
                label.subject(),
                debt.from().accountId(),
                debt.to().accountId(),
                new Money(debt.micros()),
                label.purpose());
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
        new JournalStore(sql).append(entry, payments.clockS().getAsLong());
        for (Leg leg : entry.legs()) {
            if (leg.kind() == Leg.Kind.PAYMENT) {
                Label label = labels.apply(leg);
                payments.in(entry.currency())
                        .pay(
                                sql,
                                label.subject(),
                                leg.from().accountId(),
                                leg.to().accountId(),
                                new Money(leg.micros()),
                                label.purpose());
            }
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
}
