package org.calx.grid.job;

import org.calx.grid.internal.state.DiskFiles;
import org.calx.grid.internal.state.DiskState;
import org.calx.grid.internal.storage.DiskCopies;
import org.calx.grid.job.PieceStorage.Space;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Instance;
import org.calx.grid.state.Job;
import org.calx.grid.state.Volume;
import org.calx.service.internal.recovery.Difference;
import org.calx.service.internal.recovery.OpenItems;

/**
 * Points a store that has lost commits at the archives that were saved in the lost time. Tidying has usually deleted the ones that it names,
 * and would delete the newer ones next. This runs once for each loss, since otherwise only an agent's report may replace an archive.
 */
record LostSaves(Grid grid, KeptArchives archives) {
    /** Takes a space whose account, and job if it has one, the store knows. Needs a transaction. */
    void recover(Space space) {
        if (grid.runtime.makers().people().isClosed(space.accountId())) {
            return;
        }
        if (space.name().startsWith(FileStore.VOLUME)) {
            recoverVolume(space, space.name().substring(FileStore.VOLUME.length()));
        } else if (space.name().startsWith(DiskFiles.DISK)) {
            StoredDisks.owner(grid, space.accountId(), space.name())
                    .filter(Instance::isOpen)
                    .ifPresent(instance -> recoverDisk(space, instance));
        } else if (space.name().matches(FileStore.OUTPUTS + "\\d{1,18}")) {
            grid.jobs
                    .find(Long.parseLong(space.name().substring(FileStore.OUTPUTS.length())))
                    .filter(job -> job.startedAttempt > 0 && job.outputsAttempt != job.attempt)
                    .ifPresent(job -> recoverOutputs(space, job));
        }
    }

    private void recoverVolume(Space space, String name) {
        Volume known = grid.account(space.accountId()).volumes.get(name);
        archives.newest(space, known == null ? null : known.archive()).ifPresent(newest -> {
            long jobId = known == null
                    ? grid.jobs.add(grid.unclaimed.recoveredJob(space.accountId(), 1, "the volume " + name)).id
                    : known.jobId();
            grid.changed(grid.account(space.accountId()))
                    .volumes
                    .put(name, new Volume(newest.archive(), newest.bytes(), jobId));
            OpenItems items = new OpenItems(grid.sql());
            items.close(
                    items.report(Difference.of(
                            "volume",
                            "the volume of job " + jobId,
                            "the storage has newer contents than the store names",
                            space.accountId())),
                    "the volume has the newer contents");
        });
    }

    /** They count as a checkpoint, because the job may still be running. */
    private void recoverOutputs(Space space, Job job) {
        archives.newest(space, job.outputsArchive).ifPresent(newest -> {
            grid.changed(job).outputsArchive = newest.archive();
            job.outputsBytes = newest.bytes();
            job.archiveAttempt = job.startedAttempt;
            job.checkpointS = grid.nowS();
        });
    }

    private void recoverDisk(Space space, Instance instance) {
        DiskState.Copy known = instance.storage.copy;
        archives.newest(space, known == null ? null : known.archive())
                .ifPresent(newest -> new DiskCopies(grid).recover(instance, newest.archive(), newest.bytes()));
        if (known != null && known.equals(instance.storage.copy)) {
            new DiskCopies(grid).recover(instance, known.archive(), known.bytes());
        }
    }
}
