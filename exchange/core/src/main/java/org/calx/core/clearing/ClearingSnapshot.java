package org.calx.core.clearing;

import java.util.BitSet;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.ledger.Ledger;
import org.calx.core.margin.Margins;
import org.calx.core.position.Positions;
import org.calx.core.reference.Instruments;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.Currency;
import org.calx.model.FundPart;
import org.calx.model.ProtocolVersion;

/** Writes what clearing holds: into a snapshot, or as an image into the event stream. */
public final class ClearingSnapshot {
    private static final int END = 0;

    private final Instruments instruments;
    private final Positions positions;
    private final Margins margins;
    private final Ledger ledger;
    private final ExchangeEvents events;

    ClearingSnapshot(
            Instruments instruments, Positions positions, Margins margins, Ledger ledger, ExchangeEvents events) {
        this.instruments = instruments;
        this.positions = positions;
        this.margins = margins;
        this.ledger = ledger;
        this.events = events;
    }

    /** Writes ledger, positions and what margin has besides, in the form of the venue's version; working orders are the engine's to write. */
    public void writeTo(SnapshotWriter writer, ProtocolVersion version) {
        ledger.writeTo(writer, version);
        writer.section("positions");
        for (int id = 1; id <= instruments.highestId(); id++) {
            for (int row = positions.first(id); row != Positions.NONE; row = positions.next(row)) {
                writer.writeInt(positions.accountId(row));
                writer.writeLong(positions.lots(row));
                writer.writeLong(positions.openValueMicros(row));
                if (hasEntryValues(version)) {
                    writer.writeLong(positions.entryValueMicros(row));
                }
                if (hasPaid(version)) {
                    writer.writeLong(positions.paidMicros(row));
                }
            }
            writer.writeInt(END);
        }
        margins.writeTo(writer, version);
    }

    /**
     * Reads them into this empty clearing house. The reference tables must have been read. Afterwards the engine calls
     * {@link Clearing#reserve} for each working order and then {@link #endRestore}.
     */
    public void readFrom(SnapshotReader reader, ProtocolVersion version) {
        ledger.readFrom(reader, version);
        reader.section("positions");
        for (int id = 1; id <= instruments.highestId(); id++) {
            for (int accountId = reader.readInt(); accountId != END; accountId = reader.readInt()) {
                int row = margins.holdings().obtainRow(accountId, id);
                margins.holdings().addPosition(row, reader.readLong(), reader.readLong());
                if (hasEntryValues(version)) {
                    positions.setEntryValue(row, reader.readLong());
                }
                if (hasPaid(version)) {
                    positions.setPaid(row, reader.readLong());
                }
            }
        }
        margins.readFrom(reader, version);
        watchCash(version);
    }

    private static boolean hasEntryValues(ProtocolVersion version) {
        return version.compareTo(ProtocolVersion.AUCTIONS) >= 0;
    }

    private static boolean hasPaid(ProtocolVersion version) {
        return version.compareTo(ProtocolVersion.SPREADS_AND_PROTECTIONS) >= 0;
    }

    /** Begins to remember what the version does and those before it did not. */
    public void beginVersion(ProtocolVersion version) {
        if (version == ProtocolVersion.AUCTIONS) {
            positions.beginEntryValues();
        }
        if (version == ProtocolVersion.SPREADS_AND_PROTECTIONS) {
            beginResults();
        }
        watchCash(version);
    }

    /** Any entry may meet a margin call or change what collateral counts for, so the account is looked at when the command ends. */
    private void watchCash(ProtocolVersion version) {
        if (version.compareTo(ProtocolVersion.OPEN_VENUE) >= 0) {
            ledger.onCashChanged((currency, accountId) -> margins.noteCash(accountId, currency));
        }
    }

    /** Lets nobody have made or lost anything yet with lots that are closed. */
    private void beginResults() {
        for (int id = 1; id <= instruments.highestId(); id++) {
            for (int row = positions.first(id); row != Positions.NONE; row = positions.next(row)) {
                positions.setPaid(row, positions.paidMicros(row) - realisedMicros(row));
            }
        }
    }

    private long realisedMicros(int row) {
        return positions.realisedMicros(row, instruments.isPremiumStyle(positions.instrumentId(row)));
    }

    /** Ends the restoration: what is required now counts as told, and nothing is emitted. */
    public void endRestore() {
        margins.endRestore();
    }

    /** Emits {@code imageBalance} of a house account in each currency where it is not zero. @return how many */
    public int writeHouseImage(int houseAccountId) {
        return writeBalances(houseAccountId);
    }

    /**
     * Emits {@code imageBalance} of its cash and its part of the default fund, {@code positionChanged}, {@code positionEntered} and {@code requirementChanged} of what is not zero in
     * an account, and {@code positionRealised} of each instrument that it has been in.
     *
     * @return how many
     */
    public int writeAccountImage(int accountId, ProtocolVersion version) {
        return writeBalances(accountId)
                + writeFundParts(accountId)
                + writePositions(accountId, hasEntryValues(version))
                + (hasPaid(version) ? writeResults(accountId) : 0)
                + writeRequirements(accountId);
    }

    private int writeBalances(int ledgerAccountId) {
        int rows = 0;
        for (int code = 0; code < Currency.count(); code++) {
            long balance = ledger.balanceMicros(ledgerAccountId, Currency.of(code));
            if (balance != 0) {
                events.imageBalance(ledgerAccountId, Currency.of(code), balance);
                rows++;
            }
        }
        return rows;
    }

    private int writeFundParts(int accountId) {
        int rows = 0;
        for (int code = 0; code < Currency.count(); code++) {
            long part = ledger.fundPartMicros(accountId, Currency.of(code));
            if (part != 0) {
                events.imageBalance(FundPart.ledgerAccountId(accountId), Currency.of(code), part);
                rows++;
            }
        }
        return rows;
    }

    private int writePositions(int accountId, boolean withEntryValues) {
        int rows = 0;
        BitSet ids = positions.instrumentsOf(accountId);
        for (int id = ids.nextSetBit(0); id >= 0; id = ids.nextSetBit(id + 1)) {
            int row = positions.find(accountId, id);
            if (positions.lots(row) != 0 || positions.openValueMicros(row) != 0) {
                events.positionChanged(accountId, id, positions.lots(row), positions.openValueMicros(row));
                rows++;
                if (withEntryValues) {
                    events.positionEntered(accountId, id, positions.entryValueMicros(row));
                    rows++;
                }
            }
        }
        return rows;
    }

    /** Also those that are zero: of a row that is not told a reader could not know whether it has passed. */
    private int writeResults(int accountId) {
        BitSet ids = positions.instrumentsOf(accountId);
        for (int id = ids.nextSetBit(0); id >= 0; id = ids.nextSetBit(id + 1)) {
            events.positionRealised(accountId, id, realisedMicros(positions.find(accountId, id)));
        }
        return ids.cardinality();
    }

    private int writeRequirements(int accountId) {
        int rows = 0;
        for (int code = 0; code < Currency.count(); code++) {
            long requirement = margins.imageMicros(accountId, Currency.of(code));
            if (requirement != 0) {
                events.requirementChanged(accountId, Currency.of(code), requirement);
                rows++;
            }
        }
        return rows;
    }
}
