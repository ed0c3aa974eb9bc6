package org.calx.broker.core;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.calx.broker.client.Instrument;
import org.calx.broker.evidence.Shortfall;
import org.calx.broker.money.Amounts;

/** Transaction cost analysis. A positive figure is a cost. Sums are in the broker's currency. */
public final class Costs {
    private static final long[] MARKOUT_NS = {1_000_000_000L, 10_000_000_000L, 60_000_000_000L};

    private final State state;
    private final Map<String, Totals> venues = new TreeMap<>();
    private final List<Deque<Traded>> awaitingMarkout =
            List.of(new ArrayDeque<>(), new ArrayDeque<>(), new ArrayDeque<>());

    /** One order against its benchmarks, in its instrument's currency. Fees are the client's commission. */
    public record OfOrder(
            Shortfall shortfall,
            BigDecimal shortfallBps,
            long arrivalMicros,
            BigDecimal arrivalBps,
            long vwapMicros,
            BigDecimal vwapBps,
            long twapMicros,
            BigDecimal twapBps) {}

    /** The sum of a client's orders. */
    public record OfClient(String client, long orders, Shortfall shortfall, BigDecimal shortfallBps) {}

    /**
     * A venue's fills.
     *
     * @param markoutBps how far the mark had moved against the fills after 1, 10 and 60 seconds
     */
    public record OfVenue(
            String venue,
            long fills,
            long valueMicros,
            long feesMicros,
            BigDecimal arrivalBps,
            List<BigDecimal> markoutBps) {}

    private record Traded(Child child, long timeNs, long lots, long priceMicros) {}

    private static final class Totals {
        private final long[] markoutMicros = new long[MARKOUT_NS.length];
        private final long[] markedValueMicros = new long[MARKOUT_NS.length];
        private long fills;
        private long valueMicros;
        private long feesMicros;
        private long slippageMicros;
    }

    Costs(State state) {
        this.state = state;
    }

    void onFill(Child child, long lots, long priceMicros, long feeMicros) {
        Traded traded = new Traded(child, state.nowNs, lots, priceMicros);
        Totals totals = venues.computeIfAbsent(child.listing.route.name(), _ -> new Totals());
        totals.fills++;
        totals.valueMicros += baseValue(traded, priceMicros);
        totals.feesMicros += feeMicros;
        totals.slippageMicros += baseValue(traded, loss(traded, child.parent.arrival.markMicros()));
        awaitingMarkout.forEach(queue -> queue.add(traded));
    }

    void onTime() {
        for (int horizon = 0; horizon < MARKOUT_NS.length; horizon++) {
            Deque<Traded> queue = awaitingMarkout.get(horizon);
            while (!queue.isEmpty() && state.nowNs - queue.peek().timeNs() >= MARKOUT_NS[horizon]) {
                Traded traded = queue.poll();
                Listing listing = traded.child().listing;
                long loss = loss(traded, listing.market.markMicros);
                Totals totals = venues.get(listing.route.name());
                totals.markoutMicros[horizon] += baseValue(traded, loss);
                totals.markedValueMicros[horizon] += baseValue(traded, traded.priceMicros());
                if (horizon == 0 && traded.child().rests()) {
                    listing.countMarkout(loss);
                }
            }
        }
    }

    private static long loss(Traded traded, long benchmarkMicros) {
        return traded.child().order.side().sign() * (traded.priceMicros() - benchmarkMicros);
    }

    private long baseValue(Traded traded, long priceMicros) {
        Instrument instrument = traded.child().listing.market.instrument();
        return state.toBase(instrument.currency(), Amounts.value(instrument, traded.lots(), priceMicros));
    }

    OfOrder of(Parent parent) {
        Parent.Snapshot from = parent.arrival;
        Parent.Snapshot to = parent.end == null ? Parent.Snapshot.of(parent.market, state.nowNs) : parent.end;
        long decision = parent.parameters.decisionPriceMicros();
        Shortfall shortfall = Shortfall.of(
                parent.market.instrument(),
                parent.side,
                parent.lots,
                new Shortfall.Traded(parent.filledLots, parent.valueMicros, parent.commissionMicros),
                new Shortfall.Benchmarks(
                        decision == 0 ? from.markMicros() : decision, from.markMicros(), to.markMicros()));
        long vwap = mean(to.volumeTimesPrice() - from.volumeTimesPrice(), to.volumeLots() - from.volumeLots(), from);
        long twap = mean(to.timeTimesPrice() - from.timeTimesPrice(), to.timeNs() - from.timeNs(), from);
        return new OfOrder(
                shortfall,
                shortfall.totalBps(),
                from.markMicros(),
                against(parent, from.markMicros()),
                vwap,
                against(parent, vwap),
                twap,
                against(parent, twap));
    }

    private static long mean(double sum, long weight, Parent.Snapshot otherwise) {
        return weight == 0 ? otherwise.markMicros() : Math.round(sum / weight);
    }

    private static BigDecimal against(Parent parent, long benchmarkMicros) {
        long paper = Amounts.value(parent.market.instrument(), parent.filledLots, benchmarkMicros);
        return Shortfall.basisPoints(parent.side.sign() * (parent.valueMicros - paper), paper);
    }

    /** Each client that has placed an order. */
    public List<OfClient> byClient() {
        Map<String, OfClient> clients = new TreeMap<>();
        for (Parent parent : state.parents.values()) {
            if (parent.market.isSpread) {
                continue;
            }
            String name = parent.client.name();
            OfClient before = clients.getOrDefault(name, new OfClient(name, 0, Shortfall.NONE, BigDecimal.ZERO));
            Shortfall sum = before.shortfall()
                    .plus(inBase(
                            of(parent).shortfall(), parent.market.instrument().currency()));
            clients.put(name, new OfClient(name, before.orders() + 1, sum, sum.totalBps()));
        }
        return List.copyOf(clients.values());
    }

    private Shortfall inBase(Shortfall own, String currency) {
        return new Shortfall(
                state.toBase(currency, own.delayMicros()),
                state.toBase(currency, own.tradingMicros()),
                state.toBase(currency, own.missedMicros()),
                state.toBase(currency, own.feesMicros()),
                state.toBase(currency, own.paperValueMicros()));
    }

    /** Each venue that has had a fill. */
    public List<OfVenue> byVenue() {
        List<OfVenue> rows = new ArrayList<>();
        venues.forEach((name, totals) -> rows.add(new OfVenue(
                name,
                totals.fills,
                totals.valueMicros,
                totals.feesMicros,
                Shortfall.basisPoints(totals.slippageMicros, totals.valueMicros),
                IntStream.range(0, MARKOUT_NS.length)
                        .mapToObj(i -> Shortfall.basisPoints(totals.markoutMicros[i], totals.markedValueMicros[i]))
                        .toList())));
        return rows;
    }
}
