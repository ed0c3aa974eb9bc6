package org.calx.core.position;

import java.util.Arrays;
import java.util.BitSet;

/**
 * Finds the row of an account in an instrument. Each account has its own hash table with linear probing, which is at most half full, so
 * memory follows the instruments that it uses and not those that the venue could list. An account's table grows fourfold and never shrinks.
 */
final class RowIndex {
    private static final int INITIAL_ENTRIES = 16;
    private static final int GROWTH = 4;
    private static final long EMPTY = 0;

    /** The table of every account without rows. It is never written. */
    private static final long[] NO_ROWS = {EMPTY};

    /** By account. An entry has the instrument id in its high half and the row in its low half. */
    private final long[][] tables;

    private final int[] counts;

    RowIndex(int maxAccounts) {
        tables = new long[maxAccounts + 1][];
        Arrays.fill(tables, NO_ROWS);
        counts = new int[maxAccounts + 1];
    }

    /** The row, or {@link Positions#NONE}, which is the low half of an empty entry. */
    int find(int accountId, int instrumentId) {
        long[] table = tables[accountId];
        return (int) table[indexOf(table, instrumentId)];
    }

    /** The index of the instrument's entry, or of the empty one where it belongs. */
    private static int indexOf(long[] table, int instrumentId) {
        int mask = table.length - 1;
        int index = hash(instrumentId) & mask;
        while (instrumentOf(table[index]) != instrumentId && table[index] != EMPTY) {
            index = index + 1 & mask;
        }
        return index;
    }

    /** An odd multiplier maps any run of ids to distinct entries, and keeps two runs from forming one long cluster. */
    private static int hash(int instrumentId) {
        return instrumentId * 0x9E3779B9;
    }

    private static int instrumentOf(long entry) {
        return (int) (entry >>> Integer.SIZE);
    }

    /** Adds a row that the account does not have yet. */
    void add(int accountId, int instrumentId, int row) {
        if (2 * ++counts[accountId] > tables[accountId].length) {
            tables[accountId] = grown(tables[accountId]);
        }
        long[] table = tables[accountId];
        table[indexOf(table, instrumentId)] = (long) instrumentId << Integer.SIZE | row;
    }

    private static long[] grown(long[] table) {
        long[] grown = new long[Math.max(INITIAL_ENTRIES, GROWTH * table.length)];
        for (long entry : table) {
            if (entry != EMPTY) {
                grown[indexOf(grown, instrumentOf(entry))] = entry;
            }
        }
        return grown;
    }

    /** Removes a row that the account has, and reinserts the entries that may have probed past it. */
    void remove(int accountId, int instrumentId) {
        long[] table = tables[accountId];
        int mask = table.length - 1;
        int index = indexOf(table, instrumentId);
        table[index] = EMPTY;
        counts[accountId]--;
        for (index = index + 1 & mask; table[index] != EMPTY; index = index + 1 & mask) {
            long entry = table[index];
            table[index] = EMPTY;
            table[indexOf(table, instrumentOf(entry))] = entry;
        }
    }

    /** Sets the bit of each instrument in which the account has a row. */
    void collect(int accountId, BitSet instrumentIds) {
        for (long entry : tables[accountId]) {
            if (entry != EMPTY) {
                instrumentIds.set(instrumentOf(entry));
            }
        }
    }
}
