package org.calx.core.authority;

import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.GovernanceRules;

/** {@link GovernanceRules} in a snapshot. */
public final class GovernanceRows {
    private GovernanceRows() {}

    public static void write(SnapshotWriter writer, GovernanceRules rules) {
        writer.writeInt(rules.quorum());
        writer.writeLong(rules.lockDurationNs());
        writer.writeInt(rules.maxStepBps());
        writer.writeLong(rules.maxFeeMicrosPerLot());
        writer.writeLong(rules.maxCapMicros());
    }

    public static GovernanceRules read(SnapshotReader reader) {
        return new GovernanceRules(
                reader.readInt(), reader.readLong(), reader.readInt(), reader.readLong(), reader.readLong());
    }
}
