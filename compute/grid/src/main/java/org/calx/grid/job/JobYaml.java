package org.calx.grid.job;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.grid.api.Tasks;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** The nodes of a job file. Every value is read as text, so {@code 2.80} stays exact and {@code NO} stays a region. */
final class JobYaml {
    private JobYaml() {}

    /** @throws IllegalArgumentException naming the line that is wrong */
    static Node root(String text) {
        try {
            List<Node> documents = new ArrayList<>();
            new Compose(LoadSettings.builder().build())
                    .composeAllFromString(text)
                    .forEach(documents::add);
            documents.removeIf(JobYaml::isNull);
            if (documents.size() > 1) {
                throw at(documents.get(1), "several tasks in one file (---) are not supported; give each its own file");
            }
            return documents.stream().findFirst().orElseThrow(() -> new IllegalArgumentException("it is empty"));
        } catch (MarkedYamlEngineException e) {
            throw new IllegalArgumentException(
                    line(e.getProblemMark())
                            + e.getProblem()
                            + (text.contains("\u00a0")
                                    ? "; the file has no-break spaces, which YAML does not take for spaces"
                                    : ""),
                    e);
        } catch (StackOverflowError e) {
            throw new IllegalArgumentException("it is nested too deeply", e);
        } catch (YamlEngineException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** The fields that have a value. @param unsupported what to do in place of some of SkyPilot's keys */
    static Map<String, Node> fields(Node node, String what, List<String> known, Map<String, String> unsupported) {
        Map<String, Node> fields = new HashMap<>();
        for (NodeTuple field : tuples(node, what)) {
            String written = scalar(field.getKeyNode(), "a key");
            String key = written.replace('-', '_');
            if (unsupported.containsKey(key) && !isNull(field.getValueNode())) {
                throw at(
                        field.getKeyNode(),
                        "SkyPilot's key " + written + " is not supported; " + unsupported.get(key)
                                + others(node, key, unsupported));
            }
            if (!known.contains(key) && !unsupported.containsKey(key)) {
                throw at(field.getKeyNode(), written + " is unknown; " + what + " has " + String.join(", ", known));
            }
            if (fields.put(key, field.getValueNode()) != null) {
                throw at(field.getKeyNode(), written + " appears twice");
            }
        }
        // As a folder, ~ is the home folder. An empty deadline stays to be rejected, since its owner may rely on one.
        fields.entrySet()
                .removeIf(field -> field.getValue() instanceof ScalarNode scalar
                        && (scalar.getValue().isEmpty()
                                ? !DeadlineSection.KEY.equals(field.getKey())
                                : isNull(scalar)
                                        && !("folder".equals(field.getKey()) && "~".equals(scalar.getValue()))));
        return fields;
    }

    private static String others(Node node, String named, Map<String, String> unsupported) {
        List<String> keys = tuples(node, "").stream()
                .filter(field -> !isNull(field.getValueNode()))
                .map(field -> scalar(field.getKeyNode(), "a key"))
                .filter(key -> unsupported.containsKey(key) && !key.equals(named))
                .toList();
        return keys.isEmpty() ? "" : ". Also not supported: " + String.join(", ", keys);
    }

    static boolean isNull(Node node) {
        return node instanceof ScalarNode scalar
                && scalar.isPlain()
                && scalar.getValue().matches("|~|null|Null|NULL");
    }

    /** Names with their values; null for one that is left out or written as null. */
    static Map<String, String> variables(Node node, String what) {
        Map<String, String> values = new TreeMap<>();
        for (NodeTuple field : tuples(node, what)) {
            String name = scalar(field.getKeyNode(), "a key");
            String value = scalar(field.getValueNode(), what + "." + name);
            if (values.containsKey(name)) {
                throw at(field.getKeyNode(), name + " appears twice");
            }
            values.put(name, isNull(field.getValueNode()) ? null : value);
        }
        return values;
    }

    static List<NodeTuple> tuples(Node node, String what) {
        if (node instanceof MappingNode mapping) {
            return mapping.getValue();
        }
        throw at(node, what + " must consist of lines such as key: value");
    }

    /** One value, or a list of them. */
    static List<String> list(Node node, String what) {
        List<String> values = node instanceof SequenceNode lines
                ? lines.getValue().stream()
                        .map(line -> scalar(line, "each line of " + what))
                        .toList()
                : List.of(scalar(node, what));
        // An alias repeats a long line at the cost of three characters.
        if (values.stream().mapToLong(String::length).sum() > Tasks.MAX_FILE_CHARS) {
            throw at(node, what + " has more than " + Tasks.MAX_FILE_CHARS + " characters with its aliases expanded");
        }
        return values;
    }

    static String scalar(Node node, String what) {
        if (node instanceof ScalarNode scalar) {
            return scalar.getValue();
        }
        throw at(node, what + " must be a single value");
    }

    /** The groups of a value that has a form. */
    static Matcher matching(Node node, String what, String regex, String form) {
        Matcher parts = Pattern.compile(regex).matcher(scalar(node, what).strip());
        if (!parts.matches()) {
            throw at(node, what + " must be " + form);
        }
        return parts;
    }

    /** The value of a key that has two names, Calx's and SkyPilot's. */
    static Optional<Node> either(Map<String, Node> fields, String key, String alias) {
        if (fields.containsKey(key) && fields.containsKey(alias)) {
            throw at(fields.get(alias), alias + " is the same as " + key + "; give one of them");
        }
        return Optional.ofNullable(fields.getOrDefault(key, fields.get(alias)));
    }

    static IllegalArgumentException at(Node node, String reason) {
        return new IllegalArgumentException(line(node.getStartMark()) + reason);
    }

    private static String line(Optional<Mark> mark) {
        return mark.map(found -> "line " + (found.getLine() + 1) + ": ").orElse("");
    }
}
