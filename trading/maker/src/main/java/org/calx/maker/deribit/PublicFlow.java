package org.calx.maker.deribit;

import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.calx.connect.internal.rpc.Trade;
import org.calx.maker.Flow;
import org.calx.maker.Picture;
import org.calx.model.Side;

/** The order flow that public trades and tickers show. Fills on one side of an instrument in one millisecond count as one order. */
final class PublicFlow {
    static final String TRADES = "trades.";

    /** Bounds the memory while the maker has nothing to quote. */
    private static final int MAX_EVENTS = 100_000;

    boolean isOn;
    private final Listings listings;
    private final OwnOrders orders;
    private final List<Flow> events = new ArrayList<>();

    PublicFlow(Listings listings, OwnOrders orders) {
        this.listings = listings;
        this.orders = orders;
    }

    /** These channels are batched, so the account's own fills are known before they appear here. */
    List<String> channels(String currency) {
        return isOn
                ? List.of(TRADES + "option." + currency + ".100ms", TRADES + "future." + currency + ".100ms")
                : List.of();
    }

    void addTrade(Trade trade) {
        if (listings.of(trade) instanceof Listed listed && !listed.hasTraded(trade, trade.isBuy())) {
            Side side = trade.isBuy() ? Side.BUY : Side.SELL;
            long timeNs = TimeUnit.MILLISECONDS.toNanos(trade.timestampMs());
            long ticks = listed.grid.ticks(trade.price(), RoundingMode.HALF_EVEN);
            long lots = listed.grid.lots(trade.amount(), RoundingMode.UP);
            add(new Flow(Flow.Kind.TRADED, timeNs, listed.id, timeNs + side.ordinal(), side, ticks, lots));
        }
    }

    /** Adds the others' lots at each best price as one order, which replaces the previous one. */
    void addBook(Listed listed, long timeMs) {
        for (Side side : Side.values()) {
            Picture.Quote own = orders.quoted(listed.id, side);
            long ticks = Math.max(0, listed.bestTicks(side));
            long lots = Math.max(0, listed.bestLots(side) - (own.priceTicks() == ticks ? own.lots() : 0));
            add(new Flow(Flow.Kind.QUEUE, TimeUnit.MILLISECONDS.toNanos(timeMs), listed.id, 1, side, ticks, lots));
        }
    }

    private void add(Flow event) {
        if (isOn && events.size() < MAX_EVENTS) {
            events.add(event);
        }
    }

    List<Flow> drain() {
        List<Flow> drained = List.copyOf(events);
        events.clear();
        return drained;
    }
}
