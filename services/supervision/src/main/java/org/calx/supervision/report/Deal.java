package org.calx.supervision.report;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.Optional;
import org.calx.api.event.ExchangeEvent.BlockTraded;
import org.calx.api.event.ExchangeEvent.Trade;
import org.calx.api.event.ExchangeEvent.TradeAdjusted;
import org.calx.api.event.ExchangeEvent.TradeBusted;
import org.calx.model.Side;
import org.calx.supervision.history.Replay;
import org.calx.supervision.market.Book;
import org.calx.supervision.market.Market;

/** A trade on or off the book, or its correction, as reports need it. */
record Deal(Action action, long tradeId, long timeNs, Book book, long priceTicks, long lots, int buyer, int seller) {
    enum Action {
        NEW,
        ADJUSTED,
        BUSTED
    }

    /** The deal in this step, if it has one. A spread counts by the trades of its legs, which follow it. */
    static Optional<Deal> of(Replay.Step step, Market market) {
        Book book = market.book((int) step.number("instrumentId"));
        if (step.event() == null || book == null || book.spec.spread() != null) {
            return Optional.empty();
        }
        long time = step.timeNs();
        return Optional.ofNullable(
                switch (step.event()) {
                    case Trade e -> of(e, time, book);
                    case BlockTraded e ->
                        new Deal(
                                Action.NEW,
                                e.tradeId(),
                                time,
                                book,
                                e.priceTicks(),
                                e.quantityLots(),
                                e.buyerAccountId(),
                                e.sellerAccountId());
                    case TradeBusted e ->
                        new Deal(
                                Action.BUSTED,
                                e.tradeId(),
                                time,
                                book,
                                e.priceTicks(),
                                e.quantityLots(),
                                e.buyerAccountId(),
                                e.sellerAccountId());
                    case TradeAdjusted e ->
                        new Deal(
                                Action.ADJUSTED,
                                e.tradeId(),
                                time,
                                book,
                                e.newPriceTicks(),
                                e.quantityLots(),
                                e.buyerAccountId(),
                                e.sellerAccountId());
                    default -> null;
                });
    }

    private static Deal of(Trade e, long timeNs, Book book) {
        boolean buys = e.aggressorSide() == Side.BUY;
        int buyer = buys ? e.aggressorAccountId() : e.restingAccountId();
        int seller = buys ? e.restingAccountId() : e.aggressorAccountId();
        return new Deal(Action.NEW, e.tradeId(), timeNs, book, e.priceTicks(), e.quantityLots(), buyer, seller);
    }

    Instant time() {
        return Instant.ofEpochSecond(0, timeNs);
    }

    BigDecimal price() {
        return book.price(priceTicks);
    }

    long units() {
        return lots * book.spec.unitsPerLot();
    }

    BigDecimal value() {
        return price().multiply(BigDecimal.valueOf(units())).setScale(2, RoundingMode.HALF_EVEN);
    }
}
