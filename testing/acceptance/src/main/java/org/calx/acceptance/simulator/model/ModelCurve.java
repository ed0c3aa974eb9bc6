package org.calx.acceptance.simulator.model;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collections;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.ClearingOrder.PublishIndexState;
import org.calx.model.ClearingOrder.SetPriceWidths;
import org.calx.model.ClearingOrder.SetStressMargin;
import org.calx.model.CurvePrice;
import org.calx.model.Fixing;
import org.calx.model.PriceStatus;
import org.calx.model.ProductClass;
import org.calx.model.RejectReason;

/** An instrument's curve marks, and its widths as shares of the price. */
final class ModelCurve {
    private static final int APPROVAL_SETTLEMENTS = 14;

    CurvePrice mark;
    CurvePrice settlement;
    CurvePrice settling;
    CurvePrice settled;
    ModelInstrument underlying;
    Long impliedMicros;
    long approvedMicros;
    int approvalSettlementsLeft;
    private final ModelInstrument instrument;

    ModelCurve(ModelInstrument instrument) {
        this.instrument = instrument;
    }

    ModelInstrument base() {
        return instrument.isSpread() ? instrument.first : instrument.isOption() ? underlying : instrument;
    }

    long floorMicros() {
        return instrument.product.parameters.floorPriceMicros(base().spec, tickMicros());
    }

    private long tickMicros() {
        return instrument.product.spec.tickMicros();
    }

    long bandTicks() {
        int bps = instrument.product.widths.bandBps();
        return bps == 0
                ? instrument.product.parameters.bandTicks()
                : Math.max(base().valuationMicros * bps / 10_000, floorMicros()) / tickMicros();
    }

    long scaledTicks(long ticks) {
        long bps = Math.min(10_000, ticks * 10_000 / instrument.product.parameters.bandTicks());
        return instrument.product.widths.bandBps() == 0 || instrument.isPayoff() ? ticks : bandTicks() * bps / 10_000;
    }

    long rangeMicros() {
        return Math.max(
                tickMicros(),
                Math.max(base().valuationMicros, floorMicros()) * instrument.product.widths.liquidationBps() / 10_000);
    }

    void outdate(ModelState state, long previousFixingMicros) {
        if (mark == null || instrument.expired || instrument.hasPremium()) {
            return;
        }
        Map<Integer, Fixing> fixings = instrument.product.fixings;
        int latestDay = Collections.max(fixings.keySet());
        LongSummaryStatistics days = instrument.spec.perpetual() != null
                ? new LongSummaryStatistics()
                : IntStream.rangeClosed(instrument.spec.firstFixingDay(), instrument.spec.lastFixingDay())
                        .map(day -> Math.min(day, latestDay))
                        .filter(fixings::containsKey)
                        .mapToLong(day -> fixings.get(day).priceMicros())
                        .summaryStatistics();
        long beforeMicros = impliedMicros == null ? mark.referenceMicros() : impliedMicros;
        impliedMicros = days.getCount() == 0 ? fixings.get(latestDay).priceMicros() : days.getSum() / days.getCount();
        if (state.keepsPromises
                && instrument.product.spec.productClass() == ProductClass.COMPUTE
                && instrument.spec.perpetual() == null
                && instrument.spec.firstFixingDay() > latestDay
                && impliedMicros > 0
                && beforeMicros > 0
                && beforeMicros < previousFixingMicros) {
            impliedMicros = BigDecimal.valueOf(impliedMicros)
                    .multiply(BigDecimal.valueOf(beforeMicros))
                    .divide(BigDecimal.valueOf(previousFixingMicros), 0, RoundingMode.UP)
                    .longValueExact();
        }
        state.say(new ExchangeEvent.MarkOutdated(instrument.spec.instrumentId(), impliedMicros));
    }

    /** The move that a fixing after the mark implies. */
    long jumpMicros() {
        return impliedMicros == null ? 0 : impliedMicros - instrument.valuationMicros;
    }

    void approve(long priceMicros) {
        boolean rejects =
                mark.status() == PriceStatus.UNDER_REVIEW && Math.abs(priceMicros - mark.priceMicros()) < tickMicros();
        if (!rejects) {
            approvedMicros = priceMicros;
            approvalSettlementsLeft = APPROVAL_SETTLEMENTS;
        }
    }

    /** With an operator's price, the median of that, the reference price and the valuation price. */
    long trustedMicros() {
        return approvalSettlementsLeft <= 0
                ? mark.referenceMicros()
                : LongStream.of(approvedMicros, mark.referenceMicros(), instrument.valuationMicros)
                        .sorted()
                        .toArray()[1];
    }

    boolean isInDoubt(long nowNs) {
        return mark != null && (mark.status() == PriceStatus.DOUBTFUL || !instrument.hasFreshMark(nowNs));
    }

    static RejectReason set(ModelState state, SetStressMargin rule) {
        state.products.get(rule.productId()).stress = rule;
        state.say(new ExchangeEvent.StressMarginSet(
                rule.productId(), rule.upBps(), rule.downBps(), rule.allowanceMicros()));
        return RejectReason.NONE;
    }

    static RejectReason set(ModelState state, SetPriceWidths rule) {
        state.products.get(rule.productId()).widths = rule;
        state.say(new ExchangeEvent.PriceWidthsSet(rule.productId(), rule.bandBps(), rule.liquidationBps()));
        return RejectReason.NONE;
    }

    static RejectReason set(ModelState state, PublishIndexState index) {
        if (index.limitLots() < 0) {
            return RejectReason.INVALID_PARAMETER;
        }
        state.products.get(index.productId()).index = index;
        state.say(new ExchangeEvent.IndexStatePublished(
                index.productId(), index.day(), index.indicativeMicros(), index.limitLots(), index.tradeWeightBps()));
        return RejectReason.NONE;
    }

    static boolean isTrue(ModelState state, ExchangeEvent row) {
        return switch (row) {
            case ExchangeEvent.MarkExplained(int id, var mark, var next) ->
                mark.equals(state.instruments.get(id).curve.mark)
                        && next.equals(state.instruments.get(id).curve.settlement);
            case ExchangeEvent.MarkOutdated(int id, long price) ->
                Long.valueOf(price).equals(state.instruments.get(id).curve.impliedMicros);
            case ExchangeEvent.SettlementExplained(int id, int day, var price) ->
                day == state.instruments.get(id).settledDay && price.equals(state.instruments.get(id).curve.settled);
            case ExchangeEvent.StressMarginSet(int id, int up, int down, long allowance) ->
                state.products.get(id).stress.equals(new SetStressMargin(id, up, down, allowance));
            case ExchangeEvent.PriceWidthsSet(int id, int band, int range) ->
                state.products.get(id).widths.equals(new SetPriceWidths(id, band, range));
            case ExchangeEvent.IndexStatePublished(int id, int day, long price, long lots, int weight) ->
                state.products.get(id).index.equals(new PublishIndexState(id, day, price, lots, weight));
            default -> false;
        };
    }
}
