package org.calx.grid;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.internal.Disks;
import org.calx.grid.internal.DiskFiles;
import org.calx.grid.internal.LeaseUse;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.internal.Saving;
import org.calx.grid.protocol.internal.Stamping;
import org.calx.grid.state.Account;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.service.account.Notice;
import org.calx.service.account.Notices;
import org.calx.service.method.ApiException;

/** Warns buyers before their working folders are wiped, and keeps what the agents save of them. All but {@link #doWork} need a transaction. */
record SavedFolders(Grid grid) {
    private static final long KEPT_S = Duration.ofDays(7).toSeconds();
    private static final long WARNING_S = Duration.ofDays(1).toSeconds();

    /** A short lease's warning comes with this part of it left. */
    private static final int WARNING_DIVISOR = 4;

    private static final int MAX_PER_ACCOUNT = 1_000;
    private static final int MAX_PER_LEASE = 20;

    /** Sends the warnings that are due, and deletes the folders whose days are over. */
    void doWork() {
        long nowS = grid.nowS();
        List<Lease> ending = grid.leases.open().stream()
                .filter(lease -> needsWarning(lease, nowS))
                .toList();
        List<Account> expiring = grid.accounts.open().stream()
                .filter(account -> !account.savedFolders.isEmpty()
                        && account.savedFolders.getFirst().savedS() + KEPT_S <= nowS
                        && grid.isActive(account.accountId))
                .toList();
        if (ending.isEmpty() && expiring.isEmpty()) {
            return;
        }
        grid.transact(() -> {
            for (Lease lease : ending) {
                grid.changed(lease).use.warnedEndS = lease.endS;
                notify(lease, "folder_expiring", lease.endS);
            }
            expiring.forEach(account -> delete(account, folder -> folder.savedS() + KEPT_S <= nowS));
            return null;
        });
    }

    /** A lease that renews has a warning of its own. */
    private boolean needsWarning(Lease lease, long nowS) {
        return lease.state == LeaseState.RUNNING
                && hasLastingFolder(lease)
                && lease.renewal == null
                && lease.use.warnedEndS != lease.endS
                && nowS < lease.endS
                && lease.endS - nowS <= Math.min(WARNING_S, (lease.endS - lease.startS) / WARNING_DIVISOR)
                && grid.clusters.get(lease.clusterId).features.contains(Syncing.FILES)
                && LeaseUse.successor(lease).isEmpty();
    }

    private static boolean hasLastingFolder(Lease lease) {
        return lease.origin != Lease.Origin.JOB
                && lease.origin != Lease.Origin.DISK
                && lease.origin != Lease.Origin.AUCTION;
    }

    /** Answers an agent that is about to wipe a folder, or has uploaded it. A repeat changes nothing. */
    Saving.FolderRoom onCall(Cluster cluster, Saving.SaveFolder call) {
        Lease lease = grid.leases
                .find(Stamping.number(call.leaseId()))
                .filter(found -> isWanted(cluster, found, call))
                .orElse(null);
        if (lease == null) {
            return new Saving.FolderRoom(Optional.empty(), 0);
        }
        String space = DiskFiles.FOLDER + lease.id;
        Account account = grid.account(lease.holder());
        List<String> known = account.savedFolders.stream()
                .filter(folder -> folder.leaseId() == lease.id)
                .map(DiskFiles.Folder::archive)
                .toList();
        boolean isFull = known.size() >= MAX_PER_LEASE || account.savedFolders.size() >= MAX_PER_ACCOUNT;
        Optional<String> added = call.archive().filter(archive -> !known.contains(archive));
        if (call.isLost() || added.isPresent() && isFull) {
            notify(lease, "folder_not_saved", lease.endS);
        } else if (added.isPresent()) {
            long bytes = grid.diskFiles
                    .wholeBytes(lease.holder(), space, added.get())
                    .orElseThrow(() -> ApiException.invalid("archive", "is not the id of a complete upload"));
            grid.changed(account).savedFolders.add(new DiskFiles.Folder(lease.id, added.get(), bytes, grid.nowS()));
            notify(lease, "folder_saved", grid.nowS() + KEPT_S);
        }
        // Outputs and volumes, which the buyer has asked for, keep half of the room.
        return new Saving.FolderRoom(
                Optional.of(grid.diskFiles.agentTicket(lease.holder(), space, true)),
                isFull ? 0 : grid.diskFiles.freeBytes(lease.holder()) / 2);
    }

    /** A job on machines of its own names what it keeps, unless they end before it does. */
    private boolean isWanted(Cluster cluster, Lease lease, Saving.SaveFolder call) {
        return call.leaseId() == Stamping.stampedId(lease.id, lease.stamp)
                && lease.placements.stream().anyMatch(placement -> placement.clusterId == cluster.id)
                && !grid.runtime.makers().people().isClosed(lease.holder())
                && (hasLastingFolder(lease)
                        || grid.jobs
                                .find(call.jobId())
                                .filter(job -> job.leaseId == lease.id
                                        && job.isCutShort
                                        && job.instanceId == 0
                                        && job.serviceId == 0)
                                .isPresent());
    }

    /** An account's folders, newest first. */
    List<Disks.SavedFolder> list(int accountId, String keyId) {
        Account account = grid.accounts.get(accountId);
        return account == null
                ? List.of()
                : account.savedFolders.reversed().stream()
                        .map(folder -> view(accountId, folder, keyId))
                        .toList();
    }

    private Disks.SavedFolder view(int accountId, DiskFiles.Folder folder, String keyId) {
        Optional<String> ticket = grid.leases
                .find(folder.leaseId())
                .filter(grid.ownership::mayEnter)
                .map(_ -> grid.diskFiles.buyerTicket(accountId, DiskFiles.FOLDER + folder.leaseId(), keyId));
        return new Disks.SavedFolder(
                folder.leaseId(),
                new Disks.SavedCopy(
                        folder.archive(),
                        folder.bytes(),
                        folder.savedS(),
                        Optional.of(folder.savedS() + KEPT_S),
                        ticket));
    }

    /** Deletes what is saved of a lease. */
    void delete(Lease lease) {
        delete(grid.account(grid.ownership.requireDeletion(lease).holder()), folder -> folder.leaseId() == lease.id);
    }

    private void delete(Account account, Predicate<DiskFiles.Folder> isDeleted) {
        Set<Long> leaseIds = new TreeSet<>();
        account.savedFolders.stream().filter(isDeleted).forEach(folder -> leaseIds.add(folder.leaseId()));
        grid.changed(account).savedFolders.removeIf(isDeleted);
        account.savedFolders.forEach(folder -> leaseIds.remove(folder.leaseId()));
        leaseIds.forEach(id -> grid.diskFiles.retain(account.accountId, DiskFiles.FOLDER + id, null));
    }

    private void notify(Lease lease, String state, long dueS) {
        Notice notice = Notice.of(Notice.Topic.RENTAL_ENDING)
                .about(lease.id)
                .inState(state)
                .by(dueS);
        Notices.add(grid.runtime, grid.sql(), lease.holder(), "lease " + lease.id + " " + state + " " + dueS, notice);
    }
}
