package org.calx.view;

import java.util.BitSet;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * The heap that all accounts' closed orders, trades and transactions share. Once it is used up, a list stops growing, unless it is short or
 * all its rows are recent: answers and channels read a command's rows from it.
 */
final class HistoryBudget {
    static final int MIN_ROWS = 100;
    static final long RECENT_NS = TimeUnit.SECONDS.toNanos(5);

    private static final int HEAP_PARTS = 6;
    private static final int BYTES_PER_ROW = 230;

    private final BitSet shortenedAccounts = new BitSet();
    private long freeRows;

    HistoryBudget(long maxRows) {
        freeRows = maxRows;
    }

    static HistoryBudget ofHeap() {
        return new HistoryBudget(Runtime.getRuntime().maxMemory() / HEAP_PARTS / BYTES_PER_ROW);
    }

    /** Takes room for the row that a list has just got. Returns false if the list must drop its oldest row instead. */
    <T> boolean take(int accountId, Deque<T> rows, int maxRows, ToLongFunction<T> timestampNs) {
        if (rows.size() > maxRows) {
            return false;
        }
        if (freeRows <= 0
                && rows.size() > MIN_ROWS
                && timestampNs.applyAsLong(rows.getLast()) - timestampNs.applyAsLong(rows.getFirst()) >= RECENT_NS) {
            shortenedAccounts.set(accountId);
            return false;
        }
        freeRows--;
        return true;
    }

    /** The size from which a list of this account may have dropped rows. */
    int capacity(int accountId, int maxRows) {
        return shortenedAccounts.get(accountId) ? MIN_ROWS : maxRows;
    }
}
