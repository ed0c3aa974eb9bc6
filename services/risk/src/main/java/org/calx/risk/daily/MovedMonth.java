package org.calx.risk.daily;

import java.util.LinkedHashMap;
import java.util.Map;
import org.calx.margin.internal.NetPosition;
import org.calx.model.OptionTerms;
import org.calx.model.PolicyKind;
import org.calx.view.InstrumentView;
import org.calx.view.ProductView;

/**
 * An account's lots in one future and its options, over the prices within {@link #MOVE_BPS} of their entry. Loss plus margin is convex in the
 * price, so the worst case is at an end of that range. Gains on options held are not counted, because they are not cash before expiry.
 */
final class MovedMonth {
    static final int MOVE_BPS = 3_000;

    /** An at-the-money option is worth about 0.4 × volatility × √years of its strike. This assumes a volatility of 100 %. */
    private static final double TIME_VALUE_SHARE = 0.4;

    /** An option's mark and its risk array can each lag by a tick, which leaves even its buyer a small requirement. */
    private static final int LAG_TICKS = 2;

    private static final double DAYS_PER_YEAR = 365;

    final InstrumentView future;

    private final Map<InstrumentView, Long> optionLots = new LinkedHashMap<>();
    private long futureLots;
    private long costMicros;
    private long lowMicros;
    private long highMicros;

    MovedMonth(InstrumentView future) {
        this.future = future;
        lowMicros = future.valuationMicros();
        highMicros = lowMicros;
    }

    /**
     * Adds lots of the future or of one of its options.
     *
     * @param lots negative for a short position
     * @param priceMicros from which a future's loss is still to be paid
     * @param entryMicros around which a future's price moves; for an option that is its future's present price
     */
    void add(InstrumentView instrument, long lots, long priceMicros, long entryMicros) {
        if (instrument == future) {
            futureLots += lots;
            costMicros = Math.addExact(costMicros, valueMicros(lots, priceMicros));
        } else {
            optionLots.merge(instrument, lots, Long::sum);
        }
        long centreMicros = instrument == future ? entryMicros : future.valuationMicros();
        long moveMicros = Figures.times(Math.abs(centreMicros), MOVE_BPS);
        lowMicros = Math.min(lowMicros, centreMicros - moveMicros);
        highMicros = Math.max(highMicros, centreMicros + moveMicros);
    }

    /** All lots, long or short. */
    long grossLots() {
        return Math.abs(futureLots)
                + optionLots.values().stream().mapToLong(Math::abs).sum();
    }

    /** The lots that can lose more than was paid for them. */
    long marginedLots() {
        return Math.abs(futureLots)
                + optionLots.values().stream()
                        .mapToLong(lots -> Math.max(0, -lots))
                        .sum();
    }

    /** The highest value of a lot in the range. */
    long maxLotValueMicros() {
        return valueMicros(1, Math.max(Math.abs(lowMicros), Math.abs(highMicros)));
    }

    /** Loss and margin at the worse end of the range, for a margin rate and the account's multiplier. */
    CashNeed worst(long rateBps, long multiplierBps) {
        CashNeed down = at(lowMicros, rateBps, multiplierBps);
        CashNeed up = at(highMicros, rateBps, multiplierBps);
        return down.totalMicros() > up.totalMicros() ? down : up;
    }

    /** The part of that margin for which guarantees stand. It is certain only for scanned futures alone. */
    long guaranteeableMicros() {
        ProductView product = future.product;
        if (!optionLots.isEmpty() || product.policy().kind() == PolicyKind.PERCENT) {
            return 0;
        }
        long stressBps =
                Math.min(product.stressMargin().upBps(), product.stressMargin().downBps());
        long worstValueMicros = valueMicros(Math.abs(futureLots), Math.max(0, futureLots > 0 ? lowMicros : highMicros));
        return NetPosition.guaranteedShareMicros(Figures.times(worstValueMicros, stressBps));
    }

    /** The futures' lots; negative for a short position. */
    long futureLots() {
        return futureLots;
    }

    /** Whether all its options last until the month settles. */
    boolean isCashSettled() {
        return optionLots.keySet().stream().allMatch(option -> option.exerciseStyle() == null);
    }

    /** Adds the lots to a position, and returns the futures' loss up to the price at which that counts them. */
    long addTo(NetPosition position) {
        position.add(future.spec.instrumentId(), futureLots, 0, 0);
        optionLots.forEach((option, lots) -> position.add(option.spec.instrumentId(), lots, 0, 0));
        return Math.subtractExact(costMicros, valueMicros(futureLots, future.valuationMicros()));
    }

    private CashNeed at(long priceMicros, long rateBps, long multiplierBps) {
        long rangeMicros = Math.max(
                valueMicros(1, future.product.baseTickMicros()),
                Figures.times(marginedValueMicros(priceMicros), rateBps));
        long lotMarginMicros = Figures.times(rangeMicros, multiplierBps);
        long marginMicros = Math.multiplyExact(Math.abs(futureLots), lotMarginMicros);
        for (Map.Entry<InstrumentView, Long> held : optionLots.entrySet()) {
            long eachMicros = held.getValue() < 0
                    ? writtenMicros(held.getKey(), priceMicros, lotMarginMicros)
                    : boughtMicros(held.getKey(), priceMicros, lotMarginMicros, rangeMicros);
            marginMicros = Math.addExact(marginMicros, Math.multiplyExact(Math.abs(held.getValue()), eachMicros));
        }
        return new CashNeed(
                marginMicros, Math.subtractExact(costMicros, valueMicros(futureLots, priceMicros)), 0, 0, 0);
    }

    /** Percentage margin follows the last settlement, which can be at the other end of the range. */
    private long marginedValueMicros(long priceMicros) {
        ProductView product = future.product;
        if (product.policy().kind() != PolicyKind.PERCENT) {
            return valueMicros(1, product.marginedPriceMicros(future, priceMicros));
        }
        return Math.max(
                maxLotValueMicros(),
                valueMicros(1, product.marginedPriceMicros(future, future.lastSettlementMicros())));
    }

    /** A writer covers the option's value, and at most a future's margin on top. */
    private long writtenMicros(InstrumentView option, long priceMicros, long lotMarginMicros) {
        OptionTerms terms = option.spec.option();
        int days = Math.max(1, option.spec.lastTradingDay() - option.product.market.businessDay());
        long timeValueMicros = Math.max(
                option.valuationMicros() - terms.type().intrinsic(future.valuationMicros(), terms.strikeMicros()),
                Figures.times(
                        Math.abs(terms.strikeMicros()),
                        Figures.bps(TIME_VALUE_SHARE * Math.sqrt(days / DAYS_PER_YEAR))));
        return valueMicros(1, terms.type().intrinsic(priceMicros, terms.strikeMicros()) + timeValueMicros)
                + Math.max(lotMarginMicros, option.product.policy().shortOptionMinimumMicros());
    }

    /** A cash-settled option covers its own risk, except for a multiplier. Any other can become a future at its strike. */
    private long boughtMicros(InstrumentView option, long priceMicros, long lotMarginMicros, long rangeMicros) {
        if (option.exerciseStyle() == null) {
            return Math.max(0, lotMarginMicros - rangeMicros) + valueMicros(LAG_TICKS, option.product.baseTickMicros());
        }
        OptionTerms terms = option.spec.option();
        long lossMicros = Math.abs(priceMicros - terms.strikeMicros())
                - terms.type().intrinsic(priceMicros, terms.strikeMicros());
        return valueMicros(1, lossMicros) + lotMarginMicros;
    }

    private long valueMicros(long lots, long priceMicros) {
        return Math.multiplyExact(lots * future.spec.unitsPerLot(), priceMicros);
    }
}
