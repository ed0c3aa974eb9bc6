package org.calx.service.recovery;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.calx.api.client.ExchangeCommands;
import org.calx.model.ProtocolVersion;
import org.calx.service.store.Transaction;
import org.calx.view.VenueMirror;

/** What {@link Recovery} needs of a service's runtime. */
public interface RecoveryHost {
    /** The service's sender id. */
    int senderId();

    /** Returns the service's view of the exchange. */
    VenueMirror venue();

    /** The log's time now, in nanoseconds. */
    default long logNs() {
        return venue().estimatedLogNs();
    }

    /** Whether the venue's protocol has notes. */
    default boolean hasNotes() {
        return venue().venue().protocolVersion() >= ProtocolVersion.KEPT_PROMISES.number();
    }

    /** Returns whether the exchange has an account, and has not closed it. */
    default boolean isOpen(int accountId) {
        return venue().accounts().isOpen(accountId);
    }

    /** Runs work in one transaction. */
    void transact(Consumer<Transaction> work);

    /** Writes a command to the outbox. */
    void enqueue(Transaction sql, String tag, Consumer<ExchangeCommands> command);

    /** Whether every command is answered, except those that wait for an open item. */
    boolean isDrained();

    /** Looks at the commands that wait again. */
    void releaseWaiting(Transaction sql);

    /** The kind and number of the deal of a stored payment. */
    Optional<String> dealOf(Transaction sql, long paymentId);

    /** Returns the kind and number of the deal whose held cash a stored payment takes. */
    Optional<String> payingDeal(Transaction sql, long paymentId);

    /** Returns the holds and payments that may have been sent, and whose results are not stored yet. */
    List<CashCommand> inFlight(Transaction sql);

    /** Gives a movement without a stored payment the purpose that customers see. */
    void link(Transaction sql, CashEvents.Place events, String purpose, String deal);
}
