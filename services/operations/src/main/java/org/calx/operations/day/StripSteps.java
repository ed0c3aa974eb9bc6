package org.calx.operations.day;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.model.Decimals;
import org.calx.model.InstrumentKind;
import org.calx.model.InstrumentSpec;
import org.calx.model.ProtocolVersion;
import org.calx.model.QuarterTerms;
import org.calx.model.YearTerms;
import org.calx.operations.calendar.MarketCalendar;
import org.calx.operations.calendar.ProductMonths;
import org.calx.view.FreeInstrumentIds;
import org.calx.view.InstrumentView;
import org.calx.view.MarketView;
import org.calx.view.ProductView;
import org.calx.view.VenueMirror;

/** The quarters and years that a market still lacks. Each trades until the third business date before it begins, and then turns into its parts. */
final class StripSteps {
    private static final int MONTHS_A_QUARTER = 3;
    private static final int MONTHS_A_YEAR = 12;

    private final VenueMirror venue;

    StripSteps(VenueMirror venue) {
        this.venue = venue;
    }

    List<DayStep> list(
            MarketView market,
            MarketCalendar days,
            Map<String, ProductMonths> products,
            FreeInstrumentIds ids,
            Instant due) {
        List<InstrumentSpec> missing = new ArrayList<>();
        boolean hasStrips = venue.venue().protocolVersion() >= ProtocolVersion.MINIMUM_QUANTITIES_AND_YEARS.number();
        for (ProductView product : venue.listings().products()) {
            ProductMonths months = products.get(product.spec.code());
            if (hasStrips && product.market == market && months != null) {
                Stream.concat(
                                next(
                                        product,
                                        days,
                                        MONTHS_A_QUARTER,
                                        months.strips().quarters()),
                                next(
                                        product,
                                        days,
                                        MONTHS_A_YEAR,
                                        months.strips().years()))
                        .forEachOrdered(period -> contract(product, period, ids.get(missing.size()))
                                .ifPresent(missing::add));
            }
        }
        return missing.stream()
                .map(strip -> DayStep.listing(market, strip, due))
                .toList();
    }

    private record Period(LocalDate first, int months, LocalDate lastTrading) {
        boolean isYear() {
            return months == MONTHS_A_YEAR;
        }

        int lastDay() {
            return (int) first.plusMonths(months).toEpochDay() - 1;
        }

        boolean holds(InstrumentSpec spec) {
            return spec.firstFixingDay() >= first.toEpochDay() && spec.lastFixingDay() <= lastDay();
        }

        String symbol(ProductView product) {
            String name = isYear() ? "-Y" : "-Q" + Math.ceilDiv(first.getMonthValue(), MONTHS_A_QUARTER) + ".";
            return product.spec.code()
                    + name
                    + Integer.toString(first.getYear()).substring(2);
        }
    }

    private static Stream<Period> next(ProductView product, MarketCalendar days, int months, int count) {
        LocalDate today = LocalDate.ofEpochDay(product.market.businessDay());
        return Stream.iterate(today.withDayOfYear(1), first -> first.plusMonths(months))
                .map(first -> new Period(first, months, days.previous(days.previous(days.previous(first)))))
                .filter(period -> !period.lastTrading.isBefore(today))
                .limit(count);
    }

    /** Empty if it is listed, or not all of its parts are. Its first price is what they are worth together. */
    private Optional<InstrumentSpec> contract(ProductView product, Period period, int id) {
        List<InstrumentView> inside = venue.listings().live().stream()
                .filter(each -> each.product == product && period.holds(each.spec))
                .sorted(Comparator.comparingInt(each -> each.spec.firstFixingDay()))
                .toList();
        InstrumentKind kind = period.isYear() ? InstrumentKind.YEAR_FUTURE : InstrumentKind.QUARTER_FUTURE;
        List<InstrumentView> parts = inside.stream()
                .filter(each ->
                        period.isYear() ? each.spec.kind() == InstrumentKind.QUARTER_FUTURE : each.isWholeMonth())
                .toList();
        if (parts.size() != (period.isYear() ? MONTHS_A_YEAR / MONTHS_A_QUARTER : MONTHS_A_QUARTER)
                || inside.stream().anyMatch(each -> each.spec.kind() == kind)) {
            return Optional.empty();
        }
        int[] ids = parts.stream().mapToInt(part -> part.spec.instrumentId()).toArray();
        int units = parts.stream().mapToInt(part -> part.spec.unitsPerLot()).sum();
        long lotMicros = parts.stream()
                .mapToLong(part -> part.markMicros() * part.spec.unitsPerLot())
                .sum();
        return Optional.of(new InstrumentSpec(
                id,
                period.symbol(product),
                product.spec.productId(),
                (int) period.first.toEpochDay(),
                period.lastDay(),
                (int) period.lastTrading.toEpochDay(),
                units,
                Decimals.divideHalfUp(lotMicros, units),
                null,
                period.isYear() ? null : new QuarterTerms(ids[0], ids[1], ids[2]),
                period.isYear() ? new YearTerms(ids[0], ids[1], ids[2], ids[3]) : null));
    }
}
