package org.calx.cluster;

import io.aeron.cluster.ClusterBackupEventsListener;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.RecordingLog;
import java.util.List;

/**
 * Lets ClusterBackup fetch only snapshots that are newer than those it has. By itself it fetches any that differs from its newest, at every
 * query, so a node whose newest snapshot is older would fill the standby's disk.
 */
final class NewerSnapshots implements ClusterBackupEventsListener {
    private long newestPosition;

    /** @param newestPosition the log position of the newest snapshot that the copy has; 0 if it has none */
    NewerSnapshots(long newestPosition) {
        this.newestPosition = newestPosition;
    }

    /** ClusterBackup goes on with this very list. */
    @Override
    public void onBackupResponse(ClusterMember[] members, ClusterMember source, List<RecordingLog.Snapshot> wanted) {
        wanted.removeIf(snapshot -> snapshot.logPosition() <= newestPosition);
    }

    @Override
    public void onUpdatedRecordingLog(RecordingLog log, List<RecordingLog.Snapshot> fetched) {
        fetched.forEach(snapshot -> newestPosition = Math.max(newestPosition, snapshot.logPosition()));
    }

    @Override
    public void onBackupQuery() {}

    @Override
    public void onPossibleFailure(Exception failure) {}

    @Override
    public void onLiveLogProgress(long recordingId, long counterId, long logPosition) {}
}
