package org.calx.service;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.api.event.ExchangeEvent;
import org.calx.app.ops.Metrics;
import org.calx.service.account.Contact;
import org.calx.service.account.HeldCashMove;
import org.calx.service.account.Holdings;
import org.calx.service.account.PaymentPurpose;
import org.calx.service.store.Transaction;

/**
 * A service's own logic. {@link ServiceRuntime} calls it on one thread, and only while this process is the active one.
 * An exception ends the process; what the current transaction wrote is rolled back. One that is {@link AutoCloseable} is
 * closed with the runtime.
 */
public interface Service {

    /** The process has become active and its view of the venue is complete. Called again after each takeover. */
    default void onActive() {}

    /** Does what is due, without blocking. @param nowNs a monotonic clock @return work done, 0 if there was none */
    default int doWork(long nowNs) {
        return 0;
    }

    /**
     * For a service with a store: takes each event of the stream exactly once, in order. State images are events too. The
     * runtime's view of the venue is at the present, which may be ahead of this event.
     *
     * @param transaction also stores the stream cursor; it ends only after the last event of a command
     * @param timestampNs log time, nanoseconds since 1970-01-01
     */
    default void onEvent(Transaction transaction, long sequence, long timestampNs, ExchangeEvent event) {}

    /** The same with the end of each command marked, as a view of the service's own needs it. */
    default void onEvent(
            Transaction transaction, long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        onEvent(transaction, sequence, timestampNs, event);
    }

    /**
     * Whether {@link #onEvent} needs orders, trades, their fees and positions, marks, and the results of other senders. Without them a busy
     * market costs the store almost nothing. The runtime's view of the venue follows them anyway.
     */
    default boolean followsOrders() {
        return true;
    }

    /** The events of this transaction have all been delivered; the place to write what was collected from them. */
    default void beforeCommit(Transaction transaction) {}

    /**
     * The store has seen events that the log has lost, as after a power loss. New events reuse their numbers, and the ids of orders, trades
     * and withdrawals. It runs in the transaction that moves the cursor back, before {@link #resume}.
     *
     * @param survived the last event that the log still has, after which {@link #onEvent} goes on
     */
    default void onLostEvents(Transaction transaction, long survived) {}

    /**
     * The process has taken the store, before any event. A service that rebuilds state in memory returns an earlier number than the
     * cursor, and gets the events in between through {@link #onReplay}.
     *
     * @param cursor the last event stored
     * @return the event after which the feed begins, at most the cursor
     */
    default long resume(Transaction transaction, long cursor) {
        return cursor;
    }

    /**
     * Postpones the stored deadlines that customers could not meet. Each second of outage is passed once, after {@link #onActive} and before
     * further work. Credentials and offers must expire as stated.
     *
     * @param outage in the venue's time
     */
    default void onOutage(Transaction transaction, Outage outage) {}

    /** Takes an event that is stored already; see {@link #resume}. */
    default void onReplay(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {}

    /** The nodes keep the events after this number. It must not be above what {@link #resume} would return. */
    default long neededAfter(long cursor) {
        return cursor;
    }

    /** Adds the service's own figures to {@code /metrics}, which reads them on another thread. */
    default void addMetrics(Metrics metrics) {}

    /** For a service with a store: takes the result of a command from the outbox, exactly once. @param tag as it was enqueued */
    default void onResult(Transaction transaction, String tag, ExchangeEvent.CommandResult result) {}

    /** What an account owns, owes or is owed here, such as {@code lease 7}. While there is any, it is neither closed nor erased. */
    default List<String> obligations(int accountId) {
        return List.of();
    }

    /**
     * Deletes the personal data of a closed account without obligations. It may be called again, and then gives the same answer. If that
     * names anything as erased, the runtime also removes the old rows from the store's files.
     */
    default Erasure erase(int accountId) {
        return Erasure.NOTHING;
    }

    /** For a service with a store: what an account has here, for its Home page. */
    default Holdings holdings(int accountId) {
        return Holdings.NONE;
    }

    /** What a movement of an account's held cash was for, if no stored link says so, as for payments of earlier releases. */
    default PaymentPurpose purpose(Transaction transaction, int accountId, HeldCashMove move) {
        return PaymentPurpose.UNKNOWN;
    }

    /** For the service that knows people: those who get an account's notifications without asking. */
    default List<Contact> contacts(int accountId) {
        return List.of();
    }

    /** The language that one of the {@link #contacts} has chosen, {@code en} or {@code zh}. */
    default Optional<String> language(Contact person) {
        return Optional.empty();
    }

    /** What needs an operator now, beside the {@link StoredProblems}. */
    default List<Problem> problems() {
        return List.of();
    }

    /** Fields for {@code /status}, as values that can be written as JSON. */
    default Map<String, Object> status(long nowNs) {
        return Map.of();
    }
}
