package org.calx.service;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.calx.api.client.ExchangeCommands;
import org.calx.service.account.PaymentPurpose;
import org.calx.service.facts.PaymentLinks;
import org.calx.service.recovery.CashCommand;
import org.calx.service.recovery.CashEvents;
import org.calx.service.recovery.DealHooks;
import org.calx.service.recovery.RecoveryHost;
import org.calx.service.store.Transaction;
import org.calx.view.VenueMirror;

/** Gives {@link Recovery} a runtime's store and outbox. */
record RuntimeRecovery(ServiceRuntime runtime, Supplier<Outbox> outbox) implements RecoveryHost {
    @Override
    public int senderId() {
        return runtime.client().senderId();
    }

    @Override
    public void transact(Consumer<Transaction> work) {
        runtime.transact(sql -> {
            work.accept(sql);
            return null;
        });
    }

    @Override
    public void enqueue(Transaction sql, String tag, Consumer<ExchangeCommands> command) {
        runtime.enqueue(sql, tag, command);
    }

    @Override
    public boolean isDrained() {
        return outbox.get().isDrained();
    }

    @Override
    public void releaseWaiting(Transaction sql) {
        outbox.get().releaseWaiting(sql);
    }

    @Override
    public Optional<String> dealOf(Transaction sql, long paymentId) {
        return PaymentLinks.purposeOf(sql, paymentId).flatMap(PaymentLinks::dealOf);
    }

    @Override
    public Optional<String> payingDeal(Transaction sql, long paymentId) {
        return PaymentLinks.payingDeal(sql, paymentId);
    }

    @Override
    public List<CashCommand> inFlight(Transaction sql) {
        return Outbox.sent(sql).stream()
                .flatMap(row -> CashCommand.decode(row.command()).stream())
                .toList();
    }

    @Override
    public void link(Transaction sql, CashEvents.Place events, String purpose, String deal) {
        String kind = DealHooks.UNNUMBERED.equals(deal) ? null : DealHooks.kind(deal);
        PaymentLinks.addRecovered(
                sql,
                events.holdEvent(),
                events.postedEvent(),
                PaymentPurpose.of(purpose, kind, DealHooks.number(deal)));
    }

    @Override
    public VenueMirror venue() {
        return runtime.venue();
    }
}
