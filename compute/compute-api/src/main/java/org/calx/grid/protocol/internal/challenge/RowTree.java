package org.calx.grid.protocol.internal.challenge;

import static org.calx.grid.protocol.internal.challenge.MatrixProduct.ROW_BYTES;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.calx.api.internal.hash.Hashes;
import org.calx.grid.protocol.internal.challenge.Challenging.OpenedRow;

/** The SHA-256 tree over an answer's rows. Its root fixes all of them before the venue draws some. */
public final class RowTree {
    private static final int HASH_BYTES = 32;

    /** Only this level is kept, which saves memory. */
    private static final int KEPT_LEVEL = 8;

    private final MatrixProduct product;
    private final List<ByteBuffer> answers;
    private final Map<Long, byte[]> kept = new HashMap<>();

    /** Takes the rows of each device. */
    public RowTree(MatrixProduct product, List<ByteBuffer> answers) {
        this.product = product;
        this.answers = answers;
    }

    /** Returns the root in hex. */
    public String root() {
        return HexFormat.of().formatHex(hash(height(product), 0));
    }

    /** Returns a row with its path to the root. */
    public OpenedRow open(long row) {
        ByteBuffer data =
                ByteBuffer.allocate(ROW_BYTES + height(product) * HASH_BYTES).put(row(row));
        for (int level = 0; level < height(product); level++) {
            data.put(hash(level, (row >> level) ^ 1));
        }
        return new OpenedRow(Base64.getEncoder().encodeToString(data.array()));
    }

    /** Returns whether an opened row, decoded from base64, belongs to the root and has the right sum for one block. */
    public static boolean verify(MatrixProduct product, String root, long row, int block, byte[] data) {
        if (data.length != ROW_BYTES + height(product) * HASH_BYTES) {
            return false;
        }
        byte[] hash = Hashes.sha256(Arrays.copyOf(data, ROW_BYTES));
        for (int level = 0; level < height(product); level++) {
            int offset = ROW_BYTES + level * HASH_BYTES;
            byte[] sibling = Arrays.copyOfRange(data, offset, offset + HASH_BYTES);
            hash = (row >> level) % 2 == 0 ? Hashes.sha256(hash, sibling) : Hashes.sha256(sibling, hash);
        }
        int sum = ByteBuffer.wrap(data).order(ByteOrder.LITTLE_ENDIAN).getInt(block * Integer.BYTES);
        return HexFormat.of().formatHex(hash).equals(root) && sum == product.sum(row, block);
    }

    private static int height(MatrixProduct product) {
        return Long.SIZE - Long.numberOfLeadingZeros(product.totalRows() - 1);
    }

    private byte[] row(long row) {
        byte[] bytes = new byte[ROW_BYTES];
        answers.get((int) (row / product.rows())).get((int) (row % product.rows()) * ROW_BYTES, bytes);
        return bytes;
    }

    private byte[] hash(int level, long index) {
        if (index << level >= product.totalRows()) {
            return new byte[HASH_BYTES];
        }
        return level == KEPT_LEVEL ? kept.computeIfAbsent(index, _ -> compute(level, index)) : compute(level, index);
    }

    private byte[] compute(int level, long index) {
        return level == 0
                ? Hashes.sha256(row(index))
                : Hashes.sha256(hash(level - 1, 2 * index), hash(level - 1, 2 * index + 1));
    }
}
