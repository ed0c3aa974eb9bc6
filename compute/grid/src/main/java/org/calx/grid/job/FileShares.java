package org.calx.grid.job;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.calx.api.internal.env.Environment;
import org.calx.grid.protocol.Pieces;
import org.calx.grid.state.StoragePlan;
import org.calx.service.shares.FairShares;
import org.calx.support.limits.DiskSpace;
import org.calx.support.limits.Limit;
import org.calx.support.limits.Limits;
import org.calx.support.limits.TrustLevel;

/**
 * What each account stores in a {@link FileStore}, and how much more it may. Uploads and results, which are outputs and volumes, have
 * separate parts of the disk. Thread-safe.
 */
final class FileShares {
    /** How long results that found no room count as waiting, unless they arrive or are discarded. */
    private static final long WAITING_NS = Duration.ofDays(1).toNanos();

    private static final String ADVICE = "calx storage show lists them, and how to delete them";

    private final Path root;
    final long maxAccountBytes;
    private final boolean hasBucket;
    private final FairShares shares;
    private final Supplier<Map<Integer, Map<String, Long>>> scan;
    private final Map<Space, Waiting> waiting = new HashMap<>();

    /** What accounts may store above their free quota; 0 for one that is behind with its payments. */
    private volatile Map<Integer, Long> paidGb = Map.of();

    /** Null until the first use. */
    private Map<Integer, Usage> accounts;

    /** Claimed, but not yet missing from the disk's free space. */
    private long unwrittenBytes;

    private record Space(int accountId, String name) {}

    private record Waiting(long neededBytes, long sinceNs) {}

    /** What a limit leaves, with the text of a rejection. */
    private record Left(long bytes, Supplier<String> reason) {
        Left orLess(Left other) {
            return other.bytes < bytes ? other : this;
        }
    }

    private static final class Usage {
        private final Map<String, Long> bySpace = new TreeMap<>();
        private long totalBytes;

        long bytes(boolean ofUploads) {
            long uploadBytes = bySpace.getOrDefault(FileStore.FOLDERS, 0L);
            return ofUploads ? uploadBytes : totalBytes - uploadBytes;
        }
    }

    /**
     * Reads nothing yet.
     *
     * @param maxAccountBytes a quota that holds at every level
     * @param hasBucket whether the disk holds only the pieces that are arriving
     * @param scan reads the bytes on the disk, by account and space
     */
    FileShares(
            Path root,
            long maxAccountBytes,
            boolean hasBucket,
            FairShares shares,
            Supplier<Map<Integer, Map<String, Long>>> scan) {
        this.root = root;
        this.maxAccountBytes = maxAccountBytes;
        this.hasBucket = hasBucket;
        this.shares = shares;
        this.scan = scan;
    }

    /** Reads what the disk has, unless that is done. Call it before a file changes. */
    synchronized void load() {
        if (accounts == null) {
            Map<Integer, Map<String, Long>> found = scan.get();
            accounts = new HashMap<>();
            found.forEach((accountId, spaces) -> spaces.forEach((space, bytes) -> add(accountId, space, bytes)));
        }
    }

    /** Makes the next use read the files again. */
    synchronized void forget() {
        accounts = null;
        waiting.clear();
    }

    /** Counts bytes that are added, or deleted if they are negative. */
    synchronized void add(int accountId, String space, long bytes) {
        if (accounts == null) {
            return;
        }
        Usage usage = accounts.computeIfAbsent(accountId, _ -> new Usage());
        usage.totalBytes += bytes;
        usage.bySpace.merge(space, bytes, Long::sum);
        usage.bySpace.remove(space, 0L);
        if (usage.bySpace.isEmpty()) {
            accounts.remove(accountId);
        }
    }

    /**
     * Counts bytes that are about to be written; {@link #onWritten} must follow.
     *
     * @return why they do not fit, in which case nothing is counted
     */
    synchronized Optional<String> claim(int accountId, String space, long bytes) {
        boolean isUpload = FileStore.FOLDERS.equals(space);
        Left quota = quotaLeft(accountId);
        Left disk = diskLeft(accountId, isUpload);
        if (bytes <= quota.orLess(disk).bytes) {
            add(accountId, space, bytes);
            unwrittenBytes += bytes;
            return Optional.empty();
        }
        if (bytes <= quota.bytes && !isUpload && level(accountId) != TrustLevel.UNFUNDED) {
            long neededBytes = usage(accountId).bySpace.getOrDefault(space, 0L) + bytes;
            waiting.put(new Space(accountId, space), new Waiting(neededBytes, Environment.nanoTime()));
        }
        return Optional.of((bytes > quota.bytes ? quota : disk).reason.get());
    }

    /** A claim's write has ended, whether it succeeded or not. */
    synchronized void onWritten(long bytes) {
        unwrittenBytes -= bytes;
    }

    /** The results of a space have arrived, or are discarded. */
    synchronized void stopWaiting(int accountId, String space) {
        waiting.remove(new Space(accountId, space));
    }

    /** How many more bytes of results an account may store. */
    synchronized long resultBytesLeft(int accountId) {
        return Math.max(0, quotaLeft(accountId).orLess(diskLeft(accountId, false)).bytes);
    }

    /** An account's bytes by space. */
    synchronized Map<String, Long> bySpace(int accountId) {
        return new TreeMap<>(usage(accountId).bySpace);
    }

    TrustLevel level(int accountId) {
        return shares.levels().of(accountId);
    }

    void setPaidGb(Map<Integer, Long> capsGb) {
        paidGb = Map.copyOf(capsGb);
    }

    /** The most that an account may store now. */
    long quotaBytes(int accountId) {
        long paidBytes =
                level(accountId) == TrustLevel.UNFUNDED ? 0 : paidGb.getOrDefault(accountId, 0L) * StoragePlan.GB_BYTES;
        return Math.min(maxAccountBytes, freeQuotaBytes(accountId) + paidBytes);
    }

    /** What it stores above its free quota; negative if it stores less. */
    synchronized long excessBytes(int accountId) {
        return usage(accountId).totalBytes - freeQuotaBytes(accountId);
    }

    /** What it may store for free at its present level. */
    long freeQuotaBytes(int accountId) {
        Limits limits = shares.levels().limits();
        return limits.areOn() ? Math.min(maxAccountBytes, limits.of(level(accountId), Limit.STORAGE)) : maxAccountBytes;
    }

    /** Whether it stores more than it may, as after a withdrawal. One that has paid for storage loses nothing without notice. */
    synchronized boolean isOverQuota(int accountId) {
        return !paidGb.containsKey(accountId) && quotaLeft(accountId).bytes < 0;
    }

    /** What the operator must know if paid work lacks room on the disk. */
    synchronized Optional<String> problem() {
        waiting.entrySet().removeIf(each -> {
            Space space = each.getKey();
            long storedBytes = usage(space.accountId).bySpace.getOrDefault(space.name, 0L);
            return Environment.nanoTime() - each.getValue().sinceNs > WAITING_NS
                    || diskLeft(space.accountId, false).bytes
                            >= each.getValue().neededBytes + Pieces.MAX_BYTES - storedBytes;
        });
        long roomBytes = shares.roomBytes(root);
        if (roomBytes >= Pieces.MAX_BYTES && waiting.isEmpty()) {
            return Optional.empty();
        }
        List<Integer> waitingAccounts = waiting.keySet().stream()
                .map(Space::accountId)
                .distinct()
                .sorted()
                .toList();
        return Optional.of("paid work lacks room: the disk of %s has %d MiB above the log's reserve%s; make room"
                .formatted(
                        root,
                        Math.max(0, roomBytes) >> 20,
                        waiting.isEmpty() ? "" : ", and outputs of the accounts " + waitingAccounts + " wait"));
    }

    private Usage usage(int accountId) {
        load();
        return accounts.getOrDefault(accountId, new Usage());
    }

    private Left quotaLeft(int accountId) {
        long quotaBytes = quotaBytes(accountId);
        return new Left(quotaBytes - usage(accountId).totalBytes, () -> {
            String reason = "an account stores at most " + (quotaBytes >> 20) + " MiB; " + ADVICE;
            return quotaBytes == maxAccountBytes
                    ? reason + " (services.grid.files-limit-gib)"
                    : shares.levels()
                            .limits()
                            .reached(level(accountId), Limit.STORAGE, reason)
                            .getMessage();
        });
    }

    private Left diskLeft(int accountId, boolean isUpload) {
        Limits limits = shares.levels().limits();
        long roomBytes = shares.roomBytes(root) - unwrittenBytes;
        Left room = new Left(roomBytes, () -> limits.diskFull().getMessage());
        // Unfunded accounts keep their share, since anybody can open more of them.
        if (hasBucket
                && roomBytes >= Pieces.MAX_BYTES
                && (!limits.areOn() || level(accountId) != TrustLevel.UNFUNDED)) {
            return new Left(maxAccountBytes, room.reason);
        }
        if (!limits.areOn() || roomBytes <= 0) {
            return room;
        }
        TrustLevel level = level(accountId);
        Limit limit = isUpload ? Limit.UPLOADS_PERCENT : Limit.RESULTS_PERCENT;
        long ownBytes = usage(accountId).bytes(isUpload);
        long levelBytes = accounts.entrySet().stream()
                .filter(each -> each.getKey() == accountId || level(each.getKey()) == level)
                .mapToLong(each -> each.getValue().bytes(isUpload))
                .sum();
        String reason =
                "the venue's disk has no more room for this account's " + (isUpload ? "uploads; " : "results; ");
        return room.orLess(new Left(
                DiskSpace.shareLeft(roomBytes, limits.of(level, limit), levelBytes, ownBytes),
                () -> limits.reached(level, limit, reason + ADVICE).getMessage()));
    }
}
