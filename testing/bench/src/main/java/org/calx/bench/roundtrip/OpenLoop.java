package org.calx.bench.roundtrip;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.HdrHistogram.Histogram;

/** Sends at a fixed rate on one thread and takes what comes back on the same. */
public final class OpenLoop {
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final int DIGITS = 3;
    private static final long BURST_NS = 100_000;
    private static final long REST_MS = 40;

    private final Rig rig;
    private long sent;
    private long returned;

    /** A loop over a rig that has been started. */
    public OpenLoop(Rig rig) {
        this.rig = rig;
    }

    /** Sends bursts with rests between them. On saturated cores the JIT compiler would need minutes. */
    public void warmUp(int seconds) throws InterruptedException {
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (System.nanoTime() - endNs < 0) {
            saturateNs(BURST_NS);
            Thread.sleep(REST_MS);
        }
    }

    /** Sends as fast as the rig takes for some seconds, and waits for the last message. @return messages */
    public long saturate(int seconds) {
        return saturateNs(TimeUnit.SECONDS.toNanos(seconds));
    }

    private long saturateNs(long durationNs) {
        long first = sent;
        long endNs = System.nanoTime() + durationNs;
        LongConsumer count = _ -> returned++;
        for (long lateNs = -1; lateNs < 0 || returned < sent; lateNs = System.nanoTime() - endNs) {
            while (lateNs < 0 && rig.send(sent)) {
                sent++;
            }
            if (rig.poll(count) == 0) {
                Thread.yield();
            }
            if (lateNs > PATIENCE_NS) {
                throw new IllegalStateException((sent - returned) + " messages did not come back");
            }
        }
        return sent - first;
    }

    /**
     * Runs for some seconds and waits for the last message.
     *
     * @param rate messages a second
     * @return latencies in nanoseconds from the intended send times
     */
    public Histogram run(int rate, int seconds) {
        Histogram latencies = new Histogram(PATIENCE_NS, DIGITS);
        long first = sent;
        long last = first + (long) rate * seconds;
        long intervalNs = TimeUnit.SECONDS.toNanos(1) / rate;
        long startNs = System.nanoTime();
        while (returned < last) {
            while (sent < last && System.nanoTime() - (startNs + (sent - first) * intervalNs) >= 0 && rig.send(sent)) {
                sent++;
            }
            int work = rig.poll(number -> {
                long latencyNs = System.nanoTime() - (startNs + (number - first) * intervalNs);
                latencies.recordValue(Math.min(latencyNs, PATIENCE_NS));
                returned++;
            });
            if (work == 0) {
                Thread.yield();
            }
            if (System.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(seconds) + PATIENCE_NS) {
                throw new IllegalStateException((last - returned) + " messages did not come back");
            }
        }
        return latencies;
    }
}
