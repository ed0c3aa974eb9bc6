package org.calx.acceptance.simulator.model;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.calx.model.MarketPhase;
import org.calx.model.OrderType;
import org.calx.model.Side;

/** How calls end, as {@code docs/rulebook/auctions.md} has it. */
final class ModelAuctions {
    /** So many trades are made in one command or step of the timer. */
    private static final int MOST_AT_ONCE = 64;

    private final ModelState state;
    private final List<ModelInstrument> crossed = new ArrayList<>();
    private final ModelCallOrders orders;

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
        return !crossed.isEmpty() || orders.isAny() || crossedSpread() != null;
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
                && ModelInstrument.reaches(side, ticks, implied.ticks());
    }

    void complete(ModelMatching matching) {
        while (isAny()) {
            step(matching);
        }
    }

    int step(ModelMatching matching) {
        int trades = 0;
        crossed.removeIf(instrument -> !isCrossed(instrument));
        while (!crossed.isEmpty() && trades < MOST_AT_ONCE) {
            ModelInstrument instrument = crossed.getFirst();
            long price = priceTicks(instrument);
            while (trades < MOST_AT_ONCE
                    && lots(instrument, Side.BUY, price) > 0
                    && lots(instrument, Side.SELL, price) > 0) {
                matching.uncross(instrument.bids.getFirst(), instrument.asks.getFirst(), price);
                trades++;
            }
            crossed.removeIf(other -> !isCrossed(other));
        }
        trades += trades < MOST_AT_ONCE ? orders.step(MOST_AT_ONCE - trades, matching) : 0;
        return trades < MOST_AT_ONCE ? trades + uncrossSpreads(matching) : trades;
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

    /** By the rules one after another: each leaves those prices that are best by it. */
    static long priceTicks(ModelInstrument instrument) {
        List<Long> prices = Stream.concat(instrument.bids.stream(), instrument.asks.stream())
                .filter(order -> order.type == OrderType.LIMIT)
                .map(order -> order.priceTicks)
                .filter(at -> volume(instrument, at) > 0)
                .distinct()
                .sorted()
                .toList();
        long reference = Math.floorDiv(instrument.settlementMicros, instrument.product.spec.tickMicros());
        if (prices.isEmpty()) {
            // Orders of the market meet each other alone.
            return Math.clamp(reference, instrument.asks.getFirst().priceTicks, instrument.bids.getFirst().priceTicks);
        }
        long volume =
                prices.stream().mapToLong(at -> volume(instrument, at)).max().orElseThrow();
        List<Long> most =
                prices.stream().filter(at -> volume(instrument, at) == volume).toList();
        long surplus = most.stream()
                .mapToLong(at -> Math.abs(surplus(instrument, at)))
                .min()
                .orElseThrow();
        List<Long> least = most.stream()
                .filter(at -> Math.abs(surplus(instrument, at)) == surplus)
                .toList();
        if (least.stream().allMatch(at -> surplus(instrument, at) > 0)) {
            return least.getLast();
        }
        if (least.stream().allMatch(at -> surplus(instrument, at) < 0)) {
            return least.getFirst();
        }
        long nearest =
                least.stream().mapToLong(at -> Math.abs(at - reference)).min().orElseThrow();
        return least.stream()
                .filter(at -> Math.abs(at - reference) == nearest)
                .toList()
                .getLast();
    }

    private static long volume(ModelInstrument instrument, long price) {
        return Math.min(lots(instrument, Side.BUY, price), lots(instrument, Side.SELL, price));
    }

    private static long surplus(ModelInstrument instrument, long price) {
        return lots(instrument, Side.BUY, price) - lots(instrument, Side.SELL, price);
    }

    /** What a side trades at a price. */
    private static long lots(ModelInstrument instrument, Side side, long price) {
        return instrument.side(side).stream()
                .filter(order -> ModelInstrument.reaches(side, order.priceTicks, price))
                .mapToLong(order -> order.remainingLots)
                .sum();
    }

    /** Whether orders of an instrument trade at once. */
    static boolean isCall(ModelInstrument instrument) {
        return instrument.product.market.phase == MarketPhase.AUCTION || ModelVolatility.isCalled(instrument);
    }
}
