package org.calx.fix.business;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.calx.api.client.ExchangeCommands;
import org.calx.api.event.ExchangeEvent;
import org.calx.fix.message.Fields;
import org.calx.fix.message.Rejection;
import org.calx.fix.message.Reply;
import org.calx.fix.message.Tag;
import org.calx.fix.session.FixSession;
import org.calx.fix.store.Journal;
import org.calx.model.BlockKind;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.view.InstrumentView;
import org.calx.view.TradeView;

/** TradeCaptureReports to clients: of blocks as they clear, and of an account's recent trades on request. */
final class TradeReports implements Handler {
    private static final String RECIPIENT = "blocks ";

    private final Desk desk;
    private final Journal journal;
    private final Set<Long> recipients = new HashSet<>();

    /** One account's side of a trade. */
    record Trade(long tradeId, InstrumentView instrument, Side side, long priceTicks, long lots, long timestampNs) {}

    TradeReports(Desk desk, Journal journal) {
        this.desk = desk;
        this.journal = journal;
        journal.forEach(RECIPIENT, (sessionId, _) -> recipients.add(Long.valueOf(sessionId)));
    }

    /** From now on the session gets unsolicited reports. One that never used trade capture would not know the message. */
    void addRecipient(FixSession session) {
        if (recipients.add(session.id())) {
            journal.put(RECIPIENT + session.id(), "");
        }
    }

    boolean isRecipient(FixSession session) {
        return session.isDropCopy() || recipients.contains(session.id());
    }

    static int trdType(BlockKind kind) {
        return switch (kind) {
            case BLOCK -> 1;
            case EXCHANGE_FOR_PHYSICAL -> 2;
            case SWAP -> 12;
        };
    }

    /** @param orderId 0 for a trade without an order */
    static Reply of(FixSession to, Trade trade, long orderId, long feeMicros) {
        String execId = Reports.execId(trade.tradeId(), trade.side());
        Reply report = to.reply("AE")
                .set(Tag.TRADE_REPORT_ID, execId)
                .set(Tag.EXEC_ID, execId)
                .set(Tag.TRD_MATCH_ID, trade.tradeId())
                .set(Tag.EXEC_TYPE, 'F')
                .set(Tag.PREVIOUSLY_REPORTED, false)
                .set(Tag.SYMBOL, trade.instrument().spec.symbol())
                .set(Tag.LAST_QTY, trade.lots())
                .micros(
                        Tag.LAST_PX,
                        trade.priceTicks() * trade.instrument().product.spec.tickMicros())
                .date(Tag.TRADE_DATE, (int) TimeUnit.NANOSECONDS.toDays(trade.timestampNs()))
                .time(Tag.TRANSACT_TIME, trade.timestampNs());
        Reply side = report.add(Tag.NO_SIDES)
                .set(Tag.SIDE, Reply.side(trade.side()))
                .set(Tag.ORDER_ID, orderId == 0 ? Reports.NO_ORDER : Long.toString(orderId))
                .set(Tag.ACCOUNT, to.accountId());
        if (feeMicros != 0) {
            side.micros(Tag.COMMISSION, feeMicros).set(Tag.COMM_TYPE, '3');
        }
        return report;
    }

    void reportBlocks(Execution execution) {
        for (ExchangeEvent event : execution.events) {
            if (event instanceof ExchangeEvent.BlockTraded block) {
                reportBlock(block, Side.BUY, execution.timestampNs);
                reportBlock(block, Side.SELL, execution.timestampNs);
            }
        }
    }

    private void reportBlock(ExchangeEvent.BlockTraded block, Side side, long timestampNs) {
        Optional<InstrumentView> instrument = desk.listings().byId(block.instrumentId());
        for (FixSession session :
                desk.sessions().of(side == Side.BUY ? block.buyerAccountId() : block.sellerAccountId())) {
            if (isRecipient(session) && instrument.isPresent()) {
                Trade trade = new Trade(
                        block.tradeId(), instrument.get(), side, block.priceTicks(), block.quantityLots(), timestampNs);
                session.send(of(session, trade, 0, side == Side.BUY ? block.feeMicros() : block.sellerFeeMicros())
                        .set(Tag.TRD_TYPE, trdType(block.kind()))
                        .set(Tag.SECONDARY_TRADE_REPORT_ID, block.blockId())
                        .set(Tag.UNSOLICITED_INDICATOR, true));
            }
        }
    }

    /** Answers a TradeCaptureReportRequest with the trades that the gateway remembers, oldest first. */
    @Override
    public Consumer<ExchangeCommands> start(Request request) {
        Fields body = request.body();
        if (body.whole(Tag.TRADE_REQUEST_TYPE) > 1 || !"0".equals(body.text(Tag.SUBSCRIPTION_REQUEST_TYPE, "0"))) {
            throw new Rejection(
                    "NOT_IMPLEMENTED",
                    "TradeRequestType (569) must be 0 or 1, without a subscription; use drop copy for that");
        }
        body.allowOnly(Set.of(
                Tag.TRADE_REQUEST_ID, Tag.TRADE_REQUEST_TYPE, Tag.SUBSCRIPTION_REQUEST_TYPE, Tag.SYMBOL, Tag.TEXT));
        InstrumentView wanted = body.has(Tag.SYMBOL) ? desk.instrument(body) : null;
        List<Reply> reports = recent(
                request, instrument -> wanted == null ? !instrument.spec.kind().hasLegs() : instrument == wanted);
        request.send(ack(request, 0, reports.isEmpty() ? 1 : 0).set(Tag.TOT_NUM_TRADE_REPORTS, reports.size()));
        for (Reply report : reports) {
            request.send(report.echo(body, Tag.TRADE_REQUEST_ID)
                    .set(Tag.PREVIOUSLY_REPORTED, true)
                    .set(Tag.TOT_NUM_TRADE_REPORTS, reports.size())
                    .set(Tag.LAST_RPT_REQUESTED, report == reports.getLast()));
        }
        return null;
    }

    private List<Reply> recent(Request request, Predicate<InstrumentView> isWanted) {
        SortedMap<Long, List<Reply>> byTradeId = new TreeMap<>();
        desk.account(request).tradesNewestFirst().forEachRemaining(own -> {
            TradeView view = own.trade();
            if (isWanted.test(view.instrument())) {
                Trade trade = new Trade(
                        view.tradeId(),
                        view.instrument(),
                        own.side(),
                        view.priceTicks(),
                        view.quantityLots(),
                        view.timestampNs());
                byTradeId
                        .computeIfAbsent(view.tradeId(), _ -> new ArrayList<>())
                        .add(of(request.session(), trade, own.order().orderId, own.feeMicros())
                                .set(Tag.TRD_TYPE, 0));
            }
        });
        int accountId = request.accountId();
        desk.mirror().blocks().tradedNewestFirst().stream()
                .flatMap(List::stream)
                .filter(block -> block.isOf(accountId) && isWanted.test(block.instrument()))
                .forEach(block -> {
                    Trade trade = new Trade(
                            block.tradeId(),
                            block.instrument(),
                            block.side(accountId),
                            block.priceTicks(),
                            block.quantityLots(),
                            block.timeNs());
                    byTradeId
                            .computeIfAbsent(block.tradeId(), _ -> new ArrayList<>())
                            .add(of(request.session(), trade, 0, block.feeMicros(accountId))
                                    .set(Tag.TRD_TYPE, trdType(block.kind())));
                });
        return byTradeId.values().stream().flatMap(List::stream).toList();
    }

    @Override
    public void reject(Request request, Rejection rejection) {
        request.send(ack(request, rejection.is(RejectReason.UNKNOWN_INSTRUMENT) ? 1 : Codes.OTHER, 2)
                .set(Tag.TEXT, rejection.getMessage()));
    }

    private static Reply ack(Request request, int result, int status) {
        return request.reply("AQ")
                .echo(request.body(), Tag.TRADE_REQUEST_ID, Tag.TRADE_REQUEST_TYPE, Tag.SYMBOL)
                .set(Tag.TRADE_REQUEST_RESULT, result)
                .set(Tag.TRADE_REQUEST_STATUS, status);
    }
}
