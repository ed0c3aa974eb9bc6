package org.calx.maker.internal;

import org.calx.model.Currency;
import org.calx.model.MakerDuty;
import org.calx.model.PolicyKind;
import org.calx.model.Side;
import org.calx.pricing.vanilla.OptionValue;
import org.calx.risk.internal.house.HouseBook;
import org.calx.risk.internal.house.IndexValues;
import org.calx.risk.publish.OptionMarket;
import org.calx.view.InstrumentView;
import org.calx.view.Listings;
import org.calx.view.duty.DutyDay;

/**
 * The house's prices at one moment. It bids below the mark and the values at the fixing and the indicative index, and offers above all. So neither a
 * mark that lags a fixing nor one that customers have moved makes it pay more or sell for less.
 */
final class HousePrices {
    private static final long MIN_HALF_SPREAD_TICKS = 2;
    private static final double VOLATILITY = 0.6;

    private final IndexValues values;

    HousePrices(Listings listings) {
        values = new IndexValues(listings);
    }

    /** Whether the instrument trades now, at a mark that can be trusted. */
    static boolean isQuotable(InstrumentView instrument, long logNowNs) {
        return instrument.isOpen()
                && (instrument.arrayVersion() > 0 || instrument.product.policy().kind() == PolicyKind.PERCENT)
                && HouseBook.hasSoundMark(instrument, logNowNs)
                && future(instrument).markMicros() > 0
                && (instrument.underlying() == null || isQuotable(instrument.underlying(), logNowNs));
    }

    /** The instrument itself, or the future of an option. */
    static InstrumentView future(InstrumentView instrument) {
        return instrument.underlying() == null ? instrument : instrument.underlying();
    }

    /** The usual distance of a quote from its value. */
    static long halfSpreadTicks(InstrumentView instrument) {
        long micros = future(instrument).markMicros() * HouseBook.HALF_SPREAD_BPS / HouseBook.WHOLE_BPS;
        return instrument.product.baseTicks()
                * Math.max(MIN_HALF_SPREAD_TICKS, micros / instrument.product.baseTickMicros());
    }

    /** Rounds a bid down and an offer up. Futures are quoted in whole base ticks, so that only options' quotes change with each tick. */
    static long round(InstrumentView instrument, Side side, long ticks) {
        long stepTicks = instrument.underlying() == null ? instrument.product.baseTicks() : 1;
        return side.sign() * Math.floorDiv(side.sign() * ticks, stepTicks) * stepTicks;
    }

    /** What an option earns and its hedge may pay. The extra base tick reaches the futures maker's rounded quote; a hedge that paid more could be milked. */
    static long optionHalfSpreadTicks(InstrumentView instrument) {
        return halfSpreadTicks(instrument) + instrument.product.baseTicks();
    }

    /** The highest price at which buying, or the lowest at which selling, gives nothing away. */
    long valueTicks(InstrumentView instrument, Side side) {
        long indexMicros = instrument.underlying() == null
                ? values.safeMicros(instrument, side)
                : Math.round(optionValue(instrument).price() * Currency.MICROS);
        long tickMicros = instrument.product.spec.tickMicros();
        long ticks = side == Side.BUY
                ? Math.floorDiv(Math.min(instrument.markMicros(), indexMicros), tickMicros)
                : Math.ceilDiv(Math.max(instrument.markMicros(), indexMicros), tickMicros);
        return round(instrument, side, ticks);
    }

    /** The lots of its future that one lot moves like. */
    double delta(InstrumentView instrument) {
        return instrument.underlying() == null ? 1 : optionValue(instrument).delta();
    }

    /** The month's value at the newest prices of the index. */
    long indexMicros(InstrumentView future) {
        return values.latestMicros(future);
    }

    /** The widest distance from its value that an obligation allows a quote. It never moves one beyond its value. */
    long owedHalfTicks(InstrumentView instrument, DutyDay duty, long halfTicks) {
        if (duty == null) {
            return halfTicks;
        }
        long lowTicks = valueTicks(instrument, Side.BUY);
        long maxTicks = Math.max(
                duty.terms.spreadTicks(), (lowTicks - halfTicks) * duty.terms.spreadBps() / MakerDuty.WHOLE_BPS);
        return Math.clamp((maxTicks - valueTicks(instrument, Side.SELL) + lowTicks) / 2, 0, halfTicks);
    }

    private OptionValue optionValue(InstrumentView option) {
        OptionMarket market = OptionMarket.of(option, indexMicros(option.underlying()));
        return market.value(market.volatilityOf(VOLATILITY));
    }
}
