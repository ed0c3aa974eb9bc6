package org.calx.operations.day;

import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.calx.model.ExerciseStyle;
import org.calx.model.InstrumentNames;
import org.calx.model.InstrumentSpec;
import org.calx.model.OptionTerms;
import org.calx.model.OptionType;
import org.calx.model.ProtocolVersion;
import org.calx.operations.calendar.FutureOptions;
import org.calx.operations.calendar.OptionStrikes;
import org.calx.operations.calendar.ProductMonths;
import org.calx.view.FreeInstrumentIds;
import org.calx.view.InstrumentView;
import org.calx.view.MarketView;
import org.calx.view.ProductView;
import org.calx.view.VenueMirror;

/**
 * The options that a market's months still lack. They are listed at what exercise would be worth; who publishes marks says at once what
 * they are worth beyond it.
 *
 * <p>Options leave a tenth of the instrument capacity to futures, and half of it before protocol 11, when ids are never freed. Options that
 * do not fit are reported as a blocked step.
 */
final class OptionSteps {
    private final VenueMirror venue;
    private final Map<MarketView, Covered> covered = new HashMap<>();

    /** The series that had a strike near their price, which stays so until a mark or the listings change. */
    private record Covered(int instruments, int businessDay, List<Series> series, long[] marksMicros) {
        boolean isCurrent(VenueMirror venue, MarketView market) {
            for (int i = 0; i < marksMicros.length; i++) {
                if (series.get(i).month().markMicros() != marksMicros[i]) {
                    return false;
                }
            }
            return businessDay == market.businessDay()
                    && instruments == venue.listings().instruments().size();
        }
    }

    OptionSteps(VenueMirror venue) {
        this.venue = venue;
    }

    List<DayStep> list(MarketView market, Map<String, ProductMonths> products, FreeInstrumentIds ids, Instant due) {
        return list(market, products, _ -> true, ids, due);
    }

    /** Only the series that lack their first strikes. */
    List<DayStep> listFirst(MarketView market, Map<String, ProductMonths> products, Instant due) {
        Predicate<Series> isIncomplete = series -> listed(series).size()
                < OptionType.values().length
                        * series.strikes().around(series.month().markMicros()).size();
        return products.isEmpty() ? List.of() : list(market, products, isIncomplete, new FreeInstrumentIds(venue), due);
    }

    /** Only the series whose price has left their strikes, as after a corrected fixing. They do not wait for the next date. */
    List<DayStep> listAfterJump(MarketView market, Map<String, ProductMonths> products, Instant due) {
        Covered last = covered.get(market);
        if (last != null && last.isCurrent(venue, market)) {
            return List.of();
        }
        List<Series> all = venue.listings().products().stream()
                .filter(product -> product.market == market && products.containsKey(product.spec.code()))
                .flatMap(product -> series(product, products.get(product.spec.code())).stream())
                .toList();
        List<Series> left = all.stream().filter(this::hasLeftItsStrikes).toList();
        List<DayStep> steps =
                left.isEmpty() ? List.of() : list(market, products, left::contains, new FreeInstrumentIds(venue), due);
        if (steps.isEmpty() || steps.getFirst().command() instanceof DayStep.Gated) {
            long[] marksMicros = all.stream()
                    .mapToLong(series -> series.month().markMicros())
                    .toArray();
            covered.put(
                    market, new Covered(venue.listings().instruments().size(), market.businessDay(), all, marksMicros));
            return List.of();
        }
        return steps;
    }

    private boolean hasLeftItsStrikes(Series series) {
        List<InstrumentView> listed = listed(series);
        long markMicros = series.month().markMicros();
        return !listed.isEmpty()
                && listed.stream()
                        .allMatch(option -> Math.abs(option.spec.option().strikeMicros() - markMicros)
                                > series.strikes().stepMicros());
    }

    private List<DayStep> list(
            MarketView market,
            Map<String, ProductMonths> products,
            Predicate<Series> wanted,
            FreeInstrumentIds ids,
            Instant due) {
        List<DayStep> steps = new ArrayList<>();
        for (ProductView product : venue.listings().products()) {
            ProductMonths months = products.get(product.spec.code());
            if (product.market == market && months != null) {
                series(product, months).stream().filter(wanted).forEach(series -> append(steps, series, ids, due));
            }
        }
        int fitting = steps.isEmpty() ? 0 : Math.clamp(ids.count() - reservedIds(), 0, steps.size());
        return fitting > 0 || steps.isEmpty() ? steps.subList(0, fitting) : List.of(blocked(market, steps.size(), due));
    }

    private int reservedIds() {
        boolean freesIds = venue.venue().protocolVersion() >= ProtocolVersion.OPEN_VENUE.number();
        return Math.ceilDiv(venue.venue().limits().maxInstruments(), freesIds ? 10 : 2);
    }

    /** A step whose gate never opens: the runner reports it and goes on with the day. */
    private static DayStep blocked(MarketView market, int options, Instant due) {
        String why = options + " options do not fit the venue's instrument capacity; raise it";
        DayStep.Gate gate = (_, _) -> CompletableFuture.failedFuture(new IllegalStateException(why));
        DayStep.Command never = _ -> CompletableFuture.failedFuture(new IllegalStateException(why));
        return DayStep.listing(market, "options", due, new DayStep.Gated(gate, never));
    }

    /** The options on a month that end on one day. @param style null for those that pay the month's average in cash */
    private record Series(InstrumentView month, OptionStrikes strikes, ExerciseStyle style, int lastTradingDay) {
        boolean has(InstrumentView option) {
            return option.spec.lastTradingDay() == lastTradingDay
                    && (option.exerciseStyle() == null) == (style == null);
        }
    }

    private List<Series> series(ProductView product, ProductMonths wanted) {
        OptionStrikes averages = wanted.options();
        FutureOptions early = wanted.futureOptions();
        int earlyMonths = venue.venue().protocolVersion() < ProtocolVersion.MEMBERS_AND_DELIVERY.number()
                ? 0
                : early.strikes().months();
        List<InstrumentView> months =
                averages.months() + earlyMonths == 0 ? List.of() : SpreadSteps.tradedMonths(venue, product);
        List<Series> series = new ArrayList<>();
        for (int i = 0; i < months.size(); i++) {
            InstrumentView month = months.get(i);
            if (i < averages.months()) {
                series.add(new Series(month, averages, null, month.spec.lastTradingDay()));
            }
            if (i > 0 && i <= earlyMonths) {
                series.add(new Series(
                        month,
                        early.strikes(),
                        early.style(),
                        months.get(i - 1).spec.lastTradingDay()));
            }
        }
        return series;
    }

    private List<InstrumentView> listed(Series series) {
        return venue.listings().optionsOn(series.month().spec.instrumentId()).stream()
                .filter(series::has)
                .toList();
    }

    private void append(List<DayStep> steps, Series series, FreeInstrumentIds ids, Instant due) {
        InstrumentView month = series.month();
        Collection<InstrumentView> listed = listed(series);
        int room = series.strikes().mostOptions() - listed.size();
        for (long strikeMicros : series.strikes().around(month.markMicros())) {
            for (OptionType type : OptionType.values()) {
                OptionTerms terms = new OptionTerms(month.spec.instrumentId(), type, strikeMicros);
                boolean isListed =
                        listed.stream().anyMatch(option -> option.spec.option().equals(terms));

                if (!isListed && room > 0) {
                    int instrumentId = ids.get(steps.size());
                    steps.add(
                            series.style() == null
                                    ? step(month, option(instrumentId, month, terms), due)
                                    : exercised(series, instrumentId, terms, due));
                    room--;
                }
            }
        }
    }

    private static DayStep exercised(Series series, int instrumentId, OptionTerms terms, Instant due) {
        InstrumentView month = series.month();
        String family = InstrumentNames.futureOptions(
                month.product.spec.code(),
                YearMonth.from(LocalDate.ofEpochDay(month.spec.firstFixingDay())),
                LocalDate.ofEpochDay(series.lastTradingDay()));
        String symbol = InstrumentNames.option(family, terms.strikeMicros(), terms.type());
        long priceMicros = terms.type().intrinsic(month.markMicros(), terms.strikeMicros());
        return step(
                month,
                symbol,
                due,
                client -> client.listFutureOption(
                        instrumentId,
                        month.spec.instrumentId(),
                        terms.type(),
                        terms.strikeMicros(),
                        series.style(),
                        series.lastTradingDay(),
                        priceMicros,
                        symbol));
    }

    private static InstrumentSpec option(int instrumentId, InstrumentView month, OptionTerms terms) {
        InstrumentSpec on = month.spec;
        return new InstrumentSpec(
                instrumentId,
                InstrumentNames.option(on.symbol(), terms.strikeMicros(), terms.type()),
                on.productId(),
                on.firstFixingDay(),
                on.lastFixingDay(),
                on.lastTradingDay(),
                on.unitsPerLot(),
                terms.type().intrinsic(month.markMicros(), terms.strikeMicros()),
                terms);
    }

    private static DayStep step(InstrumentView month, InstrumentSpec option, Instant due) {
        return step(month, option.symbol(), due, client -> client.listInstrument(option));
    }

    private static DayStep step(InstrumentView month, String symbol, Instant due, DayStep.Command command) {
        return DayStep.listing(month.product.market, symbol, due, command);
    }
}
