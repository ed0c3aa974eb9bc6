package org.calx.core.reference;

import org.calx.core.contract.InstrumentRow;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;

/** {@link Instruments} in a snapshot: a row for each id up to the highest, empty for a free id. */
final class InstrumentsSnapshot {
    private InstrumentsSnapshot() {}

    static void write(Instruments instruments, SnapshotWriter writer) {
        writer.section("instruments");
        writer.writeInt(instruments.highestId());
        for (int id = 1; id <= instruments.highestId(); id++) {
            Instrument row = instruments.row(id);
            writer.writeInt(row.spec == null ? 0 : id);
            if (row.spec != null) {
                InstrumentRow.write(writer, row.spec);
                writer.writeInt(row.expired ? 1 : 0);
                writer.writeInt(row.finalFixings);
                instruments.prices().writeRow(writer, id);
                instruments.riskArrays().writeRow(writer, id);
            }
        }
    }

    /** @return the highest id, which may be free */
    static int read(Instruments instruments, SnapshotReader reader) {
        reader.section("instruments");
        int highestId = reader.readInt();
        for (int id = 1; id <= highestId; id++) {
            if (reader.readInt() != 0) {
                readRow(instruments, reader, id);
            }
        }
        // A leg can have a higher id than its spread.
        for (int id = 1; id <= highestId; id++) {
            instruments.linkSpread(id);
        }
        return highestId;
    }

    private static void readRow(Instruments instruments, SnapshotReader reader, int id) {
        instruments.add(InstrumentRow.read(reader, id));
        Instrument row = instruments.row(id);
        row.expired = reader.readInt() != 0;
        row.finalFixings = reader.readInt();
        instruments.prices().readRow(reader, id);
        instruments.applyPolicy(id);
        if (row.premiumStyle) {
            instruments.setOptionValue(id);
        }
        instruments.riskArrays().readRow(reader, id, row.product.rules);
    }
}
