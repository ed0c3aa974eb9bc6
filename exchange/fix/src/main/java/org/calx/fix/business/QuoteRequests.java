package org.calx.fix.business;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.calx.api.client.ExchangeCommands;
import org.calx.fix.message.Fields;
import org.calx.fix.message.Rejection;
import org.calx.fix.message.Reply;
import org.calx.fix.message.Tag;
import org.calx.model.OrderSelection;
import org.calx.model.Side;

/** QuoteRequest from a client. It is published anonymously, and the answers are orders and quotes in the book. */
final class QuoteRequests implements Handler {
    private static final long DEFAULT_DURATION_NS = TimeUnit.MINUTES.toNanos(1);

    private final Desk desk;

    QuoteRequests(Desk desk) {
        this.desk = desk;
    }

    @Override
    public Consumer<ExchangeCommands> start(Request request) {
        List<Fields> entries = request.body().group(Tag.NO_RELATED_SYM);
        if (entries.size() != 1) {
            throw Rejection.invalid(Tag.NO_RELATED_SYM, "must be 1");
        }
        Fields entry = entries.getFirst();
        int instrumentId = desk.instrument(entry).spec.instrumentId();
        int sides = !entry.has(Tag.SIDE)
                ? 0
                : entry.side(Tag.SIDE) == Side.BUY ? OrderSelection.BUYS : OrderSelection.SELLS;
        long lots = entry.whole(Tag.ORDER_QTY, 0);
        long durationNs =
                entry.has(Tag.EXPIRE_TIME) ? entry.timestampNs(Tag.EXPIRE_TIME) - desk.nowNs() : DEFAULT_DURATION_NS;
        return commands -> commands.requestQuote(request.accountId(), instrumentId, sides, lots, durationNs, true);
    }

    @Override
    public void complete(Request request, Execution execution) {
        request.send(request.reply("AI")
                .echo(request.body(), Tag.QUOTE_REQ_ID)
                .echo(request.body().group(Tag.NO_RELATED_SYM).getFirst(), Tag.SYMBOL)
                .set(Tag.QUOTE_ID, execution.result().reference())
                .set(Tag.QUOTE_STATUS, 0));
    }

    @Override
    public void reject(Request request, Rejection rejection) {
        Reply reject = request.reply("AG")
                .echo(request.body(), Tag.QUOTE_REQ_ID)
                .set(Tag.QUOTE_REQUEST_REJECT_REASON, Codes.quoteReject(rejection))
                .set(Tag.TEXT, rejection.getMessage());
        Reply entry = reject.add(Tag.NO_RELATED_SYM).set(Tag.SYMBOL, "[N/A]");
        request.body().group(Tag.NO_RELATED_SYM).stream().findFirst().ifPresent(asked -> entry.echo(asked, Tag.SYMBOL));
        request.send(reject);
    }
}
