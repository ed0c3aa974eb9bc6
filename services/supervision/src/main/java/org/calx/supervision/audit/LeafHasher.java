package org.calx.supervision.audit;

import org.calx.supervision.audit.internal.Sha256Batch;

/** Computes what {@link Entry#leafHash} does for up to a tile of entries at once, straight from their values. Not thread-safe. */
final class LeafHasher {
    private final Sha256Batch fields = new Sha256Batch(Sha256.digest());
    private final Sha256Batch leaves = new Sha256Batch(Sha256.digest());
    private final byte[] hashes = new byte[Sha256.BYTES << StoredHashes.TILE_LEVELS];
    private int count;

    /**
     * Copies an entry.
     *
     * @param salts one for each field, in order
     */
    void add(Shape shape, long[] numbers, Object[] values, byte[] salts) {
        int firstCommitment = 1 + leaves.add(1 + shape.names.length * Sha256.BYTES, count++ * Sha256.BYTES);
        for (int i = 0; i < shape.names.length; i++) {
            int target = firstCommitment + i * Sha256.BYTES;
            if (values[i] instanceof PersonalField personal) {
                System.arraycopy(personal.commitment(), 0, leaves.bytes(), target, Sha256.BYTES);
            } else {
                Shape.Column column = shape.columns[i];
                byte[] pair = values[i] instanceof String text ? column.pair(text) : column.pair(numbers[i]);
                int length = values[i] == null ? column.numberPairLength : pair.length;
                int at = fields.add(Entry.SALT_BYTES + length, target);
                System.arraycopy(salts, i * Entry.SALT_BYTES, fields.bytes(), at, Entry.SALT_BYTES);
                System.arraycopy(pair, 0, fields.bytes(), at + Entry.SALT_BYTES, length);
            }
        }
    }

    /** The number of entries that wait. */
    int count() {
        return count;
    }

    /** Hashes the entries that wait, and appends them to a tree. */
    void appendTo(MerkleTree tree, MerkleTree.Hashes stored) {
        fields.hashInto(leaves.bytes());
        leaves.hashInto(hashes);
        tree.appendAll(stored, hashes, count, leaves);
        count = 0;
    }
}
