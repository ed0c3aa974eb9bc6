package org.calx.core.trading;

import java.util.Arrays;
import org.calx.core.book.BookSide;
import org.calx.core.book.OrderBook;
import org.calx.core.book.Orders;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Markets;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.AuctionPrice;
import org.calx.model.MarketPhase;

/**
 * What a call has collected trades when it ends: of each instrument all at one price, buyers and sellers by price and time. The later
 * of two orders counts as the aggressor. {@value #STEP} trades are made in one command, the rest in steps of the log's timer; until then
 * an instrument takes no orders, and orders may be cancelled.
 *
 * <p>The price is kept from one step to the next: fills cancel and cut other orders, so what is left could have another one. Which books
 * are still to trade is not kept; it follows from the books and their halts.
 */
public final class Uncrossing {
    /** Trades in one command, or in one step of the timer. */
    static final int STEP = 64;

    private static final int NONE = 0;

    private final TradingTables tables;
    private final OrderTable table;
    private final Instruments instruments;
    private final Matching matching;
    private final AuctionPricing pricing;
    private final DailyLimits limits;
    private final AuctionTrades auctionTrades;
    private final AuctionOrders auctionOrders;
    private final OrderRemoval removal;
    private final OrderImage image;
    private final SpreadUncrossing spreads;
    private final VolatilityCalls calls;
    private final Halts halts;
    private final int[] crossed;
    private int count;

    /** The instrument that has begun to trade at {@link #priceTicks}: the first of {@link #crossed}, or none. */
    private int pricedId = NONE;

    private long priceTicks;

    Uncrossing(
            TradingTables tables,
            Matching matching,
            AuctionOrders auctionOrders,
            OrderRemoval removal,
            OrderImage image,
            SpreadUncrossing spreads,
            VolatilityCalls calls,
            Halts halts,
            DailyLimits limits) {
        this.limits = limits;
        pricing = new AuctionPricing(tables, matching.quoteGroups());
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
                    && mayGoOn(id)
                    && id != pricedId
                    && table.book(id).isCrossed()) {
                crossed[count++] = id;
            }
        }
    }

    /** Lets the crossed books of all open markets trade; an auction that is under way goes on first. */
    void beginAll(Markets markets) {
        count = 0;
        if (pricedId != NONE) {
            crossed[count++] = pricedId;
        }
        for (int id = 1; id <= Markets.CAPACITY; id++) {
            if (markets.phase(id) == MarketPhase.OPEN || markets.phase(id) == MarketPhase.CLOSING) {
                begin(id);
            }
        }
    }

    /** Lets orders in spreads trade that cross their legs' books. */
    void lookAtSpreads() {
        spreads.begin();
    }

    /** Lets a book trade that has collected orders by itself. From protocol version 11 on {@link #noteResumption} does that. */
    void beginInstrument(int instrumentId) {
        spreads.begin();
        if (!tables.isOpenVenue() && table.book(instrumentId).isCrossed()) {
            crossed[count++] = instrumentId;
        }
    }

    /** A halt or a call of the instrument has ended: its book, and those of its spreads, trade if they are crossed. */
    void noteResumption(int instrumentId) {
        boolean isAnyCrossed = table.book(instrumentId).isCrossed();
        for (int i = 0; i < instruments.spreads().count(instrumentId); i++) {
            isAnyCrossed |=
                    table.book(instruments.spreads().ofLeg(instrumentId, i)).isCrossed();
        }
        if (isAnyCrossed) {
            beginAll(tables.markets());
        }
    }

    /** Ends a command, which may have halted the book that is next. */
    void dropHalted() {
        if (count != 0 && tables.isOpenVenue()) {
            hasNext();
        }
    }

    /** Whether any book is still to trade, or to get or lose orders that are for an auction alone. */
    public boolean isAny() {
        return count != 0 && (!tables.isOpenVenue() || hasNext()) || auctionOrders.isDue() || spreads.isDue();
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
        while (count != 0 && !(table.book(crossed[0]).isCrossed() && mayGoOn(crossed[0]))) {
            System.arraycopy(crossed, 1, crossed, 0, --count);
            pricedId = NONE;
        }
        return count != 0;
    }

    /** A spread stops when one of its legs is halted between two steps. */
    private boolean mayGoOn(int instrumentId) {
        return !tables.isOpenVenue() || limits.isTrading(instrumentId);
    }

    private int trade(int instrumentId, int most) {
        OrderBook book = table.book(instrumentId);
        Orders orders = table.orders();
        int trades = 0;
        while (trades < most && book.isCrossed()) {
            int bid = book.firstAt(BookSide.BID, book.bestBidTicks());
            int ask = book.firstAt(BookSide.ASK, book.bestAskTicks());
            boolean needsPrice = !tables.isOpenVenue() || !auctionTrades.areKeptApart(bid, ask);
            boolean hasPrice =
                    pricedId == instrumentId && book.bestBidTicks() >= priceTicks && book.bestAskTicks() <= priceTicks;
            if (needsPrice && !hasPrice) {
                pricedId = instrumentId;
                priceTicks = pricing.of(instrumentId).priceTicks();
            }
            boolean isBidLater = orders.orderId(bid) > orders.orderId(ask);
            auctionTrades.trade(isBidLater ? bid : ask, isBidLater ? ask : bid, priceTicks);
            trades++;
        }
        // Before protocol version 11 each step found its price anew.
        pricedId = tables.isOpenVenue() ? pricedId : NONE;
        return trades;
    }

    /** What a crossed book would trade now. */
    AuctionPrice price(int instrumentId) {
        return pricing.of(instrumentId);
    }

    /** Whether the instrument waits to be uncrossed. */
    boolean isDueIn(int instrumentId) {
        return Arrays.stream(crossed, 0, count).anyMatch(id -> id == instrumentId);
    }

    /** Writes the price of the auction that is under way, from protocol version 11 on. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("auctionPrice");
        writer.writeInt(pricedId);
        writer.writeLong(pricedId == NONE ? 0 : priceTicks);
    }

    /** Reads it; {@link #beginAll} follows. */
    public void readFrom(SnapshotReader reader) {
        reader.section("auctionPrice");
        pricedId = reader.readInt();
        priceTicks = reader.readLong();
    }
}
