package org.calx.gateway.internal.binary;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** Writes the SDK's message classes from the schema. The SBE tool's own Java needs Agrona and JVM flags, which users of the SDK are spared. */
final class CodecGenerator {
    static final Path SCHEMA = Path.of("sdk/java/src/main/resources/org/calx/sdk/binary/calx-binary.xml");
    static final Path SOURCES = Path.of("sdk/java/src/main/java/org/calx/sdk/binary");

    private static final String HEAD =
            "// Generated from calx-binary.xml by CodecTest.\npackage org.calx.sdk.binary;\n\n";

    private final Map<String, String> files = new TreeMap<>();
    private final Map<String, Integer> textLengths = new HashMap<>();
    private final List<String> messages = new ArrayList<>();

    /** For a class that has grown, the start of an expression that gives its length in earlier versions. */
    private final Map<String, String> earlierLengths = new HashMap<>();

    private CodecGenerator() {}

    /** Writes the classes into the repository at this path. */
    public static void main(String[] root) throws IOException, ParserConfigurationException, SAXException {
        for (Map.Entry<String, String> file : generate(Path.of(root[0])).entrySet()) {
            Files.writeString(Path.of(root[0]).resolve(SOURCES).resolve(file.getKey()), file.getValue());
        }
    }

    /** The sources by file name. */
    static Map<String, String> generate(Path root) throws IOException, ParserConfigurationException, SAXException {
        Element schema = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(root.resolve(SCHEMA).toFile())
                .getDocumentElement();
        CodecGenerator generator = new CodecGenerator();
        Element types = children(schema, "types").getFirst();
        for (Element type : children(types, "type")) {
            generator.textLengths.put(type.getAttribute("name"), Integer.valueOf(type.getAttribute("length")));
        }
        children(types, "enum").stream()
                .filter(type -> !"BooleanType".equals(type.getAttribute("name")))
                .forEach(generator::enumeration);
        children(schema, "sbe:message").forEach(generator::message);
        generator.listener(schema.getAttribute("version"));
        return generator.files;
    }

    private static List<Element> children(Element parent, String tag) {
        List<Element> found = new ArrayList<>();
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element element && element.getTagName().equals(tag)) {
                found.add(element);
            }
        }
        return found;
    }

    private static String doc(Element element, String indent) {
        String text = element.getAttribute("description");
        return text.isEmpty() ? "" : indent + "/** " + text + " */\n";
    }

    private void enumeration(Element type) {
        List<String> values = children(type, "validValue").stream()
                .map(value -> doc(value, "    ") + "    " + value.getAttribute("name"))
                .toList();
        files.put(
                type.getAttribute("name") + ".java",
                HEAD + doc(type, "") + """
                public enum %1$s {
                %2$s;

                    private static final %1$s[] VALUES = values();

                    /** The value with this code, which is its ordinal; null for one that this version does not know. */
                    public static %1$s of(int code) {
                        return code >= 0 && code < VALUES.length ? VALUES[code] : null;
                    }
                }
                """.formatted(type.getAttribute("name"), String.join(",\n", values)));
    }

    private void message(Element message) {
        messages.add(message.getAttribute("name"));
        String id = "    public static final int TEMPLATE_ID = " + message.getAttribute("id") + ";\n";
        block(message, message.getAttribute("name"), "Message", id, "TEMPLATE_ID, BLOCK_LENGTH");
        for (Element group : children(message, "group")) {
            String name = message.getAttribute("name") + "Entry";
            block(group, name, "GroupEntry", "", message.getAttribute("name") + ".BLOCK_LENGTH, BLOCK_LENGTH");
        }
    }

    private void block(Element block, String name, String base, String constants, String arguments) {
        StringBuilder offsets = new StringBuilder();
        StringBuilder methods = new StringBuilder();
        int offset = 0;
        String version = "";
        for (Element field : children(block, "field")) {
            if (!field.getAttribute("sinceVersion").equals(version)) {
                version = field.getAttribute("sinceVersion");
                earlierLengths.merge(name, "version < %s ? %d : ".formatted(version, offset), String::concat);
            }
            String constant =
                    field.getAttribute("name").replaceAll("[A-Z]", "_$0").toUpperCase(Locale.ROOT) + "_AT";
            offsets.append("    public static final int %s = %d;\n".formatted(constant, offset));
            offset += field(name, field, constant, methods);
        }
        files.put(
                name + ".java",
                HEAD + doc(block, "") + """
                public final class %1$s extends %2$s<%1$s> {
                %3$s    public static final int BLOCK_LENGTH = %4$d;
                %5$s
                    public %1$s() {
                        super(%6$s);
                    }
                %7$s}
                """.formatted(name, base, constants, offset, offsets, arguments, methods));
    }

    /** Adds a field's accessors. @return its length in bytes */
    private int field(String owner, Element field, String at, StringBuilder methods) {
        String name = field.getAttribute("name");
        String type = field.getAttribute("type");
        Accessors add = (readType, read, writeType, write) -> methods.append("""

                %1$s    public %3$s %2$s() {
                        return %4$s;
                    }

                    public %5$s %2$s(%6$s value) {
                        %7$s;
                        return this;
                    }
                """.formatted(
                doc(field, "    "), name, readType, ifPresent(field, readType) + read, owner, writeType, write));
        if (textLengths.containsKey(type)) {
            String place = at + ", " + textLengths.get(type);
            add.pair("String", "getText(" + place + ")", "CharSequence", "putText(" + place + ", value)");
            return textLengths.get(type);
        }
        String getByte = "getByte(" + at + ")";
        String putByte = "putByte(" + at + ", value";
        switch (type) {
            case "int64" -> add.pair("long", "getLong(" + at + ")", "long", "putLong(" + at + ", value)");
            case "int32" -> add.pair("int", "getInt(" + at + ")", "int", "putInt(" + at + ", value)");
            case "uint8" -> add.pair("int", getByte, "int", putByte + ")");
            case "BooleanType" -> add.pair("boolean", getByte + " == 1", "boolean", putByte + " ? 1 : 0)");
            default -> add.pair(type, type + ".of(" + getByte + ")", type, putByte + ".ordinal())");
        }
        return "int64".equals(type) ? Long.BYTES : "int32".equals(type) ? Integer.BYTES : 1;
    }

    /** The start of an expression that gives null for a field that the frame's version lacks. */
    private static String ifPresent(Element field, String readType) {
        String absent =
                switch (readType) {
                    case "long" -> "Long.MIN_VALUE";
                    case "int" -> "Integer.MIN_VALUE";
                    case "boolean" -> null;
                    case "String" -> "\"\"";
                    default -> "null";
                };
        String since = field.getAttribute("sinceVersion");
        if (since.isEmpty()) {
            return "";
        }
        return absent == null ? "version() >= " + since + " && " : "version() < " + since + " ? " + absent + " : ";
    }

    private interface Accessors {
        void pair(String readType, String read, String writeType, String write);
    }

    private void listener(String version) {
        StringBuilder methods = new StringBuilder();
        StringBuilder fields = new StringBuilder();
        StringBuilder lengths = new StringBuilder();
        StringBuilder cases = new StringBuilder();
        for (String name : messages) {
            String field = Character.toLowerCase(name.charAt(0)) + name.substring(1);
            methods.append("\n    default void on%1$s(%1$s message) {}\n".formatted(name));
            fields.append("    private final %1$s %2$s = new %1$s();\n".formatted(name, field));
            lengths.append("            case %1$s.TEMPLATE_ID -> %2$s%1$s.BLOCK_LENGTH;\n"
                    .formatted(name, earlierLengths.getOrDefault(name, "")));
            cases.append("            case %1$s.TEMPLATE_ID -> listener.on%1$s(%2$s.wrap(buffer, frame));\n"
                    .formatted(name, field));
        }
        files.put("MessageListener.java", HEAD + """
                /** Takes messages. Each is a view of a buffer, and is valid only during the call. */
                public interface MessageListener {%s}
                """.formatted(methods));
        files.put("MessageReader.java", HEAD + """
                import java.nio.ByteBuffer;

                /** Hands frames to a listener without allocation. Not thread-safe. */
                public final class MessageReader {
                    static final short SCHEMA_VERSION = %s;

                %s
                    /** The bytes of a message's fields in this version, or -1 for a template that it does not know. */
                    public static int blockLength(int templateId) {
                        return blockLength(templateId, SCHEMA_VERSION);
                    }

                    /** The same in an earlier version. A later one has at least the fields of this. */
                    static int blockLength(int templateId, int version) {
                        return switch (templateId) {
                %s            default -> -1;
                        };
                    }

                    /** Hands over a frame that {@link Frames#check} has passed, unless its template is unknown. */
                    public void read(ByteBuffer buffer, int frame, MessageListener listener) {
                        switch (Frames.templateId(buffer, frame)) {
                %s            default -> {}
                        }
                    }
                }
                """.formatted(version, fields, lengths, cases));
    }
}
