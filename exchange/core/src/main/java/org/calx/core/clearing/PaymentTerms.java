package org.calx.core.clearing;

import java.util.Iterator;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.calx.core.contract.NumericBounds;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.reference.AccountRows;
import org.calx.core.reference.ClearingRows;
import org.calx.core.reference.Products;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ClearingBounds;
import org.calx.model.ClearingOrder.SetPaymentTerm;
import org.calx.model.Currency;
import org.calx.model.RejectReason;

/**
 * When what settlements bring can be paid out. Gains and losses are booked at once and count as cash for margin; under a term of T+N they have
 * a day of payment, until which their sum, if it is a gain, cannot leave the account.
 */
public final class PaymentTerms {
    private final ExchangeEvents events;
    private final int[] daysOfProduct = new int[Products.CAPACITY + 1];
    private final AccountRows<Deferred> deferred = new AccountRows<>();
    private final Consumer<Deferred> teller = this::tell;

    /** What an account's settlements in a currency have brought for one day of payment; below zero for losses. */
    private record Deferred(int accountId, Currency currency, int dueDay, long micros) {}

    PaymentTerms(ExchangeEvents events) {
        this.events = events;
    }

    /** Sets an existing product's term for settlements from now on, or says why not. */
    public RejectReason set(int productId, int paymentDays) {
        if (!NumericBounds.isWithin(paymentDays, 0, ClearingBounds.MAX_PAYMENT_DAYS)) {
            return RejectReason.INVALID_PARAMETER;
        }
        daysOfProduct[productId] = paymentDays;
        events.paymentTermSet(productId, paymentDays);
        return RejectReason.NONE;
    }

    /** Notes what a product's settlement of a business date has paid an account, below zero what it has taken. */
    void note(int accountId, int productId, Currency currency, int businessDay, long micros) {
        if (daysOfProduct[productId] != 0 && micros != 0) {
            int dueDay = businessDay + daysOfProduct[productId];
            Deferred old = deferred.get(accountId, number(currency, dueDay));
            Deferred sum =
                    new Deferred(accountId, currency, dueDay, Math.addExact(micros, old == null ? 0 : old.micros));
            keep(sum);
            tell(sum);
        }
    }

    /** Corrects what a settlement has brought an account, if that is not due yet on the market's date. */
    void correct(int accountId, int productId, Currency currency, int settledDay, int today, long micros) {
        if (settledDay + daysOfProduct[productId] > today) {
            note(accountId, productId, currency, settledDay, micros);
        }
    }

    private void keep(Deferred row) {
        deferred.put(row.accountId, number(row.currency, row.dueDay), row.micros == 0 ? null : row);
    }

    /** Fixed, whatever currencies there are: it gives rows their order. */
    private static int number(Currency currency, int dueDay) {
        return dueDay << Byte.SIZE | currency.ordinal();
    }

    /** The part of an account's cash that cannot be paid out yet, never below zero. */
    long heldMicros(int accountId, Currency currency) {
        long micros = 0;
        for (Deferred row : deferred.of(accountId)) {
            micros = Math.addExact(micros, row.currency == currency ? row.micros : 0);
        }
        return Math.max(0, micros);
    }

    /** A market has begun a business date: what is due by then is free. */
    public void beginDay(int businessDay) {
        for (Iterator<Deferred> rows = deferred.all().iterator(); rows.hasNext(); ) {
            Deferred row = rows.next();
            if (row.dueDay <= businessDay) {
                rows.remove();
                events.paymentDeferred(row.accountId, row.currency, row.dueDay, 0);
            }
        }
    }

    private void tell(Deferred row) {
        events.paymentDeferred(row.accountId, row.currency, row.dueDay, row.micros);
    }

    /** Tells what is not due yet for an account. @return how many events */
    public int tellOf(int accountId) {
        return deferred.tell(accountId, teller);
    }

    /** Tells a product's term, unless it is T+0. @return how many events */
    public int tellOfProduct(int productId) {
        if (daysOfProduct[productId] == 0) {
            return 0;
        }
        events.paymentTermSet(productId, daysOfProduct[productId]);
        return 1;
    }

    /** Writes the terms and what is not due yet. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("paymentTerms");
        ClearingRows.writeAll(
                writer,
                IntStream.range(0, daysOfProduct.length)
                        .filter(productId -> daysOfProduct[productId] != 0)
                        .mapToObj(productId -> new SetPaymentTerm(productId, daysOfProduct[productId]))
                        .toList());
        writer.writeInt(deferred.all().size());
        for (Deferred row : deferred.all()) {
            writer.writeInt(row.accountId);
            writer.writeInt(row.currency.ordinal());
            writer.writeInt(row.dueDay);
            writer.writeLong(row.micros);
        }
    }

    /** Reads them; there are none yet. */
    public void readFrom(SnapshotReader reader) {
        reader.section("paymentTerms");
        ClearingRows.readAll(
                reader, SetPaymentTerm.class, term -> daysOfProduct[term.productId()] = term.paymentDays());
        for (int left = reader.readInt(); left > 0; left--) {
            keep(new Deferred(reader.readInt(), Currency.of(reader.readInt()), reader.readInt(), reader.readLong()));
        }
    }
}
