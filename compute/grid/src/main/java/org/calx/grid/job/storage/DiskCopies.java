package org.calx.grid.job.storage;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Instancing.InstanceState;
import org.calx.grid.api.internal.Choosing.Admission;
import org.calx.grid.protocol.Pieces;
import org.calx.grid.protocol.internal.Saving;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.DiskState;
import org.calx.grid.state.Instance;
import org.calx.grid.state.Node;
import org.calx.grid.state.Texts;
import org.calx.grid.state.parts.DiskFiles;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Parties;
import org.calx.grid.state.parts.Supply;
import org.calx.grid.state.parts.Tenancies;
import org.calx.grid.state.parts.Workloads;
import org.calx.service.account.Notice;
import org.calx.service.method.ApiException;

/** Decides when an instance's disk is saved, and keeps its one copy at the venue. Methods that change something need a transaction. */
public record DiskCopies(
        GridClock clock,
        Parties parties,
        Supply supply,
        Tenancies tenancies,
        Workloads workloads,
        Supplier<DiskFiles> diskFiles) {
    /** How long a copy is kept once no provider has the disk. */
    private static final long KEPT_S = Duration.ofDays(30).toSeconds();

    /** How long before that its owner is reminded. A copy that nobody has asked for outlasts its purpose as long. */
    private static final long REMINDER_S = Duration.ofDays(7).toSeconds();

    /** A provider counts as leaving this long before its offer ends. */
    private static final long LEAVING_S = Duration.ofDays(3).toSeconds();

    /** Names the disk's contents: each start has one number while it runs, and the next after its stop. */
    public static long version(Instance instance) {
        return 2 * instance.jobId + (isStopped(instance) ? 1 : 0);
    }

    private static boolean isStopped(Instance instance) {
        return instance.state != InstanceState.STARTING;
    }

    /** Whether the instance's next job must fill its disk from the copy. */
    public static boolean needsRestore(Instance instance) {
        return instance.isSaved() || instance.storage.copy != null && instance.storage.isRestored && !instance.hasDisk;
    }

    /** Whether the copy has all that the instance has written. */
    public static boolean isCurrent(Instance instance) {
        DiskState.Copy copy = instance.storage.copy;
        return copy != null
                && isStopped(instance)
                && (copy.version() == version(instance)
                        || instance.storage.isRestored && !instance.hasDisk && !instance.hasRun);
    }

    /** The image that a new disk gets: the very one of the copy, even if its tag has moved. */
    public static String imageToPull(Instance instance) {
        DiskState.Copy copy = instance.storage.copy;
        // An agent builds its local images itself.
        boolean isPinned = needsRestore(instance)
                && copy.image().equals(instance.image)
                && copy.imageDigest() != null
                && !instance.image.matches("localhost/.*|.*@.*");
        return isPinned ? instance.image + "@" + copy.imageDigest() : instance.image;
    }

    /** Whether the disk may be deleted: the copy is current, and all its pieces are there now. */
    public boolean isConfirmed(Instance instance) {
        return isCurrent(instance) && isWhole(instance);
    }

    /** Whether there is a copy with all its pieces. */
    public boolean isWhole(Instance instance) {
        return instance.storage.copy != null
                && diskFiles
                        .get()
                        .wholeBytes(instance.accountId, DiskFiles.spaceOf(instance), instance.storage.copy.archive())
                        .isPresent();
    }

    /** Whether its provider can save the disk now. */
    public boolean canSave(Instance instance) {
        Node node = supply.nodes().get(instance.nodeId);
        return instance.isPlaced()
                && instance.hasDisk
                && !instance.isDiskMissing
                && node != null
                && !node.silent
                && node.cluster.features.contains(Saving.FEATURE);
    }

    /** Whether the disk's node is off the market, or soon will be. */
    public boolean isLeaving(Instance instance) {
        Node node = supply.nodes().get(instance.nodeId);
        return instance.isPlaced()
                && node != null
                && (node.reclaimed
                        || node.cluster.calendar.endS(node.spec.name()) <= clock.nowS() + LEAVING_S
                        || !parties.customers().isActive(node.accountId)
                        || supply.providers().admission(node.accountId) == Admission.WITHDRAWN);
    }

    /** Whether its provider is to save the disk now. */
    public boolean isSaveDue(Instance instance) {
        DiskState state = instance.storage;
        boolean isNeeded = state.isReleaseRequested
                || state.isLeavingAnnounced
                || state.isMoving && instance.state == InstanceState.WAITING;
        return (state.isSaveRequested || isNeeded && (state.copy == null || state.copy.version() != version(instance)))
                && canSave(instance);
    }

    /** What a cluster is to save and restore. */
    public Saving.DiskTransfers transfers(Cluster cluster) {
        List<Instance> own = workloads.instances().open().stream()
                .filter(instance -> instance.clusterId == cluster.id && instance.isPlaced())
                .toList();
        return new Saving.DiskTransfers(
                own.stream()
                        .filter(this::isSaveDue)
                        .map(each -> new Saving.DiskSave(each.diskId, version(each), isStopped(each)))
                        .toList(),
                own.stream()
                        .filter(DiskCopies::needsRestore)
                        .map(each -> new Saving.DiskRestore(
                                each.diskId,
                                each.storage.copy.archive(),
                                each.storage.copy.image().equals(each.image)))
                        .toList());
    }

    /** Takes an agent's report on one of its {@link #transfers}, and returns the ticket for that. */
    public String onCall(Cluster cluster, Saving.MoveDisk call) {
        Instance instance = workloads.instances().get(call.diskId() >> Instance.DISK_RANDOM_BITS);
        boolean isSave = call.version() != 0
                || call.archive().isPresent()
                || call.problem().isPresent();
        boolean isOwn = instance != null
                && instance.isPlaced()
                && instance.diskId == call.diskId()
                && instance.clusterId == cluster.id;
        if (!isOwn || !(isSave ? isSaveDue(instance) && call.version() == version(instance) : needsRestore(instance))) {
            throw GridErrors.NOT_FOUND.because("the cluster has no such transfer of disk " + call.diskId());
        }
        if (call.archive().isPresent()) {
            take(instance, call);
        } else if (call.problem().isPresent()) {
            if (instance.storage.problem == null) {
                notify(
                        instance,
                        "disk_not_saved",
                        tenancies.leases().find(instance.diskLeaseId).orElseThrow().endS);
            }
            instance.storage.problem =
                    "its disk is not saved: " + Texts.line(call.problem().get());

            // Half an upload must not block the account's other files. Otherwise the next try resumes it.
            if (diskFiles.get().freeBytes(instance.accountId) < Pieces.MAX_BYTES) {
                tidy(instance);
            }
        }
        return diskFiles.get().agentTicket(instance.accountId, DiskFiles.spaceOf(instance), isSave);
    }

    private void take(Instance instance, Saving.MoveDisk call) {
        String archive = call.archive().orElseThrow();
        long bytes = diskFiles
                .get()
                .wholeBytes(instance.accountId, DiskFiles.spaceOf(instance), archive)
                .orElseThrow(() -> ApiException.invalid("archive", "is not the id of a complete upload"));
        if (call.imageDigest().filter(digest -> !digest.matches(Saving.DIGEST)).isPresent()) {
            throw ApiException.invalid("image_digest", "must be sha256: and 64 hex digits");
        }
        new DiskRent(clock, supply.nodes(), tenancies, workloads.instances()).onSaved(instance);
        DiskState state = instance.storage;
        state.copy = new DiskState.Copy(
                archive,
                bytes,
                clock.nowS(),
                call.version(),
                instance.image,
                call.imageDigest().orElse(null));
        state.isSaveRequested = false;
        state.problem = null;
        state.copyDueS = 0;
        tidy(instance);
    }

    /** Takes a copy that may lack something, as after lost commits. Its disk is saved again before it is given up, and never made empty. */
    public void recover(Instance instance, String archive, long bytes) {
        instance.hasDisk |= instance.isPlaced() && !instance.storage.isRestored;
        DiskState.Copy known = instance.storage.copy;
        instance.storage.copy = known == null
                ? new DiskState.Copy(archive, bytes, clock.nowS(), 0, instance.image, null)
                : new DiskState.Copy(archive, bytes, known.savedS(), 0, known.image(), known.imageDigest());
        if (!instance.isKept()) {
            onDiskGone(instance);
        }
    }

    /**
     * Asks the provider for a copy.
     *
     * @throws ApiException if it cannot make one, or a disk in use is to be released
     */
    public void request(Instance instance, boolean isReleased) {
        if (isReleased && instance.state != InstanceState.STOPPED) {
            throw GridErrors.WRONG_STATE.because("stop " + instance.name + " before you release its disk");
        }
        boolean isDone = instance.isSaved() || isConfirmed(instance);
        if (!isDone && !canSave(instance)) {
            throw GridErrors.WRONG_STATE.because(
                    instance.name + " has no disk yet, or its provider's agent is offline or too old to save one");
        }
        DiskState state = instance.storage;
        state.isSaveRequested = !isDone;
        state.isReleaseRequested = isReleased && instance.isPlaced();
        state.isCopyWanted |= !isReleased;
        state.problem = null;
    }

    /** Ends what was waiting for a stopped disk. */
    public void onStart(Instance instance) {
        DiskState state = instance.storage;
        state.isReleaseRequested = false;
        state.isMoving = false;
        state.movePriceMicros = 0;
    }

    /** Starts the days for which the copy outlasts its disk. */
    public void onDiskGone(Instance instance) {
        onStart(instance);
        DiskState state = instance.storage;
        state.isSaveRequested = false;
        state.isLeavingAnnounced = false;
        state.isReminded = false;
        state.problem = null;
        state.copyDueS = clock.nowS() + KEPT_S;
    }

    /** Makes the next start take the image's tag, because the registry no longer has the very image of the copy. */
    public void unpinImage(Instance instance) {
        DiskState state = instance.storage;
        DiskState.Copy copy = state.copy;
        if (copy != null) {
            state.copy =
                    new DiskState.Copy(copy.archive(), copy.bytes(), copy.savedS(), copy.version(), copy.image(), null);
        }
    }

    /** Deletes the copy, and calls off a save that its owner has asked for. */
    public void delete(Instance instance) {
        DiskState state = instance.storage;
        state.copy = null;
        state.copyDueS = 0;
        state.isCopyWanted = false;
        state.isSaveRequested = false;
        state.isReleaseRequested = false;
        state.problem = null;
        tidy(instance);
    }

    private void tidy(Instance instance) {
        DiskState.Copy copy = instance.storage.copy;
        diskFiles.get().retain(instance.accountId, DiskFiles.spaceOf(instance), copy == null ? null : copy.archive());
    }

    /** The work that time or the provider has made due, to be run in a transaction. */
    public Optional<Runnable> step(Instance instance) {
        DiskState state = instance.storage;
        if (isLeaving(instance) != state.isLeavingAnnounced) {
            return Optional.of(() -> announceLeaving(instance));
        }
        if (state.copy == null) {
            return Optional.empty();
        }
        return instance.isKept() ? spareCopyStep(instance) : onlyCopyStep(instance);
    }

    private void announceLeaving(Instance instance) {
        instance.storage.isLeavingAnnounced = isLeaving(instance);
        if (instance.storage.isLeavingAnnounced) {
            notify(
                    instance,
                    "provider_leaving",
                    tenancies.leases().find(instance.diskLeaseId).orElseThrow().endS);
        }
    }

    private Optional<Runnable> spareCopyStep(Instance instance) {
        DiskState state = instance.storage;
        boolean isSpare = !state.isCopyWanted
                && !state.isLeavingAnnounced
                && !state.isMoving
                && instance.hasRun
                && canSave(instance);
        if (isSpare != (state.copyDueS != 0)) {
            return Optional.of(() -> instance.storage.copyDueS = isSpare ? clock.nowS() + REMINDER_S : 0);
        }
        return isSpare && clock.nowS() >= state.copyDueS ? Optional.of(() -> delete(instance)) : Optional.empty();
    }

    private Optional<Runnable> onlyCopyStep(Instance instance) {
        DiskState state = instance.storage;
        if (!parties.customers().isActive(instance.accountId)) {
            // A restricted account cannot start it, and gets a new reminder afterwards.
            return state.isReminded ? Optional.of(() -> instance.storage.isReminded = false) : Optional.empty();
        }
        if (!state.isReminded && clock.nowS() >= state.copyDueS - REMINDER_S) {
            return Optional.of(() -> {
                // Counted from now, since the service may have been down.
                instance.storage.copyDueS = clock.nowS() + REMINDER_S;
                state.isReminded = true;
                notify(instance, "copy_expiring", state.copyDueS);
            });
        }
        return clock.nowS() < state.copyDueS
                ? Optional.empty()
                : Optional.of(() -> {
                    delete(instance);
                    instance.goneS = clock.nowS();
                    workloads
                            .states()
                            .move(
                                    instance,
                                    InstanceState.EXPIRED,
                                    "the time for which its saved disk was kept has ended");
                    notify(instance, "disk_deleted", clock.nowS());
                });
    }

    /** A notice holds no text of a customer's, so it names the lease of the disk. */
    public void notify(Instance instance, String state, long dueS) {
        Notice notice = Notice.of(Notice.Topic.RENTAL_ENDING)
                .about(instance.diskLeaseId)
                .inState(state)
                .by(dueS);
        parties.notifier()
                .add(
                        instance.accountId,
                        "instance " + instance.id + " " + state + " " + instance.jobId + " " + dueS,
                        notice);
    }

    /** What its owner should know of where its files are. */
    public Optional<String> note(Instance instance) {
        DiskState state = instance.storage;
        if (instance.isSaved() && !instance.isKept()) {
            return Optional.of("its disk, as it was at " + Instant.ofEpochSecond(state.copy.savedS())
                    + ", is saved at the venue, and starts at any provider");
        }
        if (needsRestore(instance) && !isStopped(instance)) {
            return Optional.of("its disk is being restored");
        }
        if (state.problem != null) {
            return Optional.of(state.problem);
        }
        if (!state.isLeavingAnnounced) {
            return Optional.empty();
        }
        return Optional.of("its provider is leaving the market; "
                + (isCurrent(instance)
                        ? "its disk is saved, so it can start elsewhere"
                        : canSave(instance)
                                ? "its disk will be saved, so that it can start elsewhere"
                                : "its disk cannot be saved now, so copy your files"));
    }
}
