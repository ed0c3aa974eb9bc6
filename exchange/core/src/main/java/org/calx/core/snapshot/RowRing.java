package org.calx.core.snapshot;

import java.util.Arrays;

/**
 * The newest rows of a table of {@code long}s: once it is full, each new row replaces the oldest. Rows are numbered from 0, the oldest. It
 * starts small and allocates once more, its whole capacity.
 */
public final class RowRing {
    private static final int INITIAL_ROWS = 256;

    private final int columns;
    private final int capacity;
    private long[] cells;
    private int oldest;
    private int size;

    /** An empty ring. @param capacity rows, a power of two */
    public RowRing(int columns, int capacity) {
        this.columns = columns;
        this.capacity = capacity;
        cells = new long[columns * Math.min(capacity, INITIAL_ROWS)];
    }

    /** Appends a row, of which the caller sets every column. @return its number; older rows may get other numbers */
    public int add() {
        if (size == capacity) {
            oldest = oldest + 1 & capacity - 1;
            return size - 1;
        }
        if (size * columns == cells.length) {
            cells = Arrays.copyOf(cells, capacity * columns);
        }
        return size++;
    }

    /** How many rows it holds. */
    public int size() {
        return size;
    }

    /** A cell. */
    public long get(int row, int column) {
        return cells[(oldest + row & capacity - 1) * columns + column];
    }

    /** Sets a cell. */
    public void set(int row, int column, long value) {
        cells[(oldest + row & capacity - 1) * columns + column] = value;
    }

    /** Writes the rows, oldest first. */
    public void writeTo(SnapshotWriter writer) {
        writer.writeInt(size);
        for (int row = 0; row < size; row++) {
            for (int column = 0; column < columns; column++) {
                writer.writeLong(get(row, column));
            }
        }
    }

    /** Reads them into this empty ring. */
    public void readFrom(SnapshotReader reader) {
        for (int left = reader.readInt(); left > 0; left--) {
            int row = add();
            for (int column = 0; column < columns; column++) {
                set(row, column, reader.readLong());
            }
        }
    }
}
