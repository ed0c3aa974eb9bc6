package org.calx.kafka;

import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.OperatorCommand;
import tools.jackson.databind.json.JsonMapper;

/** An event as JSON, with the names of docs/reference/messages.md in snake case and the log's own integer units. */
final class EventJson {
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final ClassValue<Map<String, RecordComponent>> COMPONENTS = new ClassValue<>() {
        @Override
        protected Map<String, RecordComponent> computeValue(Class<?> type) {
            Map<String, RecordComponent> byName = new LinkedHashMap<>();
            Stream.of(type.getRecordComponents())
                    .forEach(component -> byName.put(snakeCase(component.getName()), component));
            return byName;
        }
    };
    private static final ClassValue<String> TYPES = new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
            return snakeCase(type.getSimpleName());
        }
    };

    private EventJson() {}

    static String of(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        return JSON.createObjectNode()
                .put("sequence", sequence)
                .put("timestamp_ns", timestampNs)
                .put("last_of_command", lastOfCommand)
                .put("type", TYPES.get(event.getClass()))
                .putPOJO("data", plain(event))
                .toString();
    }

    /** Only a record's components are data; a mapper would add its other getters. */
    private static Object plain(Object value) {
        return switch (value) {
            case null -> null;
            case OperatorCommand command -> Map.of(TYPES.get(command.getClass()), fields((Record) command));
            case Record record -> fields(record);
            case Collection<?> list -> list.stream().map(EventJson::plain).toList();
            case Optional<?> optional -> plain(optional.orElse(null));
            case Enum<?> constant -> constant.name();
            default -> value;
        };
    }

    private static Map<String, Object> fields(Record record) {
        Map<String, Object> fields = new LinkedHashMap<>();
        COMPONENTS.get(record.getClass()).forEach((name, component) -> {
            try {
                fields.put(name, plain(component.getAccessor().invoke(record)));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        });
        return fields;
    }

    private static String snakeCase(String name) {
        return name.replaceAll("(?<=.)([A-Z])", "_$1").toLowerCase(Locale.ROOT);
    }
}
