package org.calx.maker.internal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.model.Currency;
import org.calx.model.Fixing;
import org.calx.model.PolicyKind;
import org.calx.model.PriceStatus;
import org.calx.model.ProductClass;
import org.calx.model.Side;
import org.calx.pricing.OptionType;
import org.calx.pricing.futures.MonthMark;
import org.calx.pricing.vanilla.Black76;
import org.calx.pricing.vanilla.OptionValue;
import org.calx.view.FixingHistory;
import org.calx.view.InstrumentView;
import org.calx.view.MonthDays;
import org.calx.view.PublishedFixing;
import org.calx.view.internal.FarContracts;
import org.calx.view.internal.FirmPrices;

/**
 * The house's prices at one moment. It bids below both the mark and the value at the latest fixings, and offers above both. So neither a
 * mark that lags a fixing nor one that customers have moved makes it pay more or sell for less.
 */
final class HousePrices {
    private static final long HALF_SPREAD_PERCENT = 1;
    private static final long MIN_HALF_SPREAD_TICKS = 2;
    private static final double VOLATILITY = 0.6;
    private static final double YEAR_DAYS = 365;
    private static final double MIN_YEARS = 1e-8;

    /** Power has a weekly rhythm, so one day says little about the next. */
    private static final int POWER_DAYS = 14;

    private static final int MONTH_DAYS = 31;

    /** A mark that follows a fixing this closely may have been computed before it. */
    private static final long PUBLISHER_LAG_NS = 1_000_000_000L;

    private final Map<InstrumentView, Long> byIndex = new HashMap<>();

    /** Whether the instrument trades now, at a mark that can be trusted. */
    static boolean isQuotable(InstrumentView instrument, long logNowNs) {
        return instrument.isOpen()
                && (instrument.arrayVersion() > 0 || instrument.product.policy().kind() == PolicyKind.PERCENT)
                && hasSoundMark(instrument, logNowNs)
                && future(instrument).markMicros() > 0
                && (instrument.underlying() == null || isQuotable(instrument.underlying(), logNowNs));
    }

    /** A review leaves the mark at the index and its sound evidence. Stopping for one would let a single lot remove the only quotes. */
    static boolean hasSoundMark(InstrumentView instrument, long logNowNs) {
        return FirmPrices.hasFirmMark(instrument, logNowNs)
                || instrument.curveMark().status() == PriceStatus.UNDER_REVIEW
                        && instrument.product.fixings.last().isPresent()
                        && FarContracts.hasCurrentMark(instrument, logNowNs);
    }

    /** The instrument itself, or the future of an option. */
    static InstrumentView future(InstrumentView instrument) {
        return instrument.underlying() == null ? instrument : instrument.underlying();
    }

    /** The usual distance of a quote from its value. */
    static long halfSpreadTicks(InstrumentView instrument) {
        return Math.max(
                MIN_HALF_SPREAD_TICKS,
                future(instrument).markMicros() * HALF_SPREAD_PERCENT / 100 / instrument.product.spec.tickMicros());
    }

    /** What an option earns and its hedge may pay. The extra tick reaches the futures maker's rounded quote; a hedge that paid more could be milked. */
    static long optionHalfSpreadTicks(InstrumentView instrument) {
        return halfSpreadTicks(instrument) + 1;
    }

    /** The highest price at which buying, or the lowest at which selling, gives nothing away. */
    long valueTicks(InstrumentView instrument, Side side) {
        long indexMicros = instrument.underlying() == null
                ? indexMicros(instrument)
                : Math.round(optionValue(instrument).price() * Currency.MICROS);
        long tickMicros = instrument.product.spec.tickMicros();
        return side == Side.BUY
                ? Math.floorDiv(Math.min(instrument.markMicros(), indexMicros), tickMicros)
                : Math.ceilDiv(Math.max(instrument.markMicros(), indexMicros), tickMicros);
    }

    /** The lots of its future that one lot moves like. */
    double delta(InstrumentView instrument) {
        return instrument.underlying() == null ? 1 : optionValue(instrument).delta();
    }

    /** The month's mean if the index stays where it is. Preliminary fixings count, since customers see them. */
    long indexMicros(InstrumentView future) {
        return byIndex.computeIfAbsent(
                future, _ -> hasCurrentReference(future) ? future.curveMark().referenceMicros() : meanMicros(future));
    }

    private static boolean hasCurrentReference(InstrumentView future) {
        return future.curveMark() != null
                && future.product.fixings.latest(MONTH_DAYS).stream()
                        .allMatch(fixing -> future.markSetNs() - fixing.timestampNs() > PUBLISHER_LAG_NS);
    }

    /** An estimate by the curve's default rules, for a mark that lags a fixing or has no reference price. */
    private static long meanMicros(InstrumentView future) {
        FixingHistory fixings = future.product.fixings;
        List<PublishedFixing> latest =
                fixings.latest(future.product.spec.productClass() == ProductClass.POWER ? POWER_DAYS : 1);
        if (latest.isEmpty()) {
            return future.spec.referencePriceMicros();
        }
        long levelMicros =
                latest.stream().mapToLong(each -> each.fixing().priceMicros()).sum() / latest.size();
        MonthDays days = MonthDays.of(future);
        long sumMicros = days.fixed().stream().mapToLong(Fixing::priceMicros).sum();
        for (int day : days.open()) {
            sumMicros +=
                    fixings.on(day).map(each -> each.fixing().priceMicros()).orElse(levelMicros);
        }
        int count = days.fixed().size() + days.open().size();
        return count == 0 ? levelMicros : sumMicros / count;
    }

    private OptionValue optionValue(InstrumentView option) {
        InstrumentView future = option.underlying();
        int today = future.product.market.businessDay();
        double years = option.exerciseStyle() == null
                ? MonthMark.varianceYears(
                        today,
                        future.spec.firstFixingDay(),
                        future.spec.lastFixingDay(),
                        MonthDays.of(future).openShare())
                : (option.spec.lastTradingDay() - today) / YEAR_DAYS;
        return Black76.value(
                OptionType.valueOf(option.spec.option().type().name()),
                (double) Math.max(1, indexMicros(future)) / Currency.MICROS,
                (double) Math.max(1, option.spec.option().strikeMicros()) / Currency.MICROS,
                Math.max(MIN_YEARS, years),
                VOLATILITY,
                0);
    }
}
