package org.calx.fix.business;

import org.calx.api.event.ExchangeEvent;
import org.calx.fix.message.Reply;
import org.calx.fix.message.Tag;
import org.calx.fix.session.FixSession;
import org.calx.model.Side;
import org.calx.view.InstrumentView;

/** Reports busts and price adjustments: of a fill as an execution report, of a block or a forgotten fill as a trade capture report. */
final class Corrections {
    private final Desk desk;
    private final TradeReports tradeReports;

    Corrections(Desk desk, TradeReports tradeReports) {
        this.desk = desk;
        this.tradeReports = tradeReports;
    }

    private record Correction(
            char execType,
            long tradeId,
            int instrumentId,
            long oldTicks,
            long priceTicks,
            long lots,
            int buyerId,
            int sellerId) {}

    void report(Execution execution) {
        for (int i = 0; i < execution.events.size(); i++) {
            Correction correction =
                    switch (execution.events.get(i)) {
                        case ExchangeEvent.TradeBusted e ->
                            new Correction(
                                    'H',
                                    e.tradeId(),
                                    e.instrumentId(),
                                    e.priceTicks(),
                                    e.priceTicks(),
                                    e.quantityLots(),
                                    e.buyerAccountId(),
                                    e.sellerAccountId());
                        case ExchangeEvent.TradeAdjusted e ->
                            new Correction(
                                    'G',
                                    e.tradeId(),
                                    e.instrumentId(),
                                    e.priceTicks(),
                                    e.newPriceTicks(),
                                    e.quantityLots(),
                                    e.buyerAccountId(),
                                    e.sellerAccountId());
                        default -> null;
                    };
            if (correction != null) {
                long sequence = execution.firstSequence + i;
                desk.listings().byId(correction.instrumentId()).ifPresent(instrument -> {
                    report(correction, instrument, Side.BUY, sequence, execution.timestampNs);
                    report(correction, instrument, Side.SELL, sequence, execution.timestampNs);
                });
            }
        }
    }

    private void report(Correction correction, InstrumentView instrument, Side side, long sequence, long timestampNs) {
        String original = Reports.execId(correction.tradeId(), side);
        String execId = desk.execIdPrefix() + Reports.execId(sequence, side);
        Order order = desk.orders().byExecId(original);
        if (order != null && order.symbol.equals(instrument.spec.symbol())) {
            restate(order, correction);
        }
        for (FixSession session : desk.sessions().of(side == Side.BUY ? correction.buyerId() : correction.sellerId())) {
            if (order == null && tradeReports.isRecipient(session)) {
                TradeReports.Trade trade = new TradeReports.Trade(
                        correction.tradeId(),
                        instrument,
                        side,
                        correction.priceTicks(),
                        correction.lots(),
                        timestampNs);
                session.send(TradeReports.of(session, trade, 0, 0)
                        .set(Tag.TRADE_REPORT_ID, execId)
                        .set(Tag.TRADE_REPORT_REF_ID, original)
                        .set(Tag.TRADE_REPORT_TRANS_TYPE, correction.execType() == 'H' ? 1 : 2)
                        .set(Tag.EXEC_TYPE, correction.execType()));
            } else if (order != null && (session.isDropCopy() || session.id() == order.sessionId)) {
                Reply report = Reports.of(session, order, correction.execType(), execId, timestampNs);
                session.send(
                        OrderReporter.describeTrade(report, order, instrument.spec.symbol(), side, correction.tradeId())
                                .set(Tag.EXEC_REF_ID, original)
                                .set(Tag.LAST_QTY, correction.lots())
                                .micros(Tag.LAST_PX, correction.priceTicks() * instrument.product.spec.tickMicros()));
            }
        }
    }

    private void restate(Order order, Correction correction) {
        if (correction.execType() == 'H') {
            order.state.bust(correction.oldTicks(), correction.lots());
        } else {
            order.state.adjust(correction.oldTicks(), correction.priceTicks(), correction.lots());
        }
        desk.orders().save(order);
    }
}
