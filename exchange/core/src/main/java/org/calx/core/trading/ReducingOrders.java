package org.calx.core.trading;

import java.util.Arrays;

/**
 * The orders of each account that may only reduce its positions, oldest first, at most {@value #MOST} of them: all are looked at after
 * each of its fills. Not part of a snapshot: the orders say it.
 */
final class ReducingOrders {
    static final int MOST = 64;

    private final long[][] ofAccount;
    private final int[] counts;

    ReducingOrders(int maxAccounts) {
        ofAccount = new long[maxAccounts + 1][];
        counts = new int[maxAccounts + 1];
    }

    int count(int accountId) {
        return counts[accountId];
    }

    /** The id of one of them, from 0 on. */
    long orderId(int accountId, int index) {
        return ofAccount[accountId][index];
    }

    void add(int accountId, long orderId) {
        if (ofAccount[accountId] == null) {
            ofAccount[accountId] = new long[MOST];
        }
        ofAccount[accountId][counts[accountId]++] = orderId;
    }

    void remove(int accountId, long orderId) {
        long[] orderIds = ofAccount[accountId];
        int at = Arrays.binarySearch(orderIds, 0, counts[accountId], orderId);
        System.arraycopy(orderIds, at + 1, orderIds, at, --counts[accountId] - at);
    }
}
