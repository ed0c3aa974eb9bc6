package org.calx.core.trading;

import org.calx.core.book.BookSide;
import org.calx.core.book.OrderBook;
import org.calx.core.book.Orders;
import org.calx.core.reference.Spreads;
import org.calx.model.SelfMatch;
import org.calx.model.Side;

/**
 * How many lots an order would trade with direct and implied orders: {@link BookSweep#tradeWithImplied} on paper, step by step, with the
 * cuts and the quote protection that each fill brings. It changes nothing, and allocates only at the first use of a book.
 *
 * <p>Linked orders need no thought: they are on opposite sides, and one order meets only one side of each book.
 */
final class PaperSweep {
    private static final int IMPLIED_FILLS = 2;

    private final TradingTables tables;
    private final Orders orders;
    private final Spreads spreads;
    private final QuoteGroups quoteGroups;
    private final ImpliedPrices real;
    private final ImpliedPrices implied;
    private final PaperPositions positions;
    private final PaperQueue[] queues;
    /** The resting orders of the next trade: the spread's, the first leg's and the second leg's, as far as they rest. */
    private final PaperQueue[] met = new PaperQueue[IMPLIED_FILLS];

    private int metCount;
    private long sweep;
    private int accountId;
    private SelfMatch selfMatch;
    private long leftLots;

    PaperSweep(TradingTables tables, ImpliedPrices real, QuoteGroups quoteGroups) {
        this.tables = tables;
        this.real = real;
        this.quoteGroups = quoteGroups;
        orders = tables.orders().orders();
        spreads = tables.instruments().spreads();
        implied = real.of((id, side) -> queue(id, side).priceTicks);
        positions = new PaperPositions(tables);
        queues = new PaperQueue[2 * (tables.limits().maxInstruments() + 1)];
    }

    /** Whether an order reaches an implied price that counts. If it does not now it never will, because fills only worsen them. */
    boolean isNeeded(int instrumentId, Side side, long limitTicks) {
        int opposite = OrderTable.bookSide(side.opposite());
        return real.areIn(instrumentId)
                && tables.countsImplied()
                && reaches(opposite, limitTicks, real.find(instrumentId, opposite));
    }

    private static boolean reaches(int opposite, long limitTicks, long ticks) {
        return ticks != OrderBook.noPrice(opposite) && !ImpliedPrices.isBetter(opposite, limitTicks, ticks);
    }

    /** Forgets earlier fills, and sets whose orders come in. */
    void begin(int incomingAccountId, SelfMatch choice) {
        accountId = incomingAccountId;
        selfMatch = choice;
        sweep++;
        positions.clear();
        quoteGroups.beginSupposition();
    }

    /** Trades an order with what the ones since {@link #begin} have left. @return the lots that it surely trades */
    long trade(int instrumentId, Side side, long limitTicks, long lots, int maxFills) {
        int opposite = OrderTable.bookSide(side.opposite());
        long tradedLots = 0;
        leftLots = lots;
        for (int fills = 0; leftLots > 0 && fills < maxFills; fills += metCount) {
            long impliedTicks =
                    implied.areIn(instrumentId) ? implied.find(instrumentId, opposite) : OrderBook.noPrice(opposite);
            PaperQueue own = queue(instrumentId, opposite);
            boolean isImplied = ImpliedPrices.isBetter(opposite, impliedTicks, own.priceTicks);
            if (!reaches(opposite, limitTicks, isImplied ? impliedTicks : own.priceTicks)) {
                break;
            }
            metCount = 0;
            if (isImplied) {
                gather(implied.foundSpread(), instrumentId, side);
            } else {
                met[metCount++] = own;
            }
            tradedLots += meet(instrumentId, side);
        }
        return tradedLots;
    }

    private void gather(int spreadId, int incomingId, Side side) {
        int firstId = spreads.firstLeg(spreadId);
        int spreadSide = OrderTable.bookSide(incomingId == firstId ? side.opposite() : side);
        gather(spreadId, spreadSide, incomingId);
        gather(firstId, BookSide.opposite(spreadSide), incomingId);
        gather(spreads.secondLeg(spreadId), spreadSide, incomingId);
    }

    private void gather(int instrumentId, int bookSide, int incomingId) {
        if (instrumentId != incomingId) {
            met[metCount++] = queue(instrumentId, bookSide);
        }
    }

    /** One step with the orders that are met. @return the lots traded */
    private long meet(int instrumentId, Side side) {
        long lots = leftLots;
        for (int i = 0; i < metCount; i++) {
            lots = Math.min(lots, met[i].shownLots);
            if (quoteGroups.isSupposedUnsure(met[i].slot)) {
                // The order may be gone for lack of margin, and what follows depends on that.
                leftLots = 0;
                return 0;
            }
        }
        for (int i = 0; i < metCount; i++) {
            if (selfMatch != SelfMatch.TRADE && orders.accountId(met[i].slot) == accountId) {
                preventSelfTrade(met[i], lots);
                return 0;
            }
        }
        book(accountId, instrumentId, side, lots);
        for (int i = 0; i < metCount; i++) {
            fill(met[i], lots);
        }
        positions.endTrade();
        leftLots -= lots;
        return lots;
    }

    private void preventSelfTrade(PaperQueue own, long lots) {
        switch (selfMatch) {
            case CANCEL_RESTING -> own.dropFirst();
            case DECREMENT -> {
                own.take(lots);
                leftLots -= lots;
            }
            default -> leftLots = 0;
        }
    }

    private void fill(PaperQueue queue, long lots) {
        int slot = queue.slot;
        book(orders.accountId(slot), orders.instrumentId(slot), tables.orders().sideOf(slot), lots);
        // The other order of this trade may just have brought the same group to its limit.
        if (!quoteGroups.isSupposedOut(slot)) {
            quoteGroups.suppose(slot, lots);
            quoteGroups.supposeMargin(slot);
        }
        queue.take(lots);
    }

    private void book(int traderId, int instrumentId, Side side, long lots) {
        long signedLots = side.sign() * lots;
        if (spreads.isSpread(instrumentId)) {
            int firstId = spreads.firstLeg(instrumentId);
            int secondId = spreads.secondLeg(instrumentId);
            positions.add(traderId, firstId, spreads.legLots(instrumentId, firstId, signedLots));
            positions.add(traderId, secondId, -spreads.legLots(instrumentId, secondId, signedLots));
        } else {
            positions.add(traderId, instrumentId, signedLots);
        }
    }

    /** A side of a book, without the orders at its front that the fills so far would have cancelled. */
    private PaperQueue queue(int instrumentId, int bookSide) {
        int at = 2 * instrumentId + bookSide;
        if (queues[at] == null) {
            queues[at] = new PaperQueue(tables.orders());
        }
        PaperQueue queue = queues[at];
        if (queue.sweep != sweep) {
            queue.sweep = sweep;
            queue.reset(instrumentId, bookSide);
        }
        while (queue.slot != Orders.NONE && isGone(queue)) {
            queue.dropFirst();
        }
        return queue;
    }

    private boolean isGone(PaperQueue queue) {
        int slot = queue.slot;
        if (tables.orders().rareTerms().reducesNet(slot)) {
            queue.cutTo(positions.reducibleLots(
                    orders.accountId(slot),
                    orders.instrumentId(slot),
                    tables.orders().sideOf(slot)));
        }
        return queue.shownLots == 0 || quoteGroups.isSupposedOut(slot);
    }
}
