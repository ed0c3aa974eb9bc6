package org.calx.core.trading;

import org.calx.core.book.Orders;
import org.calx.core.book.PriceQueues;
import org.calx.core.book.TriggerBook;
import org.calx.model.TriggerPrice;

/**
 * All orders that wait for a price: a {@link TriggerBook} for each instrument and kind of trigger that has had any. Kinds are numbered
 * from 0, for each {@link TriggerPrice} a stop and then what takes a profit, and at last {@link #AUCTION}; a key is a kind and an instrument.
 */
final class TriggerBooks {
    /** What waits for an auction, not for a price. */
    static final int AUCTION = 2 * TriggerPrice.values().length;

    static final int KINDS = AUCTION + 1;

    private final Orders orders;
    private final RareTerms terms;
    private final int stride;

    /** Stops that trades trigger, by instrument; the others follow in a table of their own, as state images tell them last. */
    private final TriggerBook[] first;

    private final TriggerBook[] others;
    private final BookCursor firstCursor;
    private final BookCursor otherCursor;
    private final TrailingStops trailing;

    TriggerBooks(Orders orders, RareTerms terms, int maxInstruments) {
        this.orders = orders;
        this.terms = terms;
        stride = maxInstruments + 1;
        first = new TriggerBook[stride];
        others = new TriggerBook[(KINDS - 1) * stride];
        firstCursor = new BookCursor(first);
        otherCursor = new BookCursor(others);
        trailing = new TrailingStops(orders, terms);
    }

    static int kind(TriggerPrice price, boolean takesProfit) {
        return 2 * price.ordinal() + (takesProfit ? 1 : 0);
    }

    static TriggerPrice priceOf(int kind) {
        return TriggerPrice.of(kind >> 1);
    }

    static boolean takesProfit(int kind) {
        return (kind & 1) != 0;
    }

    /** How many keys there may be. */
    int keys() {
        return KINDS * stride;
    }

    int key(int kind, int instrumentId) {
        return kind * stride + instrumentId;
    }

    int instrumentOf(int key) {
        return key % stride;
    }

    private int keyOf(int slot) {
        return key((int) terms.get(slot, RareTerms.TRIGGER_KIND), orders.instrumentId(slot));
    }

    /** The orders of a key, or null if there have never been any. */
    TriggerBook at(int key) {
        return key < stride ? first[key] : others[key - stride];
    }

    /** The same of a kind and an instrument. */
    TriggerBook of(int kind, int instrumentId) {
        return at(key(kind, instrumentId));
    }

    /** Lets an order wait that has its trigger among its rare terms. */
    void add(int slot, long triggerTicks) {
        int key = keyOf(slot);
        if (at(key) == null) {
            TriggerBook made = new TriggerBook(orders, takesProfit((int) terms.get(slot, RareTerms.TRIGGER_KIND)));
            if (key < stride) {
                first[key] = made;
            } else {
                others[key - stride] = made;
            }
        }
        at(key).add(slot, triggerTicks);
        trailing.add(key, slot, triggerTicks);
    }

    /** Takes it out; its slot stays allocated. */
    void remove(int slot, long triggerTicks) {
        int key = keyOf(slot);
        firstCursor.leaving(slot);
        otherCursor.leaving(slot);
        at(key).remove(slot, triggerTicks);
        trailing.remove(key, slot, triggerTicks);
    }

    /** Those whose trigger follows the market. */
    TrailingStops trailing() {
        return trailing;
    }

    /** The walk that state images take through those that trades trigger. */
    BookCursor firstCursor() {
        return firstCursor;
    }

    /** The walk through the others. */
    BookCursor otherCursor() {
        return otherCursor;
    }

    /** How many wait in the instrument. */
    int ordersIn(int instrumentId) {
        int count = 0;
        for (int kind = 0; kind < KINDS; kind++) {
            count += PriceQueues.count(of(kind, instrumentId));
        }
        return count;
    }
}
