package org.calx.broker.journal;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.calx.broker.venue.VenueBook;

/**
 * Writes records as their components in order, with variable-length numbers. Enum values and the records of a sealed
 * interface are stored by name. Changing a stored record changes the journal's format.
 */
public final class Codec {
    private static final Map<Type, Form> FORMS = new HashMap<>();
    private static final Form ENTRY = form(Entry.class);
    private static final int FIRST_BYTES = 4_096;
    private static final int MAX_NUMBER_BYTES = 10;
    private static final int DIGIT_BITS = 7;
    private static final int MORE = 1 << DIGIT_BITS;

    private byte[] buffer = new byte[FIRST_BYTES];
    private int size;

    private interface Writer {
        void write(Codec out, Object value) throws ReflectiveOperationException;
    }

    private interface Reader {
        Object read(ByteBuffer in) throws ReflectiveOperationException;
    }

    private record Form(Writer writer, Reader reader) {}

    /** The entry's bytes, valid until the next call. */
    public ByteBuffer encode(Entry entry) {
        size = 0;
        try {
            ENTRY.writer().write(this, entry);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IllegalStateException("cannot encode " + entry, e);
        }
        return ByteBuffer.wrap(buffer, 0, size);
    }

    /** @throws IllegalStateException if the bytes are not an entry */
    public static Entry decode(ByteBuffer bytes) {
        try {
            return (Entry) ENTRY.reader().read(bytes);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IllegalStateException("an entry cannot be read: " + e, e);
        }
    }

    private void put(long value) {
        if (size + MAX_NUMBER_BYTES > buffer.length) {
            buffer = Arrays.copyOf(buffer, Math.multiplyExact(2, buffer.length));
        }
        long rest = value << 1 ^ value >> (Long.SIZE - 1);
        for (; (rest & -MORE) != 0; rest >>>= DIGIT_BITS) {
            buffer[size++] = (byte) (rest | MORE);
        }
        buffer[size++] = (byte) rest;
    }

    private static long number(ByteBuffer in) {
        long bits = 0;
        for (int shift = 0, digit = MORE; (digit & MORE) != 0; shift += DIGIT_BITS) {
            digit = in.get();
            bits |= (long) (digit & (MORE - 1)) << shift;
        }
        return bits >>> 1 ^ -(bits & 1);
    }

    /** By character, because UTF-8 cannot hold every string that a client can send. */
    private void put(String text) {
        put(text.length());
        for (int i = 0; i < text.length(); i++) {
            put(text.charAt(i) - '@');
        }
    }

    private static String text(ByteBuffer in) {
        StringBuilder text = new StringBuilder();
        for (long left = number(in); left > 0; left--) {
            text.append((char) (number(in) + '@'));
        }
        return text.toString();
    }

    private static Form form(Type type) {
        Form form = FORMS.get(type);
        if (form == null) {
            form = type instanceof Class<?> plain && plain.isPrimitive() ? plain(plain) : nullable(plain(type));
            FORMS.put(type, form);
        }
        return form;
    }

    private static Form nullable(Form form) {
        return new Form(
                (out, value) -> {
                    out.put(value == null ? 0 : 1);
                    if (value != null) {
                        form.writer().write(out, value);
                    }
                },
                in -> number(in) == 0 ? null : form.reader().read(in));
    }

    private static Form plain(Type type) {
        return switch (type) {
            case ParameterizedType generic
            when generic.getRawType() == List.class -> list(form(generic.getActualTypeArguments()[0]));
            case ParameterizedType generic
            when generic.getRawType() == Map.class -> map(form(generic.getActualTypeArguments()[1]));
            case Class<?> c
            when c == long.class || c == Long.class -> new Form((out, value) -> out.put((long) value), Codec::number);
            case Class<?> c
            when c == boolean.class ->
                new Form((out, value) -> out.put((boolean) value ? 1 : 0), in -> number(in) != 0);
            case Class<?> c when c == String.class -> new Form((out, value) -> out.put((String) value), Codec::text);
            case Class<?> c
            when c == VenueBook.Level.class ->
                new Form(Codec::level, components(c).reader());
            case Class<?> c when c.isEnum() -> constants(c);
            case Class<?> c when c.isRecord() -> components(c);
            case Class<?> c when c.isSealed() -> choice(c);
            default -> throw new IllegalArgumentException("the journal cannot store " + type);
        };
    }

    /** Levels are most of the journal, so they are written without reflection. */
    private void level(Object value) {
        VenueBook.Level level = (VenueBook.Level) value;
        put(level.priceMicros());
        put(level.lots());
    }

    private static Form list(Form element) {
        return new Form(
                (out, value) -> {
                    out.put(((List<?>) value).size());
                    for (Object each : (List<?>) value) {
                        element.writer().write(out, each);
                    }
                },
                in -> {
                    List<Object> list = new ArrayList<>();
                    for (long left = number(in); left > 0; left--) {
                        list.add(element.reader().read(in));
                    }
                    return list;
                });
    }

    private static Form map(Form element) {
        return new Form(
                (out, value) -> {
                    out.put(((Map<?, ?>) value).size());
                    for (Map.Entry<?, ?> each : ((Map<?, ?>) value).entrySet()) {
                        out.put((String) each.getKey());
                        element.writer().write(out, each.getValue());
                    }
                },
                in -> {
                    Map<String, Object> map = new LinkedHashMap<>();
                    for (long left = number(in); left > 0; left--) {
                        map.put(text(in), element.reader().read(in));
                    }
                    return map;
                });
    }

    private static Form constants(Class<?> type) {
        Map<String, Object> byName = new HashMap<>();
        Stream.of(type.getEnumConstants()).forEach(constant -> byName.put(((Enum<?>) constant).name(), constant));
        return new Form(
                (out, value) -> out.put(((Enum<?>) value).name()), in -> Objects.requireNonNull(byName.get(text(in))));
    }

    private static Form choice(Class<?> type) {
        Map<String, Form> byName = new HashMap<>();
        Deque<Class<?>> open = new ArrayDeque<>(List.of(type));
        for (Class<?> each = open.poll(); each != null; each = open.poll()) {
            if (each.isRecord()) {
                byName.put(each.getSimpleName(), components(each));
            } else {
                open.addAll(List.of(each.getPermittedSubclasses()));
            }
        }
        return new Form(
                (out, value) -> {
                    out.put(value.getClass().getSimpleName());
                    byName.get(value.getClass().getSimpleName()).writer().write(out, value);
                },
                in -> byName.get(text(in)).reader().read(in));
    }

    private static Form components(Class<?> type) {
        RecordComponent[] parts = type.getRecordComponents();
        Form[] forms = Stream.of(parts).map(part -> form(part.getGenericType())).toArray(Form[]::new);
        Method[] getters = Stream.of(parts).map(RecordComponent::getAccessor).toArray(Method[]::new);
        // Spares each call the check of its caller.
        AccessibleObject.setAccessible(getters, true);
        Constructor<?> constructor;
        try {
            constructor = type.getConstructor(
                    Stream.of(parts).map(RecordComponent::getType).toArray(Class<?>[]::new));
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("the journal cannot store " + type, e);
        }
        return new Form(
                (out, value) -> {
                    for (int i = 0; i < forms.length; i++) {
                        forms[i].writer().write(out, getters[i].invoke(value));
                    }
                },
                in -> {
                    Object[] values = new Object[forms.length];
                    for (int i = 0; i < forms.length; i++) {
                        values[i] = forms[i].reader().read(in);
                    }
                    return constructor.newInstance(values);
                });
    }
}
