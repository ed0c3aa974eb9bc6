package org.calx.acceptance.simulator.model;

import java.util.ArrayList;
import java.util.List;
import org.calx.model.MarketPhase;
import org.calx.model.Side;

/** How calls end, as {@code docs/rulebook/auctions.md} has it. */
final class ModelAuctions {
    /** So many trades are made in one command or step of the timer. */
    private static final int MOST_AT_ONCE = 64;

    private final ModelState state;
    private final List<ModelInstrument> crossed = new ArrayList<>();
    private final ModelCallOrders orders;

    /** The book that has begun to trade, and its price. */
    private ModelInstrument priced;

    private long priceTicks;

    ModelAuctions(ModelState state) {
        this.state = state;
        orders = new ModelCallOrders(state);
    }

    /** Those that take part in an auction alone. */
    ModelCallOrders orders() {
        return orders;
    }

    static boolean isCrossed(ModelInstrument instrument) {
        return !instrument.bids.isEmpty()
                && !instrument.asks.isEmpty()
                && instrument.bids.getFirst().priceTicks >= instrument.asks.getFirst().priceTicks;
    }

    /** Whether a book that trades still has what a call has left in it. */
    static boolean isTradingOut(ModelInstrument instrument) {
        return isCrossed(instrument) || ModelCallOrders.areLeft(instrument);
    }

    void begin(ModelMarket market) {
        state.instruments.values().stream()
                .filter(instrument -> instrument.product.market == market && !ModelVolatility.isCalled(instrument))
                .forEach(this::begin);
    }

    /** Lets the book trade, if anybody meets anybody. */
    void begin(ModelInstrument instrument) {
        if (isCrossed(instrument)) {
            crossed.add(instrument);
        }
    }

    /** Whether anything is still to trade; no order in a spread ever rests that would trade with its legs. */
    boolean isAny() {
        look();
        return !crossed.isEmpty() || orders.isAny() || crossedSpread() != null;
    }

    /** From protocol version 11 on every crossed book that may trade does, the one that has begun first. */
    void look() {
        if (state.isOpenVenue) {
            crossed.clear();
            state.instruments.values().stream()
                    .filter(instrument -> instrument.isTrading() && isCrossed(instrument))
                    .forEach(crossed::add);
            if (crossed.remove(priced)) {
                crossed.addFirst(priced);
            } else {
                priced = null;
            }
        }
    }

    private ModelInstrument crossedSpread() {
        return state.instruments.values().stream()
                .filter(instrument -> instrument.isSpread() && !instrument.expired)
                .filter(spread -> isMet(spread, Side.BUY) || isMet(spread, Side.SELL))
                .findFirst()
                .orElse(null);
    }

    /** Whether the best order on a side of a spread would trade with others in its legs. */
    private static boolean isMet(ModelInstrument spread, Side side) {
        Long ticks = spread.ownTicks(side);
        ModelOffer implied = ModelOffer.best(spread, side.opposite());
        return ticks != null
                && implied != null
                && !isTradingOut(spread)
                && !spread.isHalted()
                && ModelInstrument.reaches(side, ticks, implied.ticks());
    }

    void complete(ModelMatching matching) {
        while (isAny()) {
            step(matching);
        }
    }

    int step(ModelMatching matching) {
        int trades = 0;
        look();
        crossed.removeIf(instrument -> !isCrossed(instrument));
        while (!crossed.isEmpty() && trades < MOST_AT_ONCE) {
            ModelInstrument instrument = crossed.getFirst();
            priced = state.isOpenVenue ? priced : null;
            while (trades < MOST_AT_ONCE && isCrossed(instrument)) {
                trade(instrument, matching);
                trades++;
            }
            crossed.removeIf(other -> !isCrossed(other));
            priced = isCrossed(instrument) && state.isOpenVenue ? priced : null;
        }
        trades += trades < MOST_AT_ONCE ? orders.step(MOST_AT_ONCE - trades, matching) : 0;
        return trades < MOST_AT_ONCE ? trades + uncrossSpreads(matching) : trades;
    }

    /** The first two orders trade at the price that was found for the book, or at a new one if they do not meet there. */
    private void trade(ModelInstrument instrument, ModelMatching matching) {
        ModelOrder bid = instrument.bids.getFirst();
        ModelOrder ask = instrument.asks.getFirst();
        boolean isPrevented = ModelSelfTrades.isPrevented(bid, ask) || ModelSelfTrades.isPrevented(ask, bid);
        boolean hasPrice = priced == instrument && bid.priceTicks >= priceTicks && ask.priceTicks <= priceTicks;
        if (!hasPrice && !(isPrevented && state.isOpenVenue)) {
            priced = instrument;
            priceTicks = ModelAuctionPrice.of(state, instrument);
        }
        matching.uncross(bid, ask, priceTicks);
    }

    /** Orders in spreads trade when those of the call have. @return how many times */
    private int uncrossSpreads(ModelMatching matching) {
        int trades = 0;
        ModelInstrument spread = crossedSpread();
        while (spread != null && trades < MOST_AT_ONCE) {
            matching.spreads().uncross(spread, isMet(spread, Side.BUY) ? Side.BUY : Side.SELL);
            trades++;
            spread = crossedSpread();
        }
        return trades;
    }

    /** Whether orders of an instrument trade at once. */
    static boolean isCall(ModelInstrument instrument) {
        return instrument.product.market.phase == MarketPhase.AUCTION || ModelVolatility.isCalled(instrument);
    }
}
