package org.calx.grid.job;

import java.util.Map;
import java.util.Optional;
import org.calx.grid.api.internal.Versioning.VolumeVersion;
import org.calx.grid.job.PieceStorage.Space;
import org.calx.grid.job.storage.DiskCopies;
import org.calx.grid.state.DiskState;
import org.calx.grid.state.Instance;
import org.calx.grid.state.Job;
import org.calx.grid.state.Volume;
import org.calx.grid.state.VolumeHistory;
import org.calx.grid.state.parts.Customers;
import org.calx.grid.state.parts.DiskFiles;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Transactions;
import org.calx.grid.state.parts.Unclaimed;
import org.calx.grid.state.parts.Workloads;
import org.calx.service.ServiceRuntime;
import org.calx.service.recovery.Difference;
import org.calx.service.recovery.OpenItems;

/**
 * Points a store that has lost commits at the archives that were saved in the lost time. Tidying has usually deleted the ones that it names,
 * and would delete the newer ones next. This runs once for each loss, since otherwise only an agent's report may replace an archive.
 */
record LostSaves(
        Transactions transactions,
        GridClock clock,
        ServiceRuntime runtime,
        Customers customers,
        Workloads workloads,
        Unclaimed unclaimed,
        KeptArchives archives,
        DiskCopies copies) {
    /** Takes a space whose account, and job if it has one, the store knows. Needs a transaction. */
    void recover(Space space) {
        if (runtime.makers().people().isClosed(space.accountId())) {
            return;
        }
        if (space.name().startsWith(FileStore.VOLUME)) {
            recoverVolume(space, space.name().substring(FileStore.VOLUME.length()));
        } else if (space.name().startsWith(DiskFiles.DISK)) {
            StoredDisks.owner(workloads.instances(), space.accountId(), space.name())
                    .filter(Instance::isOpen)
                    .ifPresent(instance -> recoverDisk(space, instance));
        } else if (space.name().matches(FileStore.OUTPUTS + "\\d{1,18}")) {
            workloads
                    .jobs()
                    .find(Long.parseLong(space.name().substring(FileStore.OUTPUTS.length())))
                    .filter(job -> job.startedAttempt > 0 && job.outputsAttempt != job.attempt)
                    .ifPresent(job -> recoverOutputs(space, job));
        }
    }

    private void recoverVolume(Space space, String name) {
        int accountId = space.accountId();
        Volume known = customers.account(accountId).volumes.get(name);
        VolumeVersions versions = new VolumeVersions(transactions, clock, customers, workloads.jobs());
        VolumeHistory history = known == null ? new VolumeHistory() : versions.edit(accountId, name);
        Optional<VolumeHistory> receipt = archives.receipt(space);
        if (receipt.isEmpty()) {
            archives.newest(space, known == null ? null : known.archive())
                    .filter(newest -> !history.archives().contains(newest.archive()))
                    .ifPresent(newest -> versions.add(
                            accountId, name, new Volume(newest.archive(), newest.bytes(), reopen(accountId, name))));
        } else if (receipt.get().lastNumber > history.lastNumber || !archives.hasLatest(space, history)) {
            VolumeVersion newest = receipt.get().latest().orElseThrow();
            Volume volume = new Volume(newest.archive(), newest.bytes(), reopen(accountId, name));
            receipt.get().writers.keySet().removeIf(jobId -> !versions.maySave(jobId));
            versions.edit(accountId, name).adopt(receipt.get());
            customers.account(accountId).volumes.put(name, volume);
        }
        Optional<String> latest = history.latest().map(VolumeVersion::archive);
        history.forget(older -> !latest.equals(Optional.of(older))
                && !archives.read(space, older).isWhole());
    }

    /** Reports a volume's newer contents, creates it if it was lost, and returns its job's id. */
    private long reopen(int accountId, String name) {
        Map<String, Volume> volumes = customers.account(accountId).volumes;
        long jobId = volumes.containsKey(name)
                ? volumes.get(name).jobId()
                : workloads.jobs().add(unclaimed.recoveredJob(accountId, 1, "the volume " + name)).id;
        volumes.putIfAbsent(name, new Volume(null, 0, jobId));
        OpenItems items = new OpenItems(transactions.sql());
        items.close(
                items.report(Difference.of(
                        "volume",
                        "the volume of job " + jobId,
                        "the storage has newer contents than the store names",
                        accountId)),
                "the volume has the newer contents");
        return jobId;
    }

    /** They count as a checkpoint, because the job may still be running. */
    private void recoverOutputs(Space space, Job job) {
        archives.newest(space, job.outputsArchive).ifPresent(newest -> {
            job.outputsArchive = newest.archive();
            job.outputsBytes = newest.bytes();
            job.archiveAttempt = job.startedAttempt;
            job.checkpointS = clock.nowS();
        });
    }

    private void recoverDisk(Space space, Instance instance) {
        DiskState.Copy known = instance.storage.copy;
        archives.newest(space, known == null ? null : known.archive())
                .ifPresent(newest -> copies.recover(instance, newest.archive(), newest.bytes()));
        if (known != null && known.equals(instance.storage.copy)) {
            copies.recover(instance, known.archive(), known.bytes());
        }
    }
}
