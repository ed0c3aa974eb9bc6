package org.calx.supervision.audit;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.supervision.audit.internal.ByteReader;

/** Reads what a {@link SegmentEncoder} wrote. */
final class SegmentDecoder {
    private final ByteReader in;
    private final List<Shape> shapes = new ArrayList<>();
    private final Map<String, Shape.Column> columnsByName = new HashMap<>();
    private final List<String> texts = new ArrayList<>();
    private byte[] saltKey = new byte[0];
    private int nextSalt;

    private SegmentDecoder(ByteReader in) {
        this.in = in;
    }

    /** @throws IllegalArgumentException unless the bytes are exactly the entries of these leaves */
    static List<StoredEntry> decode(ByteReader in, long firstLeaf, long endLeaf) {
        if (in.unsigned() != SegmentEncoder.VERSION || in.unsigned() != firstLeaf) {
            throw new IllegalArgumentException("it belongs to another place or format");
        }
        List<StoredEntry> entries = new SegmentDecoder(in).entries(firstLeaf);
        if (entries.isEmpty() || entries.size() != endLeaf - firstLeaf) {
            throw new IllegalArgumentException("it has " + entries.size() + " entries");
        }
        return entries;
    }

    private List<StoredEntry> entries(long firstLeaf) {
        List<StoredEntry> entries = new ArrayList<>();
        while (in.remaining() > 0) {
            int tag = in.upTo(SegmentEncoder.FIRST_ENTRY_TAG + shapes.size() - 1);
            if (tag == SegmentEncoder.SALT_KEY_TAG) {
                saltKey = in.bytes();
                nextSalt = 0;
                if (saltKey.length == Salts.KEY_BYTES + Integer.BYTES) {
                    nextSalt = ByteBuffer.wrap(saltKey).getInt(Salts.KEY_BYTES);
                    saltKey = Arrays.copyOf(saltKey, Salts.KEY_BYTES);
                }
            } else if (tag == SegmentEncoder.SHAPE_TAG) {
                shapes.add(Shape.read(in, columnsByName));
            } else {
                entries.add(entry(firstLeaf + entries.size(), shapes.get(tag - SegmentEncoder.FIRST_ENTRY_TAG)));
            }
        }
        return entries;
    }

    private StoredEntry entry(long leaf, Shape shape) {
        if (saltKey.length != Salts.KEY_BYTES) {
            throw new IllegalArgumentException("entry " + leaf + " has no salts");
        }
        long[] numbers = new long[shape.names.length];
        Object[] values = new Object[numbers.length];
        values[0] = shape.kind;
        for (int field = 1; field < numbers.length; field++) {
            if (shape.types[field] == Shape.Type.NUMBER) {
                shape.columns[field].lastStored += in.signed();
                numbers[field] = shape.columns[field].lastStored;
            } else {
                values[field] = shape.types[field] == Shape.Type.TEXT ? text() : personal();
            }
        }
        nextSalt += numbers.length;
        return new StoredEntry(leaf, shape, numbers, values, saltKey, nextSalt - numbers.length);
    }

    private String text() {
        int number = in.upTo(texts.size());
        if (number == 0) {
            texts.add(in.text());
            return texts.getLast();
        }
        return texts.get(number - 1);
    }

    private PersonalField personal() {
        byte[] commitment = in.bytes();
        if (commitment.length != Sha256.BYTES) {
            throw new IllegalArgumentException("a commitment has " + commitment.length + " bytes");
        }
        return new PersonalField(commitment, in.bytes());
    }
}
