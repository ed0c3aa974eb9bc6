package org.calx.supervision.audit;

import java.util.Arrays;
import java.util.List;

/** Verifies proofs by RFC 9162 sections 2.1.3.2 and 2.1.4.2. Sizes and indices are unsigned. */
public final class MerkleProofs {
    private MerkleProofs() {}

    /** Whether the path leads from this leaf to the root. */
    public static boolean includes(long index, long size, byte[] leafHash, List<byte[]> path, byte[] root) {
        if (Long.compareUnsigned(index, size) >= 0 || leafHash.length != Sha256.BYTES) {
            return false;
        }
        byte[][] roots = climb(index, size - 1, leafHash, path);
        return roots != null && Arrays.equals(roots[1], root);
    }

    /** Whether the newer tree extends the older. A proof from the empty tree says nothing and is rejected. */
    public static boolean extendsTree(long oldSize, long size, byte[] oldRoot, byte[] root, List<byte[]> path) {
        if (oldSize == 0 || Long.compareUnsigned(oldSize, size) > 0) {
            return false;
        }
        if (oldSize == size || path.isEmpty()) {
            return oldSize == size && path.isEmpty() && Arrays.equals(oldRoot, root);
        }
        int complete = Long.numberOfTrailingZeros(oldSize);
        boolean whole = Long.bitCount(oldSize) == 1;
        byte[][] roots = climb(
                (oldSize - 1) >>> complete,
                (size - 1) >>> complete,
                whole ? oldRoot : path.getFirst(),
                whole ? path : path.subList(1, path.size()));
        return roots != null && Arrays.equals(roots[0], oldRoot) && Arrays.equals(roots[1], root);
    }

    /** The root of everything up to the start node, and the root of the whole tree; null if the path has a wrong length. */
    private static byte[][] climb(long startIndex, long lastIndex, byte[] start, List<byte[]> path) {
        long index = startIndex;
        long last = lastIndex;
        byte[] prefix = start;
        byte[] whole = start;
        for (byte[] sibling : path) {
            if (last == 0 || sibling.length != Sha256.BYTES) {
                return null;
            }
            int levels = 1;
            if ((index & 1) == 1 || index == last) {
                prefix = Sha256.node(sibling, prefix);
                whole = Sha256.node(sibling, whole);
                levels += Long.numberOfTrailingZeros(index);
            } else {
                whole = Sha256.node(whole, sibling);
            }
            index = index >>> (levels - 1) >>> 1;
            last = last >>> (levels - 1) >>> 1;
        }
        return last == 0 ? new byte[][] {prefix, whole} : null;
    }
}
