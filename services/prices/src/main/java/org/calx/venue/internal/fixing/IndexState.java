package org.calx.venue.internal.fixing;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.calx.index.internal.evidence.FixingEvidence;
import org.calx.index.internal.evidence.RentalPool;
import org.calx.index.internal.power.DayEvidence;
import org.calx.index.venue.DueFixings;
import org.calx.index.venue.IndexValue;
import org.calx.index.venue.IndexValues;
import org.calx.model.ClearingOrder.PublishIndexState;
import org.calx.model.Fixing;
import org.calx.model.ProductParameters;
import org.calx.model.ProtocolVersion;
import org.calx.model.RiskRules;
import org.calx.table.internal.Underlying;
import org.calx.view.Listings;
import org.calx.view.ProductView;
import org.calx.view.PublishedFixing;

/**
 * What the index's last run says beside its prints: the indicative values, the position limits, and the fixings to hold. Immutable.
 *
 * @param today by the index's clock; later prices, which a rehearsal has, stay unknown
 * @param values those of the last days, including days without a fixing
 * @param evidence by benchmark, oldest first and up to today; without other administrators' benchmarks
 * @param outside the benchmarks that other administrators fix
 */
public record IndexState(
        LocalDate today,
        DueFixings values,
        Map<String, List<FixingEvidence>> evidence,
        DueFixings.Terms terms,
        Set<String> outside) {
    private static final int MAX_AGE_DAYS = 7;
    private static final double MONTH_DAYS = 365.0 / 12;
    private static final int LIMIT_STEP_LOTS = 10;

    /**
     * Reads a run's folder.
     *
     * @param outside the benchmarks that other administrators fix
     */
    public static IndexState read(
            Path folder, Instant now, DueFixings.Terms terms, boolean takesGenerated, Set<String> outside)
            throws IOException {
        LocalDate today = LocalDate.ofInstant(now, terms.printZone());
        List<IndexValue> recent = IndexValues.ofFixings(folder, takesGenerated).stream()
                .filter(value ->
                        value.date().isAfter(today.minusDays(MAX_AGE_DAYS)) && !outside.contains(value.index()))
                .toList();
        return new IndexState(
                today,
                new DueFixings(recent, now, (_, _) -> true, terms),
                FixingEvidence.read(folder, today.minusDays(DueFixings.MAX_DAYS_BEHIND + MAX_AGE_DAYS)).stream()
                        .filter(row -> !row.date().isAfter(today) && !outside.contains(row.index()))
                        .collect(Collectors.groupingBy(FixingEvidence::index)),
                terms,
                outside);
    }

    /** The state of an index that has no prices of its own. */
    public static IndexState withoutPrices(Instant now, DueFixings.Terms terms, Set<String> outside) {
        return new IndexState(
                LocalDate.ofInstant(now, terms.printZone()),
                new DueFixings(List.of(), now, (_, _) -> true, terms),
                Map.of(),
                terms,
                outside);
    }

    /** The days on which each benchmark is outside the range of its inputs. */
    public Map<String, DayEvidence> doubts() {
        Map<String, DayEvidence> doubts = new HashMap<>();
        evidence.forEach((index, rows) -> rows.forEach(row -> row.doubt()
                .ifPresent(reason -> doubts.computeIfAbsent(index, _ -> new DayEvidence(terms.printZone()))
                        .addDoubt(row.date(), reason))));
        return doubts;
    }

    /** The weight of trades and firm offers in a benchmark; 0 without recent prices. */
    private double firmWeight(String benchmark) {
        return latest(benchmark)
                .map(row -> row.weights().trades() + row.weights().offers())
                .orElse(0.0);
    }

    private Optional<FixingEvidence> latest(String benchmark) {
        return Optional.ofNullable(evidence.get(benchmark)).map(List::getLast).filter(row -> row.date()
                .isAfter(today.minusDays(MAX_AGE_DAYS)));
    }

    /** The hours of a month that must be mispriced to move a value; 0 if no trades carry it, or if it is too old. */
    long monthCostHours(IndexValue value) {
        return evidence.getOrDefault(value.index(), List.of()).stream()
                .filter(row -> row.date().equals(value.date()))
                .mapToLong(IndexState::monthCostHours)
                .findFirst()
                .orElse(0);
    }

    private static long monthCostHours(FixingEvidence row) {
        return (long) (row.weights().costGpuHours() * MONTH_DAYS);
    }

    /** What the operator must do so that a product's index follows the venue's rents; empty if it does, or if too few rent. */
    public Optional<String> advice(ProductView product, Map<String, RentalPool> pools) {
        String benchmark = terms.underlyings().apply(product.spec).benchmark();
        return Optional.ofNullable(pools.get(benchmark))
                .filter(_ -> !outside.contains(benchmark))
                .flatMap(pool -> pool.advice(benchmark, latest(benchmark).isPresent(), firmWeight(benchmark)));
    }

    /**
     * The command that brings a product up to date; empty if it is.
     *
     * @param stakedHours the GPU-hours of a month in contracts, loans, swaps and insurance, which a moved fixing pays too
     */
    public Optional<PublishIndexState> due(
            ProductView product, Listings listings, FixingRules.Review rules, LongSupplier stakedHours) {
        Optional<Fixing> last = product.fixings.last().map(PublishedFixing::fixing);
        if (last.isEmpty() || !product.follows(ProtocolVersion.KEPT_PROMISES)) {
            return Optional.empty();
        }
        String benchmark = terms.underlyings().apply(product.spec).benchmark();
        List<FixingEvidence> rows = evidence.getOrDefault(benchmark, List.of());
        int weightBps = outside.contains(benchmark)
                ? PublishIndexState.UNKNOWN_WEIGHT
                : (int) Math.round(Math.min(1, firmWeight(benchmark)) * RiskRules.UNIT_BPS);
        Optional<Fixing> indicative =
                rows.isEmpty() ? Optional.empty() : indicative(product, rows.getLast(), last.get(), rules);
        // The day alone tells makers that its prices are in, and have not changed.
        int day = indicative.map(Fixing::day).orElse(0);
        long micros = indicative
                .map(Fixing::priceMicros)
                .filter(price -> price != last.get().priceMicros())
                .orElse(0L);
        long limitLots = rows.reversed().stream()
                .filter(row -> row.date().toEpochDay() <= last.get().day())
                .findFirst()
                .map(row -> limitLots(row, product, listings, rules.minPositionLots(), stakedHours))
                .filter(lots -> lots > 0)
                // A fixing that is typed in lists a product on rents before any rental supports a position.
                .orElse(Underlying.isOfRents(benchmark) && !outside.contains(benchmark) ? 1L : 0L);
        return micros == product.indicativeMicros()
                        && Math.max(day, last.get().day())
                                == Math.max(
                                        product.indexState().day(), last.get().day())
                        && limitLots == product.indexState().limitLots()
                        && weightBps == product.indexState().tradeWeightBps()
                ? Optional.empty()
                : Optional.of(new PublishIndexState(product.spec.productId(), day, micros, limitLots, weightBps));
    }

    /** Makers trade on it, so a value that would be held or that only stands in is left out. */
    private Optional<Fixing> indicative(
            ProductView product, FixingEvidence newest, Fixing last, FixingRules.Review rules) {
        return values.computed(product, Math.toIntExact(newest.date().toEpochDay()))
                .filter(value -> value.day() > last.day())
                .filter(value -> value.contributors() > 0 && newest.doubt().isEmpty())
                .filter(value -> Plausibility.ofCompute(value.priceMicros(), last.priceMicros(), rules.computeFactor())
                        .isEmpty());
    }

    /** The position that gains as much from a moved month as the mispriced hours cost; 0 for no limit. */
    private static long limitLots(
            FixingEvidence row, ProductView product, Listings listings, int minLots, LongSupplier stakedHours) {
        if (minLots == 0 || row.weights().costGpuHours() == 0) {
            return 0;
        }
        long freeHours = monthCostHours(row) - stakedHours.getAsLong();
        return listings.live().stream()
                .filter(each -> each.product == product && (each.isWholeMonth() || product.spec.isPerpetual()))
                .mapToLong(each -> each.spec.unitsPerLot())
                .filter(hours -> hours > 0)
                .map(hours -> freeHours / hours)
                .map(lots -> Math.clamp(
                        lots - lots % LIMIT_STEP_LOTS, floorLots(row, lots, minLots), ProductParameters.MAX_LOTS))
                .min()
                .orElse(0);
    }

    /** An index of rents has no minimum that would let a ring gain. A limit of 0 would mean none, so one lot stays. */
    private static long floorLots(FixingEvidence row, long breakEvenLots, int minLots) {
        return Underlying.isOfRents(row.index()) ? Math.clamp(breakEvenLots, 1, minLots) : minLots;
    }
}
