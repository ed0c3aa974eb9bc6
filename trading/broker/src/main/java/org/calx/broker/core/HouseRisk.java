package org.calx.broker.core;

import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.calx.broker.internal.Change;
import org.calx.broker.money.Amounts;
import org.calx.pricing.numeric.Normal;
import org.calx.risk.tail.TailRisk;

/**
 * The value at risk of the house's positions in one product. The whole curve makes a normal move, of which the venue's scan range is
 * the 99 % quantile, and each instrument loses what its risk array says. The venue's own settlement prices would not do as a history:
 * on a thin venue they stand still.
 */
final class HouseRisk {
    private static final double SCAN_CONFIDENCE = 0.99;
    private static final int SCENARIOS = 1_000;

    /** Equally likely moves, in scan ranges. */
    private static final double[] MOVES = IntStream.range(0, SCENARIOS)
            .mapToDouble(rank -> Normal.inverse((rank + 0.5) / SCENARIOS) / Normal.inverse(SCAN_CONFIDENCE))
            .toArray();

    /** From a whole scan range down to a whole one up, in thirds: the first of each move's two scenarios, which differ in volatility. */
    private static final int[] GRID = {12, 8, 4, 0, 2, 6, 10};

    private static final int THIRDS = 3;

    private final State state;
    private final Map<Market, Long> heldLots = new LinkedHashMap<>();

    private HouseRisk(State state) {
        this.state = state;
    }

    /** What the house holds only until an expiry reaches the clients has no risk any more. */
    static Map<String, HouseRisk> byProduct(State state) {
        Map<String, HouseRisk> products = new TreeMap<>();
        state.house().account.positions().forEach((name, position) -> {
            Market market = state.market(name);
            if (market.expiry() == null) {
                products.computeIfAbsent(product(market), _ -> new HouseRisk(state))
                        .heldLots
                        .put(market, position.lots());
            }
        });
        return products;
    }

    /** An instrument with a fixed margin offsets no other. */
    static String product(Market market) {
        return Margins.isScanned(market) ? market.series.product() : " " + market.name();
    }

    /** Products do not offset each other. */
    static long totalMicros(Collection<HouseRisk> products) {
        return products.stream().mapToLong(HouseRisk::varMicros).sum();
    }

    /** The same after a trade, whose lots are negative for a sale. */
    HouseRisk after(Market market, long lots) {
        HouseRisk next = new HouseRisk(state);
        next.heldLots.putAll(heldLots);
        next.heldLots.merge(market, lots, Long::sum);
        return next;
    }

    /** In the broker's currency. Opposite months add the venue's calendar charge, because they do not move quite alike. */
    long varMicros() {
        double[] gridLosses = new double[GRID.length];
        long longLots = 0;
        long shortLots = 0;
        long calendarMicros = 0;
        for (Map.Entry<Market, Long> held : heldLots.entrySet()) {
            Market market = held.getKey();
            for (int at = 0; at < GRID.length; at++) {
                gridLosses[at] += held.getValue() * lotLoss(market, at);
            }
            if (Margins.isScanned(market) && !market.isOption()) {
                longLots += Math.max(0, held.getValue());
                shortLots += Math.max(0, -held.getValue());
                calendarMicros = Math.max(calendarMicros, market.risk.calendarMicros());
            }
        }
        long confidencePpm = Objects.requireNonNullElse(state.laterPolicy, Change.Policy.DEFAULT)
                .varConfidencePpm();
        double[] losses =
                Arrays.stream(MOVES).map(move -> interpolate(gridLosses, move)).toArray();
        double loss =
                TailRisk.of(losses, (double) confidencePpm / Amounts.MILLION).valueAtRisk();
        return state.toBase(
                heldLots.keySet().iterator().next().instrument().currency(),
                Math.max(0, Math.round(loss)) + Math.min(longLots, shortLots) * calendarMicros);
    }

    private static double lotLoss(Market market, int at) {
        if (!Margins.isScanned(market)) {
            return (double) market.instrument().marginMicros() * (THIRDS - at) / THIRDS;
        }
        List<Long> losses = market.risk.lossMicros();
        return (losses.get(GRID[at]) + losses.get(GRID[at] + 1)) / 2.0;
    }

    /** Beyond the scan range, the last third's slope goes on. */
    private static double interpolate(double[] gridLosses, double move) {
        double place = (move + 1) * THIRDS;
        int below = Math.clamp((long) Math.floor(place), 0, gridLosses.length - 2);
        return gridLosses[below] + (place - below) * (gridLosses[below + 1] - gridLosses[below]);
    }
}
