package org.calx.supervision.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One entry of the log: fields, each behind its own salted commitment, so that any can be withheld or erased.
 *
 * <p>A field is 16 random bytes and the UTF-8 of {@code name=value}; its commitment is their SHA-256. The leaf's data are
 * the commitments in order. As bytes, each field has a 4-byte big-endian length; length 0 is followed by the commitment alone.
 */
public final class Entry {
    static final int SALT_BYTES = 16;

    private final Map<String, String> knownFields;
    private final Supplier<byte[]> source;

    /** Wraps the bytes of an entry; the other methods throw {@link IllegalArgumentException} if they are malformed. */
    public Entry(byte[] bytes) {
        this(null, () -> bytes);
    }

    /** An entry whose bytes are made on demand. */
    Entry(Map<String, String> knownFields, Supplier<byte[]> source) {
        this.knownFields = knownFields;
        this.source = source;
    }

    /** As it is stored and disclosed. */
    public byte[] bytes() {
        return source.get();
    }

    /** The leaf's hash, which withholding fields does not change. */
    public byte[] leafHash() {
        byte[] bytes = bytes();
        ByteArrayOutputStream commitments = new ByteArrayOutputStream(bytes.length);
        forEach(bytes, (at, size, open) -> commitments.writeBytes(commitment(bytes, at, size, open)));
        return Sha256.leaf(commitments.toByteArray());
    }

    /** The fields that are not withheld, in order. */
    public Map<String, String> fields() {
        if (knownFields != null) {
            return new LinkedHashMap<>(knownFields);
        }
        byte[] bytes = bytes();
        Map<String, String> fields = new LinkedHashMap<>();
        forEach(bytes, (at, size, open) -> {
            if (open) {
                String[] pair = pair(bytes, at, size);
                fields.put(pair[0], pair[1]);
            }
        });
        return fields;
    }

    /** The number of fields of which only the commitment is left. */
    public int withheld() {
        int[] count = {0};
        forEach(bytes(), (at, size, open) -> count[0] += open ? 0 : 1);
        return count[0];
    }

    /** The same entry with only the commitments of the fields whose names fail this test. */
    public Entry disclosing(Predicate<String> names) {
        byte[] bytes = bytes();
        ByteBuffer out = ByteBuffer.allocate(2 * bytes.length);
        forEach(bytes, (at, size, open) -> {
            if (open && names.test(pair(bytes, at, size)[0])) {
                out.putInt(size).put(bytes, at, size);
            } else {
                out.putInt(0).put(commitment(bytes, at, size, open));
            }
        });
        return new Entry(Arrays.copyOf(out.array(), out.position()));
    }

    private static byte[] commitment(byte[] bytes, int at, int size, boolean open) {
        byte[] field = Arrays.copyOfRange(bytes, at, at + size);
        return open ? Sha256.of(field) : field;
    }

    private static String[] pair(byte[] bytes, int at, int size) {
        String[] pair = new String(bytes, at + SALT_BYTES, size - SALT_BYTES, UTF_8).split("=", 2);
        if (pair.length < 2) {
            throw new IllegalArgumentException("a field of the entry has no name");
        }
        return pair;
    }

    private interface Visitor {
        void visit(int at, int size, boolean open);
    }

    private static void forEach(byte[] bytes, Visitor visitor) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        while (in.hasRemaining()) {
            int length = in.remaining() < Integer.BYTES ? -1 : in.getInt();
            int size = length == 0 ? Sha256.BYTES : length;
            if (size <= SALT_BYTES || size > in.remaining()) {
                throw new IllegalArgumentException("the entry is damaged at byte " + in.position());
            }
            visitor.visit(in.position(), size, length != 0);
            in.position(in.position() + size);
        }
    }
}
