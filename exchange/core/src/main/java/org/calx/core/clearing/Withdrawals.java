package org.calx.core.clearing;

import java.util.Collection;
import java.util.TreeMap;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.Currency;
import org.calx.model.WithdrawalStatus;

/** The withdrawals that wait to be paid, by account and number. */
final class Withdrawals {
    /** Those of one account that may wait at a time. */
    static final int MOST_OF_ACCOUNT = 16;

    private static final int ID_BITS = 40;

    private final ExchangeEvents events;
    private final TreeMap<Long, Withdrawal> waiting = new TreeMap<>();
    private long lastId;

    /** Money that is held back until the bank has paid it to the address. */
    record Withdrawal(
            long withdrawalId, int accountId, Currency currency, long amountMicros, long requestedNs, String address) {}

    Withdrawals(ExchangeEvents events) {
        this.events = events;
    }

    private static long key(int accountId, long withdrawalId) {
        return ((long) accountId << ID_BITS) + withdrawalId;
    }

    Collection<Withdrawal> of(int accountId) {
        return waiting.subMap(key(accountId, 0), key(accountId + 1, 0)).values();
    }

    boolean isFull(int accountId) {
        return of(accountId).size() >= MOST_OF_ACCOUNT;
    }

    /** The one that waits, or null. */
    Withdrawal find(int accountId, long withdrawalId) {
        return withdrawalId < 1 || withdrawalId > lastId ? null : waiting.get(key(accountId, withdrawalId));
    }

    /** Lets one more wait, and tells it. */
    void add(int accountId, Currency currency, long amountMicros, long requestedNs, String address) {
        Withdrawal added = new Withdrawal(++lastId, accountId, currency, amountMicros, requestedNs, address);
        waiting.put(key(accountId, lastId), added);
        tell(added, WithdrawalStatus.REQUESTED);
    }

    /** Ends one that waits, and tells how. */
    void end(Withdrawal withdrawal, WithdrawalStatus status) {
        waiting.remove(key(withdrawal.accountId(), withdrawal.withdrawalId()));
        tell(withdrawal, status);
    }

    long lastId() {
        return lastId;
    }

    private void tell(Withdrawal withdrawal, WithdrawalStatus status) {
        events.withdrawalChanged(
                withdrawal.withdrawalId(),
                withdrawal.accountId(),
                withdrawal.currency(),
                withdrawal.amountMicros(),
                status,
                withdrawal.requestedNs(),
                withdrawal.address());
    }

    /** Tells an account's again. @return how many */
    int tellOf(int accountId) {
        // Images are told among orders: no object for nothing.
        if (waiting.isEmpty()) {
            return 0;
        }
        Collection<Withdrawal> own = of(accountId);
        own.forEach(withdrawal -> tell(withdrawal, WithdrawalStatus.REQUESTED));
        return own.size();
    }

    /** What waits in a currency, micros. */
    long sumMicros(Currency currency) {
        long sum = 0;
        for (Withdrawal withdrawal : waiting.values()) {
            sum += withdrawal.currency() == currency ? withdrawal.amountMicros() : 0;
        }
        return sum;
    }

    void writeTo(SnapshotWriter writer) {
        writer.section("withdrawals");
        writer.writeLong(lastId);
        writer.writeInt(waiting.size());
        for (Withdrawal withdrawal : waiting.values()) {
            writer.writeLong(withdrawal.withdrawalId());
            writer.writeInt(withdrawal.accountId());
            writer.writeInt(withdrawal.currency().ordinal());
            writer.writeLong(withdrawal.amountMicros());
            writer.writeLong(withdrawal.requestedNs());
            writer.writeText(withdrawal.address());
        }
    }

    /** Reads them; there are none yet. */
    void readFrom(SnapshotReader reader) {
        reader.section("withdrawals");
        lastId = reader.readLong();
        for (int left = reader.readInt(); left > 0; left--) {
            Withdrawal withdrawal = new Withdrawal(
                    reader.readLong(),
                    reader.readInt(),
                    Currency.of(reader.readInt()),
                    reader.readLong(),
                    reader.readLong(),
                    reader.readText());
            waiting.put(key(withdrawal.accountId(), withdrawal.withdrawalId()), withdrawal);
        }
    }

    /** Gives later withdrawals higher numbers than this one, after a loss of history. */
    void skipIdsThrough(long id) {
        lastId = Math.max(lastId, id);
    }
}
