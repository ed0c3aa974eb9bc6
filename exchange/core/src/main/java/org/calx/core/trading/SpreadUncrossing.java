package org.calx.core.trading;

import org.calx.core.book.BookSide;
import org.calx.core.book.OrderBook;
import org.calx.core.reference.Instruments;

/**
 * After a call orders may rest in spreads that orders in the legs would have met: they trade when the books of the call have, spread by spread, and in steps
 * as these do. Nothing is kept of it but whether it has been looked at.
 */
final class SpreadUncrossing {
    private final Instruments instruments;
    private final OrderTable table;
    private final ImpliedPrices implied;
    private final ImpliedTrades trades;
    private final DailyLimits limits;
    private boolean isDue;

    SpreadUncrossing(TradingTables tables, ImpliedPrices implied, ImpliedTrades trades, DailyLimits limits) {
        this.limits = limits;
        this.implied = implied;
        this.trades = trades;
        instruments = tables.instruments();
        table = tables.orders();
    }

    /** A market trades from now on. */
    void begin() {
        isDue = true;
    }

    /** An order rests unchecked. Implied prices stop at the daily limits, so beyond them it may meet a spread's order that it could not see. */
    void noteResting(int instrumentId, long priceTicks) {
        isDue |= priceTicks < instruments.lowestTicks(instrumentId)
                || priceTicks > instruments.highestTicks(instrumentId);
    }

    /** Whether orders in spreads are to trade. Must not depend on when it was looked at, as a snapshot does not tell it. */
    boolean isDue() {
        if (isDue || limits.hasReopened()) {
            isDue = isAnyCrossed();
            limits.forgetReopened();
        }
        return isDue;
    }

    private boolean isAnyCrossed() {
        for (int id = 1; instruments.spreads().areAny() && id <= instruments.highestId(); id++) {
            if (isTrading(id) && (isCrossed(id, BookSide.BID) || isCrossed(id, BookSide.ASK))) {
                return true;
            }
        }
        return false;
    }

    private boolean isTrading(int id) {
        return instruments.spreads().isSpread(id) && !instruments.isExpired(id);
    }

    /** Makes the next trades. @return how many */
    int step() {
        int made = 0;
        for (int id = 1; id <= instruments.highestId() && made < Uncrossing.STEP; id++) {
            while (isTrading(id) && made < Uncrossing.STEP && trade(id)) {
                made++;
            }
        }
        return made;
    }

    private boolean trade(int spreadId) {
        for (int side = BookSide.BID; side <= BookSide.ASK; side++) {
            if (isCrossed(spreadId, side)) {
                trades.uncross(spreadId, OrderTable.side(side));
                return true;
            }
        }
        return false;
    }

    /** Whether the best order on a side of a spread would trade with its legs' books if it came in now. */
    boolean isCrossed(int spreadId, int side) {
        long ticks = table.book(spreadId).bestTicks(side);
        return implied.areIn(spreadId)
                && ticks != OrderBook.noPrice(side)
                && !table.isTradingOut(spreadId)
                && !limits.isHalted(spreadId)
                && !ImpliedPrices.isBetter(
                        BookSide.opposite(side), ticks, implied.find(spreadId, BookSide.opposite(side)));
    }
}
