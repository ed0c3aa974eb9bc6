package org.calx.core.clearing;

import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.SettlementTier;

/**
 * A daily settlement that has paid some of an instrument's holders.
 *
 * @param rows how many of the instrument's position rows it has passed
 * @param paidMicros the net amount that the clearing account has paid them
 * @param movedMicros the net change of their open values
 */
public record VariationRun(
        int businessDay, long priceMicros, SettlementTier tier, int rows, long paidMicros, long movedMicros) {

    VariationRun after(int moreRows, long morePaidMicros, long moreMovedMicros) {
        return new VariationRun(
                businessDay,
                priceMicros,
                tier,
                rows + moreRows,
                Math.addExact(paidMicros, morePaidMicros),
                Math.addExact(movedMicros, moreMovedMicros));
    }

    void writeTo(SnapshotWriter writer) {
        writer.writeInt(businessDay);
        writer.writeLong(priceMicros);
        writer.writeInt(tier.ordinal());
        writer.writeInt(rows);
        writer.writeLong(paidMicros);
        writer.writeLong(movedMicros);
    }

    static VariationRun read(SnapshotReader reader) {
        return new VariationRun(
                reader.readInt(),
                reader.readLong(),
                SettlementTier.of(reader.readInt()),
                reader.readInt(),
                reader.readLong(),
                reader.readLong());
    }
}
