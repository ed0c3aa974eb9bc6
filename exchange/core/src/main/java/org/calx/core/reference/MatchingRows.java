package org.calx.core.reference;

import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.MatchingAlgorithm;
import org.calx.model.MatchingRules;

/** A product's rules of matching in snapshots. */
public final class MatchingRows {
    private MatchingRows() {}

    /** Writes them, the product's id first. */
    public static void write(SnapshotWriter writer, MatchingRules rules) {
        writer.writeInt(rules.productId());
        writer.writeInt(rules.algorithm().ordinal());
        writer.writeLong(rules.minimumLots());
        writer.writeLong(rules.topLots());
    }

    /** Reads what follows the id. */
    public static MatchingRules read(SnapshotReader reader, int productId) {
        return new MatchingRules(
                productId, MatchingAlgorithm.of(reader.readInt()), reader.readLong(), reader.readLong());
    }
}
