package org.calx.core.reference;

import java.util.Arrays;

/** Finds a key's row and expiry by its token, without allocating. It is derived from the keys, so no snapshot holds it. */
final class KeyIndex {
    static final int NONE = -1;

    private static final int FIRST_CAPACITY = 16;
    private static final int SLOTS_PER_ROW = 4;

    private long[] tokens = new long[FIRST_CAPACITY];
    private long[] expiresMs = new long[FIRST_CAPACITY];

    /** A row plus one, or 0 if free. A row that is reused keeps its old slot too, until the next rebuild. */
    private int[] slots = new int[FIRST_CAPACITY * SLOTS_PER_ROW];

    private int usedSlots;
    private int rows;

    /** Sets the token of a known row, or of the next one. */
    void put(int row, long token) {
        if (row == tokens.length) {
            tokens = Arrays.copyOf(tokens, 2 * row);
            expiresMs = Arrays.copyOf(expiresMs, 2 * row);
        }
        tokens[row] = token;
        rows = Math.max(rows, row + 1);
        if (2 * usedSlots < slots.length) {
            insert(row);
            return;
        }
        slots = new int[tokens.length * SLOTS_PER_ROW];
        usedSlots = 0;
        for (int each = 0; each < rows; each++) {
            insert(each);
        }
    }

    /** Sets when a row's key expires; 0 for never. */
    void expireAt(int row, long timeMs) {
        expiresMs[row] = timeMs;
    }

    /** The row of a key that has not expired, or {@link #NONE}. Of equal tokens the last row counts, whatever the order of slots. */
    int find(long token, long nowMs) {
        int row = NONE;
        for (int slot = firstSlot(token); slots[slot] != 0; slot = nextSlot(slot)) {
            if (tokens[slots[slot] - 1] == token) {
                row = Math.max(row, slots[slot] - 1);
            }
        }
        return row != NONE && (expiresMs[row] == 0 || nowMs < expiresMs[row]) ? row : NONE;
    }

    private void insert(int row) {
        int slot = firstSlot(tokens[row]);
        while (slots[slot] != 0) {
            slot = nextSlot(slot);
        }
        slots[slot] = row + 1;
        usedSlots++;
    }

    private int firstSlot(long token) {
        return (int) (token ^ token >>> Integer.SIZE) & (slots.length - 1);
    }

    private int nextSlot(int slot) {
        return (slot + 1) & (slots.length - 1);
    }
}
