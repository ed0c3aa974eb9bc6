package org.calx.core.margin;

import java.util.function.Supplier;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Spreads;
import org.calx.model.Side;

/**
 * What working orders in spreads cost: an order in each leg, less what the two cannot lose because they fill together. The legs' reach counts
 * in full, for position limits and charges.
 */
public final class SpreadOrders {
    private final Spreads spreads;
    private final Holdings holdings;
    private final Contributions contributions;

    SpreadOrders(Instruments instruments, Holdings holdings, Contributions contributions) {
        spreads = instruments.spreads();
        this.holdings = holdings;
        this.contributions = contributions;
    }

    /** Adds lots of a working order, or takes them away if negative. */
    public void add(int accountId, int spreadId, Side side, long priceTicks, long lots) {
        add(accountId, spreadId, spreads.firstLeg(spreadId), side, priceTicks, lots);
        add(accountId, spreadId, spreads.secondLeg(spreadId), side.opposite(), priceTicks, lots);
        contributions.addSpread(accountId, spreadId, side, priceTicks, lots);
    }

    private void add(int accountId, int spreadId, int legId, Side side, long priceTicks, long lots) {
        holdings.addOrder(
                holdings.obtainRow(accountId, legId),
                side,
                spreads.reservedTicks(spreadId, legId, priceTicks),
                spreads.legLots(spreadId, legId, lots));
    }

    /** Looks at the account with lots of an order more, and leaves everything as it was. */
    public <T> T with(int accountId, int spreadId, Side side, long priceTicks, long lots, Supplier<T> question) {
        boolean hasFirst = holdings.hasRow(accountId, spreads.firstLeg(spreadId));
        boolean hasSecond = holdings.hasRow(accountId, spreads.secondLeg(spreadId));
        add(accountId, spreadId, side, priceTicks, lots);
        T answer = question.get();
        add(accountId, spreadId, side, priceTicks, -lots);
        if (!hasFirst) {
            holdings.dropLast(accountId, spreads.firstLeg(spreadId));
        }
        if (!hasSecond) {
            holdings.dropLast(accountId, spreads.secondLeg(spreadId));
        }
        return answer;
    }

    /** Lets lots of an order count as one in each leg, which are filled next. */
    public void part(int accountId, int spreadId, Side side, long priceTicks, long lots) {
        contributions.addSpread(accountId, spreadId, side, priceTicks, -lots);
    }
}
