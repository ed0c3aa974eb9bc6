package org.calx.cluster;

import org.calx.core.snapshot.SnapshotReader;

/** A snapshot that a member goes on from: every invariant of its state is checked before the member takes part. */
final class AuditedSnapshot {
    private AuditedSnapshot() {}

    /**
     * Reads a snapshot into an exchange that has carried out nothing yet, and audits it.
     *
     * @return number of the last event before the snapshot
     * @throws IllegalStateException if the state in it is broken: the member must not take part
     */
    static long read(SnapshotReader snapshot, ReplicatedExchange exchange) {
        long lastSequence = exchange.readFrom(snapshot);
        try {
            exchange.audit();
        } catch (IllegalStateException broken) {
            throw new IllegalStateException(
                    "snapshot: the state in it is broken, so this node does not join the cluster: "
                            + broken.getMessage(),
                    broken);
        }
        return lastSequence;
    }
}
