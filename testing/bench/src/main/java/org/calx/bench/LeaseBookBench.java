package org.calx.bench;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.agrona.IoUtil;

/** The lease book's part of {@code bench grid}: the time of an order that trades, in a book of a tenth of the size and in the full one. */
final class LeaseBookBench {
    private static final int CLUSTERS = 100;
    private static final int WINDOWS = 48;
    private static final int MID_CENTS = 150;
    private static final int PRICE_LEVELS = 45;
    private static final int ORDERS_PER_CYCLE = 200;
    private static final int MAX_WARMUP_MATCHES = 2_000;
    private static final int TIMED_SECONDS = 15;
    private static final int SYNC_BYTES = 16 << 10;
    private static final double NS_PER_MS = 1e6;
    private static final Path RAM_DISK = Path.of("/dev/shm");
    private static final long MIN_RAM_DISK_BYTES = 1L << 30;
    private static final String LOAD =
            "48 windows and 100 simulated clusters in 100 regions; bids and offers for one node cross in turn, and each is replaced;"
                    + " elapsed time of one thread from the call to the stored and published trade, with the exchange's hold and SQLite on disk, without HTTP, a gateway or the upkeep;"
                    + " settled adds the release of the bid's surplus and the store's checkpoints";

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
     * @param sync the peer: one plain write and sync on the same disk, after each match
     */
    private record Times(Histogram elapsed, Histogram settled, Histogram cpu, Histogram sync) {}

    private LeaseBookBench(GridLoad rig) {
        this.rig = rig;
    }

    /**
     * Each resting order is placed through the service. Meanwhile its store is on a RAM disk if there is one, which saves the wait for
     * each commit; it moves to the folder before anything is timed.
     *
     * @param matches timed in each book
     */
    static JsonLine run(Path folder, int orders, int matches) throws IOException {
        Conditions conditions = Conditions.now();
        Files.createDirectory(folder);
        Path setup = Files.createTempDirectory(
                Files.isWritable(RAM_DISK) && RAM_DISK.toFile().getUsableSpace() > MIN_RAM_DISK_BYTES
                        ? RAM_DISK
                        : folder,
                "calx-bench-book");
        try (GridLoad rig = new GridLoad(setup)) {
            int nodes = Math.max(20, 2 * Math.ceilDiv(orders / 2 + 4 * matches, CLUSTERS * WINDOWS));
            IntStream.range(0, CLUSTERS).forEach(cluster -> rig.cluster(cluster, nodes));
            LeaseBookBench bench = new LeaseBookBench(rig);
            Times small = bench.measure(setup, folder, orders / 10, matches);
            int smallOrders = rig.openOrders();
            rig.restartIn(setup);
            Times large = bench.measure(setup, folder, orders, matches);
            return new JsonLine()
                    .put("bench", "grid-book")
                    .put("restingOrders", rig.openOrders())
                    .put("matchP50Ms", ms(large.elapsed, 50))
                    .put("matchP99Ms", ms(large.elapsed, 99))
                    .put("smallRestingOrders", smallOrders)
                    .put("smallMatchP50Ms", ms(small.elapsed, 50))
                    .put("smallMatchP99Ms", ms(small.elapsed, 99))
                    .put("p99Ratio", ms(large.elapsed, 99) / ms(small.elapsed, 99))
                    .put("settledP99Ms", ms(large.settled, 99))
                    .put("settledCpuP99Ms", ms(large.cpu, 99))
                    .put("smallSettledCpuP99Ms", ms(small.cpu, 99))
                    .put("diskSyncP50Ms", ms(large.sync, 50))
                    .put("diskSyncP99Ms", ms(large.sync, 99))
                    .put("upkeepMsPerSecond", ms(bench.upkeep(), 50))
                    .put("conditions", conditions.json().put("load", LOAD));
        } finally {
            IoUtil.delete(setup.toFile(), true);
        }
    }

    private static double ms(Histogram timesNs, double percentile) {
        return timesNs.getValueAtPercentile(percentile) / NS_PER_MS;
    }

    private Times measure(Path setup, Path folder, int orders, int matches) throws IOException {
        fill(orders);
        matches(setup, Math.min(matches, MAX_WARMUP_MATCHES));
        rig.restartIn(folder);
        rig.onTrade(() -> tradedNs = System.nanoTime());
        // Otherwise the first collections would copy the whole book, which has just been read.
        System.gc();
        matches(folder, matches / 4);
        return matches(folder, matches);
    }

    /** The service's timed work in each second, for which an order that arrives just then waits. */
    private Histogram upkeep() {
        Histogram timesNs = new Histogram(3);
        for (int second = 0; second < TIMED_SECONDS; second++) {
            rest(true, second % WINDOWS);
            rig.work();
            long beforeNs = System.nanoTime();
            rig.passSecond();
            timesNs.recordValue(System.nanoTime() - beforeNs);
        }
        return timesNs;
    }

    private static long syncNs(Path folder) throws IOException {
        try (FileChannel channel =
                FileChannel.open(folder.resolve("sync"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            long beforeNs = System.nanoTime();
            channel.write(ByteBuffer.allocate(SYNC_BYTES), 0);
            channel.force(true);
            return System.nanoTime() - beforeNs;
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

    private Times matches(Path folder, int count) throws IOException {
        Times times = new Times(new Histogram(3), new Histogram(3), new Histogram(3), new Histogram(3));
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
            times.sync.recordValue(syncNs(folder));
            rest(!buys, window);
            rig.work();
        }
        if (rig.trades() - tradesBefore != count) {
            throw new IllegalStateException("not every timed order has traded; the book needs more orders");
        }
        return times;
    }
}
