package org.calx.core.trading;

import org.calx.core.book.Orders;
import org.calx.core.book.ProRata;

/**
 * How much of a resting order an incoming one would get after the orders before it have filled: nothing once its quote group is at a
 * limit, and of a reduce-only order no more than those fills leave of the position. Fills are made on paper, along one side of one
 * book. Allocates nothing; auctions, which match both sides, have {@link AuctionPricing}.
 */
final class ExecutableLots implements ProRata.Weights {
    private final TradingTables tables;
    private final Orders orders;
    private final RareTerms terms;
    private final PositionCuts cuts;
    private final QuoteGroups quoteGroups;

    /** By account, the lots filled on paper; valid where the account's entry in {@link #runs} is the present run. */
    private final long[] filledLots;

    private final long[] runs;
    private long run;
    private int incomingAccountId;

    ExecutableLots(TradingTables tables, PositionCuts cuts, QuoteGroups quoteGroups) {
        this.tables = tables;
        this.cuts = cuts;
        this.quoteGroups = quoteGroups;
        orders = tables.orders().orders();
        terms = tables.orders().rareTerms();
        filledLots = new long[tables.limits().maxAccounts() + 1];
        runs = new long[tables.limits().maxAccounts() + 1];
    }

    /** Sets the incoming order, and forgets earlier paper fills. */
    void begin(int incomingSlot) {
        incomingAccountId = orders.accountId(incomingSlot);
        restart();
    }

    @Override
    public void restart() {
        run++;
        quoteGroups.beginSupposition();
    }

    /** How many of so many lots of a resting order could trade now. */
    long of(int slot, long lots) {
        if (quoteGroups.isSupposedOut(slot)) {
            return 0;
        }
        if (!terms.reducesNet(slot) || !tables.isOpenVenue()) {
            return lots;
        }
        return Math.clamp(cuts.reducibleLots(slot) - filledLots(orders.accountId(slot)), 0, lots);
    }

    private long filledLots(int accountId) {
        return runs[accountId] == run ? filledLots[accountId] : 0;
    }

    /** Fills lots of a resting order on paper, after {@link #of}. */
    void fill(int slot, long lots) {
        int accountId = orders.accountId(slot);
        // A trade with itself leaves an account's position as it is.
        if (accountId != incomingAccountId) {
            filledLots[accountId] = filledLots(accountId) + lots;
            runs[accountId] = run;
        }
        quoteGroups.suppose(slot, lots);
    }

    @Override
    public long next(int slot) {
        long shownLots = orders.remainingLots(slot);
        if (!terms.areAny() || !tables.isOpenVenue()) {
            return shownLots;
        }
        long lots = of(slot, shownLots);
        if (lots != 0) {
            fill(slot, lots);
        }
        return lots;
    }
}
