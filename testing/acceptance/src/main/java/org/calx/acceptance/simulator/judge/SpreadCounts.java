package org.calx.acceptance.simulator.judge;

import org.calx.acceptance.simulator.model.ModelFacts;
import org.calx.acceptance.simulator.tally.Count;
import org.calx.acceptance.simulator.tally.Tally;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.CancelReason;

/** Counts what happens to spreads: which of the three books an order came in for that traded with the two others. */
final class SpreadCounts {
    private final ModelFacts facts;
    private final Tally tally;

    /** The order in a spread that has traded with orders in its legs, whose trades follow. */
    private ExchangeEvent.SpreadOrderFilled filled;

    /** How many of these are still to come, and whether the order that came in is known. */
    private int legs;

    private boolean hasTaker;

    SpreadCounts(ModelFacts facts, Tally tally) {
        this.facts = facts;
        this.tally = tally;
    }

    void count(ExchangeEvent event) {
        switch (event) {
            case ExchangeEvent.SpreadOrderFilled e -> {
                filled = e;
                legs = 2;
                hasTaker = e.aggressor();
                tally.add(Count.IMPLIED_FOR_SPREADS, e.aggressor() ? 1 : 0);
            }
            case ExchangeEvent.Trade e -> count(e);
            case ExchangeEvent.OrderCancelled e
            when e.reason() == CancelReason.EXPIRED && facts.isSpread(e.instrumentId()) ->
                tally.add(Count.EXPIRED_SPREAD_ORDERS);
            case ExchangeEvent.DailyLimitsSet e
            when e.haltedUntilNs() != 0 && facts.isLeg(e.instrumentId()) -> tally.add(Count.HALTED_LEGS);
            default -> {}
        }
    }

    private void count(ExchangeEvent.Trade trade) {
        tally.add(Count.SPREAD_TRADES, facts.isSpread(trade.instrumentId()) ? 1 : 0);
        tally.add(Count.RATIO_TRADES, facts.isRatio(trade.instrumentId()) ? 1 : 0);
        if (legs == 0) {
            return;
        }
        legs--;
        if (trade.aggressorOrderId() != filled.orderId()) {
            boolean isFirst = facts.isFirstLeg(filled.instrumentId(), trade.instrumentId());
            tally.add(isFirst ? Count.IMPLIED_FOR_FIRST_LEGS : Count.IMPLIED_FOR_SECOND_LEGS);
            hasTaker = true;
        }
        tally.add(Count.IMPLIED_AFTER_CALLS, legs == 0 && !hasTaker ? 1 : 0);
    }
}
