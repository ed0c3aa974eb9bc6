package org.calx.core.margin;

import org.calx.core.position.Positions;
import org.calx.model.Currency;
import org.calx.model.Side;

/**
 * Reserved orders of quote groups, which count for no more than the group may trade. Whoever reserves, fills or releases one says so here
 * besides; orders in spreads count in full.
 */
public final class QuoteOrders {
    private final Positions positions;
    private final Holdings holdings;
    private final QuoteSums sums;
    private final Requirements requirements;
    private final ContractRates rates;
    private boolean isNewRow;

    QuoteOrders(
            Positions positions, Holdings holdings, QuoteSums sums, Requirements requirements, ContractRates rates) {
        this.positions = positions;
        this.holdings = holdings;
        this.sums = sums;
        this.requirements = requirements;
        this.rates = rates;
    }

    /** Lets groups have caps from now on; the orders that work must be added then. */
    public void begin() {
        sums.begin();
    }

    /** Whether the group's orders in an instrument have a cap. */
    public boolean areCapped(int accountId, int group, int instrumentId) {
        return sums.areCapped(accountId, group, instrumentId);
    }

    /** Sets the lots after which a group's orders are cancelled, 0 for no such limit. */
    public void limit(int accountId, int group, long lots) {
        sums.limit(accountId, group, lots);
        for (int code = 0; code < Currency.count(); code++) {
            requirements.touch(accountId, Currency.of(code));
        }
    }

    /** Lets a reserved order, with all that is left of it, count in its group. */
    public void add(int accountId, int group, int instrumentId, Side side, long priceTicks, long lots) {
        change(accountId, group, instrumentId, side, priceTicks, lots);
    }

    /** Lets it count by itself again: before it is filled, released or amended. */
    public void remove(int accountId, int group, int instrumentId, Side side, long priceTicks, long lots) {
        change(accountId, group, instrumentId, side, priceTicks, -lots);
    }

    private void change(int accountId, int group, int instrumentId, Side side, long priceTicks, long lots) {
        if (lots != 0) {
            sums.add(positions.find(accountId, instrumentId), group, side, priceTicks, lots);
            requirements.touch(accountId, rates.currency(instrumentId));
        }
    }

    /** Reserves an order to look at the account with it; {@link #release} follows and leaves everything as it was. */
    public void reserve(int accountId, int group, int instrumentId, Side side, long priceTicks, long lots) {
        isNewRow = !holdings.hasRow(accountId, instrumentId);
        holdings.addOrder(holdings.obtainRow(accountId, instrumentId), side, priceTicks, lots);
        add(accountId, group, instrumentId, side, priceTicks, lots);
    }

    /** Takes it out again. */
    public void release(int accountId, int group, int instrumentId, Side side, long priceTicks, long lots) {
        remove(accountId, group, instrumentId, side, priceTicks, lots);
        holdings.addOrder(positions.find(accountId, instrumentId), side, priceTicks, -lots);
        if (isNewRow) {
            holdings.dropLast(accountId, instrumentId);
        }
    }

    /** What an account whose margin is not stale would have to hold if its orders in quote groups counted in full. */
    public long requirementInFullMicros(int accountId, Currency currency) {
        sums.countAll(accountId, -1);
        requirements.touch(accountId, currency);
        long micros = requirements.micros(accountId, currency);
        sums.countAll(accountId, 1);
        return micros;
    }
}
