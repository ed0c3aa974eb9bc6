package org.calx.service.facts;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.JournalKind;
import org.calx.service.account.PaymentPurpose;
import org.calx.service.method.Field;
import org.calx.service.store.Transaction;

/**
 * Links each payment of a service to its purpose, and to the two events in which the exchange moved its cash.
 *
 * <p>The reference in those events cannot be the link: it may be a lease's number, which many payments share.
 */
public final class PaymentLinks {
    /** Part of every store. The events are null until the cash has moved, and the purpose is null if an earlier release ordered it. */
    public static final String MIGRATION = """
        CREATE TABLE calx_payment_link (payment BIGINT PRIMARY KEY, purpose TEXT, subject TEXT, subject_id BIGINT,
            from_s BIGINT, to_s BIGINT, hours TEXT, hold_event BIGINT, posted_event BIGINT);
        CREATE INDEX calx_payment_link_hold ON calx_payment_link (hold_event);
        CREATE INDEX calx_payment_link_posted ON calx_payment_link (posted_event);
        """;

    private long lastHoldSequence;
    private long holdSequence;

    /** 0 unless the current command has moved held cash. */
    private long postedSequence;

    /** The payment behind a movement. */
    public record Link(
            @Field("The payment's number in its service; absent for one of an earlier release.")
            Optional<Long> paymentId,

            @Field("What it is for.") PaymentPurpose purpose,

            @Field("Its legs in the journal; none for a payment of an earlier release.")
            List<LinkedLeg> legs) {}

    /** A stored leg that a movement has carried out. */
    public record LinkedLeg(
            @Field("The number of its entry.") long entryId,
            @Field("The type of that entry.") String type,
            @Field("What the amount is.") String purpose,

            @Field("The pocket of held cash that it leaves or enters.")
            String pocket,

            @Field("The amount.") long micros) {}

    /** Stores the purpose of a payment in the transaction that orders it. */
    public static void add(Transaction sql, long paymentId, PaymentPurpose purpose) {
        add(sql, paymentId, purpose, null);
    }

    /**
     * Stores the purpose of a payment, and the deal whose held cash it takes.
     *
     * @param payingDeal that deal's kind and number; null for none
     */
    public static void add(Transaction sql, long paymentId, PaymentPurpose purpose, String payingDeal) {
        sql.update(
                "INSERT INTO calx_payment_link VALUES (?, ?, ?, ?, ?, ?, ?, NULL, NULL, ?)",
                paymentId,
                purpose.purpose().orElse(null),
                purpose.subject().orElse(null),
                purpose.subjectId().orElse(null),
                purpose.fromS().orElse(null),
                purpose.toS().orElse(null),
                purpose.hours().map(BigDecimal::toPlainString).orElse(null),
                payingDeal);
    }

    /** Returns the kind and number of the deal whose held cash a payment takes; empty if no journal has the payment. */
    public static Optional<String> payingDeal(Transaction sql, long paymentId) {
        return sql.first(
                "SELECT paying_deal FROM calx_payment_link WHERE payment = ? AND paying_deal IS NOT NULL",
                row -> row.getString(1),
                paymentId);
    }

    /** Stores the purpose of a movement that has no stored payment, under a negative number. */
    public static void addRecovered(Transaction sql, long holdEvent, long postedEvent, PaymentPurpose purpose) {
        sql.update("DELETE FROM calx_payment_link WHERE payment = ?", -postedEvent);
        add(sql, -postedEvent, purpose);
        sql.update(
                "UPDATE calx_payment_link SET hold_event = ?, posted_event = ? WHERE payment = ?",
                holdEvent,
                postedEvent,
                -postedEvent);
    }

    /** The kind and number of a purpose's deal, such as {@code loan 3}. */
    public static Optional<String> dealOf(PaymentPurpose purpose) {
        return purpose.subject().flatMap(kind -> purpose.subjectId().map(id -> kind + " " + id));
    }

    /** Forgets the movements that the log has lost, since other payments' events reuse their numbers. */
    public static void unlinkAfter(Transaction sql, long survived) {
        sql.update(
                "UPDATE calx_payment_link SET hold_event = NULL, posted_event = NULL WHERE posted_event > ?", survived);
    }

    /** The purpose of a payment; empty if an earlier release ordered it. */
    public static Optional<PaymentPurpose> purposeOf(Transaction sql, long paymentId) {
        return sql.first(
                "SELECT * FROM calx_payment_link WHERE payment = ? AND purpose IS NOT NULL",
                PaymentLinks::purpose,
                paymentId);
    }

    /** The payment that caused either of its events; empty if an earlier release stored that event. */
    public static Optional<Long> paymentOf(Transaction sql, long eventSequence) {
        return sql.first(
                "SELECT payment FROM calx_payment_link WHERE hold_event = ? OR posted_event = ?",
                row -> row.getLong(1),
                eventSequence,
                eventSequence);
    }

    private static PaymentPurpose purpose(ResultSet row) throws SQLException {
        return new PaymentPurpose(
                Optional.of(row.getString("purpose")),
                Optional.ofNullable(row.getString("subject")),
                Optional.ofNullable(row.getString("subject_id")).map(Long::valueOf),
                Optional.ofNullable(row.getString("from_s")).map(Long::valueOf),
                Optional.ofNullable(row.getString("to_s")).map(Long::valueOf),
                Optional.ofNullable(row.getString("hours")).map(BigDecimal::new));
    }

    /** Takes each event in order. A payment emits the changed hold, the journal entry and its result, which are stored together. */
    public void onEvent(long sequence, ExchangeEvent event) {
        if (event instanceof ExchangeEvent.HoldChanged) {
            lastHoldSequence = sequence;
        } else if (event instanceof ExchangeEvent.Posted entry
                && (entry.kind() == JournalKind.HOLD || entry.kind() == JournalKind.HOLD_PAYMENT)) {
            holdSequence = lastHoldSequence;
            postedSequence = sequence;
        } else if (event instanceof ExchangeEvent.CommandResult) {
            postedSequence = 0;
        }
    }

    /**
     * Links the movement that an outbox command has caused, if any. Call it before {@link #onEvent} gets the command's result.
     *
     * @param tag the command's tag, which is a number for a payment
     */
    public void onResult(Transaction sql, String tag) {
        if (postedSequence != 0 && tag.matches("[0-9]{1,18}")) {
            sql.update(
                    "INSERT INTO calx_payment_link (payment, hold_event, posted_event) VALUES (?, ?, ?) ON CONFLICT (payment)"
                            + " DO UPDATE SET hold_event = excluded.hold_event, posted_event = excluded.posted_event",
                    Long.parseLong(tag),
                    holdSequence,
                    postedSequence);
        }
    }
}
