package org.calx.core.trading;

import org.calx.core.book.BookSide;
import org.calx.core.book.OrderBook;
import org.calx.core.book.Orders;
import org.calx.model.SelfMatch;

/**
 * How many lots an order could trade at once where the book alone does not know: with what it does not show, and without orders that
 * the owner does not want to meet. Matches on paper, fill by fill, and changes nothing.
 */
final class LotsAtOnce {
    private final TradingTables tables;
    private final OrderTable table;
    private final Orders orders;
    private final RareTerms terms;
    private final OrderQualifiers qualifiers;
    private final QuoteGroups quoteGroups;
    private final ExecutableLots executable;
    private long leftLots;
    private long foundLots;
    private int fillsLeft;

    LotsAtOnce(TradingTables tables, OrderQualifiers qualifiers, QuoteGroups quoteGroups, ExecutableLots executable) {
        this.tables = tables;
        this.executable = executable;
        this.qualifiers = qualifiers;
        this.quoteGroups = quoteGroups;
        table = tables.orders();
        orders = table.orders();
        terms = table.rareTerms();
    }

    /** Lots that an incoming order with so many left would trade up to a limit, counted until there are as many as wanted. */
    long of(int slot, long limitTicks, long remainingLots, long wantedLots, int maxFills) {
        OrderBook book = table.book(orders.instrumentId(slot));
        int side = BookSide.opposite(orders.side(slot));
        leftLots = remainingLots;
        foundLots = 0;
        fillsLeft = maxFills;
        executable.begin(slot);
        for (long ticks = book.bestTicks(side); reaches(slot, limitTicks, ticks); ticks = book.nextTicks(side, ticks)) {
            // Whoever shows his lots in portions comes again behind all others of his price.
            int portion = 0;
            while (match(slot, book, book.firstAt(side, ticks), portion)) {
                portion++;
            }
            if (foundLots >= wantedLots || leftLots == 0 || fillsLeft == 0) {
                return foundLots;
            }
        }
        return foundLots;
    }

    private boolean reaches(int slot, long limitTicks, long ticks) {
        return orders.side(slot) == BookSide.BID
                ? ticks <= limitTicks && ticks != OrderBook.NO_ASK
                : ticks >= limitTicks && ticks != OrderBook.NO_BID;
    }

    /** Meets one portion of every order in a queue. @return whether there was any, and there may be more */
    private boolean match(int slot, OrderBook book, int first, int portion) {
        boolean found = false;
        for (int resting = first; resting != Orders.NONE && leftLots != 0 && fillsLeft != 0; ) {
            boolean isOwn = qualifiers.selfMatch(slot) != SelfMatch.TRADE
                    && orders.accountId(slot) == orders.accountId(resting);
            found |= isOwn ? meetOwn(qualifiers.selfMatch(slot), resting, portion) : meetOther(resting, portion);
            resting = book.nextInQueue(resting);
        }
        return found;
    }

    /** @return whether the order may come again with another portion */
    private boolean meetOther(int resting, int portion) {
        long offeredLots = executable.of(resting, lots(resting, portion));
        if (offeredLots == 0) {
            return false;
        }
        // An order whose owner may have run short of margin can be gone in its turn. Before protocol version 11
        // reduce-only
        // orders were no promise either.
        boolean isSure = !quoteGroups.isSupposedUnsure(resting)
                && (tables.isOpenVenue() || terms.get(resting, RareTerms.REDUCE_ONLY) == 0);
        long lots = isSure ? Math.min(leftLots, offeredLots) : 0;
        leftLots -= lots;
        foundLots += lots;
        executable.fill(resting, isSure ? lots : offeredLots);
        quoteGroups.supposeMargin(resting);
        fillsLeft--;
        return true;
    }

    /** @return whether the order may come again with another portion */
    private boolean meetOwn(SelfMatch choice, int resting, int portion) {
        boolean isByPortion = choice == SelfMatch.DECREMENT && tables.isOpenVenue();
        long lots = isByPortion ? lots(resting, portion) : portion == 0 ? table.remainingLots(resting) : 0;
        if (lots == 0) {
            return false;
        }
        fillsLeft--;
        switch (choice) {
            case DECREMENT -> leftLots -= Math.min(leftLots, lots);
            case CANCEL_INCOMING, CANCEL_BOTH -> leftLots = 0;
            default -> {}
        }
        return isByPortion;
    }

    private long lots(int resting, int portion) {
        long displayLots = terms.get(resting, RareTerms.DISPLAY_LOTS);
        return portion == 0
                ? orders.remainingLots(resting)
                : Math.clamp(table.hiddenLots(resting) - (portion - 1) * displayLots, 0, displayLots);
    }
}
