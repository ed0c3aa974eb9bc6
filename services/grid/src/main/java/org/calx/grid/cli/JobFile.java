package org.calx.grid.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.state.Texts;
import org.calx.service.method.ApiException;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Schemas;
import org.calx.service.method.Validator;
import org.calx.table.TextFile;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** A job as its YAML file describes it. Every value is read as text, so {@code 2.80} stays exact and {@code NO} stays a region. */
public record JobFile(
        String name,
        Optional<Demand> resources,
        Optional<Path> folder,
        Optional<String> setup,
        String command,
        Map<String, String> env,
        Optional<Long> timeLimitS) {
    private static final int MAX_BYTES = 128 * 1024;
    private static final Pattern TIME = Pattern.compile("([1-9]\\d{0,8}) ?([smhd])");
    private static final List<String> KEYS =
            List.of("name", "resources", "folder", "setup", "command", "env", "time_limit");
    private static final List<String> RESOURCE_KEYS =
            List.of("model", "gpus", "cores", "hours", "max_price", "tier", "grade", "region", "flexible_hours");

    /** @throws UserError naming the file and what is wrong in it */
    public static JobFile read(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new UserError(ExitCode.NOT_FOUND, "there is no file " + file);
        }
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw new IllegalArgumentException("a job file has at most 128 KiB; put long scripts into its folder");
            }
            Node root = new Compose(LoadSettings.builder().build())
                    .composeString(TextFile.read(file))
                    .orElseThrow(() -> new IllegalArgumentException("it is empty"));
            return of(file, mapping(root, "the file", KEYS));
        } catch (MarkedYamlEngineException e) {
            throw wrong(
                    file,
                    e.getProblemMark()
                                    .map(mark -> "line " + (mark.getLine() + 1) + ": ")
                                    .orElse("")
                            + e.getProblem(),
                    e);
        } catch (ApiException e) {
            throw wrong(file, "resources." + e.param().orElse("") + " " + e.reason(), e);
        } catch (StackOverflowError e) {
            throw wrong(file, "it is nested too deeply", e);
        } catch (IOException | YamlEngineException | IllegalArgumentException e) {
            throw wrong(file, e.getMessage(), e);
        }
    }

    private static UserError wrong(Path file, String reason, Throwable cause) {
        return new UserError(ExitCode.USAGE, file + ": " + Texts.line(String.valueOf(reason)), cause);
    }

    private static JobFile of(Path file, Map<String, Node> fields) {
        Function<String, Optional<Node>> field = key -> Optional.ofNullable(fields.get(key))
                .filter(node ->
                        !(node instanceof ScalarNode scalar && scalar.getValue().isEmpty()));
        Map<String, String> env = new TreeMap<>();
        field.apply("env").ifPresent(node -> mapping(node, "env", null)
                .forEach((name, value) -> env.put(name, scalar(value, "env." + name))));
        return new JobFile(
                field.apply("name").map(node -> scalar(node, "name")).orElse("job"),
                field.apply("resources").map(JobFile::demand),
                field.apply("folder").map(node -> file.toAbsolutePath()
                        .resolveSibling(scalar(node, "folder"))
                        .normalize()),
                field.apply("setup").map(node -> script(node, "setup")),
                field.apply("command")
                        .map(node -> script(node, "command"))
                        .orElseThrow(() -> new IllegalArgumentException("command is missing")),
                env,
                field.apply("time_limit").map(JobFile::seconds));
    }

    private static long seconds(Node node) {
        Matcher time = TIME.matcher(scalar(node, "time_limit").strip());
        if (!time.matches()) {
            throw at(node, "time_limit must be a whole number with s, m, h or d, such as 90m");
        }
        return Long.parseLong(time.group(1))
                * switch (time.group(2)) {
                    case "s" -> 1;
                    case "m" -> 60;
                    case "h" -> 3_600;
                    default -> 86_400;
                };
    }

    private static Demand demand(Node node) {
        Map<String, String> values = new HashMap<>();
        mapping(node, "resources", RESOURCE_KEYS)
                .forEach((key, value) -> values.put(key, scalar(value, "resources." + key)));
        if (values.containsKey("cores")) {
            if (values.put("gpus", values.remove("cores")) != null
                    || !Enrolment.CPU.equalsIgnoreCase(values.computeIfAbsent("model", _ -> Enrolment.CPU))) {
                throw at(node, "give either cores, or a model with gpus");
            }
        }
        values.putIfAbsent("gpus", "1");
        values.putIfAbsent("hours", "1");
        List.of("tier", "grade")
                .forEach(key -> values.computeIfPresent(key, (_, value) -> value.toLowerCase(Locale.ROOT)));
        return ApiJson.MAPPER.treeToValue(
                Validator.read(Schemas.of(Demand.class), ApiJson.MAPPER.valueToTree(values)), Demand.class);
    }

    /** @param known the keys that it may have; null for any */
    private static Map<String, Node> mapping(Node node, String what, List<String> known) {
        if (!(node instanceof MappingNode mapping)) {
            throw at(node, what + " must consist of lines such as key: value");
        }
        Map<String, Node> fields = new HashMap<>();
        for (NodeTuple field : mapping.getValue()) {
            String written = scalar(field.getKeyNode(), "a key");
            String key = known == null ? written : written.replace('-', '_');
            if (known != null && !known.contains(key)) {
                throw at(field.getKeyNode(), written + " is unknown; " + what + " has " + String.join(", ", known));
            }
            if (fields.put(key, field.getValueNode()) != null) {
                throw at(field.getKeyNode(), written + " appears twice");
            }
        }
        return fields;
    }

    /** A text, or a list of lines. */
    private static String script(Node node, String what) {
        return node instanceof SequenceNode lines
                ? lines.getValue().stream()
                        .map(line -> scalar(line, "each line of " + what))
                        .collect(Collectors.joining("\n"))
                : scalar(node, what);
    }

    private static String scalar(Node node, String what) {
        if (node instanceof ScalarNode scalar) {
            return scalar.getValue();
        }
        throw at(node, what + " must be a single value");
    }

    private static IllegalArgumentException at(Node node, String reason) {
        return new IllegalArgumentException(node.getStartMark()
                        .map(mark -> "line " + (mark.getLine() + 1) + ": ")
                        .orElse("")
                + reason);
    }
}
