package org.calx.protocols.venue;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.calx.broker.client.Series;
import org.calx.broker.internal.VenueNews;
import org.calx.connect.internal.rpc.Contract;
import org.calx.connect.internal.rpc.RpcAdapter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Follows a Calx venue's listings, business days and ledger. It runs on the polling thread, one pass at a time. */
final class CalxFollower {
    private static final long PASS_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LIST_AGAIN_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int PAGE = 1_000;

    /** @param products empty for all */
    record Settings(String currency, List<String> products) {}

    /** What the port does with the instruments. */
    interface Port {
        void onListed(String symbol);

        /** It stays among the port's instruments, so that its last orders can be reconciled. */
        void onExpired(String symbol);
    }

    final CalxLedger ledger;
    private final RpcAdapter venue;
    private final RpcRows rows;
    private final Settings settings;
    private final Port port;
    private final CalxClients clients;
    private CompletableFuture<?> pass = CompletableFuture.completedFuture(null);
    private final Map<String, Series> reported = new HashMap<>();
    private final Set<String> expired = new HashSet<>();
    /** Null until the broker has said where it is. */
    private VenueNews.Position position;

    private JsonNode listedCalendar;
    private long passNs;
    private long listedNs;

    /** What one pass has found. */
    private static final class Findings {
        private final List<Contract> live = new ArrayList<>();
        private final List<VenueNews.Settlement> settlements = new ArrayList<>();
        private final List<Runnable> clientLogs = new ArrayList<>();
        private JsonNode calendar;
        private long openDay;
        private boolean hasListings;
    }

    CalxFollower(RpcAdapter venue, RpcRows rows, OrderNames names, Settings settings, Port port, CalxClients clients) {
        this.clients = clients;
        this.venue = venue;
        this.rows = rows;
        this.settings = settings;
        this.port = port;
        ledger = new CalxLedger(venue, names, settings.currency());
    }

    /** @param from null after a lost connection */
    void resume(VenueNews.Position from) {
        position = from;
        reported.clear();
        expired.clear();
        listedCalendar = null;
    }

    /** Starts a pass if one is due. Prices are read before the ledger, so an exercise is known before its option's expiry. */
    void poll(long nowNs, Consumer<VenueNews> listener, Consumer<Throwable> failure) {
        if (position == null || !pass.isDone() || nowNs - passNs < PASS_NS) {
            return;
        }
        passNs = nowNs;
        VenueNews.Position from = position;
        Findings found = new Findings();
        pass = venue.call("public/calx.get_venue", Map.of())
                .thenCompose(state -> {
                    found.calendar = ((ObjectNode) state).retain("business_dates", "phases", "settlements");
                    found.openDay = Math.max(from.day(), openDay(found.calendar));
                    found.hasListings = !found.calendar.equals(listedCalendar) || nowNs - listedNs >= LIST_AGAIN_NS;
                    return found.hasListings ? readListings(found) : CompletableFuture.completedFuture(null);
                })
                .thenCompose(_ -> from.day() == 0 || found.openDay == from.day()
                        ? CompletableFuture.completedFuture(null)
                        : readSettlements(null, from.day(), found))
                .thenCompose(_ -> clients.readLedgers(!found.settlements.isEmpty(), nowNs))
                .thenAccept(found.clientLogs::addAll)
                .thenCompose(_ -> ledger.read(from))
                .thenAccept(log -> {
                    if (position == from) {
                        report(found, log, listener);
                    }
                })
                .whenComplete((_, error) -> {
                    if (error != null) {
                        failure.accept(error);
                    }
                });
    }

    /** The first date that a market with instruments has not settled. Markets may be on different dates. */
    private long openDay(JsonNode calendar) {
        long firstOpen = Long.MAX_VALUE;
        long afterSettled = 0;
        long latest = 0;
        for (String market : calendar.path("business_dates").propertyNames()) {
            long day = day(calendar.path("business_dates").path(market));
            JsonNode counts = calendar.path("settlements").path(market);
            int all = counts.path("all").asInt(0);
            latest = Math.max(latest, day);
            if (all > 0 && counts.path("done").asInt(0) == all && !awaitsExpiry(day)) {
                afterSettled = Math.max(afterSettled, day + 1);
            } else if (all > 0) {
                firstOpen = Math.min(firstOpen, day);
            }
        }
        return firstOpen != Long.MAX_VALUE ? firstOpen : afterSettled > 0 ? afterSettled : latest;
    }

    /** Expiries follow the last settlement of their day. */
    private boolean awaitsExpiry(long day) {
        return rows.symbols().stream()
                .filter(symbol -> !expired.contains(symbol))
                .flatMap(symbol -> RpcRows.series(rows.instrument(symbol)).stream())
                .anyMatch(series -> series.lastTradingDay() == day);
    }

    private static long day(JsonNode date) {
        return date.isString() ? LocalDate.parse(date.asString()).toEpochDay() : 0;
    }

    private CompletableFuture<Void> readListings(Findings found) {
        return venue.queries().contracts(settings.currency()).thenCompose(all -> {
            found.live.addAll(all);
            Set<String> gone = new TreeSet<>(rows.symbols());
            gone.removeAll(expired);
            found.live.forEach(row -> gone.remove(row.symbol()));
            CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
            for (String symbol : gone) {
                done = done.thenCompose(_ -> venue.call(
                                "public/get_last_settlements_by_instrument",
                                Map.of("instrument_name", symbol, "type", "delivery", "count", 1)))
                        .thenAccept(page ->
                                page.path("settlements").forEach(row -> found.settlements.add(settlement(row))));
            }
            return done;
        });
    }

    /** The newest come first. */
    private CompletableFuture<Void> readSettlements(String continuation, long fromDay, Findings found) {
        Map<String, Object> params =
                new HashMap<>(Map.of("currency", settings.currency(), "type", "settlement", "count", PAGE));
        if (continuation != null) {
            params.put("continuation", continuation);
        }
        return venue.call("public/get_last_settlements_by_currency", params).thenCompose(page -> {
            List<VenueNews.Settlement> all = page.path("settlements")
                    .valueStream()
                    .map(CalxFollower::settlement)
                    .toList();
            all.stream()
                    .filter(each -> each.day() >= fromDay && each.day() < found.openDay)
                    .forEach(found.settlements::add);
            String next = page.path("continuation").asString("none");
            return "none".equals(next) || all.isEmpty() || all.getLast().day() < fromDay
                    ? CompletableFuture.completedFuture(null)
                    : readSettlements(next, fromDay, found);
        });
    }

    private static VenueNews.Settlement settlement(JsonNode row) {
        return new VenueNews.Settlement(
                RpcRows.symbol(row),
                day(row.path("business_date")),
                RpcRows.micros(row, "mark_price"),
                "delivery".equals(row.path("type").asString("")));
    }

    private void report(Findings found, List<VenueNews.Row> log, Consumer<VenueNews> listener) {
        List<Series> changed = new ArrayList<>();
        Map<String, List<VenueNews.Part>> parts = new TreeMap<>();
        Map<String, Long> baseTickMicros = new TreeMap<>();
        Set<String> wanted = new HashSet<>();
        found.live.forEach(
                row -> RpcRows.series(row).filter(this::isWanted).ifPresent(series -> wanted.add(series.name())));
        for (Contract row : found.live) {
            RpcRows.series(row)
                    .filter(this::isWanted)
                    .filter(_ -> RpcRows.legs(row).stream().allMatch(leg -> wanted.contains(leg.symbol())))
                    .filter(series -> !series.equals(reported.put(series.name(), series)))
                    .ifPresent(series -> {
                        rows.list(row);
                        changed.add(series);
                        baseTickMicros.put(series.product(), row.baseTickMicros());
                        if (!RpcRows.isMonth(row)) {
                            parts.put(
                                    series.name(),
                                    RpcRows.isSpread(row) ? RpcRows.legs(row) : CalxParts.of(row, found.live));
                        }
                        port.onListed(series.name());
                    });
        }
        if (!changed.isEmpty()) {
            listener.accept(new VenueNews.BaseTicks(baseTickMicros));
            listener.accept(new VenueNews.Composed(parts));
            listener.accept(new VenueNews.Listed(changed));
        }
        if (!log.isEmpty()) {
            listener.accept(new VenueNews.Ledger(log));
        }
        found.clientLogs.forEach(Runnable::run);
        if (listedCalendar == null || found.openDay != position.day() || !found.settlements.isEmpty()) {
            listener.accept(new VenueNews.Days(found.openDay, found.settlements));
        }
        found.settlements.stream().filter(VenueNews.Settlement::isFinal).forEach(expiry -> {
            reported.remove(expiry.symbol());
            expired.add(expiry.symbol());
            port.onExpired(expiry.symbol());
        });
        position = new VenueNews.Position(
                found.openDay,
                log.isEmpty() ? position.ledgerId() : log.getLast().id(),
                log.isEmpty() ? position.ledgerMs() : log.getLast().timestampMs());
        if (found.hasListings) {
            listedCalendar = found.calendar;
            listedNs = passNs;
        }
    }

    private boolean isWanted(Series series) {
        return series.currency().equals(settings.currency())
                && (settings.products().isEmpty() || settings.products().contains(series.product()));
    }
}
