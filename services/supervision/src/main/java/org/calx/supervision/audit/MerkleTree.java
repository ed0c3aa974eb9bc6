package org.calx.supervision.audit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.calx.supervision.audit.internal.Sha256Batch;

/** An append-only Merkle tree by RFC 9162. It keeps 64 hashes in memory, and stores those of every fourth level. */
public final class MerkleTree {
    private static final int STORED_LEVELS = 4;
    private static final byte INNER_NODE_MARK = 1;
    private static final int RIGHT_CHILD = 1 + Sha256.BYTES;

    /** Where the hashes of complete subtrees are kept. Level 0 is the leaves. */
    public interface Hashes {
        /** The hash of the leaves from {@code index << level} on. */
        byte[] get(int level, long index);

        /** Keeps a hash above level 0; the caller of {@link #append} keeps the leaf's. */
        void put(int level, long index, byte[] hash);
    }

    private final byte[][] frontier = new byte[Long.SIZE][Sha256.BYTES];

    private long size;

    /** Goes on with a stored tree of this size. */
    public MerkleTree(Hashes hashes, long size) {
        this.size = size;

        for (int level = 0; size >> level > 0; level++) {
            if ((size >> level & 1) == 1) {
                frontier[level] = subtree(hashes, level, (size >> level) - 1).clone();
            }
        }
    }

    /** The number of leaves. */
    public long size() {
        return size;
    }

    /** Adds a leaf. */
    public void append(Hashes hashes, byte[] leafHash) {
        byte[] hash = leafHash;
        int level = 0;
        while ((size >> level & 1) == 1) {
            hash = Sha256.node(frontier[level++], hash);
            if (level % STORED_LEVELS == 0) {
                hashes.put(level, size >> level, hash);
            }
        }
        System.arraycopy(hash, 0, frontier[level], 0, Sha256.BYTES);
        size++;
    }

    /**
     * Adds leaves, and hashes the new nodes of each level together.
     *
     * @param row the leaves' hashes, one after the other; each level overwrites the one below
     */
    void appendAll(Hashes hashes, byte[] row, int count, Sha256Batch batch) {
        long end = size + count;
        for (int level = 0; size >> level < end >> level; level++) {
            long first = size >> level;
            for (long index = first; index < end >> level; index++) {
                int from = (int) (index - first) * Sha256.BYTES;
                if (level > 0 && level % STORED_LEVELS == 0) {
                    hashes.put(level, index, Arrays.copyOfRange(row, from, from + Sha256.BYTES));
                }
                if (index % 2 == 0) {
                    System.arraycopy(row, from, frontier[level], 0, Sha256.BYTES);
                } else {
                    int at = batch.add(RIGHT_CHILD + Sha256.BYTES, (int) (index / 2 - first / 2) * Sha256.BYTES);
                    batch.bytes()[at] = INNER_NODE_MARK;
                    System.arraycopy(frontier[level], 0, batch.bytes(), at + 1, Sha256.BYTES);
                    System.arraycopy(row, from, batch.bytes(), at + RIGHT_CHILD, Sha256.BYTES);
                }
            }
            batch.hashInto(row);
        }
        size = end;
    }

    /** The root over all leaves. */
    public byte[] root() {
        byte[] root = null;
        for (int level = 0; size >> level > 0; level++) {
            if ((size >> level & 1) == 1) {
                root = root == null ? frontier[level].clone() : Sha256.node(frontier[level], root);
            }
        }
        return root == null ? Sha256.of() : root;
    }

    /** The path from a leaf to the root of the first {@code size} leaves. */
    public static List<byte[]> inclusion(Hashes hashes, long index, long size) {
        Objects.checkIndex(index, size);
        List<byte[]> path = new ArrayList<>();
        long from = 0;
        long to = size;
        while (to - from > 1) {
            long split = from + Long.highestOneBit(to - from - 1);
            path.addFirst(index < split ? range(hashes, split, to) : range(hashes, from, split));
            from = index < split ? from : split;
            to = index < split ? split : to;
        }
        return path;
    }

    /** The proof that the tree of {@code size} leaves extends that of {@code oldSize}; empty if that is 0 or the same. */
    public static List<byte[]> consistency(Hashes hashes, long oldSize, long size) {
        Objects.checkIndex(oldSize, size + 1);
        List<byte[]> path = new ArrayList<>();
        long from = 0;
        long to = size;
        while (oldSize > 0 && to != oldSize) {
            long split = from + Long.highestOneBit(to - from - 1);
            path.addFirst(oldSize <= split ? range(hashes, split, to) : range(hashes, from, split));
            from = oldSize <= split ? from : split;
            to = oldSize <= split ? split : to;
        }
        if (from > 0) {
            path.addFirst(range(hashes, from, to));
        }
        return path;
    }

    private static byte[] range(Hashes hashes, long from, long to) {
        long count = to - from;
        if (Long.bitCount(count) == 1) {
            int level = Long.numberOfTrailingZeros(count);
            return subtree(hashes, level, from >> level);
        }
        long split = from + Long.highestOneBit(count);
        return Sha256.node(range(hashes, from, split), range(hashes, split, to));
    }

    private static byte[] subtree(Hashes hashes, int level, long index) {
        return level % STORED_LEVELS == 0
                ? hashes.get(level, index)
                : Sha256.node(subtree(hashes, level - 1, 2 * index), subtree(hashes, level - 1, 2 * index + 1));
    }
}
