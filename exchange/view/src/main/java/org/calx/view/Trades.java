package org.calx.view;

import org.calx.api.event.ExchangeEvent;
import org.calx.model.Side;

/** Makes trades as the market sees them out of their events, and puts them on the tapes. */
final class Trades {
    private final Listings listings;
    private final Changes changes;

    /** The spread whose legs trade next, the trade of it if there was one, and how many are still to come. */
    private InstrumentView combo;

    private long comboTradeId;
    private int legsToCome;

    Trades(Listings listings, Changes changes) {
        this.listings = listings;
        this.changes = changes;
    }

    boolean apply(ExchangeEvent event, long sequence, long timestampNs) {
        switch (event) {
            case ExchangeEvent.Trade trade -> add(trade, sequence, timestampNs);
            case ExchangeEvent.SpreadOrderFilled filled -> beginLegs(listings.instrument(filled.instrumentId()), 0);
            default -> {
                return false;
            }
        }
        return true;
    }

    /** The legs of a spread trade next. @param tradeId of the trade of the spread, 0 if orders in the legs met one in it */
    void beginLegs(InstrumentView spread, long tradeId) {
        combo = spread;
        comboTradeId = tradeId;
        legsToCome = 2;
    }

    TradeView add(ExchangeEvent.Trade event, long sequence, long timestampNs) {
        InstrumentView instrument = listings.instrument(event.instrumentId());
        long indexMicros = instrument
                .product
                .fixings
                .last()
                .map(published -> published.fixing().priceMicros())
                .orElse(0L);
        boolean isLeg = legsToCome > 0;
        legsToCome -= isLeg ? 1 : 0;
        boolean aggressorBuys = event.aggressorSide() == Side.BUY;
        TradeView trade = new TradeView(
                instrument,
                event.tradeId(),
                instrument.tape.nextNumber(),
                event.priceTicks(),
                event.quantityLots(),
                event.aggressorSide(),
                aggressorBuys ? event.aggressorAccountId() : event.restingAccountId(),
                aggressorBuys ? event.restingAccountId() : event.aggressorAccountId(),
                instrument.tape.directionOf(event.priceTicks()),
                instrument.markMicros(),
                indexMicros,
                timestampNs,
                sequence,
                isLeg ? combo : null,
                isLeg ? comboTradeId : 0);
        if (instrument.spec.kind().hasLegs()) {
            beginLegs(instrument, event.tradeId());
        }
        instrument.addTrade(trade);
        changes.trades.add(trade);
        changes.instruments.add(instrument);
        return trade;
    }
}
