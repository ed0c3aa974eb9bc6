package org.calx.core.trading;

import org.calx.core.book.BookSide;
import org.calx.core.book.CallPrice;
import org.calx.core.book.OrderBook;
import org.calx.core.book.Orders;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Markets;
import org.calx.model.AuctionLots;
import org.calx.model.MarketPhase;
import org.calx.model.OrderType;

/**
 * What a call has collected trades when it ends: of each instrument all at one price, buyers and sellers by price and time. The later
 * of two orders counts as the aggressor. {@value #STEP} trades are made in one command, the rest in steps of the log's timer; until then
 * an instrument takes no orders, and orders may be cancelled.
 *
 * <p>Nothing is kept of it but which books are crossed: trades at the price leave the same price the best for the rest.
 */
public final class Uncrossing {
    /** Trades in one command, or in one step of the timer. */
    static final int STEP = 64;

    private final TradingTables tables;
    private final OrderTable table;
    private final Instruments instruments;
    private final Matching matching;
    private final AuctionTrades auctionTrades;
    private final AuctionOrders auctionOrders;
    private final OrderRemoval removal;
    private final OrderImage image;
    private final SpreadUncrossing spreads;
    private final VolatilityCalls calls;
    private final Halts halts;
    private final int[] crossed;
    private int count;

    Uncrossing(
            TradingTables tables,
            Matching matching,
            AuctionOrders auctionOrders,
            OrderRemoval removal,
            OrderImage image,
            SpreadUncrossing spreads,
            VolatilityCalls calls,
            Halts halts) {
        this.calls = calls;
        this.halts = halts;
        this.matching = matching;
        this.auctionOrders = auctionOrders;
        this.removal = removal;
        this.image = image;
        this.spreads = spreads;
        this.tables = tables;
        auctionTrades = matching.auctionTrades();
        table = tables.orders();
        instruments = tables.instruments();
        crossed = new int[tables.limits().maxInstruments()];
    }

    /** Lets the crossed books of a market trade, the first instrument first; those of halted instruments wait. */
    public void begin(int marketId) {
        spreads.begin();
        for (int id = 1; id <= instruments.highestId(); id++) {
            if (instruments.exists(id)
                    && tables.marketOf(id) == marketId
                    && !calls.isCalled(id)
                    && !halts.isHalted(id)
                    && table.book(id).isCrossed()) {
                crossed[count++] = id;
            }
        }
    }

    /** Lets the crossed books of all markets trade that trade; none does so yet. */
    void beginAll(Markets markets) {
        for (int id = 1; id <= Markets.CAPACITY; id++) {
            if (markets.phase(id) == MarketPhase.OPEN || markets.phase(id) == MarketPhase.CLOSING) {
                begin(id);
            }
        }
    }

    /** Lets a book trade that has collected orders by itself. */
    void beginInstrument(int instrumentId) {
        spreads.begin();
        if (table.book(instrumentId).isCrossed()) {
            crossed[count++] = instrumentId;
        }
    }

    /** Whether any book is still to trade, or to get or lose orders that are for an auction alone. */
    public boolean isAny() {
        return count != 0 || auctionOrders.isDue() || spreads.isDue();
    }

    /** Whether a resting order in a spread would trade with its legs' books if it came in now: not once all have traded. */
    public boolean isSpreadCrossed(int spreadId) {
        return spreads.isCrossed(spreadId, BookSide.BID) || spreads.isCrossed(spreadId, BookSide.ASK);
    }

    /** Trades on to the end, for what cannot wait. */
    public void complete() {
        while (isAny()) {
            step();
        }
    }

    /** Makes the next trades; what is for an auction alone comes before it and goes after it. @return how many */
    int step() {
        int trades = 0;
        while (hasNext() && trades < STEP) {
            trades += trade(crossed[0], STEP - trades);
        }
        if (trades < STEP && auctionOrders.isDue()) {
            trades += auctionOrders.step(STEP - trades, matching, removal, image);
        }
        return trades < STEP && spreads.isDue() ? trades + spreads.step() : trades;
    }

    /** Forgets the books that are done: what is left must not depend on when it was looked at, as a snapshot does not tell it. */
    private boolean hasNext() {
        while (count != 0 && !table.book(crossed[0]).isCrossed()) {
            System.arraycopy(crossed, 1, crossed, 0, --count);
        }
        return count != 0;
    }

    private int trade(int instrumentId, int most) {
        OrderBook book = table.book(instrumentId);
        long priceTicks = priceTicks(instrumentId);
        int trades = 0;
        while (trades < most && book.bestBidTicks() >= priceTicks && book.bestAskTicks() <= priceTicks) {
            int bid = book.firstAt(BookSide.BID, book.bestBidTicks());
            int ask = book.firstAt(BookSide.ASK, book.bestAskTicks());
            Orders orders = table.orders();
            boolean isBidLater = orders.orderId(bid) > orders.orderId(ask);
            auctionTrades.trade(isBidLater ? bid : ask, isBidLater ? ask : bid, priceTicks);
            trades++;
        }
        return trades;
    }

    /** The price at which a crossed book trades. */
    long priceTicks(int instrumentId) {
        OrderBook book = table.book(instrumentId);
        long referenceTicks = Math.floorDiv(
                instruments.prices().settlementMicros(instrumentId), instruments.tickMicros(instrumentId));
        return CallPrice.of(
                        book, (collected, side, ticks) -> collect(collected, instrumentId, side, ticks), referenceTicks)
                .priceTicks();
    }

    /** Orders without a limit are told apart only where there can be any. */
    private void collect(AuctionLots collected, int instrumentId, int side, long ticks) {
        if (!table.callOrders().areIn(instrumentId)) {
            collected.add(OrderTable.side(side), ticks, table.lotsAt(instrumentId, side, ticks), false);
            return;
        }
        OrderBook book = table.book(instrumentId);
        for (int slot = book.firstAt(side, ticks); slot != Orders.NONE; slot = book.nextInQueue(slot)) {
            boolean isMarket = table.details().type(slot) == OrderType.MARKET;
            collected.add(OrderTable.side(side), ticks, table.remainingLots(slot), isMarket);
        }
    }
}
