package org.calx.supervision.audit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.calx.app.UserError;
import org.calx.service.store.Store;
import org.calx.service.store.Transaction;

/**
 * Recomputes a stored log and locates the first damage: the segment that cannot be read, the tile of 256 entries that lacks its stored hash,
 * or, if the whole tree was rewritten, the range between two checkpoints. In the rows of older releases it is exact, or within 16 entries.
 */
public final class LogCheck implements MerkleTree.Hashes {
    /** The entries, both included, among which the log is damaged. */
    public record Damage(long firstEntry, long lastEntry, String reason) {}

    private static final int PAGE = SegmentWriter.SEGMENT_ENTRIES;

    private final NoteKey key;
    private final NavigableMap<Long, List<Checkpoint>> kept = new TreeMap<>();
    private final MerkleTree tree = new MerkleTree(this, 0);
    private Transaction transaction;
    private Checkpoint nextStored;
    private long provenSize;
    private long lastSequence;
    private boolean isInCommand;
    private long rowCount;
    private Damage damage;

    private LogCheck(NoteKey key) {
        this.key = key;
    }

    /** @param kept checkpoints held outside the store, without which a log that was cut short at a checkpoint looks whole */
    public static Optional<Damage> run(Store store, NoteKey key, List<Checkpoint> kept) {
        LogCheck check = new LogCheck(key);
        kept.forEach(checkpoint -> check.kept
                .computeIfAbsent(checkpoint.size(), size -> new ArrayList<>())
                .add(checkpoint));
        long signed = Math.max(
                store.transact(AuditLog::latest).map(Checkpoint::size).orElse(0L),
                kept.isEmpty() ? 0 : check.kept.lastKey());
        long size = store.transact(AuditLog::size);
        check.rowCount = store.transact(RowEntries::count);
        for (long leaf = 0; leaf < size && check.damage == null; leaf += PAGE) {
            long from = leaf;
            store.transact(transaction -> {
                check.transaction = transaction;
                check.nextStored = check.storedAfter(from);
                try {
                    AuditLog.read(transaction, from, Math.min(size, from + PAGE), check::take);
                } catch (UserError e) {
                    if (!(e.getCause() instanceof DamagedEntries lost)) {
                        throw e;
                    }
                    check.found(Math.min(lost.firstLeaf, check.tree.size()), lost.lastLeaf, lost.getMessage());
                }
                return null;
            });
        }
        if (signed > check.tree.size()) {
            check.found(check.tree.size(), signed - 1, "signed entries are missing at the end");
        }
        return Optional.ofNullable(check.damage);
    }

    private void take(AuditLog.Logged logged) {
        long leaf = tree.size();
        if (damage != null) {
            return;
        } else if (logged.leaf() != leaf) {
            found(leaf, logged.leaf() - 1, "the entry is missing");
            return;
        }
        try {
            checkContent(logged);
        } catch (IllegalArgumentException e) {
            found(leaf, leaf, e.getMessage());
        }
        tree.append(this, logged.hash());
        if (nextStored != null && nextStored.size() == tree.size()) {
            compare(nextStored);
            nextStored = storedAfter(tree.size());
        }
        kept.getOrDefault(tree.size(), List.of()).forEach(this::compare);
    }

    private void checkContent(AuditLog.Logged logged) {
        long leaf = logged.leaf();
        Map<String, String> fields = logged.entry().fields();
        long sequence = Long.parseLong(fields.getOrDefault("eventSequence", "0"));
        // Commands that changed nothing are left out of segments.
        boolean maySkip = leaf >= rowCount && !isInCommand && sequence > lastSequence;
        int withheld = logged.entry().withheld();
        if (leaf < rowCount && !Arrays.equals(logged.entry().leafHash(), logged.hash())
                || !logged.kind().equals(fields.get("event"))) {
            found(leaf, leaf, "the entry was changed");
        } else if (sequence != 0 && lastSequence != 0 && sequence != lastSequence + 1 && !maySkip) {
            found(leaf, leaf, "event " + sequence + " stands where event " + (lastSequence + 1) + " belongs");
        } else if (withheld > 0 && !isErased(fields)) {
            found(leaf, leaf, "fields were removed from an entry that was not erased");
        } else if (withheld > AuditLog.personalFields(logged.kind())) {
            found(leaf, leaf, "more than personal fields were removed from the entry");
        }
        if ("EventsLost".equals(logged.kind())) {
            lastSequence = Long.parseLong(fields.get("survivedSequence"));
            isInCommand = false;
        } else if (sequence != 0) {
            lastSequence = sequence;
            isInCommand = !"CommandResult".equals(logged.kind()) && !"TimerFired".equals(logged.kind());
        }
    }

    private boolean isErased(Map<String, String> fields) {
        return PersonKeys.isErased(transaction, Long.parseLong(fields.getOrDefault("accountId", "0")));
    }

    private void compare(Checkpoint checkpoint) {
        if (!checkpoint.isSignedBy(key)) {
            found(provenSize, tree.size() - 1, "the checkpoint of size " + tree.size() + " is not signed by this key");
        } else if (!Arrays.equals(checkpoint.root(), tree.root())) {
            found(
                    checkpoint == nextStored ? provenSize : Objects.requireNonNullElse(kept.lowerKey(tree.size()), 0L),
                    tree.size() - 1,
                    "the entries do not have the signed root");
        }
        provenSize = tree.size();
    }

    private Checkpoint storedAfter(long size) {
        return transaction
                .first(
                        "SELECT note FROM audit_checkpoint WHERE size > ? ORDER BY size LIMIT 1",
                        row -> Checkpoint.parse(row.getString(1)),
                        size)
                .orElse(null);
    }

    @Override
    public byte[] get(int level, long index) {
        throw new IllegalStateException("the check builds its tree from the start");
    }

    @Override
    public void put(int level, long index, byte[] hash) {
        boolean isStored = level >= StoredHashes.TILE_LEVELS || index + 1 << level <= rowCount;
        if (isStored
                && transaction.number(
                                "SELECT COUNT(*) FROM audit_node WHERE level = ? AND place = ? AND hash = ?",
                                level,
                                index,
                                hash)
                        == 0) {
            found(
                    Math.max(provenSize, index << level),
                    (index + 1 << level) - 1,
                    "the entries do not have their stored hash");
        }
    }

    private void found(long first, long last, String reason) {
        damage = damage == null ? new Damage(first, last, reason) : damage;
    }
}
