package org.calx.acceptance.simulator.model;

import org.calx.acceptance.simulator.load.AccountCommand;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.event.ExchangeEvent.BackstopSet;
import org.calx.model.ClearingOrder;
import org.calx.model.ClearingOrder.ApproveFinalSettlement;
import org.calx.model.ClearingOrder.AssignAccount;
import org.calx.model.ClearingOrder.CallBackstops;
import org.calx.model.ClearingOrder.CertifyCapacity;
import org.calx.model.ClearingOrder.EndDelivery;
import org.calx.model.ClearingOrder.ForceReduction;
import org.calx.model.ClearingOrder.ListForward;
import org.calx.model.ClearingOrder.ListFutureOption;
import org.calx.model.ClearingOrder.MeterDelivery;
import org.calx.model.ClearingOrder.SetHedger;
import org.calx.model.ClearingOrder.SetPaymentTerm;
import org.calx.model.ClearingOrder.TearUp;
import org.calx.model.RejectReason;

/** The clearing house beside margin and variation: members, exercise, close-outs and delivery. */
final class ModelHouse {
    final ModelMembers members;
    final ModelExercises exercises;
    final ModelDeliveries deliveries;
    final ModelFinalFixings finalFixings;
    final ModelHolds holds;
    final ModelPayoffs payoffs;
    private final ModelState state;
    private final ModelGiveUps giveUps;
    private final ModelCloseOuts closeOuts;

    ModelHouse(
            ModelState state,
            ModelMargin margin,
            ModelMatching matching,
            ModelOperator operator,
            ModelPortfolioAuctions portfolios) {
        this.state = state;
        ModelMoves moves = new ModelMoves(state, margin, matching);
        members = new ModelMembers(state, margin);
        giveUps = new ModelGiveUps(state, members, moves);
        exercises = new ModelExercises(state, operator, moves);
        closeOuts = new ModelCloseOuts(state, margin, matching, portfolios, moves);
        deliveries = new ModelDeliveries(state, operator);
        finalFixings = new ModelFinalFixings(state);
        holds = new ModelHolds(state, margin);
        payoffs = new ModelPayoffs(operator);
    }

    RejectReason carryOut(ClearingOrder order) {
        return switch (order) {
            case AssignAccount c -> members.assign(c);
            case ListFutureOption c -> exercises.list(c);
            case CallBackstops c -> closeOuts.call(c);
            case TearUp c -> closeOuts.tearUp(c);
            case ForceReduction c -> closeOuts.reduce(c);
            case SetHedger c -> closeOuts.set(c);
            case ListForward c -> deliveries.list(c);
            case CertifyCapacity c -> deliveries.certify(c);
            case MeterDelivery c -> deliveries.meter(c);
            case EndDelivery c -> deliveries.end(c);
            case ClearingOrder.StagePayoffCode c -> payoffs.stage(c);
            case ClearingOrder.ListPayoff c -> payoffs.list(c.instrument());
            case SetPaymentTerm c -> state.terms.set(c);
            case ApproveFinalSettlement c -> finalFixings.approve(c);
            case ClearingOrder.SetStressMargin c -> ModelCurve.set(state, c);
            case ClearingOrder.SetPriceWidths c -> ModelCurve.set(state, c);
            case ClearingOrder.PublishIndexState c -> ModelCurve.set(state, c);
            case ClearingOrder.SetHolidays c -> finalFixings.set(c);
            default -> throw new IllegalStateException("not simulated: " + order);
        };
    }

    ModelAnswer carryOut(AccountCommand command) {
        return switch (command) {
            case AccountCommand.Transfer c -> ModelAnswer.of(members.transfer(c));
            case AccountCommand.Allow c -> ModelAnswer.of(holds.allow(c));
            case AccountCommand.Hold c -> ModelAnswer.of(holds.hold(c));
            case AccountCommand.Pay c -> ModelAnswer.of(holds.pay(c));
            case AccountCommand.GiveUp c -> giveUps.offer(c);
            case AccountCommand.TakeUp c -> ModelAnswer.of(giveUps.answer(c));
            case AccountCommand.Exercise c -> ModelAnswer.of(exercises.exercise(c));
            case AccountCommand.Instruct c -> ModelAnswer.of(exercises.instruct(c));
            case AccountCommand.Backstop c ->
                ModelAnswer.of(closeOuts.set(new BackstopSet(c.accountId(), c.productId(), c.lots(), c.discountBps())));
        };
    }

    /** Of what ends before its month, the instrument whose daily settlement it ends by; else null. */
    ModelInstrument endsBy(ModelInstrument instrument) {
        return instrument.isForward ? instrument : exercises.future(instrument);
    }

    /** An instrument's orders are gone, and it is about to end. */
    void expire(ModelInstrument instrument) {
        exercises.expire(instrument);
        deliveries.allocate(instrument);
    }

    /** Whether a row of a state image is true. */
    boolean isTrue(ExchangeEvent row) {
        return members.isTrue(row)
                || giveUps.isTrue(row)
                || holds.isTrue(row)
                || ModelCurve.isTrue(state, row)
                || exercises.isTrue(row)
                || closeOuts.isTrue(row)
                || deliveries.isTrue(row)
                || finalFixings.isTrue(row)
                || state.terms.isTrue(row);
    }

    void remove(int instrumentId) {
        giveUps.remove(instrumentId);
        exercises.remove(instrumentId);
        deliveries.remove(instrumentId);
        finalFixings.remove(instrumentId);
    }
}
