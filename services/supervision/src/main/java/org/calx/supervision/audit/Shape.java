package org.calx.supervision.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.calx.supervision.audit.internal.ByteReader;
import org.calx.supervision.audit.internal.ByteWriter;

/** The names and types of an entry's fields. A segment states each shape once, so it can be read without the classes that wrote it. */
final class Shape {
    /** The place of {@code eventSequence}, which follows the kind in every entry. */
    static final int SEQUENCE_FIELD = 1;

    /** Stored by ordinal. */
    enum Type {
        NUMBER,
        TEXT,
        PERSONAL;

        static Type of(Object value) {
            return value == null ? NUMBER : value instanceof String ? TEXT : PERSONAL;
        }
    }

    /** The fields of one name in a segment, in any kind of entry. Values often repeat, so it keeps their {@code name=value} in UTF-8. */
    static final class Column {
        /** With the sign. */
        private static final int MAX_DIGITS = 20;

        /** The UTF-8 of {@code name=}. */
        final byte[] prefix;

        /** The next number is stored as the difference to this one. */
        long lastStored;

        /** How many bytes of the last result of {@link #pair(long)} count. */
        int numberPairLength;

        private final Function<String, byte[]> encoding;
        private final Map<String, byte[]> textPairs = new HashMap<>();
        private final UnsafeBuffer numberPair;
        private long pairedNumber;

        Column(String name) {
            encoding = text -> (name + "=" + text).getBytes(UTF_8);
            prefix = encoding.apply("");
            numberPair = new UnsafeBuffer(Arrays.copyOf(prefix, prefix.length + MAX_DIGITS));
        }

        /** Begins another segment. */
        void clear() {
            lastStored = 0;
            textPairs.clear();
        }

        byte[] pair(String text) {
            return textPairs.computeIfAbsent(text, encoding);
        }

        /** Returns an array that the next call overwrites. */
        byte[] pair(long number) {
            if (number != pairedNumber || numberPairLength == 0) {
                pairedNumber = number;
                numberPairLength = prefix.length + numberPair.putLongAscii(prefix.length, number);
            }
            return numberPair.byteArray();
        }
    }

    final String kind;
    final String[] names;
    final Type[] types;

    final Column[] columns;

    /** What each field indexes; null for most. */
    final AuditLog.Key[] keys;

    /** The fields that may name a person. */
    final int[] personalFields;

    /** The place of {@code accountId}, or -1. */
    final int accountField;

    final boolean hasPersonalData;

    /** What its entries begin with; 0 until the encoder has written it. */
    int tag;

    private Shape(String kind, String[] names, Type[] types, Map<String, Column> columnsByName) {
        this.kind = kind;
        this.names = names;
        this.types = types;

        keys = Arrays.stream(names).map(name -> AuditLog.Key.of(kind, name)).toArray(AuditLog.Key[]::new);
        columns = Arrays.stream(names)
                .map(name -> columnsByName.computeIfAbsent(name, Column::new))
                .toArray(Column[]::new);
        personalFields = IntStream.range(0, names.length)
                .filter(field -> PersonalField.NAMES.contains(names[field]))
                .toArray();
        accountField = List.of(names).indexOf("accountId");
        hasPersonalData = List.of(types).contains(Type.PERSONAL);
    }

    static Shape of(Row row, Map<String, Column> columnsByName) {
        Type[] types = Arrays.stream(row.values, 0, row.count).map(Type::of).toArray(Type[]::new);
        return new Shape(row.kind(), Arrays.copyOf(row.names, row.count), types, columnsByName);
    }

    /** @throws IllegalArgumentException if it is malformed */
    static Shape read(ByteReader in, Map<String, Column> columnsByName) {
        String kind = in.text();
        String[] names = new String[in.upTo(in.remaining())];
        Type[] types = new Type[names.length];
        for (int field = 0; field < names.length; field++) {
            names[field] = in.text();
            types[field] = Type.values()[in.upTo(Type.values().length - 1)];
            if (types[field] == Type.PERSONAL && !PersonalField.NAMES.contains(names[field])) {
                throw new IllegalArgumentException("it hides " + names[field] + ", which is no personal field");
            }
        }
        if (names.length <= SEQUENCE_FIELD || types[0] != Type.TEXT) {
            throw new IllegalArgumentException("an entry lacks its kind or number");
        }
        return new Shape(kind, names, types, columnsByName);
    }

    void write(ByteWriter out) {
        out.text(kind);
        out.unsigned(names.length);
        for (int field = 0; field < names.length; field++) {
            out.text(names[field]);
            out.unsigned(types[field].ordinal());
        }
    }

    /** @param row of the same kind */
    boolean fits(Row row) {
        if (row.count != names.length) {
            return false;
        }
        for (int field = 1; field < names.length; field++) {
            if (types[field] != Type.of(row.values[field]) || !names[field].equals(row.names[field])) {
                return false;
            }
        }
        return true;
    }
}
