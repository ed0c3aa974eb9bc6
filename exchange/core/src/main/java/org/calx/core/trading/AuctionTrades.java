package org.calx.core.trading;

import org.calx.core.book.Orders;

/** Two resting orders trade at an auction's price: the aggressor leaves the book for it, and what it has left rests again. */
final class AuctionTrades {
    private final OrderTable table;
    private final Orders orders;
    private final Fills fills;
    private final SelfMatches selfMatches;
    private final OrderQualifiers qualifiers;

    AuctionTrades(TradingTables tables, Fills fills, SelfMatches selfMatches, OrderQualifiers qualifiers) {
        this.fills = fills;
        this.selfMatches = selfMatches;
        this.qualifiers = qualifiers;
        table = tables.orders();
        orders = table.orders();
    }

    /** Whether self-trade prevention keeps the two from trading. */
    boolean areKeptApart(int slot, int otherSlot) {
        return selfMatches.areKeptApart(slot, otherSlot);
    }

    /** Trades as many lots as both of them have; both are the first of their sides. */
    void trade(int aggressorSlot, int restingSlot, long priceTicks) {
        fills.begin(aggressorSlot);
        if (selfMatches.preventInAuction(aggressorSlot, restingSlot, Long.MAX_VALUE)) {
            return;
        }
        long shownLots = orders.remainingLots(aggressorSlot);
        long lots = Math.min(shownLots, orders.remainingLots(restingSlot));
        boolean isPortionFilled = lots == shownLots;
        fills.remainingLots = table.remainingLots(aggressorSlot);
        if (isPortionFilled) {
            table.takeFirst(aggressorSlot);
        } else {
            table.book(orders.instrumentId(aggressorSlot)).reduce(aggressorSlot, shownLots - lots);
        }
        fills.makeInAuction(priceTicks, lots);
        if (fills.remainingLots == 0) {
            table.removeFilled(aggressorSlot);
        } else if (isPortionFilled) {
            table.restNextPortion(aggressorSlot, fills.remainingLots);
            qualifiers.tellShown(aggressorSlot);
        }
        fills.endInAuction();
    }
}
