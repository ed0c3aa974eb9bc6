package org.calx.acceptance.simulator.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.calx.acceptance.simulator.load.AccountCommand;
import org.calx.acceptance.simulator.load.Request;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.event.ExchangeEvent.ExerciseInstructed;
import org.calx.api.event.ExchangeEvent.ExerciseStyleSet;
import org.calx.model.ClearingOrder.ListFutureOption;
import org.calx.model.ExerciseStyle;
import org.calx.model.InstrumentSpec;
import org.calx.model.MoveReason;
import org.calx.model.OptionTerms;
import org.calx.model.OptionType;
import org.calx.model.RejectReason;

/** Options that turn into their future, as {@code docs/rulebook/exercise.md} has it: the wheel is laid out lot by lot. */
final class ModelExercises {
    private static final long SPLIT_MIX_STEP = 0x9E3779B97F4A7C15L;

    private final ModelState state;
    private final ModelOperator operator;
    private final ModelMoves moves;
    private final Map<Integer, ExerciseStyleSet> styles = new TreeMap<>();
    private final Map<List<Integer>, ExerciseInstructed> instructions = new HashMap<>();

    ModelExercises(ModelState state, ModelOperator operator, ModelMoves moves) {
        this.state = state;
        this.operator = operator;
        this.moves = moves;
    }

    RejectReason list(ListFutureOption order) {
        InstrumentSpec future = state.instruments.get(order.futureId()).spec;
        RejectReason reason = operator.list(new Request.ListInstrument(new InstrumentSpec(
                order.instrumentId(),
                order.symbol(),
                future.productId(),
                future.firstFixingDay(),
                future.lastFixingDay(),
                order.lastTradingDay(),
                future.unitsPerLot(),
                order.referencePriceMicros(),
                new OptionTerms(order.futureId(), order.optionType(), order.strikeMicros()))));
        if (reason == RejectReason.NONE) {
            styles.put(order.instrumentId(), new ExerciseStyleSet(order.instrumentId(), order.style()));
            state.instruments.get(order.instrumentId()).isExercised = true;
            state.say(styles.get(order.instrumentId()));
        }
        return reason;
    }

    /** The future that an instrument would be exercised into; null if it is no such option, or the future has expired. */
    ModelInstrument future(ModelInstrument option) {
        ModelInstrument future = styles.containsKey(option.spec.instrumentId())
                ? state.instruments.get(option.spec.option().underlyingId())
                : null;
        return future == null || future.expired ? null : future;
    }

    private RejectReason check(ModelInstrument option) {
        RejectReason reason = ModelMoves.check(option);
        boolean isOver = reason == RejectReason.NONE
                && (future(option) == null || option.product.market.businessDay > option.spec.lastTradingDay());
        return isOver ? RejectReason.NOT_EXERCISABLE : reason;
    }

    RejectReason instruct(AccountCommand.Instruct request) {
        RejectReason reason = check(state.instruments.get(request.instrumentId()));
        if (reason == RejectReason.NONE && state.defaulterPaysFirst && request.lots() >= 0) {
            reason = moves.standing().check(request.accountId());
        }
        if (reason == RejectReason.NONE) {
            var row = new ExerciseInstructed(request.accountId(), request.instrumentId(), request.lots());
            instructions.compute(
                    List.of(request.accountId(), request.instrumentId()), (_, _) -> request.lots() < 0 ? null : row);
            state.say(row);
        }
        return reason;
    }

    RejectReason exercise(AccountCommand.Exercise request) {
        int accountId = request.accountId();
        ModelInstrument option = state.instruments.get(request.instrumentId());
        if (check(option) != RejectReason.NONE) {
            return check(option);
        }
        if (moves.standing().check(accountId) != RejectReason.NONE) {
            return moves.standing().check(accountId);
        }
        if (styles.get(request.instrumentId()).style() == ExerciseStyle.EUROPEAN) {
            return RejectReason.NOT_EXERCISABLE;
        }
        if (option.positionLots(accountId) < request.lots()) {
            return RejectReason.POSITION_TOO_SMALL;
        }
        if (future(option).riskArrayVersion == 0) {
            return RejectReason.NO_RISK_ARRAY;
        }
        RejectReason reason = moves.check(accountId, legs(option, request.lots()));
        if (reason == RejectReason.NONE) {
            exercise(option, Map.of(accountId, request.lots()), own -> legs(option, own));
        }
        return reason;
    }

    /** An instrument ends. */
    void expire(ModelInstrument option) {
        int id = option.spec.instrumentId();
        if (future(option) != null) {
            long gain = direction(option)
                    * (future(option).settlementMicros - option.spec.option().strikeMicros());
            Map<Integer, Long> lots = ModelMoves.holders(option, 1);
            lots.replaceAll((accountId, held) -> {
                ExerciseInstructed said = instructions.get(List.of(accountId, id));
                long unlessSaid = gain > 0 ? held : 0;
                return said == null || moves.standing().isInDefault(accountId)
                        ? unlessSaid
                        : Math.min(held, said.quantityLots());
            });
            Map<Integer, Long> unfunded = new TreeMap<>(lots);
            unfunded.entrySet()
                    .removeIf(each -> !option.product.stress.isOn()
                            || moves.check(each.getKey(), legs(option, each.getValue())) == RejectReason.NONE);
            lots.keySet().removeAll(unfunded.keySet());
            exercise(option, lots, own -> legs(option, own));
            long cashGain = direction(option)
                    * (cashMicros(option) - option.spec.option().strikeMicros());
            exercise(option, cashGain > 0 ? unfunded : Map.of(), own -> cashLegs(option, own));
        }
        instructions.values().removeIf(said -> said.instrumentId() == id);
    }

    private void exercise(ModelInstrument option, Map<Integer, Long> lots, LongFunction<List<ModelMoves.Leg>> legs) {
        lots.forEach((id, own) -> legs.apply(own).forEach(leg -> moves.move(id, leg, MoveReason.EXERCISE)));
        List<Integer> wheel = new ArrayList<>();
        ModelMoves.holders(option, -1)
                .forEach((id, written) -> wheel.addAll(Collections.nCopies(written.intValue(), id)));
        // The JDK's generator is SplitMix64, which takes a step before it mixes.
        long drawn = new SplittableRandom(state.nowNs + (option.spec.instrumentId() - 1) * SPLIT_MIX_STEP).nextLong();
        Map<Integer, Long> assigned = new TreeMap<>();
        for (int lot = 0;
                lot < lots.values().stream().mapToLong(Long::longValue).sum();
                lot++) {
            assigned.merge(wheel.get((Math.floorMod(drawn, wheel.size()) + lot) % wheel.size()), -1L, Long::sum);
        }
        assigned.forEach((id, own) -> legs.apply(own).forEach(leg -> moves.move(id, leg, MoveReason.ASSIGNMENT)));
    }

    private List<ModelMoves.Leg> legs(ModelInstrument option, long lots) {
        return List.of(
                new ModelMoves.Leg(option, -lots, 0),
                new ModelMoves.Leg(
                        future(option),
                        direction(option) * lots,
                        option.spec.option().strikeMicros()));
    }

    private List<ModelMoves.Leg> cashLegs(ModelInstrument option, long lots) {
        List<ModelMoves.Leg> all = new ArrayList<>(legs(option, lots));
        all.add(new ModelMoves.Leg(future(option), -direction(option) * lots, cashMicros(option)));
        return all;
    }

    private long cashMicros(ModelInstrument option) {
        ModelInstrument future = future(option);
        return future.curve.mark == null ? future.settlementMicros : future.curve.trustedMicros();
    }

    private static int direction(ModelInstrument option) {
        return option.spec.option().type() == OptionType.CALL ? 1 : -1;
    }

    boolean isTrue(ExchangeEvent row) {
        return styles.containsValue(row) || instructions.containsValue(row);
    }

    void remove(int instrumentId) {
        styles.remove(instrumentId);
    }
}
