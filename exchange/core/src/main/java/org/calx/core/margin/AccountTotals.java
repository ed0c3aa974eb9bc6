package org.calx.core.margin;

import java.util.function.ObjIntConsumer;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.snapshot.AmountRows;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.Currency;
import org.calx.model.ProtocolVersion;

/**
 * Per account and currency: the unrealised variation of its positions, its highest equity, and the requirement that the
 * world was last told of. Accounts touched during a command are remembered in the order in which they were touched.
 */
final class AccountTotals {
    private static final int CURRENCY_BITS = Integer.SIZE - Integer.numberOfLeadingZeros(Currency.count() - 1);
    private static final int CURRENCY_MASK = (1 << CURRENCY_BITS) - 1;

    /** Bits of the currency in the numbered rows of versions before {@link ProtocolVersion#ORDER_TERMS}. */
    private static final int NUMBERED_CURRENCY_BITS = 2;

    private static final int END = 0;

    private static final int UNTOUCHED = 0;

    /** An index of account 0, which does not exist. */
    private static final int HEAD = 1;

    private final long[] unrealised;
    private final long[] told;
    private final long[] highest;

    /** The touched ones in a ring that begins and ends at {@link #HEAD}; {@link #UNTOUCHED} for the others. */
    private final int[] nextTouched;

    private int lastTouched = HEAD;

    AccountTotals(int maxAccounts) {
        int size = (maxAccounts + 1) << CURRENCY_BITS;
        unrealised = new long[size];
        told = new long[size];
        highest = new long[size];
        nextTouched = new int[size];
        nextTouched[HEAD] = HEAD;
    }

    /** Value of the positions at their valuation prices minus what they have cost since the last settlement. */
    long unrealisedMicros(int accountId, Currency currency) {
        return unrealised[index(accountId, currency)];
    }

    void addUnrealised(int accountId, Currency currency, long amountMicros) {
        int index = index(accountId, currency);
        unrealised[index] = Math.addExact(unrealised[index], amountMicros);
    }

    void setUnrealised(int accountId, Currency currency, long amountMicros) {
        unrealised[index(accountId, currency)] = amountMicros;
    }

    /** The requirement that the world was last told of. */
    long toldMicros(int accountId, Currency currency) {
        return told[index(accountId, currency)];
    }

    void setTold(int accountId, Currency currency, long requirementMicros) {
        told[index(accountId, currency)] = requirementMicros;
    }

    /** The highest equity at a daily settlement, moved by what was paid in and out since. */
    long highestEquityMicros(int accountId, Currency currency) {
        return highest[index(accountId, currency)];
    }

    /** Notes the equity after a settlement. */
    void noteSettled(int accountId, Currency currency, long equityMicros) {
        int index = index(accountId, currency);
        highest[index] = Math.max(highest[index], equityMicros);
    }

    /** Notes cash paid in, or out if negative. */
    void notePaid(int accountId, Currency currency, long amountMicros) {
        highest[index(accountId, currency)] += amountMicros;
    }

    /** Whether the requirement may be another than the one last told. */
    boolean isTouched(int accountId, Currency currency) {
        return nextTouched[index(accountId, currency)] != UNTOUCHED;
    }

    /** Remembers that the account's requirement in the currency may have changed. */
    void touch(int accountId, Currency currency) {
        int index = index(accountId, currency);
        if (nextTouched[index] == UNTOUCHED) {
            nextTouched[index] = HEAD;
            nextTouched[lastTouched] = index;
            lastTouched = index;
        }
    }

    /** Shows what was touched, in the order in which it was. */
    void forEachTouched(ObjIntConsumer<Currency> visitor) {
        for (int index = nextTouched[HEAD]; index != HEAD; index = nextTouched[index]) {
            visitor.accept(Currency.of(index & CURRENCY_MASK), index >> CURRENCY_BITS);
        }
    }

    /** Tells of each touched requirement that is not the one last told, and forgets what was touched. Stale ones are told when revalued. */
    void tell(Requirements requirements, StaleAccounts stale, ExchangeEvents events) {
        while (lastTouched != HEAD) {
            int index = takeTouched();
            int accountId = index >> CURRENCY_BITS;
            if (stale.has(accountId)) {
                continue;
            }
            Currency currency = Currency.of(index & CURRENCY_MASK);
            long requirement = requirements.countMicros(accountId, currency);
            if (requirement != told[index]) {
                told[index] = requirement;
                events.requirementChanged(accountId, currency, requirement);
            }
        }
    }

    /** Takes what is required now as told and forgets what was touched. */
    void acknowledge(Requirements requirements) {
        while (lastTouched != HEAD) {
            int index = takeTouched();
            told[index] = requirements.countMicros(index >> CURRENCY_BITS, Currency.of(index & CURRENCY_MASK));
        }
    }

    /** Takes the first one out of the ring. */
    private int takeTouched() {
        int index = nextTouched[HEAD];
        nextTouched[HEAD] = nextTouched[index];
        nextTouched[index] = UNTOUCHED;
        lastTouched = index == lastTouched ? HEAD : lastTouched;
        return index;
    }

    /** Writes the highest equities that are not 0, in the form of the version. */
    void writeTo(SnapshotWriter writer, ProtocolVersion version) {
        writer.section("highest equity");
        for (int index = 1; index < highest.length; index++) {
            int accountId = index >> CURRENCY_BITS;
            int currency = index & CURRENCY_MASK;
            if (highest[index] != 0 && AmountRows.areIn(version)) {
                AmountRows.write(writer, accountId, currency, highest[index]);
            } else if (highest[index] != 0) {
                writer.writeInt(accountId << NUMBERED_CURRENCY_BITS | currency);
                writer.writeLong(highest[index]);
            }
        }
        writer.writeInt(END);
    }

    void readFrom(SnapshotReader reader, ProtocolVersion version) {
        reader.section("highest equity");
        if (AmountRows.areIn(version)) {
            AmountRows.read(reader, this::setHighest);
            return;
        }
        for (int number = reader.readInt(); number != END; number = reader.readInt()) {
            int currency = number & (1 << NUMBERED_CURRENCY_BITS) - 1;
            setHighest(number >> NUMBERED_CURRENCY_BITS, Currency.of(currency), reader.readLong());
        }
    }

    private void setHighest(int accountId, Currency currency, long equityMicros) {
        highest[index(accountId, currency)] = equityMicros;
    }

    private static int index(int accountId, Currency currency) {
        return accountId << CURRENCY_BITS | currency.ordinal();
    }
}
