package org.calx.acceptance.simulator.model;

import java.util.ArrayList;
import java.util.List;
import org.calx.model.CancelReason;
import org.calx.model.OrderSelection;
import org.calx.model.RejectReason;
import org.calx.model.Side;

/** Cancels many orders of an account at once. */
record ModelMassCancels(ModelState state, ModelMatching matching) {
    /** Cancels what fits, found by going through the selection word by word. */
    ModelAnswer cancel(int accountId, OrderSelection wanted) {
        if (wanted.states() > 3) {
            return ModelAnswer.refused(RejectReason.INVALID_PARAMETER);
        }
        if (wanted.productId() != 0 && !state.products.containsKey(wanted.productId())) {
            return ModelAnswer.refused(RejectReason.UNKNOWN_PRODUCT);
        }
        if (wanted.instrumentId() != 0 && !state.instruments.containsKey(wanted.instrumentId())) {
            return ModelAnswer.refused(RejectReason.UNKNOWN_INSTRUMENT);
        }
        if (!state.accounts.containsKey(accountId)) {
            return ModelAnswer.refused(RejectReason.UNKNOWN_ACCOUNT);
        }
        List<ModelOrder> left = new ArrayList<>(state.accounts.get(accountId).orders);
        left.removeIf(
                order -> wanted.instrumentId() != 0 && order.instrument.spec.instrumentId() != wanted.instrumentId());
        left.removeIf(order -> wanted.productId() != 0 && order.instrument.spec.productId() != wanted.productId());
        // All is settled in dollars, which have the lowest bit.
        left.removeIf(order -> wanted.currencies() != 0 && wanted.currencies() % 2 == 0);
        left.removeIf(order -> wanted.kinds() != 0 && wanted.kinds() / kind(order.instrument) % 2 == 0);
        left.removeIf(order -> wanted.sides() == (order.side == Side.BUY ? 2 : 1));
        left.removeIf(order -> wanted.states() == (order.waits ? 1 : 2));
        left.removeIf(order -> wanted.sessionId() != 0 && order.sessionId != wanted.sessionId());
        left.removeIf(order -> !wanted.label().isEmpty() && !wanted.label().equals(order.label));
        left.forEach(order -> matching.end(order, CancelReason.MASS_CANCEL));
        return ModelAnswer.done(0);
    }

    /** Keeps the reduce-only orders, and the oldest others that together could at most close a position. */
    void cancelOpening(int accountId) {
        List<ModelOrder> kept = new ArrayList<>();
        for (ModelOrder order : new ArrayList<>(state.accounts.get(accountId).orders)) {
            long heldLots = order.instrument.positionLots(accountId);
            long closingLots = order.remainingLots
                    + kept.stream()
                            .filter(other -> other.instrument == order.instrument)
                            .mapToLong(other -> other.remainingLots)
                            .sum();
            if (order.reduceOnly) {
                continue;
            }
            if (closingLots <= (order.side == Side.SELL ? heldLots : -heldLots)) {
                kept.add(order);
            } else {
                matching.end(order, CancelReason.LIQUIDATED);
            }
        }
    }

    /** The bit of its kind; no selection has that of a payoff. */
    private static int kind(ModelInstrument instrument) {
        return instrument.isSpread()
                ? 4
                : instrument.isOption() ? 2 : instrument.isPayoff() ? 1 << OrderSelection.KINDS.size() : 1;
    }

    ModelAnswer massCancel(int accountId, int instrumentId) {
        if (instrumentId != 0 && !state.instruments.containsKey(instrumentId)) {
            return ModelAnswer.refused(RejectReason.UNKNOWN_INSTRUMENT);
        }
        ModelAccount account = state.accounts.get(accountId);
        if (account == null) {
            return ModelAnswer.refused(RejectReason.UNKNOWN_ACCOUNT);
        }
        for (ModelOrder order : new ArrayList<>(account.orders)) {
            if (instrumentId == 0 || order.instrument.spec.instrumentId() == instrumentId) {
                matching.end(order, CancelReason.MASS_CANCEL);
            }
        }
        return ModelAnswer.done(0);
    }
}
