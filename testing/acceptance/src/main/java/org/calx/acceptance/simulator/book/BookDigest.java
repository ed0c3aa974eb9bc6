package org.calx.acceptance.simulator.book;

import org.calx.core.book.BookSide;
import org.calx.core.book.OrderBook;
import org.calx.core.book.Orders;

/** One number for a whole book: every level with its totals, every order in its place. */
final class BookDigest {
    private static final long PRIME = 1_099_511_628_211L;

    private BookDigest() {}

    static long of(OrderBook book, Orders orders) {
        long digest = 0;
        for (int side = BookSide.BID; side <= BookSide.ASK; side++) {
            digest = with(with(digest, book.orderCount(side)), book.levelCount(side));
            long price = book.bestTicks(side);
            while (price != OrderBook.noPrice(side)) {
                digest = with(with(with(digest, price), book.lotsAt(side, price)), book.ordersAt(side, price));
                for (int slot = book.firstAt(side, price); slot != Orders.NONE; slot = book.nextInQueue(slot)) {
                    digest = with(with(digest, orders.orderId(slot)), orders.remainingLots(slot));
                }
                price = book.nextTicks(side, price);
            }
        }
        return digest;
    }

    /** The digest with another number in it. */
    static long with(long digest, long number) {
        long mixed = (digest ^ number) * PRIME;
        return mixed ^ mixed >>> 32;
    }
}
