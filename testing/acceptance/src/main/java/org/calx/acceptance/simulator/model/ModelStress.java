package org.calx.acceptance.simulator.model;

import java.util.Collections;
import java.util.List;
import java.util.function.ToLongFunction;
import org.calx.model.Currency;
import org.calx.model.CurvePrice;
import org.calx.model.FixingStatus;
import org.calx.model.InstrumentKind;
import org.calx.model.OptionType;
import org.calx.model.PolicyKind;
import org.calx.model.PriceStatus;
import org.calx.model.RejectReason;
import org.calx.model.Side;

/** Stress margin by {@code docs/reference/margin.md}, counted from scratch. All is settled in dollars. */
record ModelStress(ModelState state, ModelMargin margin) {
    long requiredMicros(int accountId) {
        ModelAccount account = state.accounts.get(accountId);
        return Math.max(margin.requirementMicros(account, Currency.USD), micros(account, List.of(), false, null));
    }

    long retainedMicros(int accountId) {
        long sum = requiredMicros(accountId);
        for (ModelInstrument each : state.instruments.values()) {
            CurvePrice mark = each.curve.mark;
            if (mark != null && mark.status() == PriceStatus.UNDER_REVIEW) {
                sum += Math.max(
                        0,
                        each.valueMicros(each.positionLots(accountId), each.valuationMicros - mark.referenceMicros()));
            }
        }
        return sum;
    }

    /** The stress margin with an order that is not working yet, if the order needs it and the account lacks it; else 0. */
    long uncoveredMicros(ModelOrder order) {
        ModelAccount account = state.accounts.get(order.accountId);
        List<ModelOrder> legs = order.counted();
        if (legs.stream().noneMatch(leg -> leg.instrument.product.stress.isOn())) {
            return 0;
        }
        boolean closes = closes(order);
        long micros = micros(account, legs, closes, order);
        boolean closesFreely = closes
                && !raisesRisk(order)
                && (isNearMark(order)
                        || micros + atOnceMicros(account, legs.getFirst().instrument.product)
                                <= micros(account, List.of(), false, order));
        boolean isExempt =
                legs.stream().noneMatch(ModelStress::givesUpJump) && (closes ? closesFreely : lowersRisk(order));
        long overdraft = Math.max(0, -margin.equityMicros(order.accountId, Currency.USD));
        micros = (isExempt ? 0 : micros)
                + Math.min(overdraft, certainGainMicros(account, List.of()))
                - Math.min(overdraft, certainGainMicros(account, legs));
        micros += micros == 0 ? 0 : Math.max(0, state.gains.retainedMicros(order.accountId));
        return micros <= margin.coverMicros(order.accountId, Currency.USD) ? 0 : micros;
    }

    long certainGainMicros(ModelAccount account, List<ModelOrder> legs) {
        return state.products.values().stream()
                .filter(this::nets)
                .mapToLong(product ->
                        Math.max(0, -book(account, product, legs, false, null).largestMicros()))
                .sum();
    }

    /** A product's margin, which is at most its largest loss. */
    long cappedMicros(ModelAccount account, ModelProduct product, long scannedMicros) {
        return nets(product)
                ? Math.min(
                        scannedMicros,
                        Math.max(
                                        0,
                                        book(account, product, List.of(), false, null)
                                                .largestMicros())
                                + atOnceMicros(account, product))
                : scannedMicros;
    }

    private boolean nets(ModelProduct product) {
        return state.keepsPromises && product.stress.isOn();
    }

    /** By how much a figure of the account's books falls if the order fills. */
    private long fall(ModelOrder order, ToLongFunction<ModelBook> figure) {
        ModelAccount account = state.accounts.get(order.accountId);
        return state.products.values().stream()
                .filter(this::nets)
                .mapToLong(product -> figure.applyAsLong(book(account, product, List.of(), false, order))
                        - figure.applyAsLong(book(account, product, order.counted(), true, order)))
                .sum();
    }

    private boolean raisesRisk(ModelOrder order) {
        return fall(order, ModelBook::worstMicros) < 0
                || order.instrument.isOption() && fall(order, book -> book.nakedUnits(false)) < 0;
    }

    private boolean lowersRisk(ModelOrder order) {
        ModelInstrument of = order.instrument;
        boolean protects = of.isOption()
                && order.side == Side.BUY
                && fall(order, book -> book.nakedUnits(true)) >= order.remainingLots * of.spec.unitsPerLot();
        ModelOrder leg = order.counted().getFirst();
        long closable = -leg.side.sign() * leg.instrument.positionLots(order.accountId);
        boolean overshoots = closable > 0
                && leg.remainingLots
                                + ModelMargin.openLots(state.accounts.get(order.accountId), leg.instrument, leg.side)
                        > closable;
        return !overshoots
                && awayMicros(order) <= of.curve.rangeMicros()
                && (protects || fall(order, ModelBook::worstMicros) > costMicros(order) && !raisesRisk(order));
    }

    private long costMicros(ModelOrder order) {
        return atOnceMicros(state.accounts.get(order.accountId), order.counted().getFirst().instrument.product)
                + order.counted().stream().mapToLong(leg -> leg.mostMicros(0)).sum();
    }

    /** Whether an order that adds this much uncovered margin passes because it lowers risk. */
    boolean isExcused(ModelOrder order, long uncoveredMicros) {
        return !order.opensNothing
                && lowersRisk(order)
                && costMicros(order) <= margin.securedEquityMicros(order.accountId, Currency.USD)
                && fall(order, ModelBook::worstMicros) >= uncoveredMicros;
    }

    private ModelBook book(
            ModelAccount account, ModelProduct product, List<ModelOrder> legs, boolean areFilled, ModelOrder checked) {
        ModelBook book = new ModelBook(state);
        for (ModelInstrument each : product.live) {
            long low = reachLots(account, each, Side.SELL, legs, areFilled);
            long high = reachLots(account, each, Side.BUY, legs, areFilled);
            boolean reduces = checked != null && checked.opensNothing && checked.instrument == each;
            book.add(
                    each,
                    reduces && checked.side == Side.SELL ? Math.max(0, low) : low,
                    reduces && checked.side == Side.BUY ? Math.min(0, high) : high);
        }
        return book;
    }

    RejectReason check(ModelOrder order) {
        ModelInstrument of = order.instrument;
        if (of.product.stress.isOn()
                && state.gains.retainedMicros(order.accountId) > 0
                && (closes(order)
                        ? awayMicros(order) > of.curve.rangeMicros()
                        : awayMicros(order) > 0 && !of.hasPremium())) {
            return RejectReason.DEFAULT_OPEN;
        }
        return uncoveredMicros(order) > 0 ? RejectReason.INSUFFICIENT_MARGIN : RejectReason.NONE;
    }

    private boolean closes(ModelOrder order) {
        ModelAccount account = state.accounts.get(order.accountId);
        return order.opensNothing
                || order.counted().stream()
                        .allMatch(leg -> leg.remainingLots + ModelMargin.openLots(account, leg.instrument, leg.side)
                                <= -leg.side.sign() * leg.instrument.positionLots(order.accountId));
    }

    private static long awayMicros(ModelOrder order) {
        ModelInstrument of = order.instrument;
        long mark = of.isSpread()
                ? of.first.valuationMicros - of.countedMicros(of.second.valuationMicros)
                : of.valuationMicros;
        return order.side.sign() * (order.priceTicks * of.product.spec.tickMicros() - mark);
    }

    private static boolean givesUpJump(ModelOrder leg) {
        return givesUpJump(leg.instrument, leg.side.sign());
    }

    static boolean givesUpJump(ModelInstrument instrument, long sign) {
        ModelCurve curve = instrument.curve.base().curve;
        boolean isPut = instrument.isOption() && instrument.spec.option().type() == OptionType.PUT;
        return (isPut ? 1 : -1) * sign * curve.jumpMicros() > curve.rangeMicros();
    }

    private static boolean isNearMark(ModelOrder order) {
        ModelInstrument of = order.instrument;
        long away = awayMicros(order);
        ModelOrder leg = order.counted().getFirst();
        ModelInstrument closed = leg.instrument;
        long lots = -leg.side.sign() * leg.remainingLots;
        long own = Math.max(
                lossMicros(closed, lots, lots, 1, closed.product.stress.upBps()),
                lossMicros(closed, lots, lots, -1, closed.product.stress.downBps()));
        return away <= of.curve.rangeMicros()
                && (closed.hasPremium() && lots > 0 || closed.valueMicros(leg.remainingLots, away) <= own / 10);
    }

    private static long atOnceMicros(ModelAccount account, ModelProduct product) {
        return product.kind() == PolicyKind.SPAN
                ? ModelLosses.of(account, product).atOnce()
                : ModelLosses.atOnce(account, product);
    }

    private long micros(ModelAccount account, List<ModelOrder> legs, boolean areFilled, ModelOrder checked) {
        long sum = 0;
        for (ModelProduct product : state.products.values()) {
            if (product.stress.isOn()) {
                long atOnce = atOnceMicros(account, product);
                atOnce += legs.stream()
                        .filter(leg -> leg.instrument.product == product)
                        .mapToLong(leg -> leg.mostMicros(0))
                        .sum();
                long rise = 0;
                long fall = 0;
                for (ModelInstrument each : product.live) {
                    long low = reachLots(account, each, Side.SELL, legs, areFilled);
                    long high = reachLots(account, each, Side.BUY, legs, areFilled);
                    if (checked != null && checked.opensNothing && checked.instrument == each) {
                        low = checked.side == Side.SELL ? Math.max(0, low) : low;
                        high = checked.side == Side.BUY ? Math.min(0, high) : high;
                    }
                    rise += lossMicros(each, low, high, 1, product.stress.upBps());
                    fall += lossMicros(each, low, high, -1, product.stress.downBps());
                }
                long worst = nets(product)
                        ? book(account, product, legs, areFilled, checked).worstMicros()
                        : Math.max(rise, fall);
                sum += Math.max(0, worst + atOnce - product.stress.allowanceMicros());
            }
        }
        return sum;
    }

    private static long reachLots(
            ModelAccount account, ModelInstrument instrument, Side side, List<ModelOrder> legs, boolean areFilled) {
        return instrument.positionLots(account.accountId)
                + side.sign() * ModelMargin.openLots(account, instrument, side)
                + legs.stream()
                        .filter(leg -> leg.instrument == instrument && (areFilled || leg.side == side))
                        .mapToLong(leg -> leg.side.sign() * leg.remainingLots)
                        .sum();
    }

    private static long lossMicros(ModelInstrument contract, long lowLots, long highLots, int sign, int bps) {
        if (lowLots == 0 && highLots == 0) {
            return 0;
        }
        long moved = movedMicros(contract.curve.base(), sign, bps);
        if (!contract.hasPremium()) {
            return Math.max(0, contract.valueMicros(sign > 0 ? lowLots : highLots, contract.valuationMicros - moved));
        }
        long payout = contract.isPayoff()
                ? contract.spec.capMicros()
                : (contract.spec.option().type() == OptionType.CALL ? 1 : -1)
                        * (moved - contract.spec.option().strikeMicros());
        return contract.valueMicros(Math.max(0, -lowLots), Math.max(payout, contract.valuationMicros));
    }

    private static long openMicros(ModelInstrument future, long startMicros) {
        long price = Math.max(startMicros, future.curve.floorMicros());
        if (future.spec.kind() != InstrumentKind.MONTH_FUTURE || future.isForward) {
            return price;
        }
        int first = future.spec.firstFixingDay();
        int last = future.spec.lastFixingDay();
        long fixed = future.product.fixings.values().stream()
                .filter(each -> each.day() >= first && each.day() <= last && each.status() != FixingStatus.PRELIMINARY)
                .count();
        if (fixed > 0) {
            int latestDay = Collections.max(future.product.fixings.keySet());
            price = Math.max(price, future.product.fixings.get(latestDay).priceMicros());
        }
        return Math.ceilDiv(price * (last - first + 1 - fixed), last - first + 1);
    }

    static long movedMicros(ModelInstrument future, int sign, int bps) {
        long reference = future.curve.mark == null ? future.valuationMicros : future.curve.mark.referenceMicros();
        long start = sign
                * Math.max(
                        sign * reference,
                        sign * future.valuationMicros + Math.max(0, sign * future.curve.jumpMicros()));
        return Math.max(0, start + sign * Math.ceilDiv(openMicros(future, start) * bps, 10_000));
    }
}
