package org.calx.acceptance.simulator.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.calx.model.MoveReason;
import org.calx.model.RejectReason;
import org.calx.model.Side;

/** Positions that change hands without a trade. All is settled in dollars. */
final class ModelMoves {
    private final ModelState state;
    private final ModelMargin margin;
    private final ModelMatching matching;

    /** Signed lots that an account gets at a price. */
    record Leg(ModelInstrument instrument, long lots, long priceMicros) {
        Leg opposite() {
            return new Leg(instrument, -lots, priceMicros);
        }

        long valueMicros() {
            return instrument.valueMicros(lots, priceMicros);
        }

        long premiumMicros() {
            return instrument.hasPremium() ? valueMicros() : 0;
        }
    }

    ModelMoves(ModelState state, ModelMargin margin, ModelMatching matching) {
        this.state = state;
        this.margin = margin;
        this.matching = matching;
    }

    ModelStanding standing() {
        return margin.standing();
    }

    /** Why nothing can be done in an instrument. */
    static RejectReason check(ModelInstrument instrument) {
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        return instrument.expired ? RejectReason.INSTRUMENT_EXPIRED : RejectReason.NONE;
    }

    /** The unsigned lots of who is long (+1) or short (−1), by account. */
    static Map<Integer, Long> holders(ModelInstrument instrument, int sign) {
        Map<Integer, Long> lots = new TreeMap<>();
        instrument.positions.forEach((accountId, position) -> lots.put(accountId, sign * position.lots));
        lots.values().removeIf(held -> held <= 0);
        return lots;
    }

    void move(int accountId, Leg leg, MoveReason reason) {
        if (leg.lots == 0) {
            return;
        }
        int id = leg.instrument.spec.instrumentId();
        state.say(new ExchangeEvent.PositionMoved(accountId, id, leg.lots, leg.priceMicros, reason));
        ModelPosition position = leg.instrument.position(accountId);
        position.trade(leg.lots, leg.valueMicros());
        state.say(new ExchangeEvent.PositionChanged(accountId, id, position.lots, position.openValueMicros));
        state.say(state.money.move(
                JournalKind.PREMIUM, accountId, ModelMoney.CLEARING, Currency.USD, leg.premiumMicros()));
        matching.cutAll(accountId, leg.instrument);
    }

    /** Why an account cannot take a leg: its position limit, or its margin. */
    RejectReason checkTaken(int accountId, Leg leg) {
        Side side = leg.lots > 0 ? Side.BUY : Side.SELL;
        long reach = side.sign() * (leg.instrument.positionLots(accountId) + leg.lots)
                + ModelMargin.openLots(state.accounts.get(accountId), leg.instrument, side);
        if (reach > leg.instrument.product.positionLimitLots()) {
            return RejectReason.POSITION_LIMIT;
        }
        return check(accountId, List.of(leg));
    }

    RejectReason check(int accountId, List<Leg> legs) {
        boolean isStressed = legs.getFirst().instrument.product.stress.isOn();
        long loss = 0;
        boolean givesUpJump = false;
        for (Leg leg : legs) {
            long worth = leg.instrument.hasPremium() ? 0 : leg.instrument.valuationMicros;
            loss += leg.instrument.valueMicros(leg.lots, leg.priceMicros - worth);
            givesUpJump |= isStressed && ModelStress.givesUpJump(leg.instrument, Long.signum(leg.lots));
        }
        if (isStressed && loss > 0 && state.gains.retainedMicros(accountId) > 0) {
            return RejectReason.DEFAULT_OPEN;
        }
        return canBear(
                                accountId,
                                legs,
                                () -> margin.requirementMicros(state.accounts.get(accountId), Currency.USD),
                                true)
                        && canBear(accountId, legs, () -> margin.stress().requiredMicros(accountId), !givesUpJump)
                ? RejectReason.NONE
                : RejectReason.INSUFFICIENT_MARGIN;
    }

    /** Whether its margin is covered with the legs, or lacks no more than before: counted on a state that has them, which is then put back. */
    private boolean canBear(int accountId, List<Leg> legs, LongSupplier required, boolean allowsDeficit) {
        long before = margin.coverMicros(accountId, Currency.USD) - required.getAsLong();
        List<Runnable> undoing = new ArrayList<>();
        for (Leg leg : legs) {
            ModelPosition own = leg.instrument.positions.get(accountId);
            ModelPosition with = new ModelPosition(accountId);
            with.lots = leg.lots + (own == null ? 0 : own.lots);
            with.openValueMicros = leg.valueMicros() + (own == null ? 0 : own.openValueMicros);
            leg.instrument.positions.put(accountId, with);
            undoing.add(() -> leg.instrument.positions.compute(accountId, (_, _) -> own));
        }
        long after = margin.coverMicros(accountId, Currency.USD)
                - required.getAsLong()
                - legs.stream().mapToLong(Leg::premiumMicros).sum();
        undoing.forEach(Runnable::run);
        return after >= 0 || allowsDeficit && after >= before;
    }
}
