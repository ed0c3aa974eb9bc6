package org.calx.convert;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Calx's own format: flat objects with a {@code type} and any {@link Field}, one on each line or in an array. */
final class JsonSyntax implements Syntax {
    static final JsonSyntax INSTANCE = new JsonSyntax();

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();
    private static final int MAX_SCALE = 30;

    private JsonSyntax() {}

    static Layout layout(Kind kind) {
        String table = Stream.of(Field.values())
                .map(field -> "? " + field.key() + " {" + field.key() + "}")
                .collect(Collectors.joining("\n"));
        return new Layout(INSTANCE, kind, "json-" + kind.key(), "", table);
    }

    @Override
    public List<Leaf.Message> parse(String text) {
        try {
            return JSON.readerFor(JsonNode.class).<JsonNode>readValues(text).readAll().stream()
                    .map(this::message)
                    .toList();
        } catch (JacksonException e) {
            throw new ConversionException("the JSON is malformed: " + Findings.quote(e.getOriginalMessage()), e);
        }
    }

    private Leaf.Message message(JsonNode object) {
        Type.require(
                object != null && object.path("type").isString(), "each JSON message must be an object with a type");
        List<Leaf> leaves = new ArrayList<>();
        object.forEachEntry((key, value) -> {
            Type.require(!value.isContainer(), Findings.quote(key) + " must be a text or a number");
            if (!"type".equals(key) && !value.isNull()) {
                boolean isPlain =
                        value.isNumber() && Math.abs((long) value.decimalValue().scale()) <= MAX_SCALE;
                leaves.add(new Leaf(key, isPlain ? value.decimalValue().toPlainString() : value.asString()));
            }
        });
        return new Leaf.Message(this, "json-" + object.get("type").asString(), leaves);
    }

    @Override
    public String print(Layout layout, List<Leaf> leaves, Instant now) {
        ObjectNode object = JSON.createObjectNode().put("type", layout.kind.key());
        leaves.forEach(leaf -> object.put(leaf.path(), leaf.value()));
        return object + "\n";
    }

    /** Lists a message's fields in order, as they were written. */
    static String list(String type, List<Leaf> leaves) {
        ObjectNode object = JSON.createObjectNode().put("type", type);
        var fields = object.putArray("fields");
        leaves.forEach(leaf -> fields.addObject().put("tag", leaf.path()).put("value", leaf.value()));
        return object + "\n";
    }

    @Override
    public String pattern(Slot slot) {
        return "(?s:.*)";
    }

    @Override
    public String decode(Slot slot, String text) {
        return text;
    }

    @Override
    public String encode(Slot slot, String value) {
        return value;
    }

    @Override
    public String describe(String path) {
        return Findings.quote(path);
    }
}
