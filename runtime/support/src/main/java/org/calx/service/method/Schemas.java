package org.calx.service.method;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Derives JSON Schema (2020-12) from Java types. Schemas are self-contained: a record appears in place, with its name as {@code title}.
 *
 * <p>Supported: {@code boolean}, {@code int}, {@code long}, their boxes, {@link BigDecimal}, {@link String}, {@link LocalDate}, enums,
 * records whose components carry {@link Field}, {@code List<T>}, {@code Map<String, T>}, {@code Optional<T>} as a component,
 * {@link JsonNode} for any value and, in results, a sealed interface for one of several records. {@link JsonUnwrapped} merges the fields
 * of a component into its parent, and {@link JsonProperty} gives a name that Java cannot spell.
 */
public final class Schemas {
    private static final SnakeCase SNAKE_CASE = new SnakeCase();

    /** The JDK builds them anew for each call, and then parses their annotations again. */
    private static final ClassValue<List<RecordComponent>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
            return List.of(type.getRecordComponents());
        }
    };

    private final Deque<Class<?>> enclosing = new ArrayDeque<>();

    private Schemas() {}

    /** @throws IllegalArgumentException if the type is unsupported or recursive, or a component has no {@link Field} */
    public static ObjectNode of(Type type) {
        return new Schemas().schema(type);
    }

    /** The schema of a list. */
    public static ObjectNode listOf(ObjectNode items) {
        return typed("array").set("items", items);
    }

    static List<RecordComponent> componentsOf(Class<?> type) {
        return COMPONENTS.get(type);
    }

    static String nameOf(RecordComponent component) {
        JsonProperty renamed = component.getAccessor().getAnnotation(JsonProperty.class);
        return renamed == null ? SNAKE_CASE.of(component.getName()) : renamed.value();
    }

    private ObjectNode schema(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            if (generic.getRawType() == List.class) {
                return listOf(schema(arguments[0]));
            }
            if (generic.getRawType() == Map.class && arguments[0] == String.class) {
                return typed("object").set("additionalProperties", schema(arguments[1]));
            }
        }
        if (!(type instanceof Class<?> plain)) {
            throw unsupported(type);
        }
        if (plain.isRecord()) {
            ObjectNode schema = typed("object").put("title", plain.getSimpleName());
            addComponents(plain, schema.putObject("properties"), schema.putArray("required"));
            return schema;
        }
        if (plain.isInterface() && plain.isSealed()) {
            ObjectNode schema = JsonNodeFactory.instance.objectNode();
            ArrayNode choices = schema.putArray("anyOf");
            Arrays.stream(plain.getPermittedSubclasses()).forEach(choice -> choices.add(schema(choice)));
            return schema;
        }
        return scalar(plain);
    }

    private ObjectNode scalar(Class<?> type) {
        if (type == boolean.class || type == Boolean.class) {
            return typed("boolean");
        } else if (type == int.class || type == Integer.class) {
            return typed("integer").put("format", "int32");
        } else if (type == long.class || type == Long.class) {
            return typed("integer").put("format", "int64");
        } else if (type == BigDecimal.class) {
            return typed("number").put("format", "decimal");
        } else if (type == String.class) {
            return typed("string");
        } else if (type == LocalDate.class) {
            return typed("string").put("format", "date");
        } else if (type.isEnum()) {
            return typed("string").set("enum", Examples.toJson(List.of(type.getEnumConstants())));
        } else if (type == JsonNode.class) {
            return JsonNodeFactory.instance.objectNode();
        }
        throw unsupported(type);
    }

    private void addComponents(Class<?> type, ObjectNode properties, ArrayNode required) {
        if (enclosing.contains(type)) {
            throw new IllegalArgumentException(type.getName() + " contains itself; API types cannot be recursive");
        }
        enclosing.push(type);
        for (RecordComponent component : componentsOf(type)) {
            if (component.getAccessor().isAnnotationPresent(JsonUnwrapped.class)) {
                addComponents(component.getType(), properties, required);
            } else {
                addComponent(component, properties, required);
            }
        }
        enclosing.pop();
    }

    private void addComponent(RecordComponent component, ObjectNode properties, ArrayNode required) {
        Field field = component.getAnnotation(Field.class);
        if (field == null) {
            throw new IllegalArgumentException("%s.%s needs @Field with a description"
                    .formatted(component.getDeclaringRecord().getName(), component.getName()));
        }
        String name = nameOf(component);
        boolean optional = component.getType() == Optional.class;
        Type type = optional
                ? ((ParameterizedType) component.getGenericType()).getActualTypeArguments()[0]
                : component.getGenericType();
        properties.set(name, describe(name, schema(type), field));
        if (field.needs() != Access.PUBLIC) {
            properties
                    .withObjectProperty(name)
                    .put(ScopedFields.KEYWORD, field.needs().name());
        }
        if (!optional && field.byDefault().isEmpty()) {
            required.add(name);
        }
    }

    private static ObjectNode describe(String name, ObjectNode schema, Field field) {
        if (field.values().length > 0) {
            schema.set("enum", ApiJson.MAPPER.valueToTree(field.values()));
        }
        List<String> bounds =
                switch (schema.path("type").asString("")) {
                    case "string" -> List.of("minLength", "maxLength");
                    case "array" -> List.of("minItems", "maxItems");
                    default -> List.of("minimum", "maximum");
                };
        if (field.min() != Long.MIN_VALUE) {
            schema.put(bounds.getFirst(), field.min());
        }
        if (field.max() != Long.MAX_VALUE) {
            schema.put(bounds.getLast(), field.max());
        }
        if (!field.byDefault().isEmpty()) {
            schema.set("default", Validator.read(schema, JsonNodeFactory.instance.stringNode(field.byDefault()), name));
        }
        ObjectNode described = schema;
        if (field.nullable()) {
            described = JsonNodeFactory.instance.objectNode();
            described.putArray("anyOf").add(schema).add(typed("null"));
        }
        described.put("description", field.value());
        return field.unit().isEmpty() ? described : described.put("x-unit", field.unit());
    }

    private static ObjectNode typed(String type) {
        return JsonNodeFactory.instance.objectNode().put("type", type);
    }

    private IllegalArgumentException unsupported(Type type) {
        String place = enclosing.isEmpty() ? "" : " in " + enclosing.peek().getName();
        return new IllegalArgumentException(type.getTypeName() + place
                + " is not an API type; use BigDecimal for decimals, and see Schemas for the others");
    }

    /** Jackson's own rule, so that schema and mapper cannot disagree about a name. */
    private static final class SnakeCase extends PropertyNamingStrategies.SnakeCaseStrategy {
        private static final long serialVersionUID = 1L;

        String of(String name) {
            return translate(name);
        }
    }
}
