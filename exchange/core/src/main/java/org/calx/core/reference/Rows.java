package org.calx.core.reference;

import java.util.Arrays;
import java.util.function.Supplier;

/**
 * Tables whose rows are objects, all made beforehand. An order reads many columns of few rows: as fields they share a cache line and one
 * check of the index ({@code docs/design/core.md}).
 */
public final class Rows {
    private Rows() {}

    /** The rows, and after them empty ones up to the capacity. */
    public static <R> R[] grown(R[] rows, int capacity, Supplier<R> empty) {
        R[] grown = Arrays.copyOf(rows, capacity);
        for (int row = rows.length; row < capacity; row++) {
            grown[row] = empty.get();
        }
        return grown;
    }
}
