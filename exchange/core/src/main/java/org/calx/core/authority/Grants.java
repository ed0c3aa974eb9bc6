package org.calx.core.authority;

import java.util.Map;
import java.util.TreeMap;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.Privilege;
import org.calx.model.PrivilegeSet;
import org.calx.model.SenderRole;

/** The privileges of those services that have a list of their own. */
public final class Grants {
    private final Map<Integer, PrivilegeSet> bySender = new TreeMap<>();

    /** Whether every privilege in the set is known and may be given to a service. */
    public static boolean isGrantable(PrivilegeSet privileges) {
        return privileges.equals(PrivilegeSet.of(
                privileges.toList().stream().filter(Privilege::isGrantable).toList()));
    }

    public void set(int senderId, PrivilegeSet privileges) {
        bySender.put(senderId, privileges);
    }

    /** The sender's list, or null. */
    public PrivilegeSet of(int senderId) {
        return bySender.get(senderId);
    }

    /** Whether a sender of this role has the privilege. */
    public boolean allows(int senderId, SenderRole role, Privilege privilege) {
        PrivilegeSet granted = role == SenderRole.SERVICE ? of(senderId) : null;
        return granted == null ? privilege.roles().contains(role) : granted.contains(privilege);
    }

    public void writeTo(SnapshotWriter writer) {
        writer.section("grants");
        writer.writeInt(bySender.size());
        bySender.forEach((senderId, privileges) -> {
            writer.writeInt(senderId);
            writer.writeLong(privileges.low());
            writer.writeLong(privileges.high());
        });
    }

    public void readFrom(SnapshotReader reader) {
        reader.section("grants");
        for (int left = reader.readInt(); left > 0; left--) {
            set(reader.readInt(), new PrivilegeSet(reader.readLong(), reader.readLong()));
        }
    }
}
