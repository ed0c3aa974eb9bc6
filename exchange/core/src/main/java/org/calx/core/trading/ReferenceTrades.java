package org.calx.core.trading;

import org.calx.core.snapshot.RowRing;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ErrorTrade;

/**
 * The prices of each instrument's last trade and last auction, around which {@link VolatilityCalls} lays its ranges, and the latest trades
 * that have moved them: a trade that is corrected stops being a reference.
 */
public final class ReferenceTrades {
    /** No trade yet on the business date: the settlement price before it counts. */
    static final long NO_TRADE = Long.MIN_VALUE;

    /** A call has ended without a trade: the next one may be anywhere, for everybody has had time to come. */
    static final long ANYWHERE = Long.MIN_VALUE + 1;

    private static final int TRADE_ID = 0;
    private static final int INSTRUMENT_ID = 1;
    private static final int PRICE = 2;
    private static final int IS_AUCTION = 3;
    private static final int LAST_BEFORE = 4;
    private static final int AUCTION_BEFORE = 5;
    private static final int COLUMNS = 6;

    private final long[] lastTicks;
    private final long[] auctionTicks;
    private final RowRing trades = new RowRing(COLUMNS, ErrorTrade.REMEMBERED_TRADES);

    /** Both arrays are by instrument id, and the caller's, who resets them. */
    ReferenceTrades(long[] lastTicks, long[] auctionTicks) {
        this.lastTicks = lastTicks;
        this.auctionTicks = auctionTicks;
    }

    /** Remembers a trade before it is {@link #apply}ed. */
    void record(long tradeId, int instrumentId, long priceTicks, boolean isAuction) {
        int row = trades.add();
        trades.set(row, TRADE_ID, tradeId);
        trades.set(row, INSTRUMENT_ID, instrumentId);
        trades.set(row, PRICE, priceTicks);
        trades.set(row, IS_AUCTION, isAuction ? 1 : 0);
        trades.set(row, LAST_BEFORE, lastTicks[instrumentId]);
        trades.set(row, AUCTION_BEFORE, auctionTicks[instrumentId]);
    }

    /** Moves the references to a trade. */
    void apply(int instrumentId, long priceTicks, boolean isAuction) {
        boolean isFirst = lastTicks[instrumentId] == ANYWHERE;
        lastTicks[instrumentId] = priceTicks;
        auctionTicks[instrumentId] = isAuction || isFirst ? priceTicks : auctionTicks[instrumentId];
    }

    /** Sets the references as if a trade had not happened. */
    public void bust(ErrorTrade trade) {
        adjust(trade, NO_TRADE);
    }

    /** Sets the references as if a trade had had another price. */
    public void adjust(ErrorTrade trade, long newPriceTicks) {
        int first = trades.size() - 1;
        while (first >= 0 && trades.get(first, TRADE_ID) != trade.tradeId()) {
            first--;
        }
        int id = trade.instrumentId();
        if (first >= 0 && lastTicks[id] != NO_TRADE) {
            boolean isAnywhere = lastTicks[id] == ANYWHERE;
            trades.set(first, PRICE, newPriceTicks);
            replay(id, first);
            lastTicks[id] = isAnywhere ? ANYWHERE : lastTicks[id];
        }
    }

    private void replay(int id, int first) {
        lastTicks[id] = trades.get(first, LAST_BEFORE);
        auctionTicks[id] = trades.get(first, AUCTION_BEFORE);
        for (int row = first; row < trades.size(); row++) {
            if (trades.get(row, INSTRUMENT_ID) != id) {
                continue;
            }
            // A new date or an empty call has reset the references before this trade, and does so again.
            long before = trades.get(row, LAST_BEFORE);
            if (before == NO_TRADE || before == ANYWHERE) {
                lastTicks[id] = before;
                auctionTicks[id] = before == NO_TRADE ? NO_TRADE : auctionTicks[id];
            }
            trades.set(row, LAST_BEFORE, lastTicks[id]);
            trades.set(row, AUCTION_BEFORE, auctionTicks[id]);
            if (trades.get(row, PRICE) != NO_TRADE) {
                apply(id, trades.get(row, PRICE), trades.get(row, IS_AUCTION) != 0);
            }
        }
    }

    /** Writes the remembered trades. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("referenceTrades");
        trades.writeTo(writer);
    }

    /** Reads them; there are none yet. */
    public void readFrom(SnapshotReader reader) {
        reader.section("referenceTrades");
        trades.readFrom(reader);
    }
}
