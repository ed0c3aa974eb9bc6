package org.calx.core.reference;

import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.BlockRules;

/** A product's rules of blocks in snapshots. */
public final class BlockRows {
    private BlockRows() {}

    /** Writes them, the product's id first. */
    public static void write(SnapshotWriter writer, BlockRules rules) {
        writer.writeInt(rules.productId());
        writer.writeLong(rules.minimumLots());
        writer.writeLong(rules.windowTicks());
        writer.writeLong(rules.confirmNs());
    }

    /** Reads what follows the id. */
    public static BlockRules read(SnapshotReader reader, int productId) {
        return new BlockRules(productId, reader.readLong(), reader.readLong(), reader.readLong());
    }
}
