package org.calx.supervision.audit;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.UnsafeApi;

/** Turns an event into the fields of an entry and back. The fields of a nested record have dotted names. */
public final class EventFields {
    private static final ClassValue<List<Getter>> GETTERS = new ClassValue<>() {
        @Override
        protected List<Getter> computeValue(Class<?> type) {
            return Stream.of(type.getRecordComponents()).map(Getter::of).toList();
        }
    };

    private static final ClassValue<Constructor<?>> CONSTRUCTORS = new ClassValue<>() {
        @Override
        protected Constructor<?> computeValue(Class<?> type) {
            try {
                return type.getDeclaredConstructor(
                        GETTERS.get(type).stream().map(Getter::type).toArray(Class<?>[]::new));
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException(e);
            }
        }
    };

    /** Takes the fields of an event in order. */
    public interface Sink {
        /** A whole number. */
        void number(String name, long value);

        /** Any other value. */
        void text(String name, String value);
    }

    /** Reads one component of a record, mostly at its field's offset: a reflective call costs as much as the field's hash. */
    private record Getter(String name, Class<?> type, Field field, long offset) {
        static Getter of(RecordComponent component) {
            try {
                Field field = component.getDeclaringRecord().getDeclaredField(component.getName());
                field.setAccessible(true);
                return new Getter(field.getName(), field.getType(), field, UnsafeApi.objectFieldOffset(field));
            } catch (NoSuchFieldException e) {
                throw new IllegalStateException(e);
            }
        }

        long number(Record event) {
            return type == long.class ? UnsafeApi.getLong(event, offset) : UnsafeApi.getInt(event, offset);
        }

        Object value(Record event) {
            if (type == boolean.class) {
                return UnsafeApi.getBoolean(event, offset);
            }
            try {
                return type.isPrimitive() ? field.get(event) : UnsafeApi.getReference(event, offset);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private EventFields() {}

    /** Emits the fields {@code event}, {@code eventSequence} and {@code timeNs}, then the event's own that are not null. */
    public static void write(long sequence, long timeNs, Record event, Sink sink) {
        sink.text("event", event.getClass().getSimpleName());
        sink.number("eventSequence", sequence);
        sink.number("timeNs", timeNs);
        write("", event, sink);
    }

    /** The fields of {@link #write}, each as {@code name=value}. */
    public static List<String> of(long sequence, long timeNs, Record event) {
        List<String> fields = new ArrayList<>();
        write(sequence, timeNs, event, new Sink() {
            @Override
            public void number(String name, long value) {
                fields.add(name + "=" + value);
            }

            @Override
            public void text(String name, String value) {
                fields.add(name + "=" + value);
            }
        });
        return fields;
    }

    /** The event with these fields. An erased text is empty; lists are read back empty, and arrays as null. */
    public static <T> T read(Class<T> type, Map<String, String> fields) {
        return type.cast(value(type, "", fields));
    }

    private static void write(String prefix, Record event, Sink sink) {
        List<Getter> getters = GETTERS.get(event.getClass());
        for (int i = 0; i < getters.size(); i++) {
            Getter getter = getters.get(i);
            String name = prefix.isEmpty() ? getter.name : prefix + getter.name;
            if (getter.type == long.class || getter.type == int.class) {
                sink.number(name, getter.number(event));
                continue;
            }
            Object value = getter.value(event);
            if (value instanceof Record nested) {
                write(name + ".", nested, sink);
            } else if (value != null) {
                sink.text(name, text(value));
            }
        }
    }

    private static String text(Object value) {
        if (value instanceof byte[] bytes) {
            return HexFormat.of().formatHex(bytes);
        }
        return value.getClass().isArray()
                ? IntStream.range(0, Array.getLength(value))
                        .mapToObj(i -> text(Array.get(value, i)))
                        .collect(Collectors.joining(","))
                : value instanceof Enum<?> constant ? constant.name() : value.toString();
    }

    private static Object value(Class<?> type, String name, Map<String, String> fields) {
        String text = fields.get(name);
        if (type == long.class) {
            return text == null ? 0L : Long.parseLong(text);
        } else if (type == int.class) {
            return text == null ? 0 : Integer.parseInt(text);
        } else if (type == boolean.class) {
            return Boolean.parseBoolean(text);
        } else if (type == String.class) {
            return text == null ? "" : text;
        } else if (type == List.class) {
            return List.of();
        } else if (type.isEnum()) {
            for (Object constant : type.getEnumConstants()) {
                if (((Enum<?>) constant).name().equals(text)) {
                    return constant;
                }
            }
            return null;
        }
        String prefix = name.isEmpty() ? "" : name + ".";
        return type.isRecord() && fields.keySet().stream().anyMatch(key -> key.startsWith(prefix))
                ? build(type, prefix, fields)
                : null;
    }

    private static Object build(Class<?> type, String prefix, Map<String, String> fields) {
        List<Getter> getters = GETTERS.get(type);
        Object[] values = new Object[getters.size()];
        for (int i = 0; i < values.length; i++) {
            Getter getter = getters.get(i);
            values[i] = value(getter.type, prefix.isEmpty() ? getter.name : prefix + getter.name, fields);
        }
        try {
            return CONSTRUCTORS.get(type).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("the fields do not make a " + type.getSimpleName(), e);
        }
    }
}
