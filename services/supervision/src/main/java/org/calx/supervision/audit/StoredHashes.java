package org.calx.supervision.audit;

import java.util.ArrayList;
import java.util.List;
import org.calx.service.store.Transaction;

/** The tree's hashes in a store. Those inside a tile of 256 leaves are not kept, but computed again from the tile's entries. */
final class StoredHashes implements MerkleTree.Hashes {
    /** The height of a tile, as in c2sp.org/tlog-tiles. */
    static final int TILE_LEVELS = 8;

    private final Transaction transaction;
    private Segments segments;
    private long rowCount;

    StoredHashes(Transaction transaction) {
        this.transaction = transaction;
    }

    @Override
    public byte[] get(int level, long index) {
        if (segments == null) {
            segments = new Segments(transaction);
            rowCount = RowEntries.count(transaction);
        }
        long from = index << level;
        long to = index + 1 << level;
        if (level >= TILE_LEVELS || level > 0 && to <= rowCount) {
            return transaction
                    .first(
                            "SELECT hash FROM audit_node WHERE level = ? AND place = ?",
                            row -> row.getBytes(1),
                            level,
                            index)
                    .orElseThrow(() -> lacking(from));
        }
        List<byte[]> hashes = new ArrayList<>(RowEntries.hashes(transaction, from, Math.min(to, rowCount)));
        segments.read(
                Math.max(from, rowCount), to, entry -> hashes.add(entry.erased().leafHash()));
        if (hashes.size() != to - from) {
            throw lacking(from);
        }
        return root(hashes);
    }

    @Override
    public void put(int level, long index, byte[] hash) {
        if (level >= TILE_LEVELS) {
            transaction.defer("INSERT INTO audit_node VALUES (?, ?, ?)", level, index, hash);
        }
    }

    private static byte[] root(List<byte[]> hashes) {
        int half = hashes.size() / 2;
        return half == 0
                ? hashes.getFirst()
                : Sha256.node(root(hashes.subList(0, half)), root(hashes.subList(half, hashes.size())));
    }

    private static IllegalStateException lacking(long leaf) {
        return new IllegalStateException(
                "the audit log lacks entries from " + leaf + "; run calx supervision audit check");
    }
}
