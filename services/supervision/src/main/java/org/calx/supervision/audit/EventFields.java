package org.calx.supervision.audit;

import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns an event into the fields of an entry and back. The fields of a nested record have dotted names. */
public final class EventFields {
    private static final ClassValue<RecordComponent[]> COMPONENTS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            RecordComponent[] components = type.getRecordComponents();
            Stream.of(components).forEach(component -> component.getAccessor().setAccessible(true));
            return components;
        }
    };

    private EventFields() {}

    /** The fields {@code event}, {@code eventSequence} and {@code timeNs}, then the event's own that are not null. */
    public static List<String> of(long sequence, long timeNs, Record event) {
        List<String> fields = new ArrayList<>(16);
        fields.add("event=" + event.getClass().getSimpleName());
        fields.add("eventSequence=" + sequence);
        fields.add("timeNs=" + timeNs);
        add(fields, "", event);
        return fields;
    }

    /** The event with these fields. An erased text is empty; lists and arrays are not read back. */
    public static <T> T read(Class<T> type, Map<String, String> fields) {
        return type.cast(value(type, "", fields));
    }

    private static void add(List<String> fields, String prefix, Record event) {
        try {
            for (RecordComponent component : COMPONENTS.get(event.getClass())) {
                Object value = component.getAccessor().invoke(event);
                if (value instanceof Record nested) {
                    add(fields, prefix + component.getName() + ".", nested);
                } else if (value != null) {
                    fields.add(prefix + component.getName() + "=" + text(value));
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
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
        } else if (type.isEnum()) {
            return Stream.of(type.getEnumConstants())
                    .filter(c -> ((Enum<?>) c).name().equals(text))
                    .findFirst()
                    .orElse(null);
        }
        String prefix = name.isEmpty() ? "" : name + ".";
        return type.isRecord() && fields.keySet().stream().anyMatch(key -> key.startsWith(prefix))
                ? build(type, prefix, fields)
                : null;
    }

    private static Object build(Class<?> type, String prefix, Map<String, String> fields) {
        RecordComponent[] components = COMPONENTS.get(type);
        try {
            return type.getDeclaredConstructor(
                            Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(Stream.of(components)
                            .map(c -> value(c.getType(), prefix + c.getName(), fields))
                            .toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("the fields do not make a " + type.getSimpleName(), e);
        }
    }
}
