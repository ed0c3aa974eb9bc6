package org.calx.grid.job;

import static org.calx.grid.job.JobYaml.at;
import static org.calx.grid.job.JobYaml.either;
import static org.calx.grid.job.JobYaml.matching;
import static org.calx.grid.job.JobYaml.scalar;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Syncing;
import org.calx.service.method.ApiException;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Schemas;
import org.calx.service.method.Validator;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * A job as its file describes it, in Calx's keys or in SkyPilot's.
 *
 * @param resources for all its nodes together
 * @param nodes how many nodes share them equally; 0 for any layout
 * @param isBesideFile whether the folder's path starts at the file; SkyPilot's starts at the current folder
 * @param env without the secrets
 * @param hasCount whether the file says how many GPUs or cores it needs
 */
public record JobSpec(
        String name,
        Optional<Demand> resources,
        int nodes,
        Optional<String> image,
        Optional<String> folder,
        boolean isBesideFile,
        Optional<String> setup,
        String command,
        Map<String, String> env,
        List<String> outputs,
        Optional<Long> timeLimitS,
        boolean needsNetwork,
        JobData data,
        boolean hasCount) {

    private static final int MAX_OUTPUTS = 100;
    private static final String IMAGE = "[a-zA-Z0-9][\\w.:/@-]{0,299}";
    private static final Pattern REFERENCE = Pattern.compile("(\\$?)\\$\\{(\\w+)}");
    private static final List<String> KEYS = List.of(
            "name",
            "resources",
            "nodes",
            "image",
            "folder",
            "setup",
            "command",
            "env",
            "secrets",
            "outputs",
            "inputs",
            "outputs_to",
            "volumes",
            "file_mounts",
            "time_limit",
            "network",
            "ports",
            "num_nodes",
            "workdir",
            "run",
            "envs");
    private static final List<String> RESOURCE_KEYS = List.of(
            "model",
            "gpus",
            "cores",
            "hours",
            "max_price",
            "tier",
            "grade",
            "region",
            "flexible_hours",
            "accelerators",
            "cpus",
            "use_spot",
            "ports",
            "image_id");
    private static final Map<String, String> UNSUPPORTED = unsupported(
            "service pool config experimental event_callback managed_secrets volume_mounts api_server_access",
            "remove it");

    private static final Map<String, String> UNSUPPORTED_RESOURCES = unsupported(
            "cloud infra zone instance_type any_of ordered",
            "the venue picks the cheapest provider; region and grade narrow its choice",
            "memory disk_size ephemeral_storage disk_tier network_tier local_disk",
            "a lease gets its share of its nodes",
            "job_recovery",
            "a spot job always starts again after a preemption, with its outputs",
            "autostop",
            "a job's own machines are given back when it ends; for a lease, use calx compute autostop",
            "max_hourly_cost",
            "give max_price, which is for one GPU or core",
            "labels accelerator_args priority priority_class",
            "remove it");

    /**
     * Reads a file.
     *
     * @param given variables that are added to the file's
     * @param secrets the names of those that are given as secrets
     * @throws IllegalArgumentException saying what is wrong in it
     */
    public static JobSpec read(
            String text, Map<String, String> given, Set<String> secrets, Optional<BigDecimal> hours) {
        Map<String, Node> fields = JobYaml.fields(JobYaml.root(text), "the file", KEYS, UNSUPPORTED);
        Optional<Node> resourcesNode = Optional.ofNullable(fields.get("resources"));
        Map<String, Node> resources = resourcesNode
                .map(node -> JobYaml.fields(node, "resources", RESOURCE_KEYS, UNSUPPORTED_RESOURCES))
                .orElseGet(HashMap::new);
        Optional.ofNullable(resources.remove("image_id")).ifPresent(node -> fields.put("image_id", node));
        resources.remove("ports");
        int nodes = either(fields, "nodes", "num_nodes")
                .map(node -> Integer.parseInt(matching(node, "the number of nodes", "[1-9]\\d{0,3}", "from 1 to 9999")
                        .group()))
                .orElse(resources.containsKey("accelerators") || resources.containsKey("cpus") ? 1 : 0);
        String command = String.join(
                "\n",
                JobYaml.list(
                        either(fields, "command", "run")
                                .orElseThrow(() ->
                                        new IllegalArgumentException("command is missing; SkyPilot calls it run")),
                        "command"));
        Optional<String> setup =
                Optional.ofNullable(fields.get("setup")).map(node -> String.join("\n", JobYaml.list(node, "setup")));
        boolean isSkyPilot = fields.containsKey("run");
        String scripts = setup.orElse("") + "\n" + command;
        String mode = isSkyPilot ? SkyPilotScripts.preamble(scripts) : "";
        Map<String, String> env = environment(fields, given, secrets);
        List<String> outputs = fields.containsKey("outputs") ? outputs(fields.get("outputs")) : List.of();
        return new JobSpec(
                fields.containsKey("name") ? scalar(fields.get("name"), "name") : "job",
                resourcesNode.map(node -> demand(node, resources, nodes, hours)),
                nodes,
                either(fields, "image", "image_id")
                        .map(node -> fields.containsKey("image")
                                ? matching(node, "image", IMAGE, "a reference such as nvcr.io/nvidia/pytorch:24.08-py3")
                                        .group()
                                : matching(
                                                node,
                                                "image_id",
                                                "docker:(" + IMAGE + ")",
                                                "docker:IMAGE; images of virtual machines are not supported")
                                        .group(1)),
                either(fields, "folder", "workdir")
                        .map(node -> scalar(node, fields.containsKey("workdir") ? "workdir" : "folder")),
                !fields.containsKey("workdir"),
                setup.map(mode::concat),
                mode + command,
                env,
                outputs,
                Optional.ofNullable(fields.get("time_limit")).map(JobSpec::seconds),
                fields.containsKey("network")
                        ? isTrue(fields.get("network"), "network")
                        : isSkyPilot && SkyPilotScripts.download(scripts),
                JobData.read(fields, outputs, env),
                Stream.of("gpus", "cores", "accelerators", "cpus").anyMatch(resources::containsKey));
    }

    /** What a cluster must support to run it; see {@link Syncing}. */
    public Set<String> needs() {
        Set<String> needs = new TreeSet<>();
        image.ifPresent(_ -> needs.add(Syncing.IMAGE));
        if (needsNetwork) {
            needs.add(Syncing.NETWORK);
        }
        if (data.usesS3()) {
            needs.add(Syncing.S3);
        }
        if (!data.volumes().isEmpty()) {
            needs.add(Syncing.VOLUMES);
        }
        if (!outputs.isEmpty()) {
            needs.add(Syncing.FILES);
        }
        if (nodes > 1 || (setup + command).contains("SKYPILOT_")) {
            needs.add(Syncing.RANKS);
        }
        return needs;
    }

    private static Map<String, String> unsupported(String... keysAndAdvice) {
        Map<String, String> advice = new HashMap<>();
        for (int at = 0; at < keysAndAdvice.length; at += 2) {
            for (String key : keysAndAdvice[at].split(" ")) {
                advice.put(key, keysAndAdvice[at + 1]);
            }
        }
        return advice;
    }

    private static Map<String, String> environment(
            Map<String, Node> fields, Map<String, String> given, Set<String> secrets) {
        Map<String, String> written = either(fields, "env", "envs")
                .map(node -> JobYaml.variables(node, "env"))
                .orElseGet(TreeMap::new);
        Node secretsNode = fields.get("secrets");
        if (secretsNode != null) {
            if (secretsNode instanceof MappingNode
                    && JobYaml.variables(secretsNode, "secrets").values().stream()
                            .anyMatch(Objects::nonNull)) {
                throw at(
                        secretsNode,
                        "a secret's value does not belong in the file; leave it empty, and pass --env NAME");
            }
            for (String name : secretsNode instanceof MappingNode
                    ? JobYaml.variables(secretsNode, "secrets").keySet()
                    : JobYaml.list(secretsNode, "secrets")) {
                if (!secrets.contains(name)) {
                    throw at(secretsNode, "the secret " + name + " is missing; export it, and pass --env " + name);
                }
            }
        }
        written.keySet().removeAll(secrets);
        written.putAll(given);
        Map<String, String> env = new TreeMap<>();
        int freeChars = Jobs.MAX_ENV_CHARS;
        for (Map.Entry<String, String> variable : written.entrySet()) {
            String name = variable.getKey();
            String value = variable.getValue();
            if (value == null) {
                throw new IllegalArgumentException(
                        "env." + name + " has no value; pass --env " + name + ", or write \"\" for an empty one");
            }
            // Aliases can repeat a long text of references to empty variables, so the unexpanded text counts too.
            String expanded = given.containsKey(name) ? value : expand("env." + name, value, written);
            freeChars -= Math.max(value.length(), expanded.length());
            if (freeChars < 0) {
                throw tooLong("env");
            }
            env.put(name, expanded);
        }
        return env;
    }

    private static IllegalArgumentException tooLong(String name) {
        return new IllegalArgumentException(
                name + " must have at most " + Jobs.MAX_ENV_CHARS + " characters, also with its variables expanded");
    }

    /** Replaces each reference to a variable, and stops as soon as the result exceeds the limit of a job's variables. */
    static String expand(String name, String value, Map<String, String> variables) {
        StringBuilder expanded = new StringBuilder();
        Matcher found = REFERENCE.matcher(value);
        while (found.find()) {
            String other = found.group(1).isEmpty()
                    ? variables.get(found.group(2))
                    : found.group().substring(1);
            if (other == null
                    || found.group(1).isEmpty() && REFERENCE.matcher(other).find()) {
                throw new IllegalArgumentException(name + " refers to " + found.group()
                        + ", which is no plain variable of the job; pass --env " + found.group(2) + "=VALUE, or write $"
                        + found.group() + " for this text");
            }
            found.appendReplacement(expanded, Matcher.quoteReplacement(other));
            if (expanded.length() > Jobs.MAX_ENV_CHARS) {
                throw tooLong(name);
            }
        }
        return found.appendTail(expanded).toString();
    }

    private static List<String> outputs(Node node) {
        List<String> paths = JobYaml.list(node, "outputs");
        for (String path : paths) {
            if (path.matches("(?s)|[/~].*|(.*/)?\\.\\.(/.*)?|.*[\\p{Cc}*?].*|.{256,}")) {
                throw at(
                        node,
                        "outputs must be files or folders inside the working folder, without wildcards, not " + path);
            }
        }
        if (paths.size() > MAX_OUTPUTS) {
            throw at(node, "outputs has at most " + MAX_OUTPUTS + " paths; name their folder");
        }
        return paths;
    }

    private static boolean isTrue(Node node, String what) {
        return matching(node, what, "(?i)(true|yes|on)|false|no|off", "true or false")
                        .group(1)
                != null;
    }

    private static long seconds(Node node) {
        Matcher time = matching(
                node, "time_limit", "([1-9]\\d{0,8}) ?([smhd])", "a whole number with s, m, h or d, such as 90m");
        return Long.parseLong(time.group(1))
                * switch (time.group(2)) {
                    case "s" -> 1;
                    case "m" -> 60;
                    case "h" -> 3_600;
                    default -> 86_400;
                };
    }

    private static Demand demand(Node node, Map<String, Node> fields, int nodes, Optional<BigDecimal> hours) {
        Map<String, String> values = new HashMap<>();
        BiConsumer<String, String> put = (key, value) -> {
            if (values.put(key, value) != null) {
                throw at(node, "resources gives " + key + " in both Calx's keys and SkyPilot's");
            }
        };
        fields.forEach((key, value) -> translate(key, value, put));
        if (values.containsKey("cores")) {
            if (values.put("gpus", values.remove("cores")) != null
                    || !Enrolment.CPU.equalsIgnoreCase(values.computeIfAbsent("model", _ -> Enrolment.CPU))) {
                throw at(
                        node,
                        fields.containsKey("cpus")
                                ? "SkyPilot's key cpus is not supported with accelerators; GPUs come with their share of the cores"
                                : "give either cores, or a model with gpus");
            }
        }
        values.merge(
                "gpus",
                Integer.toString(Math.max(1, nodes)),
                (each, count) ->
                        each.matches("\\d{1,9}") ? Long.toString(Long.parseLong(each) * Long.parseLong(count)) : each);
        hours.ifPresent(given -> values.put("hours", given.toPlainString()));
        values.putIfAbsent("hours", "1");
        List.of("tier", "grade")
                .forEach(key -> values.computeIfPresent(key, (_, value) -> value.toLowerCase(Locale.ROOT)));
        try {
            return ApiJson.MAPPER.treeToValue(
                    Validator.read(Schemas.of(Demand.class), ApiJson.MAPPER.valueToTree(values)), Demand.class);
        } catch (ApiException e) {
            throw new IllegalArgumentException("resources." + e.param().orElse("") + " " + e.reason(), e);
        }
    }

    private static void translate(String key, Node value, BiConsumer<String, String> put) {
        switch (key) {
            case "accelerators" -> {
                String written = value instanceof MappingNode
                        ? JobYaml.variables(value, key).entrySet().stream()
                                .map(entry -> entry.getKey() + (entry.getValue() == null ? "" : ":" + entry.getValue()))
                                .collect(Collectors.joining(","))
                        : String.join(",", JobYaml.list(value, key));
                if (!written.matches("[\\w.-]+(: ?\\d+)?")) {
                    throw at(
                            value,
                            "accelerators must be one model with a whole number, such as H100:8; a choice of several is not supported");
                }
                put.accept("model", written.split(":")[0]);
                put.accept("gpus", written.contains(":") ? written.split(":")[1].strip() : "1");
            }
            case "cpus" ->
                put.accept(
                        "cores",
                        matching(value, key, "(\\d+)\\+?", "a whole number, such as 4 or 4+")
                                .group(1));
            case "use_spot" -> put.accept("tier", isTrue(value, key) ? "spot" : "standard");
            default -> put.accept(key, scalar(value, "resources." + key));
        }
    }
}
