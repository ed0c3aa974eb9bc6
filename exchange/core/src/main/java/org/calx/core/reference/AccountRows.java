package org.calx.core.reference;

import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Rows that few accounts have, each under a number of its own: in the order of accounts, then of numbers. */
public final class AccountRows<R> {
    private final NavigableMap<Long, R> rows = new TreeMap<>();

    private static long key(int accountId, int number) {
        return (long) accountId << Integer.SIZE | number;
    }

    /** The row, or null. @param number not below 0 */
    public R get(int accountId, int number) {
        return rows.get(key(accountId, number));
    }

    /** Sets it; null takes it away. */
    public void put(int accountId, int number, R row) {
        rows.compute(key(accountId, number), (key, old) -> row);
    }

    /** All rows; what is removed from them is removed here. */
    public Collection<R> all() {
        return rows.values();
    }

    /** An account's rows. */
    public Collection<R> of(int accountId) {
        return rows.isEmpty()
                ? List.of()
                : rows.subMap(key(accountId, 0), key(accountId + 1, 0)).values();
    }

    /** Shows an account's rows, for a state image. @return how many */
    public int tell(int accountId, Consumer<R> teller) {
        if (rows.isEmpty()) {
            return 0;
        }
        Collection<R> own = of(accountId);
        own.forEach(teller);
        return own.size();
    }
}
