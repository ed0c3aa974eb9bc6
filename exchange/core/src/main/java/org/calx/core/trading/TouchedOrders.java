package org.calx.core.trading;

/**
 * Where the command at hand has changed orders: every instrument, and the first accounts with the instruments that it changed theirs
 * in. What must hold afterwards is checked there.
 */
public final class TouchedOrders {
    /** Of the accounts that a command touches, so many are remembered. */
    private static final int MAX_ACCOUNTS = 8;

    /** Those after the first: nearly every command has only one. */
    private final int[] otherInstrumentIds;

    private final boolean[] isTouched;
    private int firstInstrumentId;
    private int instruments;

    private int firstAccountId;

    /** After the first: the account, and in the low half the instrument. */
    private final long[] rows = new long[MAX_ACCOUNTS];

    private int accounts;

    TouchedOrders(int maxInstruments) {
        otherInstrumentIds = new int[maxInstruments];
        isTouched = new boolean[maxInstruments + 1];
    }

    /** An account's orders in an instrument are about to change. */
    public void add(int accountId, int instrumentId) {
        if (accounts == 0) {
            firstAccountId = accountId;
            firstInstrumentId = instrumentId;
            instruments = 1;
            accounts = 1;
        } else if (accountId != firstAccountId || instrumentId != firstInstrumentId) {
            addOther(accountId, instrumentId);
        }
    }

    private void addOther(int accountId, int instrumentId) {
        if (instrumentId != firstInstrumentId && !isTouched[instrumentId]) {
            isTouched[instrumentId] = true;
            otherInstrumentIds[instruments++ - 1] = instrumentId;
        }
        if (accounts < MAX_ACCOUNTS) {
            rows[accounts++] = (long) accountId << 32 | instrumentId;
        }
    }

    /** How many instruments there are. */
    public int instruments() {
        return instruments;
    }

    /** One of them, from 0 on. */
    public int instrumentId(int index) {
        return index == 0 ? firstInstrumentId : otherInstrumentIds[index - 1];
    }

    /** How many accounts are remembered; one may come more than once. */
    public int accounts() {
        return accounts;
    }

    /** One of them, from 0 on. */
    public int accountId(int index) {
        return index == 0 ? firstAccountId : (int) (rows[index] >> 32);
    }

    /** The instrument that this account's orders changed in. */
    public int instrumentIdOfAccount(int index) {
        return index == 0 ? firstInstrumentId : (int) rows[index];
    }

    /** Makes ready for the next command. */
    public void clear() {
        for (int i = 1; i < instruments; i++) {
            isTouched[instrumentId(i)] = false;
        }
        instruments = 0;
        accounts = 0;
    }
}
