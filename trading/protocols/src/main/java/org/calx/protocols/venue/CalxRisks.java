package org.calx.protocols.venue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.calx.broker.client.Series;
import org.calx.broker.internal.VenueNews;
import org.calx.connect.internal.Micros;
import org.calx.connect.internal.rpc.RpcAdapter;
import tools.jackson.databind.JsonNode;

/** Reads a Calx venue's margin parameters by asking what single positions would need. It runs on the polling thread. */
final class CalxRisks {
    private static final long REFRESH_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(2);
    /** Leaves most of the venue's allowance of queries to reconciliations. */
    private static final int MAX_BATCH = 40;

    private static final int SCENARIOS = 16;
    /** The price moves of the scenarios, in thirds of the scan range. */
    private static final List<Integer> MOVES = List.of(0, 0, 1, 1, -1, -1, 2, 2, -2, -2, 3, 3, -3, -3, 3, -3);

    private final RpcAdapter venue;
    private final RpcRows rows;
    private final Map<String, VenueNews.Risk> known = new HashMap<>();
    private final Map<String, VenueNews.Stress> knownStresses = new HashMap<>();
    private final Map<String, Long> dueNs = new HashMap<>();
    private CompletableFuture<?> reading = CompletableFuture.completedFuture(null);

    CalxRisks(RpcAdapter venue, RpcRows rows) {
        this.venue = venue;
        this.rows = rows;
    }

    /** Makes it read and report everything again. */
    void reset() {
        known.clear();
        knownStresses.clear();
        dueNs.clear();
    }

    /** Asks for the instruments that are due, and reports those that have changed. */
    void poll(long nowNs, Consumer<VenueNews> listener) {
        if (!reading.isDone()) {
            return;
        }
        known.keySet().retainAll(rows.symbols());
        knownStresses.keySet().retainAll(rows.symbols());
        dueNs.keySet().retainAll(rows.symbols());
        List<Series> live = rows.symbols().stream()
                .filter(symbol -> !rows.isExpired(symbol))
                .map(rows::instrument)
                .filter(row -> !RpcRows.isSpread(row))
                .flatMap(row -> RpcRows.series(row).stream())
                .toList();
        Map<String, VenueNews.Risk> changed = new TreeMap<>();
        Map<String, VenueNews.Stress> stresses = new TreeMap<>();
        Map<String, CompletableFuture<Long>> calendars = new HashMap<>();
        List<CompletableFuture<?>> answers = new ArrayList<>();
        live.stream()
                .filter(series -> dueNs.getOrDefault(series.name(), 0L) <= nowNs)
                .sorted(Comparator.comparingLong(series -> dueNs.getOrDefault(series.name(), 0L)))
                .limit(MAX_BATCH)
                .forEach(series -> {
                    dueNs.put(series.name(), nowNs + RETRY_NS);
                    answers.add(ask(Map.of(series.name(), -1))
                            .thenCombine(
                                    calendars.computeIfAbsent(
                                            series.product(), product -> calendarMicros(product, live)),
                                    (margin, calendar) -> {
                                        noteStress(series.name(), margin, stresses);
                                        return risk(series, margin, calendar);
                                    })
                            .thenAccept(risk -> {
                                dueNs.put(series.name(), nowNs + REFRESH_NS);
                                if (!risk.equals(known.put(series.name(), risk))) {
                                    changed.put(series.name(), risk);
                                }
                            }));
                });
        reading = CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .whenComplete((_, _) -> {
                    // An instrument can be traded once it has its risk, so its stress comes first.
                    if (!stresses.isEmpty()) {
                        listener.accept(new VenueNews.Stresses(stresses));
                    }
                    if (!changed.isEmpty()) {
                        listener.accept(new VenueNews.Risks(changed));
                    }
                });
    }

    private void noteStress(String symbol, JsonNode margin, Map<String, VenueNews.Stress> changed) {
        JsonNode row = margin.path("instruments").path(0).path("stress");
        VenueNews.Stress stress = row.isObject()
                ? new VenueNews.Stress(
                        row.path("future").asString(),
                        RpcRows.micros(row, "fall"),
                        RpcRows.micros(row, "rise"),
                        row.path("can_be_negative").asBoolean(false))
                : VenueNews.Stress.NONE;
        if (!stress.equals(knownStresses.put(symbol, stress))) {
            changed.put(symbol, stress);
        }
    }

    /** The margin of the product of these positions. */
    private CompletableFuture<JsonNode> ask(Map<String, Integer> positions) {
        return venue.call("private/calx.what_if", Map.of("simulated_positions", positions, "add_positions", false))
                .thenApply(answer -> answer.path("products")
                        .valueStream()
                        .filter(product -> !product.path("instruments").isEmpty())
                        .findFirst()
                        .orElseThrow());
    }

    private CompletableFuture<Long> calendarMicros(String product, List<Series> live) {
        List<String> months = live.stream()
                .filter(series -> !series.isOption() && series.product().equals(product))
                .filter(series -> RpcRows.isMonth(rows.instrument(series.name())))
                .sorted(Comparator.comparingLong(Series::lastTradingDay))
                .map(Series::name)
                .limit(2)
                .toList();
        return months.size() < 2
                ? CompletableFuture.completedFuture(0L)
                : ask(Map.of(months.getFirst(), 1, months.getLast(), -1))
                        .thenApply(margin -> RpcRows.micros(margin, "calendar_charge"));
    }

    /** @param margin of one short lot, whose losses include the value of an option */
    private static VenueNews.Risk risk(Series series, JsonNode margin, long calendarMicros) {
        JsonNode losses = margin.path("scenario_losses");
        if (losses.size() != SCENARIOS + 1) {
            if (series.isOption()) {
                throw new IllegalStateException(series.name() + " is not margined in " + SCENARIOS + " scenarios");
            }
            // Another policy: its figure for one lot serves as the scan range.
            long range = RpcRows.micros(margin, "requirement");
            return new VenueNews.Risk(
                    MOVES.stream().map(thirds -> -thirds * range / 3).toList(), range, 0);
        }
        long value = series.isOption()
                ? RpcRows.micros(margin.path("instruments").path(0), "valuation_price") * series.unitsPerLot()
                : 0;
        return new VenueNews.Risk(
                losses.valueStream()
                        .limit(SCENARIOS)
                        .map(loss -> value - Micros.of(loss.asDecimal()))
                        .toList(),
                calendarMicros,
                RpcRows.micros(margin, "short_option_minimum"));
    }
}
