package org.calx.operations.day;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.calx.model.InstrumentNames;
import org.calx.model.InstrumentSpec;
import org.calx.operations.calendar.MarketCalendar;
import org.calx.operations.calendar.ProductMonths;
import org.calx.service.prices.OpenDays;
import org.calx.view.FreeInstrumentIds;
import org.calx.view.InstrumentView;
import org.calx.view.MarketView;
import org.calx.view.ProductView;
import org.calx.view.VenueMirror;

/**
 * The futures on the rest of the running month that a market still lacks: one a week, from its first date that is run on, after the week in which
 * the month begins and as long as {@value #LEAST_DATES} dates are left.
 */
final class RestOfMonthSteps {
    private static final int LEAST_DATES = 5;

    private final VenueMirror venue;

    RestOfMonthSteps(VenueMirror venue) {
        this.venue = venue;
    }

    List<DayStep> list(
            MarketView market,
            MarketCalendar days,
            Map<String, ProductMonths> products,
            FreeInstrumentIds ids,
            Instant due) {
        LocalDate date = LocalDate.ofEpochDay(market.businessDay());
        List<DayStep> steps = new ArrayList<>();
        if (!begins(date, days)) {
            return steps;
        }
        for (ProductView product : venue.listings().products()) {
            ProductMonths months = products.get(product.spec.code());
            int units = product.market == market && months != null ? months.unitsFrom(date) : 0;
            if (units > 0 && !isListed(product, date)) {
                running(product, date).forEach(month -> {
                    InstrumentSpec rest = rest(ids.get(steps.size()), month, date, units);
                    steps.add(DayStep.listing(market, rest, due));
                });
            }
        }
        return steps;
    }

    private static boolean begins(LocalDate date, MarketCalendar days) {
        YearMonth month = YearMonth.from(date);
        LocalDate firstDate = days.next(month.atDay(1).minusDays(1));
        long left = date.datesUntil(month.plusMonths(1).atDay(1))
                .filter(days::isBusinessDate)
                .count();
        return monday(date).isAfter(firstDate) && left >= LEAST_DATES;
    }

    private static LocalDate monday(LocalDate date) {
        return date.with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY));
    }

    /** Whether one begins in the date's week. */
    private boolean isListed(ProductView product, LocalDate date) {
        return venue.listings().instruments().stream()
                .anyMatch(instrument -> instrument.product == product
                        && instrument.wholeMonth() != null
                        && instrument.spec.firstFixingDay() >= monday(date).toEpochDay());
    }

    /** The month that a date is in, if it trades. */
    private List<InstrumentView> running(ProductView product, LocalDate date) {
        return venue.listings().live().stream()
                .filter(instrument -> instrument.product == product
                        && instrument.isWholeMonth()
                        && instrument.spec.firstFixingDay() < date.toEpochDay()
                        && instrument.spec.lastFixingDay() >= date.toEpochDay())
                .limit(1)
                .toList();
    }

    /** Listed at the curve's price; without a curve at the last fixing, or else at the month's mark. */
    private static InstrumentSpec rest(int instrumentId, InstrumentView month, LocalDate from, int unitsPerLot) {
        long referenceMicros = month.curveMark() != null
                ? OpenDays.priceMicros(month, month.markMicros())
                : month.product
                        .fixings
                        .last()
                        .map(last -> last.fixing().priceMicros())
                        .orElse(month.markMicros());
        return new InstrumentSpec(
                instrumentId,
                InstrumentNames.restOfMonth(month.spec.symbol(), from),
                month.spec.productId(),
                (int) from.toEpochDay(),
                month.spec.lastFixingDay(),
                month.spec.lastTradingDay(),
                unitsPerLot,
                referenceMicros);
    }
}
