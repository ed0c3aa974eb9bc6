package org.calx.supervision.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * An entry as a segment holds it.
 *
 * @param values as in {@link Row#values}
 * @param saltKey the key of its {@link Salts}
 * @param firstSalt the number of its first field's salt
 */
record StoredEntry(long leaf, Shape shape, long[] numbers, Object[] values, byte[] saltKey, int firstSalt) {
    long sequence() {
        return numbers[Shape.SEQUENCE_FIELD];
    }

    /** 0 if it has no such field. */
    long accountId() {
        return shape.accountField < 0 ? 0 : numbers[shape.accountField];
    }

    boolean has(AuditLog.Key key, long id) {
        if (key == AuditLog.Key.PERSON) {
            return shape.hasPersonalData && accountId() == id;
        }
        for (int field = 0; field < numbers.length; field++) {
            if (shape.keys[field] == key && numbers[field] == id && id != 0) {
                return true;
            }
        }
        return false;
    }

    /**
     * The entry with all that is not erased. Its bytes are made only if they are needed, which in a replay they seldom are.
     *
     * @param personKey null if the personal fields are erased
     * @throws IllegalArgumentException if a personal field has been changed
     */
    Entry open(byte[] personKey) {
        byte[][] opened = new byte[values.length][];
        Map<String, String> fields = LinkedHashMap.newLinkedHashMap(values.length);
        for (int field = 0; field < values.length; field++) {
            String name = shape.names[field];
            if (!(values[field] instanceof PersonalField personal)) {
                fields.put(name, text(field));
            } else if (personKey != null && personal.ciphertext().length > 0) {
                opened[field] = personal.open(name, personKey, Salts.of(saltKey, firstSalt + field, 1));
                int from = Entry.SALT_BYTES + shape.columns[field].prefix.length;
                fields.put(name, new String(opened[field], from, opened[field].length - from, UTF_8));
            }
        }
        return new Entry(fields, () -> bytes(opened));
    }

    Entry erased() {
        return new Entry(bytes(new byte[values.length][]));
    }

    private byte[] bytes(byte[][] opened) {
        byte[] salts = salts();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int field = 0; field < values.length; field++) {
            if (opened[field] != null) {
                out.writeBytes(length(opened[field].length));
                out.writeBytes(opened[field]);
            } else if (values[field] instanceof PersonalField personal) {
                out.writeBytes(length(0));
                out.writeBytes(personal.commitment());
            } else {
                byte[] value = text(field).getBytes(UTF_8);
                out.writeBytes(length(Entry.SALT_BYTES + shape.columns[field].prefix.length + value.length));
                out.writeBytes(Arrays.copyOfRange(salts, field * Entry.SALT_BYTES, (field + 1) * Entry.SALT_BYTES));
                out.writeBytes(shape.columns[field].prefix);
                out.writeBytes(value);
            }
        }
        return out.toByteArray();
    }

    private String text(int field) {
        return values[field] instanceof String text ? text : Long.toString(numbers[field]);
    }

    private byte[] salts() {
        return Salts.of(saltKey, firstSalt, values.length);
    }

    private static byte[] length(int bytes) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(bytes).array();
    }
}
