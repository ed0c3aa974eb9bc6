package org.calx.lab.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;
import org.calx.index.IndexFixing;
import org.calx.index.IndexReplay;
import org.calx.index.ReferencePrices;
import org.calx.index.forecast.PriceOutlook;
import org.calx.lab.demo.DemoMarket;
import org.junit.jupiter.api.Test;

class PastFixingsTest {
    private static final ReferencePrices PRICES = ReferencePrices.builtIn();

    private final LocalDate start = DemoMarket.startDate(PRICES);
    private final IndexReplay index = PRICES.compute("H100");
    private final List<IndexFixing> past = PastFixings.before(start, index);

    @Test
    void theForecastOfTwentyDaysHasAnIntervalFromTheStart() {
        double[] weekdays = past.stream()
                .filter(fixing -> fixing.date().getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0)
                .mapToDouble(IndexFixing::priceMicros)
                .toArray();
        PriceOutlook.Forecast forecast =
                PriceOutlook.of(weekdays, List.of(), 20).next();
        assertThat(forecast.value()).isStrictlyBetween(forecast.low(), forecast.high());
    }

    @Test
    void simulatedDaysHaveNoContributorsAndNoFutureSettlesOnThem() {
        LocalDate first = start.withDayOfMonth(1);
        assertThat(past).filteredOn(fixing -> !fixing.date().isBefore(first)).isEqualTo(index.history(first, start));
        assertThat(past)
                .filteredOn(fixing -> fixing.date().isBefore(index.series().firstDate()))
                .extracting(IndexFixing::contributors)
                .containsOnly(0);
    }
}
