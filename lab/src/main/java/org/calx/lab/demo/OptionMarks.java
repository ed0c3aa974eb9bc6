package org.calx.lab.demo;

import java.util.List;
import org.calx.model.Currency;
import org.calx.risk.array.RiskArray;
import org.calx.risk.array.RiskArrays;
import org.calx.risk.array.ScanRange;
import org.calx.risk.publish.OptionMarket;
import org.calx.view.InstrumentView;

/**
 * What the demo's options are marked at, and what they lose when prices and volatilities move: by their model at the mark of their month,
 * with volatilities that are chosen, not estimated. Low strikes have the higher ones: a new generation of GPUs makes prices fall at once.
 */
final class OptionMarks {
    private static final double AT_THE_MONEY = 0.60;
    private static final double SLOPE = -0.15;
    private static final double CURVATURE = 0.35;
    /** Logarithm of strike over price beyond which the volatility stays. */
    private static final double FLAT_BEYOND = 0.5;

    private static final double SCANNED_SHARE = 1 / 6.0;
    private static final double EXTREME_MULTIPLE = 3;
    private static final double EXTREME_COVER = 1 / 3.0;
    private static final double DAY_YEARS = 1 / 365.0;

    private final RiskArrays arrays = new RiskArrays();
    private final VolatilityNews news;

    OptionMarks(VolatilityNews news) {
        this.news = news;
    }

    /** Volatility per root of a year at a strike over the price, of the days that are not fixed. */
    static double volatility(double strikeOverPrice) {
        double distance = Math.clamp(Math.log(strikeOverPrice), -FLAT_BEYOND, FLAT_BEYOND);
        return AT_THE_MONEY + distance * (SLOPE + distance * CURVATURE);
    }

    /** Micros per unit. @param monthMicros mark of the option's month */
    long markMicros(InstrumentView option, long monthMicros) {
        return valueMicros(option, monthMicros, news.today(option));
    }

    /** The same with any shift of its volatility. */
    static long valueMicros(InstrumentView option, long monthMicros, double shift) {
        OptionMarket market = OptionMarket.of(option, monthMicros);
        return market.priceMicros(volatility(market) + shift);
    }

    /** The loss of a long lot by scenario, in micros. @param rangeMicros price scan range of its month, per unit */
    long[] lossMicrosPerLot(InstrumentView option, long monthMicros, long rangeMicros) {
        OptionMarket market = OptionMarket.of(option, monthMicros);
        double volatility = volatility(market) + news.today(option);
        ScanRange range = ScanRange.usual(
                (double) rangeMicros / Currency.MICROS,
                volatility * SCANNED_SHARE,
                EXTREME_MULTIPLE,
                EXTREME_COVER,
                DAY_YEARS);
        double lotMicros = (double) option.spec.unitsPerLot() * Currency.MICROS;
        RiskArray array = arrays.options(market.model(), List.of(market.terms(volatility)), range, lotMicros)
                .getFirst();
        return array.lossMinor();
    }

    private static double volatility(OptionMarket market) {
        return volatility(Math.max(0, market.strike()) / market.forward());
    }
}
