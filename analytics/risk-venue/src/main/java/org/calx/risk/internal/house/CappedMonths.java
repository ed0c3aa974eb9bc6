package org.calx.risk.internal.house;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.model.InstrumentNames;
import org.calx.model.PayoffTerms;
import org.calx.model.internal.CappedTerms;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;
import org.calx.view.Listings;
import org.calx.view.MonthDays;
import org.calx.view.ProductView;

/**
 * Consecutive months of a capped hedge with one band, listed or not.
 *
 * @param futures the future of each month, in order
 */
public record CappedMonths(List<InstrumentView> futures, PayoffTerms terms) {
    private static final double YEAR_DAYS = 365;

    /** The normal distribution is summed in so many steps to either side, up to five deviations. */
    private static final int STEPS = 200;

    private static final double STEP = 5.0 / STEPS;
    private static final double STEP_WEIGHT = STEP / Math.sqrt(2 * Math.PI);

    /** The future on the same days as a capped month; empty for any other instrument. */
    public static Optional<InstrumentView> future(Listings listings, InstrumentView capped) {
        return Optional.of(capped)
                .filter(_ -> CappedTerms.isCapped(capped.spec))
                .flatMap(_ -> futures(listings, capped.product, capped.spec.firstFixingDay(), 1).stream()
                        .findFirst())
                .filter(future -> future.spec.lastFixingDay() == capped.spec.lastFixingDay());
    }

    /** The futures of up to so many months from a first day, as far as they are listed without a gap. */
    public static List<InstrumentView> futures(Listings listings, ProductView product, int firstDay, int months) {
        Map<Integer, InstrumentView> byFirstDay = new HashMap<>();
        for (InstrumentView each : listings.live()) {
            if (each.product == product && each.isWholeMonth() && each.deliveryTerms() == null) {
                byFirstDay.put(each.spec.firstFixingDay(), each);
            }
        }
        return Stream.iterate(
                        byFirstDay.get(firstDay),
                        Objects::nonNull,
                        before -> byFirstDay.get(before.spec.lastFixingDay() + 1))
                .limit(months)
                .toList();
    }

    /**
     * The expected payout of a lot, with a lognormal mean of the month.
     *
     * @param forwardMicros the month's expected mean, for an hour
     * @param volatility of the index, for a year
     */
    public static long valueMicros(PayoffTerms terms, InstrumentView future, long forwardMicros, double volatility) {
        int today = future.product.market.businessDay();
        int firstOpen = Math.max(today, future.spec.firstFixingDay());
        double openShare = MonthDays.of(future).openShare();
        // A mean over some days varies a third as much as the price at their end.
        double days =
                firstOpen - today + openShare * openShare * Math.max(0, future.spec.lastFixingDay() - firstOpen) / 3;
        double deviation = volatility * Math.sqrt(days / YEAR_DAYS);
        long lowMicros = CappedTerms.lowMicros(terms);
        long widthMicros = CappedTerms.highMicros(terms) - lowMicros;
        double sum = 0;
        for (int step = -STEPS; step <= STEPS; step++) {
            double z = step * STEP;
            double mean = forwardMicros * StrictMath.exp(deviation * (z - deviation / 2));
            sum += Math.clamp(mean - lowMicros, 0, widthMicros) * StrictMath.exp(-z * z / 2);
        }
        return Math.round(sum * STEP_WEIGHT) * CappedTerms.hours(terms);
    }

    /** The product of all months. */
    public ProductView product() {
        return futures.getFirst().product;
    }

    /** The name of a month, with the band's centre in base ticks: {@code H100.CAP250-29JAN27}. */
    public String symbol(InstrumentView future) {
        return InstrumentNames.monthFuture(
                future.product.spec.code() + ".CAP" + CappedTerms.centreMicros(terms) / future.product.baseTickMicros(),
                LocalDate.ofEpochDay(future.spec.lastTradingDay()));
    }

    /** An account's signed lots in one of the months. */
    public long heldLots(Listings listings, AccountView account, InstrumentView future) {
        return listings.bySymbol(symbol(future))
                .map(month -> account.position(month).lots())
                .orElse(0L);
    }

    /** The free cash that an account uses by trading signed lots of each month at a premium, with trading fees; negative if it frees cash. */
    public long cashMicros(Listings listings, AccountView account, long lots, long premiumMicros) {
        long feeMicros = Math.abs(lots) * product().parameters().highestFeeMicrosPerLot();
        return futures.stream()
                .mapToLong(future -> feeMicros
                        + CappedTerms.cashMicros(terms, heldLots(listings, account, future), lots, premiumMicros))
                .reduce(0, Math::addExact);
    }
}
