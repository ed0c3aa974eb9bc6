package org.calx.acceptance.simulator.model;

import org.calx.model.CancelReason;
import org.calx.model.SelfMatch;

/** Self-trade prevention. */
final class ModelSelfTrades {
    private final ModelState state;
    private final ModelMatching matching;

    ModelSelfTrades(ModelState state, ModelMatching matching) {
        this.state = state;
        this.matching = matching;
    }

    /** Two resting orders of one account lose what they would have traded. */
    void giveUpBoth(ModelOrder one, ModelOrder other, long maxLots) {
        long lots = Math.min(nextFillLots(one, maxLots), nextFillLots(other, maxLots));
        decrement(one, lots);
        decrement(other, lots);
    }

    private long nextFillLots(ModelOrder resting, long maxLots) {
        return state.isOpenVenue ? Math.min(maxLots, resting.shownLots) : resting.remainingLots;
    }

    /** An iceberg loses what it shows, and with its portion its place. */
    private void decrement(ModelOrder resting, long lots) {
        if (!state.isOpenVenue || resting.shownLots == resting.remainingLots) {
            matching.giveUp(resting, lots, true, CancelReason.SELF_MATCH);
        } else if (lots < resting.shownLots) {
            resting.shownLots -= lots;
            matching.sayShown(resting);
            matching.takeOff(resting, lots, true);
        } else {
            resting.instrument.side(resting.side).remove(resting);
            matching.takeOff(resting, lots, false);
            resting.showPortion();
            resting.instrument.rest(resting);
            matching.sayRested(resting);
        }
    }

    /** Whether the incoming order's owner does not want it to trade with this one. */
    static boolean isPrevented(ModelOrder incoming, ModelOrder resting) {
        return incoming.selfMatch != SelfMatch.TRADE && incoming.accountId == resting.accountId;
    }

    void prevent(ModelOrder incoming, ModelOrder resting, long maxLots) {
        switch (incoming.selfMatch) {
            case CANCEL_RESTING -> matching.end(resting, CancelReason.SELF_MATCH);
            case CANCEL_INCOMING -> matching.end(incoming, CancelReason.SELF_MATCH);
            case CANCEL_BOTH -> {
                matching.end(resting, CancelReason.SELF_MATCH);
                matching.end(incoming, CancelReason.SELF_MATCH);
            }
            case DECREMENT -> {
                long lots = Math.min(incoming.remainingLots, nextFillLots(resting, maxLots));
                decrement(resting, lots);
                matching.giveUp(incoming, lots, false, CancelReason.SELF_MATCH);
            }
            case TRADE -> throw new IllegalStateException("they trade");
        }
    }
}
