package org.calx.cluster;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.api.client.OrderTerms;
import org.calx.model.MassQuote;
import org.calx.model.Quote;
import org.calx.model.QuoteGroupLimits;
import org.calx.model.RejectReason;
import org.calx.model.SelfMatch;
import org.calx.model.Side;

/** Orders of few kinds for the {@link DayToRecord}, and how its commands are sent. */
final class OrdersToRecord {
    private final ExchangeClient gateway;
    private final LongSupplier nowNs;

    /** @param nowNs the log's time by now */
    OrdersToRecord(ExchangeClient gateway, LongSupplier nowNs) {
        this.gateway = gateway;
        this.nowNs = nowNs;
    }

    /** One that rests with its choice, and one that loses lots by it; one that shows a portion. */
    void ownOrders() {
        done(
                gateway,
                c -> c.submitOrder(
                        OrderRequest.limit(1, 1, Side.BUY, 249, 5).with(OrderTerms.NONE.withDisplayLots(2))));
        done(gateway, c -> c.submitOrder(OrderRequest.limit(2, 1, Side.SELL, 249, 3)));
        done(
                gateway,
                c -> c.submitOrder(
                        OrderRequest.limit(1, 1, Side.SELL, 252, 100).with(OrderTerms.NONE.withReduceOnly(true))));
        for (long lastsNs : new long[] {1_000_000_000L, 1_000_000_000_000L}) {
            OrderTerms date = OrderTerms.NONE.withGoodTilNs(nowNs.getAsLong() + lastsNs);
            done(
                    gateway,
                    c -> c.submitOrder(
                            OrderRequest.limit(1, 1, Side.BUY, 244, 1).with(date)));
        }
        OrderTerms decrement = OrderTerms.NONE.withSelfMatch(SelfMatch.DECREMENT);
        done(
                gateway,
                c -> c.submitOrder(OrderRequest.limit(2, 1, Side.SELL, 251, 3).with(decrement)));
        done(
                gateway,
                c -> c.submitOrder(OrderRequest.limit(2, 1, Side.BUY, 251, 1).with(decrement)));
    }

    /** A group that is frozen, and one that quotes more than it may trade. */
    void quotes() {
        done(gateway, c -> c.setQuoteGroup(1, new QuoteGroupLimits(1_000_000_000L, 0, 1, 0, 0, 0), "front"));
        done(gateway, c -> c.setQuoteGroup(1, new QuoteGroupLimits(1_000_000_000L, 0, 3, 0, 0, 0), "back"));
        OrderTerms front = OrderTerms.NONE.withQuoteGroup(1);
        done(
                gateway,
                c -> c.submitOrder(OrderRequest.limit(1, 1, Side.SELL, 250, 2).with(front)));
        done(gateway, c -> c.submitOrder(OrderRequest.limit(2, 1, Side.BUY, 250, 1)));
        Quote quote = new Quote(1, 246, 2, 255, 2);
        done(gateway, c -> c.massQuote(new MassQuote(1, 2, 0, false, List.of(quote))));
        OrderRequest more = OrderRequest.limit(1, 1, Side.SELL, 256, 2).with(OrderTerms.NONE.withQuoteGroup(2));
        done(gateway, c -> c.submitOrder(more));
        done(gateway, c -> c.submitOrder(more));
    }

    /** Sends a command that is carried out. @return what its result refers to */
    static long done(ExchangeClient client, Function<ExchangeClient, CompletableFuture<CommandOutcome>> command) {
        return refused(client, command, RejectReason.NONE);
    }

    /** Sends one that is refused so, or done for {@link RejectReason#NONE}. */
    static long refused(
            ExchangeClient client,
            Function<ExchangeClient, CompletableFuture<CommandOutcome>> command,
            RejectReason expected) {
        CompletableFuture<CommandOutcome> answer = command.apply(client);
        while (!answer.isDone()) {
            client.poll();
        }
        if (answer.join().reason() != expected) {
            throw new AssertionError(
                    "command " + answer.join().sequence() + ": " + answer.join().reason());
        }
        return answer.join().reference();
    }
}
