package org.calx.lab.internal.market;

import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.RejectReason;
import org.calx.view.VenueMirror;

/** Lets scenes use the view and the clients that belong to the market's thread. A scene's call waits until that thread has served it. */
public final class MarketLink implements EventReader {
    private record Clients(VenueMirror venue, ExchangeClient operator, ExchangeClient member) {}

    private final Queue<Consumer<Clients>> calls = new ConcurrentLinkedQueue<>();
    private volatile Consumer<ExchangeEvent> listener = _ -> {};

    /**
     * Runs the waiting calls. The market's thread calls it while it has the operator's sender.
     *
     * @param venue the view that the operator's events keep
     * @param member the client of {@link MarketScenes#MEMBER_ACCOUNT}
     */
    public void serve(VenueMirror venue, ExchangeClient operator, ExchangeClient member) {
        // A scene must see its own trades in the view.
        while (!calls.isEmpty() && member.lastEventSequence() <= operator.lastEventSequence()) {
            calls.remove().accept(new Clients(venue, operator, member));
        }
    }

    @Override
    public void onEvent(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        listener.accept(event);
    }

    /** Replaces the one listener to the venue's events, which runs on the market's thread. */
    void listen(Consumer<ExchangeEvent> newListener) {
        listener = newListener;
    }

    <T> T read(Function<VenueMirror, T> query) {
        return call(clients -> CompletableFuture.completedFuture(query.apply(clients.venue())));
    }

    /** Sends a command as the member, and returns why it was rejected, or {@code NONE}. */
    RejectReason trade(Function<ExchangeClient, CompletableFuture<CommandOutcome>> command) {
        return call(clients -> command.apply(clients.member())).reason();
    }

    /** Sends a command as the operator, and returns why it was rejected, or {@code NONE}. */
    RejectReason tryOperate(Function<ExchangeClient, CompletableFuture<CommandOutcome>> command) {
        RejectReason reason;
        do {
            // An operator's own command can displace the demo's client. The core has then not run ours.
            reason = call(clients -> command.apply(clients.operator())).reason();
        } while (reason == RejectReason.STALE_EPOCH);
        return reason;
    }

    /**
     * Sends a command as the operator.
     *
     * @throws IllegalStateException if the core rejects it
     */
    void operate(Function<ExchangeClient, CompletableFuture<CommandOutcome>> command) {
        RejectReason reason = tryOperate(command);
        if (reason != RejectReason.NONE) {
            throw new IllegalStateException(reason.text());
        }
    }

    private <T> T call(Function<Clients, CompletableFuture<T>> work) {
        CompletableFuture<Clients> turn = new CompletableFuture<>();
        CompletableFuture<T> result = turn.thenCompose(work);
        calls.add(turn::complete);
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause().getMessage(), e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the demo is ending");
        }
    }
}
