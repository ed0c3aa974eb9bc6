package org.calx.records;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.calx.gateway.internal.json.TreeFields;
import org.calx.gateway.shape.Prices;
import org.calx.gateway.shape.TradeShape;
import org.calx.model.LegPrices;
import org.calx.service.store.Transaction;
import org.calx.view.Changes;
import org.calx.view.InstrumentView;
import org.calx.view.Listings;
import org.calx.view.TradeView;
import org.calx.view.UserTrade;
import tools.jackson.databind.node.ObjectNode;

/** Records trades, each party's fill and the candles, and applies busts and price adjustments to them. */
final class TradeRows {
    private static final String TRADE = Tables.TRADES.insert();
    private static final String FILL = Tables.FILLS.insert();

    /** An instrument's last trade. It comes from the store, since a view that began at an image counts from 1 again. */
    private record Last(long number, long priceMicros, long tickDirection) {
        Last next(long price) {
            boolean isUp = number == 0 || priceMicros == Long.MIN_VALUE || price > priceMicros;
            return new Last(number + 1, price, isUp ? 0 : price < priceMicros ? 2 : tickDirection | 1);
        }
    }

    private record Stored(
            long tradeId,
            long sequence,
            long timestampMs,
            String instrument,
            long priceMicros,
            long lots,
            long comboTradeId) {}

    private final Map<String, Last> lasts = new HashMap<>();
    private final Candles candles = new Candles();
    private final OrderRows orders;

    TradeRows(OrderRows orders) {
        this.orders = orders;
    }

    void add(Transaction transaction, Batch batch, Changes changes) {
        Map<Long, Last> numbered = new HashMap<>();
        for (TradeView trade : changes.trades()) {
            String instrument = trade.instrument().spec.symbol();
            long priceMicros = Math.multiplyExact(
                    trade.priceTicks(), trade.instrument().product.spec.tickMicros());
            Last last = lasts.compute(instrument, (_, known) -> (known == null ? last(transaction, instrument) : known)
                    .next(priceMicros));
            numbered.put(trade.tradeId(), last);
            ObjectNode json = number(TradeShape.trade(trade), last)
                    .put("event_sequence", trade.eventSequence())
                    .put("buyer_account_id", trade.buyerAccountId())
                    .put("seller_account_id", trade.sellerAccountId());
            batch.add(TRADE, Tables.TRADES.split(json));
            candles.add(instrument, Prices.ms(trade.timestampNs()), priceMicros, trade.quantityLots());
        }
        for (UserTrade fill : changes.userTrades()) {
            Row row = new Row(Tables.FILLS);
            TradeShape.write(fill, new TreeFields(row));
            number(row, numbered.get(fill.trade().tradeId()))
                    .put("order_instrument", fill.order().instrument.spec.symbol());
            orders.correctType(fill.order(), row);
            batch.add(FILL, row.cells());
        }
    }

    void flush(Batch batch) {
        candles.flush(batch);
    }

    /** The instrument will not trade again. */
    void forget(String instrument) {
        lasts.remove(instrument);
    }

    /** Marks a trade as busted, and with it the trade of the spread whose leg it is. All rows must have been written. */
    void bust(Transaction transaction, long tradeId) {
        find(transaction, tradeId).ifPresent(trade -> {
            correct(transaction, trade, "busted", 1);
            bust(transaction, trade.comboTradeId);
        });
    }

    /** Gives a trade another price; the trade of a spread follows its leg. All rows must have been written. */
    void adjust(Transaction transaction, Listings listings, long tradeId, long newPriceMicros) {
        find(transaction, tradeId).ifPresent(trade -> {
            reprice(transaction, trade, newPriceMicros);
            find(transaction, trade.comboTradeId).ifPresent(combo -> listings.bySymbol(combo.instrument)
                    .ifPresent(spread ->
                            reprice(transaction, combo, combo.priceMicros + moved(spread, trade, newPriceMicros))));
        });
    }

    private static long moved(InstrumentView spread, Stored leg, long newPriceMicros) {
        if (spread.legs().getFirst().spec.symbol().equals(leg.instrument)) {
            return newPriceMicros - leg.priceMicros;
        }
        LegPrices legs = spread.legPrices();
        return (legs.countedTicks(leg.priceMicros) - legs.countedTicks(newPriceMicros))
                * spread.product.spec.tickMicros();
    }

    private void reprice(Transaction transaction, Stored trade, long priceMicros) {
        correct(transaction, trade, "price_micros", priceMicros);
        for (long orderId : transaction.query(
                "SELECT order_id FROM fills WHERE event_sequence = ? AND order_instrument = instrument_name",
                row -> row.getLong(1),
                trade.sequence)) {
            orders.adjust(transaction, orderId, Math.multiplyExact(priceMicros - trade.priceMicros, trade.lots));
        }
    }

    private void correct(Transaction transaction, Stored trade, String column, long value) {
        transaction.update("UPDATE trades SET " + column + " = ? WHERE trade_id = ?", value, trade.tradeId);
        transaction.update("UPDATE fills SET " + column + " = ? WHERE event_sequence = ?", value, trade.sequence);
        Candles.rebuild(transaction, trade.instrument, trade.timestampMs);
        forget(trade.instrument);
    }

    private static Optional<Stored> find(Transaction transaction, long tradeId) {
        return transaction.first(
                "SELECT event_sequence, timestamp_ms, instrument_name, price_micros, amount, combo_trade_id FROM trades"
                        + " WHERE trade_id = ? AND busted = 0",
                row -> new Stored(
                        tradeId,
                        row.getLong(1),
                        row.getLong(2),
                        row.getString(3),
                        row.getLong(4),
                        row.getLong(5),
                        row.getLong(6)),
                tradeId);
    }

    /** A busted trade keeps its number, but the next tick is measured from the last trade that stands. */
    private static Last last(Transaction transaction, String instrument) {
        long number = transaction.number("SELECT MAX(trade_seq) FROM trades WHERE instrument_name = ?", instrument);
        return transaction
                .first(
                        "SELECT price_micros, tick_direction FROM trades WHERE instrument_name = ? AND busted = 0"
                                + " ORDER BY event_sequence DESC LIMIT 1",
                        row -> new Last(number, row.getLong(1), row.getLong(2)),
                        instrument)
                .orElse(new Last(number, Long.MIN_VALUE, 0));
    }

    private static ObjectNode number(ObjectNode trade, Last last) {
        return trade.put("trade_seq", last.number)
                .put("tick_direction", last.tickDirection)
                .put("busted", 0);
    }
}
