package org.calx.core.book;

import org.calx.model.AuctionLots;
import org.calx.model.AuctionPrice;

/** The price at which the orders that a call has collected trade ({@code docs/rulebook/auctions.md}). */
public final class CallPrice {

    /** Knows the lots of a book, those too that it does not show. */
    @FunctionalInterface
    public interface Lots {
        /** Adds those at a level that there is. */
        void add(AuctionLots collected, int side, long priceTicks);
    }

    private CallPrice() {}

    /** Finds it; {@link AuctionPrice#NONE} for a book that is not crossed. */
    public static AuctionPrice of(OrderBook book, Lots lots, long referenceTicks) {
        AuctionLots collected = new AuctionLots();
        for (long ticks = book.bestBidTicks();
                ticks != OrderBook.NO_BID && ticks >= book.bestAskTicks();
                ticks = book.nextTicks(BookSide.BID, ticks)) {
            lots.add(collected, BookSide.BID, ticks);
        }
        for (long ticks = book.bestAskTicks();
                ticks != OrderBook.NO_ASK && ticks <= book.bestBidTicks();
                ticks = book.nextTicks(BookSide.ASK, ticks)) {
            lots.add(collected, BookSide.ASK, ticks);
        }
        return collected.price(referenceTicks);
    }
}
