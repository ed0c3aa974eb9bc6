package org.calx.maker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.calx.maker.Picture.Month;
import org.calx.maker.Picture.Option;
import org.calx.model.Side;

/**
 * Keeps each month's delta inside a band by trading its future: from outside it trades back to the middle between the edge and zero, because
 * each trade costs the spread. Flattening leaves no band, and closes the options as well.
 *
 * <p>Across months the band is for a product's months together, which are hedged where the spread is least; each has a wider band of its own.
 */
final class Hedger {
    /** With fewer days left a month is being fixed: it moves less and less with the others, and is hedged alone. */
    private static final int FIXING_DAYS = 31;

    private final MakerSettings settings;

    Hedger(MakerSettings settings) {
        this.settings = settings;
    }

    /** @param closing ids of single options whose positions are to be closed @param flattened the months of which all are */
    List<Decision> hedge(ChainValues chain, int businessDay, Set<Integer> closing, List<MonthValues> flattened) {
        List<Decision> decisions = new ArrayList<>();
        for (MonthValues values : chain.months()) {
            boolean isFlattened = flattened.contains(values);
            if (isFlattened || !closing.isEmpty()) {
                values.month().options().stream()
                        .filter(option -> isFlattened || closing.contains(option.instrumentId()))
                        .forEach(option -> close(decisions, values.month(), option));
            }
        }
        double monthBand = settings.tactics().monthBandLots();
        List<MonthValues> pooled = chain.months().stream()
                .filter(each -> monthBand > 0
                        && !flattened.contains(each)
                        && each.month().expiry().lastDay() - businessDay >= FIXING_DAYS)
                .toList();
        Set<Integer> hedgedProducts = new HashSet<>();
        for (MonthValues values : chain.months()) {
            double aloneBand = flattened.contains(values) ? 0 : settings.hedgeBandLots();
            double band = pooled.contains(values) ? monthBand : aloneBand;
            double delta = values.deltaLots();
            int before = decisions.size();
            if (Math.abs(delta) > band) {
                hedge(decisions, values.month(), delta, Math.round(Math.abs(delta) - band / 2));
            }
            if (pooled.contains(values)
                    && (decisions.size() > before || values.month().isBusy())) {
                hedgedProducts.add(values.month().productId());
            }
        }
        for (List<MonthValues> product : new ChainValues(pooled).products()) {
            // While a hedge is under way nobody knows the delta of the whole.
            if (!hedgedProducts.contains(product.getFirst().month().productId())) {
                hedgeAcross(decisions, product);
            }
        }
        return decisions;
    }

    /** Months differ in their hours, so they are summed in units; the band is in lots of the nearest. */
    private void hedgeAcross(List<Decision> decisions, List<MonthValues> product) {
        double units = product.stream()
                .mapToDouble(each -> each.deltaLots() * each.month().unitsPerLot())
                .sum();
        double bandUnits = settings.hedgeBandLots() * product.getFirst().month().unitsPerLot();
        if (Math.abs(units) <= bandUnits) {
            return;
        }
        product.stream()
                .filter(each -> each.month().isOpen() && roomLots(each, units) > 0)
                .filter(each ->
                        (units > 0 ? each.month().bidTicks() : each.month().askTicks()) != Month.NO_PRICE)
                .min(Comparator.comparingDouble(MonthValues::halfSpreadTicks)
                        .thenComparingLong(each -> -roomLots(each, units)))
                .ifPresent(cheapest -> {
                    long lots = Math.round(
                            (Math.abs(units) - bandUnits / 2) / cheapest.month().unitsPerLot());
                    hedge(decisions, cheapest.month(), units, Math.min(lots, roomLots(cheapest, units)));
                });
    }

    /** What a month may take on against a delta: up to half of its band, so that the next move does not trade it back. */
    private long roomLots(MonthValues month, double delta) {
        return (long) Math.floor(settings.tactics().monthBandLots() / 2 + Math.signum(delta) * month.deltaLots());
    }

    private void hedge(List<Decision> decisions, Month month, double delta, long lots) {
        if (month.isOpen() && !month.isBusy() && lots > 0) {
            take(
                    decisions,
                    month.instrumentId(),
                    delta > 0 ? Side.SELL : Side.BUY,
                    month.bidTicks(),
                    month.askTicks(),
                    lots);
        }
    }

    private void close(List<Decision> decisions, Month month, Option option) {
        long lots = option.holding().lots();
        boolean isBusy = option.bid().isBusy() || option.ask().isBusy();
        if (month.isOpen() && !isBusy && lots != 0) {
            Side side = lots > 0 ? Side.SELL : Side.BUY;
            take(decisions, option.instrumentId(), side, option.bidTicks(), option.askTicks(), Math.abs(lots));
        }
    }

    private void take(List<Decision> decisions, int instrumentId, Side side, long bidTicks, long askTicks, long lots) {
        long opposite = side == Side.BUY ? askTicks : bidTicks;
        if (opposite != Month.NO_PRICE) {
            long limit = opposite + side.sign() * settings.hedgeSlipTicks();
            decisions.add(new Decision.Take(instrumentId, side, limit, lots));
        }
    }
}
