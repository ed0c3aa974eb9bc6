package org.calx.protocols.venue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.ChildReport;
import org.calx.broker.venue.VenueFill;
import org.calx.broker.venue.VenueState;
import org.calx.connect.internal.rpc.OwnOrder;
import org.calx.connect.internal.rpc.Rates;
import org.calx.connect.internal.rpc.RpcQueries;
import org.calx.connect.internal.rpc.Trade;
import tools.jackson.databind.JsonNode;

/** One reconciliation with a Calx or Deribit venue. All of it runs on the polling thread. */
final class RpcReconciliation {
    /** Orders that are looked up at the same time, to stay inside the venue's rate limit. */
    private static final int LANES = 4;

    private static final long CLOCK_SKEW_MS = 60_000;
    /** Deribit moves trades to its history after a day. */
    private static final long RECENT_MS = TimeUnit.HOURS.toMillis(23);

    /** Ends a reconciliation that has overtaken an order. That is no fault: the next one finds the order. */
    static final class OrderInFlightException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final RpcQueries venue;
    private final Rates rates;
    private final RpcRows rows;
    private final OrderNames names;
    private final boolean isCalx;
    private final long nowNs;
    private final long connectedNs;
    private final Map<Long, OwnOrder> open = new TreeMap<>();
    private final Map<Long, ChildReport> reports = new TreeMap<>();
    private final List<VenueFill> fills = new ArrayList<>();
    private String marginCall;

    /** @param connectedNs when this connection was opened, so that any earlier one has ended */
    RpcReconciliation(
            RpcQueries venue,
            Rates rates,
            RpcRows rows,
            OrderNames names,
            boolean isCalx,
            long nowNs,
            long connectedNs) {
        this.venue = venue;
        this.rates = rates;
        this.rows = rows;
        this.names = names;
        this.isCalx = isCalx;
        this.nowNs = nowNs;
        this.connectedNs = connectedNs;
    }

    /**
     * Fails if the venue cannot account for every order.
     *
     * @param currency of the account; empty for that of the instruments
     * @param isChild as {@link RpcTrading#isChild}
     */
    CompletableFuture<VenueState> run(List<ChildOrder> orders, String currency, Predicate<OwnOrder> isChild) {
        return venue.openOrders()
                .thenCompose(all -> {
                    all.stream()
                            .sorted(Comparator.comparingLong(order ->
                                    order.row().path("creation_timestamp").asLong(0)))
                            .filter(isChild)
                            .forEach(order -> open.put(rows.childId(order), order));
                    Set<Long> asked = orders.stream().map(ChildOrder::id).collect(Collectors.toSet());
                    Iterator<Supplier<CompletableFuture<Void>>> work = Stream.<Supplier<CompletableFuture<Void>>>concat(
                                    orders.stream().map(order -> () -> resolve(order)),
                                    open.keySet().stream()
                                            .filter(id -> !asked.contains(id))
                                            .map(id -> () -> addFound(open.get(id))))
                            .iterator();
                    return CompletableFuture.allOf(
                            Stream.generate(() -> drain(work)).limit(LANES).toArray(CompletableFuture[]::new));
                })
                .thenCompose(_ -> account(currency))
                .thenApply(account -> new VenueState(List.copyOf(reports.values()), fills, account));
    }

    private static CompletableFuture<Void> drain(Iterator<Supplier<CompletableFuture<Void>>> work) {
        while (work.hasNext()) {
            CompletableFuture<Void> step = work.next().get();
            if (!step.isDone() || step.isCompletedExceptionally()) {
                return step.thenCompose(_ -> drain(work));
            }
        }
        return CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> resolve(ChildOrder order) {
        if (!rows.symbols().contains(order.symbol())) {
            return CompletableFuture.failedFuture(new IllegalStateException(order.symbol() + " is not listed"));
        }
        if (open.containsKey(order.id())) {
            return addFound(open.get(order.id()));
        }
        String name = names.of(order.id());
        return (isCalx
                        ? venue.resolve(name)
                        : venue.orderByLabel(rows.instrument(order.symbol()).currency(), name))
                .thenCompose(found -> found.map(this::addFound).orElseGet(() -> addMissing(order)));
    }

    private CompletableFuture<Void> addFound(OwnOrder order) {
        ChildReport report = rows.report(order);
        reports.put(report.childId(), report);
        if (report.filledLots() == 0) {
            return CompletableFuture.completedFuture(null);
        }
        Map<String, VenueFill> found = new LinkedHashMap<>();
        Function<Boolean, CompletableFuture<Void>> ask = isHistory -> venue.tradesOfOrder(order.id(), isHistory)
                .thenAccept(trades -> trades.forEach(trade -> collect(trade, report.childId(), found)));
        return ask.apply(false)
                .thenCompose(_ -> isCalx || lots(found) >= report.filledLots()
                        ? CompletableFuture.completedFuture(null)
                        : ask.apply(true))
                // A busted trade leaves the list but not the order's total. The broker keeps unexplained lots
                // committed.
                .thenRun(() -> fills.addAll(found.values()));
    }

    /** A venue forgets closed orders sooner than trades, so an order that it does not know may still have traded. */
    private CompletableFuture<Void> addMissing(ChildOrder order) {
        if (nowNs - Math.max(order.sentNs(), connectedNs) < OrderNames.IN_FLIGHT_NS) {
            return CompletableFuture.failedFuture(new OrderInFlightException());
        }
        long fromMs = TimeUnit.NANOSECONDS.toMillis(order.sentNs()) - CLOCK_SKEW_MS;
        boolean isOld = !isCalx && TimeUnit.NANOSECONDS.toMillis(nowNs) - fromMs > RECENT_MS;
        Map<String, VenueFill> found = new LinkedHashMap<>();
        List<VenueNews.Part> legs = RpcRows.legs(rows.instrument(order.symbol()));
        boolean hasLegs =
                !legs.isEmpty() && legs.stream().allMatch(leg -> rows.symbols().contains(leg.symbol()));
        List<VenueNews.Part> parts = hasLegs ? legs : List.of(new VenueNews.Part(order.symbol(), 1));
        CompletableFuture<Void> read = CompletableFuture.completedFuture(null);
        for (VenueNews.Part part : parts) {
            read = read.thenCompose(_ -> page(order, part.symbol(), fromMs, false, found))
                    .thenCompose(_ -> isOld
                            ? page(order, part.symbol(), fromMs, true, found)
                            : CompletableFuture.completedFuture(null));
        }
        return read.thenRun(() -> {
            long lots = lots(found)
                    / parts.stream().mapToLong(part -> Math.abs(part.lots())).sum();
            if (!found.isEmpty()) {
                reports.put(order.id(), new ChildReport(order.id(), ChildReport.Status.DONE, lots, ""));
                fills.addAll(found.values());
            }
        });
    }

    private CompletableFuture<Void> page(
            ChildOrder order, String symbol, long fromMs, boolean isHistory, Map<String, VenueFill> found) {
        return venue.tradesInInstrument(symbol, isHistory, fromMs, trade -> collect(trade, order.id(), found))
                .thenAccept(isWhole -> {
                    if (!isWhole) {
                        throw new IllegalStateException("one millisecond has more trades than fit in a response");
                    }
                });
    }

    private void collect(Trade trade, long childId, Map<String, VenueFill> found) {
        if (rows.childId(trade) == childId) {
            found.put(trade.id(), rows.fill(trade));
        }
    }

    private static long lots(Map<String, VenueFill> found) {
        return found.values().stream().mapToLong(VenueFill::lots).sum();
    }

    private CompletableFuture<VenueState.Account> account(String named) {
        if (rows.symbols().isEmpty() && named.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        String currency = named.isEmpty()
                ? rows.instrument(rows.symbols().iterator().next()).currency()
                : named;
        return venue.positions(currency).thenCombine(venue.funds(currency), (positions, funds) -> {
            rates.update(funds, currency, isCalx);
            JsonNode call = funds.row().path("margin_call");
            if (call.isObject()) {
                marginCall = "of %s %s on the broker is due at %s"
                        .formatted(
                                call.path("amount").asDecimal().toPlainString(),
                                currency,
                                Instant.ofEpochMilli(call.path("due_timestamp").asLong(0)));
            }
            return rows.account(positions, funds);
        });
    }

    /** The amount and deadline of the venue's open call on the broker's account, once {@link #run} has succeeded. */
    Optional<String> marginCall() {
        return Optional.ofNullable(marginCall);
    }
}
