package org.calx.supervision.audit;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The form in which an older release stored entries without personal fields, in which the key of their {@link Salts} replaces the salts: a mark, the key, the first salt's
 * number in 4 bytes, and each field's {@code name=value} after a length of 1 byte. Other entries of the transaction hold the same key, so nothing
 * can be erased from such an entry.
 */
final class PackedEntries {
    /** A plain entry begins with a length, which is never negative, and a sealed one with -1. */
    private static final byte MARK = -2;

    private static final int HEAD_BYTES = 1 + Salts.KEY_BYTES + Integer.BYTES;

    private PackedEntries() {}

    /** Other forms are returned as they are. So is a malformed one: that is a damaged entry, which {@link LogCheck} locates. */
    static byte[] unpack(byte[] stored) {
        if (stored.length <= HEAD_BYTES || stored[0] != MARK) {
            return stored;
        }
        int fields = 0;
        int end = HEAD_BYTES;
        for (; end < stored.length; end += 1 + Byte.toUnsignedInt(stored[end])) {
            fields++;
        }
        if (end > stored.length) {
            return stored;
        }

        byte[] key = Arrays.copyOfRange(stored, 1, 1 + Salts.KEY_BYTES);
        byte[] salts = Salts.of(key, ByteBuffer.wrap(stored).getInt(1 + Salts.KEY_BYTES), fields);
        ByteBuffer out = ByteBuffer.allocate(end - HEAD_BYTES + fields * (Integer.BYTES - 1) + salts.length);
        int at = HEAD_BYTES;
        for (int field = 0; field < fields; field++) {
            int length = Byte.toUnsignedInt(stored[at++]);
            out.putInt(Entry.SALT_BYTES + length)
                    .put(salts, field * Entry.SALT_BYTES, Entry.SALT_BYTES)
                    .put(stored, at, length);
            at += length;
        }
        return out.array();
    }
}
