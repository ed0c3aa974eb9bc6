package org.calx.gateway.internal.json;

import java.util.List;
import java.util.function.BiConsumer;
import org.calx.gateway.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.POJONode;
import tools.jackson.databind.util.RawValue;

/** Writes the text that {@link Json#write} gives for a tree with the same fields. */
public final class TextFields implements Fields {
    private static final int USUAL_CHARS = 768;
    private static final int MICROS_PER_UNIT = 1_000_000;

    private final StringBuilder text = new StringBuilder(USUAL_CHARS).append('{');
    private boolean isFirst = true;

    @Override
    public TextFields put(String name, String value) {
        if (needsEscapes(value)) {
            return set(name, Json.text(value));
        }
        name(name).append('"').append(value).append('"');
        return this;
    }

    @Override
    public TextFields put(String name, int value) {
        return put(name, (long) value);
    }

    @Override
    public TextFields put(String name, long value) {
        name(name).append(value);
        return this;
    }

    @Override
    public TextFields put(String name, boolean value) {
        name(name).append(value);
        return this;
    }

    @Override
    public TextFields putMicros(String name, long micros) {
        name(name).append(micros < 0 ? "-" : "").append(Math.abs(micros / MICROS_PER_UNIT));
        int fraction = (int) Math.abs(micros % MICROS_PER_UNIT);
        if (fraction != 0) {
            text.append('.');
        }
        for (; fraction != 0; fraction = fraction * 10 % MICROS_PER_UNIT) {
            text.append((char) ('0' + fraction * 10 / MICROS_PER_UNIT));
        }
        return this;
    }

    @Override
    public TextFields set(String name, JsonNode value) {
        if (value == null) {
            name(name).append("null");
        } else if (value.isLong()) {
            put(name, value.longValue());
        } else if (value instanceof POJONode node && node.getPojo() instanceof RawValue written) {
            name(name).append(written.rawValue());
        } else {
            name(name).append(Json.write(value));
        }
        return this;
    }

    /** Adds an object. */
    public <T> TextFields putObject(String name, T value, BiConsumer<T, Fields> writer) {
        name(name);
        object(value, writer);
        return this;
    }

    /** Adds an array of objects. */
    public <T> TextFields putObjects(String name, List<T> values, BiConsumer<T, Fields> writer) {
        name(name).append('[');
        for (int i = 0; i < values.size(); i++) {
            text.append(i == 0 ? "" : ",");
            object(values.get(i), writer);
        }
        text.append(']');
        return this;
    }

    /** Ends the object. @return its text */
    public String finish() {
        return text.append('}').toString();
    }

    /** Ends the object. @return a node that can be written, but not read */
    public JsonNode finishAsNode() {
        return new POJONode(new RawValue(finish()));
    }

    private <T> void object(T value, BiConsumer<T, Fields> writer) {
        text.append('{');
        isFirst = true;
        writer.accept(value, this);
        isFirst = false;
        text.append('}');
    }

    private StringBuilder name(String name) {
        if (!isFirst) {
            text.append(',');
        }
        isFirst = false;
        return text.append('"').append(name).append('"').append(':');
    }

    private static boolean needsEscapes(String value) {
        for (int i = 0; i < value.length(); i++) {
            char character = value.charAt(i);
            if (character < ' ' || character == '"' || character == '\\') {
                return true;
            }
        }
        return false;
    }
}
