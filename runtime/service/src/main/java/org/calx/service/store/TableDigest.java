package org.calx.service.store;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.calx.api.internal.hash.Hashes;

/** The sum of the SHA-256 digests of a table's rows. A number counts by its value, since the engines return different types. */
final class TableDigest {
    private final MessageDigest row = Hashes.newSha256();
    private BigInteger sum = BigInteger.ZERO;
    private long rows;

    void add(Object[] cells) {
        for (Object cell : cells) {
            byte[] bytes = cell instanceof byte[] raw ? raw : text(cell).getBytes(StandardCharsets.UTF_8);
            row.update(ByteBuffer.allocate(Integer.BYTES)
                    .putInt(cell == null ? -1 : bytes.length)
                    .array());
            row.update(bytes);
        }
        sum = sum.add(new BigInteger(1, row.digest()));
        rows++;
    }

    private static String text(Object cell) {
        return cell instanceof Number number && Double.isFinite(number.doubleValue())
                ? new BigDecimal(number.toString()).stripTrailingZeros().toPlainString()
                : Transaction.withoutNul(String.valueOf(cell));
    }

    @Override
    public String toString() {
        return "%d rows with the digest %x".formatted(rows, sum);
    }
}
