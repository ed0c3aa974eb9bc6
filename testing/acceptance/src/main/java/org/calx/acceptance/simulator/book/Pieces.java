package org.calx.acceptance.simulator.book;

import org.calx.core.book.BookListener;
import org.calx.core.book.BookSide;
import org.calx.core.book.CallPrice;
import org.calx.core.book.LadderOrderBook;
import org.calx.core.book.OrderBook;
import org.calx.core.book.Orders;
import org.calx.core.book.ProRata;
import org.calx.core.book.TriggerBook;
import org.calx.model.AuctionPrice;
import org.calx.model.Side;

/** What a desk is made of: by default what the exchange runs, which is what is judged. Tests plant defects here. */
public class Pieces {
    static final long SMALLEST_SHARE = 2;

    /** Its book. */
    protected OrderBook book(Orders orders, int instrumentId) {
        return new LadderOrderBook(orders, instrumentId);
    }

    /** Its orders that wait for a price, buys for a fall or for a rise. */
    Waiting waiting(Orders orders, boolean buysFall) {
        TriggerBook book = new TriggerBook(orders, buysFall);
        return new Waiting() {
            @Override
            public void add(int slot, long triggerTicks) {
                book.add(slot, triggerTicks);
            }

            @Override
            public void remove(int slot, long triggerTicks) {
                book.remove(slot, triggerTicks);
            }

            @Override
            public int reached(long lowestTicks, long highestTicks) {
                return book.reached(lowestTicks, highestTicks);
            }
        };
    }

    /** Matches where the orders at a price share what comes in. */
    void share(Orders orders, OrderBook book, BookCommand command, long topOrderId, BookListener listener) {
        new ProRata(orders, SMALLEST_SHARE, Math.max(0, command.more()), slot -> {})
                .match(
                        book,
                        command.side(),
                        command.priceTicks(),
                        command.lots(),
                        Integer.MAX_VALUE,
                        topOrderId,
                        ProRata.NOBODY,
                        listener);
    }

    /** All lots at a price of a side, those too that the book does not show. */
    @FunctionalInterface
    interface Lots {
        long at(int side, long priceTicks);
    }

    /** The price at which a crossed book trades. */
    AuctionPrice callPrice(OrderBook book, Lots lots, long referenceTicks) {
        return CallPrice.of(
                book,
                (collected, side, ticks) ->
                        collected.add(side == BookSide.BID ? Side.BUY : Side.SELL, ticks, lots.at(side, ticks), false),
                referenceTicks);
    }
}
