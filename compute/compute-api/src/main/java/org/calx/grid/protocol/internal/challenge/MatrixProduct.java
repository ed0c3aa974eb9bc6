package org.calx.grid.protocol.internal.challenge;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.calx.service.method.Field;

/**
 * The work of a challenge. Each device multiplies two matrices of its own, whose signed bytes follow from the seed.
 *
 * <p>A row of the answer has one sum for each block of columns: that of the entries' absolute values, modulo 2^32. Plain sums could be
 * computed without the product.
 */
public record MatrixProduct(
        @Field("The random number from which the matrices follow.")
        long seed,

        @Field("The GPUs or cores that work at once.") int devices,
        @Field("The rows of each left matrix.") int rows,
        @Field("The length of a row; a multiple of 8.") int depth,

        @Field("The columns in each of a right matrix's 256 blocks.")
        int width) {
    /** The blocks of a right matrix. */
    public static final int BLOCKS = 256;

    /** The size of a row of the answer, whose sums are little-endian. */
    public static final int ROW_BYTES = BLOCKS * Integer.BYTES;

    /** The order at which cores are graded. Floats are exact at this depth. */
    private static final int CORE_ORDER = 256;

    private static final int MAX_CORE_ROWS = 1_024;

    /** 32-bit integers are exact at this depth. */
    private static final int GPU_DEPTH = 65_536;

    /** Over half, so that one GPU cannot hold the matrices of two. */
    private static final double GPU_MEMORY_SHARE = 0.6;

    private static final int GPU_ALIGNMENT = 32;
    private static final double MULTIPLICATIONS_PER_TFLOP = 0.5e12;
    private static final int MATRIX_SHIFT = 44;

    /** Returns the work for cores of a graded speed. */
    public static MatrixProduct forCores(long seed, int cores, double tflops) {
        double entries = entriesPerBlock(tflops, CORE_ORDER);
        int rows = Math.clamp((long) Math.sqrt(entries), 1, MAX_CORE_ROWS);
        return new MatrixProduct(seed, cores, rows, CORE_ORDER, (int) Math.ceil(entries / rows));
    }

    /**
     * Returns the work for GPUs.
     *
     * @param tops the trillions of operations on bytes that each does in a second
     */
    public static MatrixProduct forGpus(long seed, int gpus, double tops, long memoryMib) {
        int width = aligned((memoryMib << 20) * GPU_MEMORY_SHARE / BLOCKS / GPU_DEPTH);
        return new MatrixProduct(seed, gpus, aligned(entriesPerBlock(tops, GPU_DEPTH) / width), GPU_DEPTH, width);
    }

    private static double entriesPerBlock(double tflops, int depth) {
        return tflops * MULTIPLICATIONS_PER_TFLOP * Challenging.WORK_S / BLOCKS / depth;
    }

    private static int aligned(double size) {
        return (int) Math.max(1, Math.round(size / GPU_ALIGNMENT)) * GPU_ALIGNMENT;
    }

    /** Returns the number of rows of all devices. */
    public long totalRows() {
        return (long) devices * rows;
    }

    /** Returns the seconds that a device needs at a speed in trillions of operations a second. */
    public double secondsAt(double tops) {
        return (double) rows * width * BLOCKS * depth / MULTIPLICATIONS_PER_TFLOP / tops;
    }

    /** Computes one sum of the answer. The row is counted through all devices. */
    int sum(long row, int block) {
        int device = (int) (row / rows);
        byte[] left = vector(2 * device, row % rows);
        int sum = 0;
        for (int column = 0; column < width; column++) {
            byte[] right = vector(2 * device + 1, (long) block * width + column);
            int entry = 0;
            for (int at = 0; at < depth; at++) {
                entry += left[at] * right[at];
            }
            sum += Math.abs(entry);
        }
        return sum;
    }

    /** Computes a core's rows on the calling thread; empty if it is stopped first. */
    public Optional<ByteBuffer> solve(int core, BooleanSupplier isStopped) {
        float[][] left = new float[rows][depth];
        for (int row = 0; row < rows; row++) {
            byte[] values = vector(2 * core, row);
            for (int at = 0; at < depth; at++) {
                left[row][at] = values[at];
            }
        }
        ByteBuffer answer = ByteBuffer.allocate(rows * ROW_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        float[][] tile = new float[depth][Math.min(CORE_ORDER, width)];
        for (int block = 0; block < BLOCKS; block++) {
            for (int first = 0; first < width; first += CORE_ORDER) {
                if (isStopped.getAsBoolean()) {
                    return Optional.empty();
                }
                float[] entries = new float[Math.min(CORE_ORDER, width - first)];
                fill(tile, core, (long) block * width + first, entries.length);
                for (int row = 0; row < rows; row++) {
                    multiplyRow(left[row], tile, entries);
                    int offset = row * ROW_BYTES + block * Integer.BYTES;
                    answer.putInt(offset, answer.getInt(offset) + absoluteSum(entries));
                }
            }
        }
        return Optional.of(answer);
    }

    private void fill(float[][] tile, int core, long firstColumn, int columns) {
        for (int column = 0; column < columns; column++) {
            byte[] values = vector(2 * core + 1, firstColumn + column);
            for (int at = 0; at < depth; at++) {
                tile[at][column] = values[at];
            }
        }
    }

    private static int absoluteSum(float[] entries) {
        int sum = 0;
        for (float entry : entries) {
            sum += Math.abs((int) entry);
        }
        return sum;
    }

    /** Multiplies a row by a matrix, in a loop that the compiler vectorises. Cores are graded with it too. */
    public static void multiplyRow(float[] left, float[][] right, float[] sums) {
        Arrays.fill(sums, 0);
        for (int k = 0; k < CORE_ORDER; k += 4) {
            float[] r0 = right[k];
            float[] r1 = right[k + 1];
            float[] r2 = right[k + 2];
            float[] r3 = right[k + 3];
            float l0 = left[k];
            float l1 = left[k + 1];
            float l2 = left[k + 2];
            float l3 = left[k + 3];
            for (int column = 0; column < sums.length; column++) {
                sums[column] += l0 * r0[column] + l1 * r1[column] + l2 * r2[column] + l3 * r3[column];
            }
        }
    }

    /** Generates a row of a left (even) matrix, or a column of a right (odd) one, with SplitMix64. */
    private byte[] vector(int matrix, long index) {
        ByteBuffer bytes = ByteBuffer.allocate(depth).order(ByteOrder.LITTLE_ENDIAN);
        long counter = ((long) matrix << MATRIX_SHIFT) + index * depth / Long.BYTES;
        while (bytes.hasRemaining()) {
            long word = seed + counter++ * 0x9E3779B97F4A7C15L;
            word = (word ^ word >>> 30) * 0xBF58476D1CE4E5B9L;
            word = (word ^ word >>> 27) * 0x94D049BB133111EBL;
            bytes.putLong(word ^ word >>> 31);
        }
        return bytes.array();
    }
}
