package org.calx.grid.job;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Tasks.Ticket;
import org.calx.grid.api.Tasks.VolumeView;
import org.calx.grid.internal.lost.Reconnects;
import org.calx.grid.internal.state.JobDeadline;
import org.calx.grid.protocol.Pieces;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.state.Account;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;
import org.calx.grid.state.Texts;
import org.calx.grid.state.Volume;
import org.calx.service.method.ApiException;

/** Folders that outlive jobs. A job gets a copy of a volume's contents, and replaces them unless it only reads; see {@link VolumeClaims}. */
public record Volumes(Grid grid, FileStore files) {
    private static final int MAX_PER_ACCOUNT = 100;

    /** An account's volumes. */
    public List<VolumeView> list(int accountId) {
        return of(accountId).entrySet().stream()
                .map(entry -> new VolumeView(
                        entry.getKey(),
                        entry.getValue().bytes(),
                        entry.getValue().jobId(),
                        isInUse(entry.getValue())))
                .toList();
    }

    private Map<String, Volume> of(int accountId) {
        Account account = grid.accounts.get(accountId);
        return account == null ? Map.of() : account.volumes;
    }

    /** A provider that is away must not keep it for ever. */
    private boolean isInUse(Volume volume) {
        Job job = grid.jobs.find(volume.jobId()).orElseThrow();
        return job.isOpen()
                || job.isDelivering()
                        && !new Reconnects(grid.clock, grid.runtime)
                                .isGone(grid.cluster(
                                        grid.leases.find(job.leaseId).orElseThrow().clusterId));
    }

    /** The job that may save each volume that is in use. */
    Map<String, Long> writers(int accountId) {
        Map<String, Long> writers = new HashMap<>();
        of(accountId).forEach((name, volume) -> {
            if (isInUse(volume)) {
                writers.put(name, volume.jobId());
            }
        });
        return writers;
    }

    /** @param readOnly those of the names that must exist */
    void requireUsable(int accountId, Collection<String> names, Collection<String> readOnly) {
        Map<String, Volume> own = of(accountId);
        for (String name : readOnly) {
            if (!own.containsKey(name)) {
                throw GridErrors.NOT_FOUND.because(
                        "you have no volume " + name + " to read; a job that may write it creates it");
            }
        }
        if (own.size()
                        + names.stream()
                                .distinct()
                                .filter(name -> !own.containsKey(name))
                                .count()
                > MAX_PER_ACCOUNT) {
            throw GridErrors.LIMIT_REACHED.because("an account has at most " + MAX_PER_ACCOUNT + " volumes");
        }
    }

    /** Rejects a caller whose job would overwrite a colleague's volume. Timed work was checked when it was ordered. */
    void requireWritable(int accountId, String name) {
        firstJob(accountId, name)
                .filter(job -> grid.actor.caller().isPresent() && !grid.ownership.mayControl(job))
                .ifPresent(job -> {
                    throw GridErrors.NOT_AUTHORISED.because("the volume " + name + " belongs to user "
                            + grid.ownership.root(job).ownerId + " and is not shared; mount it with read_only, "
                            + "or ask its owner or an admin to share job " + job.id);
                });
    }

    private Optional<Job> firstJob(int accountId, String name) {
        return Optional.ofNullable(grid.accounts.get(accountId))
                .map(account -> account.volumeFirstJobs.get(name))
                .flatMap(grid.jobs::find);
    }

    /** Creates the new volumes of a numbered job. */
    void create(Job job) {
        for (String name : job.volumes.values()) {
            Account account = grid.changed(grid.account(job.accountId));
            if (account.volumes.putIfAbsent(name, new Volume(null, 0, job.id)) == null) {
                account.volumeFirstJobs.put(name, job.id);
            }
        }
    }

    /** Gives a numbered job the volumes that it may write, and creates those that are new. */
    void give(Job job) {
        create(job);
        for (String name : job.volumes.values()) {
            if (!job.readOnlyVolumes.contains(name)) {
                grid.changed(grid.account(job.accountId))
                        .volumes
                        .compute(name, (_, old) -> new Volume(old.archive(), old.bytes(), job.id));
            }
        }
    }

    /** Lets the cluster that runs a job move one of its volumes, and takes the new contents. A repeat changes nothing. */
    public Ticket call(Cluster cluster, Syncing.VolumeCall call) {
        Job job = new JobFiles(grid, files).latest(cluster, call.jobId(), call.attempt());
        Volume volume = of(job.accountId).get(call.volume());
        if (job.isOpen()
                && job.readOnlyVolumes.contains(call.volume())
                && call.archive().isEmpty()) {
            return new Ticket(files.ticket(job.accountId, FileStore.VOLUME + call.volume(), false));
        }
        if (volume == null || volume.jobId() != job.id || job.outputsAttempt == job.attempt) {
            throw GridErrors.NOT_FOUND.because(
                    "job " + job.id + " no longer has the volume " + Texts.line(call.volume()));
        }
        String space = FileStore.VOLUME + call.volume();
        call.archive().ifPresent(archive -> {
            List<Pieces.Piece> pieces = files.pieces(job.accountId, space, archive)
                    .orElseThrow(() -> ApiException.invalid("archive", "is not the id of a complete upload"));
            grid.changed(grid.account(job.accountId))
                    .volumes
                    .put(
                            call.volume(),
                            new Volume(
                                    archive,
                                    pieces.stream()
                                            .mapToLong(Pieces.Piece::bytes)
                                            .sum(),
                                    job.id));
            if (job.deadline != null && !archive.equals(volume.archive())) {
                JobDeadline.onCheckpoint(grid.changed(job), grid.nowS());
            }
            grid.sql().afterCommit(() -> files.retainArchive(job.accountId, space, archive));
        });
        return new Ticket(files.ticket(job.accountId, space, true));
    }

    /** Deletes the pieces of unfinished uploads to the volumes that a job has. */
    void sweep(Job job) {
        of(job.accountId).forEach((name, volume) -> {
            if (volume.jobId() == job.id) {
                grid.sql()
                        .afterCommit(
                                () -> files.retainArchive(job.accountId, FileStore.VOLUME + name, volume.archive()));
            }
        });
    }

    /** Deletes a volume with its contents. */
    public void delete(int accountId, String name) {
        if (!of(accountId).containsKey(name)) {
            throw GridErrors.NOT_FOUND.because("you have no volume " + Texts.line(name));
        }
        firstJob(accountId, name)
                .or(() -> grid.jobs.find(of(accountId).get(name).jobId()))
                .ifPresent(grid.ownership::requireDeletion);
        whyNeeded(accountId, name).ifPresent(reason -> {
            throw GridErrors.WRONG_STATE.because(reason);
        });
        remove(accountId, name);
    }

    /** Which job has a volume or waits for it. */
    Optional<String> whyNeeded(int accountId, String name) {
        VolumeClaims claims = new VolumeClaims(this, accountId);
        JobQueue.waiting(grid, accountId).forEach(claims::add);
        return claims.obstacle(0, List.of(name), Set.of());
    }

    void remove(int accountId, String name) {
        grid.changed(grid.account(accountId)).volumes.remove(name);
        grid.account(accountId).volumeFirstJobs.remove(name);
        grid.sql().afterCommit(() -> files.retain(accountId, FileStore.VOLUME + name, Set.of()));
    }

    /** An account's volumes whose contents the storage lacks. */
    public List<Volume> missing(int accountId) {
        return of(accountId).entrySet().stream()
                .filter(entry -> isMissing(accountId, entry.getKey(), entry.getValue()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Empties those of them that name this archive. */
    public void empty(int accountId, String archive) {
        grid.changed(grid.account(accountId))
                .volumes
                .replaceAll((name, volume) -> archive.equals(volume.archive()) && isMissing(accountId, name, volume)
                        ? new Volume(null, 0, volume.jobId())
                        : volume);
    }

    private boolean isMissing(int accountId, String name, Volume volume) {
        return volume.archive() != null
                && files.pieces(accountId, FileStore.VOLUME + name, volume.archive())
                        .isEmpty();
    }
}
