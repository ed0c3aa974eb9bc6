package org.calx.core.margin;

import java.util.BitSet;

/** The accounts whose margin is stale: prices or rules have changed since it was computed. */
final class StaleAccounts {
    private final BitSet accounts;
    private int count;

    StaleAccounts(int maxAccounts) {
        accounts = new BitSet(maxAccounts + 1);
    }

    boolean isAny() {
        return count != 0;
    }

    boolean has(int accountId) {
        return count != 0 && accounts.get(accountId);
    }

    void add(int accountId) {
        if (!accounts.get(accountId)) {
            accounts.set(accountId);
            count++;
        }
    }

    /** Takes out an account that is in. */
    void remove(int accountId) {
        accounts.clear(accountId);
        count--;
    }

    /** The lowest id in it from this one on, or −1. */
    int next(int accountId) {
        return accounts.nextSetBit(accountId);
    }
}
