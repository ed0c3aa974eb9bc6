package org.calx.core.authority;

import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.AccessOrder;
import org.calx.model.AccountStatus;
import org.calx.model.PrivilegeSet;

/** A proposed {@link AccessOrder} in a snapshot. */
final class AccessRows {
    private static final int SET_PRIVILEGES = 1;
    private static final int SET_ACCOUNT_STATUS = 2;
    private static final int SET_GOVERNANCE = 3;

    private AccessRows() {}

    static void write(SnapshotWriter writer, AccessOrder order) {
        switch (order) {
            case AccessOrder.SetPrivileges c -> {
                writer.writeInt(SET_PRIVILEGES);
                writer.writeInt(c.senderId());
                writer.writeLong(c.privileges().low());
                writer.writeLong(c.privileges().high());
            }
            case AccessOrder.SetGovernance c -> {
                writer.writeInt(SET_GOVERNANCE);
                GovernanceRows.write(writer, c.rules());
            }
            case AccessOrder.SetAccountStatus c -> {
                writer.writeInt(SET_ACCOUNT_STATUS);
                writer.writeInt(c.accountId());
                writer.writeInt(c.status().ordinal());
            }
        }
    }

    static AccessOrder read(SnapshotReader reader) {
        int kind = reader.readInt();
        if (kind == SET_GOVERNANCE) {
            return new AccessOrder.SetGovernance(GovernanceRows.read(reader));
        }
        return kind == SET_PRIVILEGES
                ? new AccessOrder.SetPrivileges(
                        reader.readInt(), new PrivilegeSet(reader.readLong(), reader.readLong()))
                : new AccessOrder.SetAccountStatus(reader.readInt(), AccountStatus.of(reader.readInt()));
    }
}
