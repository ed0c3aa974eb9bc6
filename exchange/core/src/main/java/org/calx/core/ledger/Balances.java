package org.calx.core.ledger;

import org.calx.core.snapshot.AmountRows;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.Currency;
import org.calx.model.ProtocolVersion;

/** The balance of each ledger account in each currency, in micros, and how it stands in snapshots. */
final class Balances {
    /** House accounts by which the numbered rows of versions before {@link ProtocolVersion#ORDER_TERMS} count. */
    private static final int NUMBERED_HOUSE_ACCOUNTS = 4;

    /** Currencies by which they count. */
    private static final int NUMBERED_CURRENCIES = 3;

    private final int houseAccounts;
    private final int currencies;
    private final long[] micros;

    /** Balances of 0 for the house's accounts −1 to {@code −houseAccounts} and accounts 1 to {@code maxAccounts}. */
    Balances(int houseAccounts, int maxAccounts, int currencies) {
        this.houseAccounts = houseAccounts;
        this.currencies = currencies;
        micros = new long[(houseAccounts + maxAccounts + 1) * currencies];
    }

    long micros(int ledgerAccountId, Currency currency) {
        return micros[index(ledgerAccountId, currency.ordinal())];
    }

    /** Adds a signed amount. @return the balance afterwards */
    long add(int ledgerAccountId, Currency currency, long amountMicros) {
        int index = index(ledgerAccountId, currency.ordinal());
        return micros[index] = Math.addExact(micros[index], amountMicros);
    }

    /** Sum of all balances of a currency. */
    long sumMicros(Currency currency) {
        long sum = 0;
        for (int i = currency.ordinal(); i < micros.length; i += currencies) {
            sum += micros[i];
        }
        return sum;
    }

    private int index(int ledgerAccountId, int currency) {
        return (houseAccounts + ledgerAccountId) * currencies + currency;
    }

    /** Writes what is not 0, in the form of the version. */
    void writeTo(SnapshotWriter writer, ProtocolVersion version) {
        boolean named = AmountRows.areIn(version);
        if (!named) {
            writer.writeInt(used());
        }
        for (int i = 0; i < micros.length; i++) {
            int ledgerAccountId = i / currencies - houseAccounts;
            if (micros[i] != 0 && named) {
                AmountRows.write(writer, ledgerAccountId, i % currencies, micros[i]);
            } else if (micros[i] != 0) {
                writer.writeInt(number(ledgerAccountId, i % currencies));
                writer.writeLong(micros[i]);
            }
        }
        if (named) {
            AmountRows.end(writer);
        }
    }

    private int used() {
        int used = 0;
        for (long balance : micros) {
            used += balance == 0 ? 0 : 1;
        }
        return used;
    }

    private static int number(int ledgerAccountId, int currency) {
        if (ledgerAccountId < -NUMBERED_HOUSE_ACCOUNTS || currency >= NUMBERED_CURRENCIES) {
            throw new IllegalStateException("ledger account " + ledgerAccountId + " has money in "
                    + Currency.of(currency) + ", which the venue's protocol version does not have");
        }
        return (NUMBERED_HOUSE_ACCOUNTS + ledgerAccountId) * NUMBERED_CURRENCIES + currency;
    }

    /** Reads what a venue at the version wrote, whatever build it ran. */
    void readFrom(SnapshotReader reader, ProtocolVersion version) {
        if (AmountRows.areIn(version)) {
            AmountRows.read(reader, this::add);
            return;
        }
        for (int left = reader.readInt(); left > 0; left--) {
            int number = reader.readInt();
            int ledgerAccountId = number / NUMBERED_CURRENCIES - NUMBERED_HOUSE_ACCOUNTS;
            add(ledgerAccountId, Currency.of(number % NUMBERED_CURRENCIES), reader.readLong());
        }
    }
}
