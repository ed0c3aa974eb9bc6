package org.calx.risk.publish;

import java.util.Map;
import java.util.Optional;
import org.calx.annotation.Internal;
import org.calx.model.InstrumentKind;
import org.calx.model.ProductClass;
import org.calx.model.Side;
import org.calx.pricing.vanilla.OptionValue;
import org.calx.risk.internal.house.IndexValues;
import org.calx.view.InstrumentView;
import org.calx.view.Listings;
import org.calx.view.OptionFigures;

/**
 * Volatilities and Greeks of listed options on compute, by {@link OptionMarket}. The mark is compared with the mark of the future, bids, offers and
 * Greeks with the middle of its book, if that is near enough.
 */
public final class MarkedOptions implements OptionFigures {
    /** With less time than two hours a tick is worth hundreds of points of volatility. */
    private static final double LEAST_YEARS = 2.0 / 24 / 365;

    private static final long WIDEST_SPREAD_TICKS = PublishSettings.usual().widestSpreadTicks();

    @Override
    public Figures of(InstrumentView option) {
        InstrumentView future = option.underlying();
        if (future == null || option.product.spec.productClass() != ProductClass.COMPUTE) {
            return null;
        }
        OptionMarket marked = OptionMarket.of(option, future.markMicros());
        double volatility = volatility(marked, option.markMicros());
        long underlyingMicros = worthMicros(future);
        OptionMarket now = OptionMarket.of(option, underlyingMicros);
        OptionValue value = now.value(Double.isNaN(volatility) ? 0 : volatility);
        return new Figures(
                underlyingMicros,
                volatility,
                volatility(now, option, Side.BUY),
                volatility(now, option, Side.SELL),
                value.delta(),
                value.gamma(),
                value.vega(),
                value.theta());
    }

    @Internal
    @Override
    public Optional<Averaging> averaging(InstrumentView instrument) {
        if (instrument.product.spec.productClass() != ProductClass.COMPUTE
                || !instrument.spec.isOption() && !instrument.isWholeMonth()) {
            return Optional.empty();
        }
        if (instrument.exerciseStyle() != null) {
            return Optional.of(new Averaging(0, OptionMarket.of(instrument, 0).years()));
        }
        OptionMarket.Average average = OptionMarket.average(instrument);
        return Optional.of(new Averaging(Math.round(average.fixedMicros()), average.years()));
    }

    /** A venue with its own source of marks may know more than its index, so only months on the curve have this value. */
    @Internal
    @Override
    public long indexValueMicros(InstrumentView future, Listings listings) {
        boolean hasIndex = future.spec.kind() == InstrumentKind.MONTH_FUTURE
                && !future.isExpired()
                && future.curveMark() != null
                && future.product.fixings.last().isPresent();
        return hasIndex ? Math.max(0, new IndexValues(listings).latestMicros(future)) : 0;
    }

    private static double volatility(OptionMarket market, InstrumentView option, Side side) {
        Map.Entry<Long, Long> best = option.book.best(side);
        return best == null ? Double.NaN : volatility(market, best.getKey() * MarketModel.tickMicros(option));
    }

    private static double volatility(OptionMarket market, long priceMicros) {
        return market.years() < LEAST_YEARS ? Double.NaN : market.volatility(priceMicros);
    }

    private static long worthMicros(InstrumentView future) {
        Map.Entry<Long, Long> bid = future.book.best(Side.BUY);
        Map.Entry<Long, Long> ask = future.book.best(Side.SELL);
        long widestTicks = WIDEST_SPREAD_TICKS * future.product.baseTicks();
        boolean isNear = bid != null && ask != null && ask.getKey() - bid.getKey() <= widestTicks;
        return isNear ? (bid.getKey() + ask.getKey()) * MarketModel.tickMicros(future) / 2 : future.markMicros();
    }
}
