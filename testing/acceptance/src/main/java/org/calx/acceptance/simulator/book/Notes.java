package org.calx.acceptance.simulator.book;

import java.util.Arrays;

/** Numbers in a row: what a command has made a book say. */
final class Notes {
    private long[] numbers = new long[64];
    private int count;

    void clear() {
        count = 0;
    }

    void add(long number) {
        if (count == numbers.length) {
            numbers = Arrays.copyOf(numbers, 2 * count);
        }
        numbers[count++] = number;
    }

    boolean areSame(Notes other) {
        return Arrays.equals(numbers, 0, count, other.numbers, 0, other.count);
    }

    @Override
    public String toString() {
        return Arrays.toString(Arrays.copyOf(numbers, count));
    }
}
