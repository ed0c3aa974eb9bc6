package org.calx.core.margin;

import java.util.Arrays;

/** Numbers of which each is there as often as it was added, and of which the largest is asked for. */
final class Largest {
    private long[] values = new long[8];
    private int[] counts = new int[8];
    private int size;

    /** The largest number, 0 if there is none. */
    long get() {
        return size == 0 ? 0 : values[size - 1];
    }

    void add(long value) {
        int at = Arrays.binarySearch(values, 0, size, value);
        if (at >= 0) {
            counts[at]++;
            return;
        }
        at = ~at;
        if (size == values.length) {
            values = Arrays.copyOf(values, 2 * size);
            counts = Arrays.copyOf(counts, 2 * size);
        }
        System.arraycopy(values, at, values, at + 1, size - at);
        System.arraycopy(counts, at, counts, at + 1, size - at);
        values[at] = value;
        counts[at] = 1;
        size++;
    }

    /** Takes a number out once; one that is not there is none of an account whose margin is stale. */
    void remove(long value) {
        int at = Arrays.binarySearch(values, 0, size, value);
        if (at >= 0 && --counts[at] == 0) {
            size--;
            System.arraycopy(values, at + 1, values, at, size - at);
            System.arraycopy(counts, at + 1, counts, at, size - at);
        }
    }

    void clear() {
        size = 0;
    }
}
