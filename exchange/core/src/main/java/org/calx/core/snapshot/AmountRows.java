package org.calx.core.snapshot;

import org.calx.model.Currency;
import org.calx.model.ProtocolVersion;

/**
 * Amounts by account and currency in a snapshot. Each row names both, so that it means the same to a build that has more house
 * accounts or currencies. Versions before {@link ProtocolVersion#ORDER_TERMS} have numbered rows instead, each table its own.
 */
public final class AmountRows {
    private static final int END = 0;

    /** Takes a row that was read. */
    @FunctionalInterface
    public interface Taker {
        /** An amount that is not zero. */
        void take(int accountId, Currency currency, long micros);
    }

    private AmountRows() {}

    /** Whether snapshots of a venue at this version have such rows. */
    public static boolean areIn(ProtocolVersion version) {
        return version.compareTo(ProtocolVersion.ORDER_TERMS) >= 0;
    }

    /** Writes a row. @param accountId a ledger account, never 0 */
    public static void write(SnapshotWriter writer, int accountId, int currency, long micros) {
        writer.writeInt(accountId);
        writer.writeInt(currency);
        writer.writeLong(micros);
    }

    /** Ends the rows. */
    public static void end(SnapshotWriter writer) {
        writer.writeInt(END);
    }

    /** Reads rows to their end. @throws IllegalStateException if this build does not know a currency */
    public static void read(SnapshotReader reader, Taker taker) {
        for (int accountId = reader.readInt(); accountId != END; accountId = reader.readInt()) {
            int currency = reader.readInt();
            if (currency < 0 || currency >= Currency.count()) {
                throw new IllegalStateException("snapshot: account " + accountId + " has an amount in currency "
                        + currency + ", which this build does not know");
            }
            taker.take(accountId, Currency.of(currency), reader.readLong());
        }
    }
}
