package org.calx.supervision.audit;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.supervision.audit.internal.ByteWriter;

/**
 * Writes the bytes of one segment: the format's version, the first leaf, and then items that each begin with a tag.
 *
 * <p>A salt key holds for the entries after it. A shape gets the next free tag, with which its entries begin. In an entry, a number is the
 * difference to the last of the same name, and a text is 0 and the text itself the first time, and its number from then on.
 */
final class SegmentEncoder {
    static final int VERSION = 1;
    static final int SALT_KEY_TAG = 0;
    static final int SHAPE_TAG = 1;
    static final int FIRST_ENTRY_TAG = 2;

    final ByteWriter out = new ByteWriter();

    private final Map<String, List<Shape>> shapesByKind = new HashMap<>();
    private final Map<String, Shape.Column> columnsByName = new HashMap<>();
    private final Map<String, Integer> texts = new HashMap<>();
    private int nextTag = FIRST_ENTRY_TAG;

    SegmentEncoder(long firstLeaf) {
        begin(firstLeaf);
    }

    /** Begins another segment with the same buffer and shapes. */
    void begin(long firstLeaf) {
        shapesByKind.values().forEach(shapes -> shapes.forEach(shape -> shape.tag = 0));
        columnsByName.values().forEach(Shape.Column::clear);
        texts.clear();
        nextTag = FIRST_ENTRY_TAG;
        out.clear();
        out.unsigned(VERSION);
        out.unsigned(firstLeaf);
    }

    /** A segment that begins within a block has the number of its first salt after the key. */
    void saltKey(byte[] key, int firstSalt) {
        byte[] numbered = ByteBuffer.allocate(key.length + Integer.BYTES)
                .put(key)
                .putInt(firstSalt)
                .array();
        out.unsigned(SALT_KEY_TAG);
        out.bytes(firstSalt == 0 ? key : numbered);
    }

    /** Writes nothing. */
    Shape shapeOf(Row row) {
        List<Shape> shapes = shapesByKind.computeIfAbsent(row.kind(), _ -> new ArrayList<>());
        for (int i = 0; i < shapes.size(); i++) {
            Shape shape = shapes.get(i);
            if (shape.fits(row)) {
                return shape;
            }
        }
        shapes.add(Shape.of(row, columnsByName));
        return shapes.getLast();
    }

    /** @param shape as {@link #shapeOf} gives it */
    void add(Shape shape, Row row) {
        if (shape.tag == 0) {
            shape.tag = nextTag++;
            out.unsigned(SHAPE_TAG);
            shape.write(out);
        }
        out.unsigned(shape.tag);
        for (int field = 1; field < row.count; field++) {
            Object value = row.values[field];
            if (value == null) {
                out.signed(row.numbers[field] - shape.columns[field].lastStored);
                shape.columns[field].lastStored = row.numbers[field];
            } else if (value instanceof PersonalField personal) {
                out.bytes(personal.commitment());
                out.bytes(personal.ciphertext());
            } else {
                text((String) value);
            }
        }
    }

    private void text(String text) {
        Integer number = texts.get(text);
        out.unsigned(number == null ? 0 : number);
        if (number == null) {
            out.text(text);
            texts.put(text, texts.size() + 1);
        }
    }
}
