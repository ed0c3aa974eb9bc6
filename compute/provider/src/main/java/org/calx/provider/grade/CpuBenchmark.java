package org.calx.provider.grade;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.concurrent.Phaser;
import java.util.stream.IntStream;
import org.calx.grid.protocol.internal.challenge.MatrixProduct;

/** Measures cores in plain Java. Each figure is the best repetition, so a busy moment does not lower it; each result is checked. */
public final class CpuBenchmark {
    private static final int ORDER = 256;
    /** 64 MiB, beyond a core's share of the caches. */
    private static final int COPIED_FLOATS = 16 << 20;

    private static final int REDUCED_FLOATS = 1 << 20;
    private static final int MAX_RANKS = 16;

    private CpuBenchmark() {}

    /** @param each how long each of the three measurements runs */
    public static Measurement measure(int cores, Duration each) {
        Double allReduce = cores < 2 ? null : allReduceGbps(Math.min(cores, MAX_RANKS), each);
        return new Measurement(
                matmulTflops(each), copyGbps(each), allReduce, Instant.now().getEpochSecond());
    }

    private static double matmulTflops(Duration duration) {
        float[][] left = new float[ORDER][ORDER];
        float[][] right = new float[ORDER][ORDER];
        float[][] product = new float[ORDER][ORDER];
        for (int row = 0; row < ORDER; row++) {
            Arrays.fill(left[row], row);
            Arrays.fill(right[row], 2);
        }
        long bestNs = bestNs(duration, () -> {
            for (int row = 0; row < ORDER; row++) {
                MatrixProduct.multiplyRow(left[row], right, product[row]);
            }
        });
        verify(product[3][7] == 3 * 2 * ORDER, "matrix product");
        return 2.0 * ORDER * ORDER * ORDER / bestNs / 1000;
    }

    private static double copyGbps(Duration duration) {
        float[] from = new float[COPIED_FLOATS];
        float[] to = new float[COPIED_FLOATS];
        Arrays.fill(from, 1);
        long bestNs = bestNs(duration, () -> System.arraycopy(from, 0, to, 0, from.length));
        verify(to[to.length - 1] == 1, "copy");
        return 2.0 * Float.BYTES * COPIED_FLOATS / bestNs;
    }

    /** Reduce-scatter and all-gather among threads, as bus bandwidth in the sense of nccl-tests. */
    private static double allReduceGbps(int ranks, Duration duration) {
        float[][] inputs = new float[ranks][REDUCED_FLOATS];
        float[][] outputs = new float[ranks][REDUCED_FLOATS];
        IntStream.range(0, ranks).forEach(rank -> Arrays.fill(inputs[rank], rank + 1));
        Phaser phaser = new Phaser(ranks + 1);
        IntStream.range(0, ranks).forEach(rank -> Thread.ofPlatform().daemon().start(() -> {
            while (phaser.arriveAndAwaitAdvance() >= 0) {
                reduceSlice(rank, inputs, outputs);
                phaser.arriveAndAwaitAdvance();
            }
        }));
        long bestNs = bestNs(duration, () -> {
            phaser.arriveAndAwaitAdvance();
            phaser.arriveAndAwaitAdvance();
        });
        verify(outputs[0][REDUCED_FLOATS - 1] == ranks * (ranks + 1) / 2, "all-reduce");
        phaser.forceTermination();
        return (double) Float.BYTES * REDUCED_FLOATS / bestNs * 2 * (ranks - 1) / ranks;
    }

    private static void reduceSlice(int rank, float[][] inputs, float[][] outputs) {
        int from = REDUCED_FLOATS * rank / inputs.length;
        int to = REDUCED_FLOATS * (rank + 1) / inputs.length;
        float[] sums = new float[to - from];
        for (float[] input : inputs) {
            for (int at = 0; at < sums.length; at++) {
                sums[at] += input[from + at];
            }
        }
        for (float[] output : outputs) {
            System.arraycopy(sums, 0, output, from, sums.length);
        }
    }

    private static long bestNs(Duration duration, Runnable work) {
        long endNs = System.nanoTime() + duration.toNanos();
        long bestNs = Long.MAX_VALUE;
        do {
            long startNs = System.nanoTime();
            work.run();
            bestNs = Math.min(bestNs, System.nanoTime() - startNs);
        } while (System.nanoTime() - endNs < 0);
        return Math.max(1, bestNs);
    }

    private static void verify(boolean correct, String what) {
        if (!correct) {
            throw new IllegalStateException("this machine computed a wrong " + what);
        }
    }
}
