package org.calx.grid.job;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.calx.grid.api.internal.Versioning;
import org.calx.grid.state.Account;
import org.calx.grid.state.Job;
import org.calx.grid.state.Table;
import org.calx.grid.state.Volume;
import org.calx.grid.state.VolumeHistory;
import org.calx.grid.state.parts.Customers;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Transactions;
import org.calx.service.Secrets;

/** Adds and drops volumes' versions. A version goes only after a newer one is whole, and never to make room. */
record VolumeVersions(Transactions transactions, GridClock clock, Customers customers, Table<Job> jobs) {
    private static final int CACHE_ID_BYTES = 16;
    private static final long CLASH_KEPT_S = Duration.ofDays(30).toSeconds();

    /** Returns an existing volume's history, for reading. A volume of an earlier release has its contents as version 1. */
    VolumeHistory read(int accountId, String name) {
        Account account = customers.account(accountId);
        VolumeHistory history = account.volumeHistories.get(name);
        if (history == null) {
            history = new VolumeHistory();
            Volume volume = account.volumes.get(name);
            if (volume.archive() != null) {
                history.add(volume.archive(), volume.bytes(), 0, 0);
            }
        }
        return history;
    }

    /** Returns an existing volume's history, for changing. */
    VolumeHistory edit(int accountId, String name) {
        VolumeHistory history = read(accountId, name);
        customers.account(accountId).volumeHistories.put(name, history);
        if (history.cacheId == null) {
            history.cacheId = Secrets.randomHex(CACHE_ID_BYTES);
        }
        return history;
    }

    /** Makes a whole archive the latest version, unless it is that already. Reading jobs keep the one that they have. */
    void add(int accountId, String name, Volume saved) {
        VolumeHistory history = edit(accountId, name);
        Volume before = customers.account(accountId).volumes.put(name, saved);
        if (!saved.archive().equals(before.archive())) {
            readingJobIds(accountId, name).forEach(jobId -> history.readers.putIfAbsent(jobId, history.lastNumber));
            history.add(saved.archive(), saved.bytes(), clock.nowS(), saved.jobId());
        }
    }

    /** Deletes the versions that are no longer needed, and the pieces of unfinished uploads unless one may be going on. */
    void tidy(int accountId, String name, FileStore files) {
        tidy(accountId, name, files, true);
    }

    /** Deletes the pieces of all unfinished uploads too, since they would keep the quota full. */
    void sweep(int accountId, String name, FileStore files) {
        tidy(accountId, name, files, false);
    }

    private void tidy(int accountId, String name, FileStore files, boolean sparesUploads) {
        VolumeHistory history = edit(accountId, name);
        history.clashes.removeIf(clash -> untilS(clash) <= clock.nowS());
        history.writers.keySet().removeIf(jobId -> !maySave(jobId));
        history.trim(readingJobIds(accountId, name), clock.nowS());
        List<String> kept = history.archives();
        List<String> dropped =
                history.keptArchives.stream().filter(old -> !kept.contains(old)).toList();
        history.keptArchives = kept;
        boolean keepsUploads = sparesUploads && history.hasWriters();
        history.uploadUntilS = keepsUploads ? history.uploadUntilS : 0;
        PieceStorage.Space space = new PieceStorage.Space(accountId, FileStore.VOLUME + name);
        transactions.sql().afterCommit(() -> files.tidyVolume(space, history, dropped, keepsUploads));
    }

    /** Whether a job that was given a volume may still send a save. */
    boolean maySave(long jobId) {
        return jobs.find(jobId)
                .filter(job -> !job.isWaiting() && (job.isOpen() || job.isDelivering()))
                .isPresent();
    }

    /** Returns until when the losing version of a clash is kept. */
    long untilS(VolumeHistory.Clash clash) {
        return clock.outages().endS(clash.savedS(), CLASH_KEPT_S);
    }

    /** Returns the archive with which a job starts, and on which its next save builds. */
    Optional<String> archiveFor(Job job, String name) {
        VolumeHistory history = read(job.accountId, name);
        if (history.writers.containsKey(job.id)) {
            return Optional.of(history.writers.get(job.id)).filter(archive -> !archive.isEmpty());
        }
        return history.find(history.readers.getOrDefault(job.id, history.lastNumber))
                .map(Versioning.VolumeVersion::archive);
    }

    private Set<Long> readingJobIds(int accountId, String name) {
        return jobs.open().stream()
                .filter(job -> job.accountId == accountId && job.isOpen() && !job.isWaiting())
                .filter(job -> job.readOnlyVolumes.contains(name))
                .map(job -> job.id)
                .collect(Collectors.toSet());
    }
}
