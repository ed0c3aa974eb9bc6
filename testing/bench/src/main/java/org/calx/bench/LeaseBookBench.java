package org.calx.bench;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** The lease book's part of {@code bench grid}: the time of an order that trades, in a book of a tenth of the size and in the full one. */
final class LeaseBookBench {
    private static final int CLUSTERS = 100;
    private static final int WINDOWS = 48;
    private static final int MID_CENTS = 150;
    private static final int PRICE_LEVELS = 45;
    private static final int ORDERS_PER_CYCLE = 200;
    private static final double NS_PER_MS = 1e6;

    private final GridLoad rig;
    private final SplittableRandom random = new SplittableRandom(1);
    private final int[] nextCluster = new int[WINDOWS];
    private int requests;
    private int offers;
    private int bids;

    private long tradedNs;

    /**
     * @param elapsed until the trade is stored and published
     * @param settled until the bid's surplus is released too
     * @param cpu the thread's own time of that, which other programs on the machine do not lengthen
     */
    private record Times(Histogram elapsed, Histogram settled, Histogram cpu) {}

    private LeaseBookBench(GridLoad rig) {
        this.rig = rig;
        rig.onTrade(() -> tradedNs = System.nanoTime());
    }

    /** @param matches timed in each book; as many go before, untimed */
    static JsonLine run(Path folder, int orders, int matches) throws IOException {
        Conditions conditions = Conditions.now();
        try (GridLoad rig = new GridLoad(Files.createDirectory(folder))) {
            int nodes = Math.max(20, 2 * Math.ceilDiv(orders / 2 + 4 * matches, CLUSTERS * WINDOWS));
            IntStream.range(0, CLUSTERS).forEach(cluster -> rig.cluster(cluster, nodes));
            LeaseBookBench bench = new LeaseBookBench(rig);
            bench.fill(orders / 10);
            bench.matches(matches);
            Times small = bench.matches(matches);
            int smallOrders = rig.openOrders();
            bench.fill(orders);
            bench.matches(matches);
            Times large = bench.matches(matches);
            return new JsonLine()
                    .put("bench", "grid-book")
                    .put("restingOrders", rig.openOrders())
                    .put("matchP50Ms", large.elapsed.getValueAtPercentile(50) / NS_PER_MS)
                    .put("matchP99Ms", large.elapsed.getValueAtPercentile(99) / NS_PER_MS)
                    .put("smallRestingOrders", smallOrders)
                    .put("smallMatchP50Ms", small.elapsed.getValueAtPercentile(50) / NS_PER_MS)
                    .put("smallMatchP99Ms", small.elapsed.getValueAtPercentile(99) / NS_PER_MS)
                    .put(
                            "p99Ratio",
                            large.elapsed.getValueAtPercentile(99) / (double) small.elapsed.getValueAtPercentile(99))
                    .put("settledP99Ms", large.settled.getValueAtPercentile(99) / NS_PER_MS)
                    .put("settledCpuP99Ms", large.cpu.getValueAtPercentile(99) / NS_PER_MS)
                    .put("smallSettledCpuP99Ms", small.cpu.getValueAtPercentile(99) / NS_PER_MS)
                    .put(
                            "conditions",
                            conditions
                                    .json()
                                    .put(
                                            "load",
                                            "48 windows and 100 simulated clusters in 100 regions; bids and offers for one node cross in turn, and each is replaced;"
                                                    + " elapsed time of one thread from the call to the stored and published trade, with the exchange's hold and SQLite, without HTTP or a gateway;"
                                                    + " settled adds the release of the bid's surplus"));
        }
    }

    private void fill(int orders) {
        for (int count = rig.openOrders(); count < orders; count++) {
            rest(count % 2 == 0, (count % 2 == 0 ? bids++ : offers++) % WINDOWS);
            if (count % ORDERS_PER_CYCLE == 0) {
                rig.work();
            }
        }
        rig.work();
    }

    private void rest(boolean buys, int window) {
        order(buys, window, MID_CENTS + (buys ? -1 : 1) * (1 + random.nextInt(PRICE_LEVELS)));
    }

    private void order(boolean buys, int window, int priceCents) {
        if (buys) {
            rig.buy("order " + requests++, random.nextInt(CLUSTERS), 1, window, priceCents);
        } else {
            rig.sell("order " + requests++, nextCluster[window]++ % CLUSTERS, 1, window, priceCents);
        }
    }

    private Times matches(int count) {
        Times times = new Times(new Histogram(3), new Histogram(3), new Histogram(3));
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long tradesBefore = rig.trades();
        for (int i = 0; i < count; i++) {
            boolean buys = i % 2 == 0;
            int window = i / 2 % WINDOWS;

            long cpuBeforeNs = threads.getCurrentThreadCpuTime();
            long beforeNs = System.nanoTime();
            order(buys, window, MID_CENTS + (buys ? PRICE_LEVELS : -PRICE_LEVELS));
            rig.work();
            times.settled.recordValue(System.nanoTime() - beforeNs);
            times.cpu.recordValue(threads.getCurrentThreadCpuTime() - cpuBeforeNs);
            times.elapsed.recordValue(Math.max(0, tradedNs - beforeNs));
            rest(!buys, window);
            rig.work();
        }
        if (rig.trades() - tradesBefore != count) {
            throw new IllegalStateException("not every timed order has traded; the book needs more orders");
        }
        return times;
    }
}
