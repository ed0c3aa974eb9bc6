package org.calx.grid.internal.state;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** An account's declared default in the compute market. */
public final class CloseOut {
    /** What its security has not covered, by creditor. */
    public Map<Integer, Long> debtsMicros = new TreeMap<>();

    /** What each account has paid it for a contract's value. */
    public Map<Integer, Long> receiptsMicros = new TreeMap<>();

    /** The parties and guarantors of its contracts at the declaration. */
    public Set<Integer> counterparties = new TreeSet<>();

    /** Whether its contracts are settled, and that cash has moved. */
    public boolean isDone;

    /** Whether the finance service has taken over the debts. */
    public boolean isReported;

    /** Adds to what the defaulter owes a creditor; a negative amount is set off. */
    public void addDebt(int creditorId, long micros) {
        debtsMicros.merge(creditorId, micros, Long::sum);
    }
}
