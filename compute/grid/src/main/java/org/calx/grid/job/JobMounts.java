package org.calx.grid.job;

import static org.calx.grid.job.JobYaml.at;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.grid.api.internal.Batching.LocalMount;
import org.calx.grid.state.Digests;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Reads where a job file wants inputs, volumes and local files. All of them arrive in the working folder, which is all that an agent
 * writes to; the job's own script then links or copies them to other paths.
 */
final class JobMounts {
    private static final int MAX_PATHS = 16;
    private static final int PLACE_DIGITS = 12;
    private static final int MAX_SOURCE_CHARS = 500;
    private static final String ADDRESS = "s3://[a-z0-9][a-z0-9.-]{1,62}(/[^\\p{Cc}*]{0,500})?";
    private static final String PART = "(?!\\.\\.?(?:/|$))\\w?[\\w.-]{1,60}";
    private static final Pattern PATH = Pattern.compile(PART + "(/" + PART + "){0,7}");
    private static final Pattern BARE_REFERENCE = Pattern.compile("(?<!\\$)\\$([A-Za-z_]\\w*)");
    private static final List<String> STORAGE_KEYS = List.of("name", "source", "store", "persistent", "mode", "config");
    private static final Map<String, String> UNSUPPORTED_STORAGE =
            Map.of("type", "remove it", "mount_cached", "remove it");

    /** Each takes a path in the working folder and its place, and may need the image's {@code sudo}. */
    private static final String FUNCTIONS = """
            calx_do() { "$@" 2>/dev/null || sudo -n "$@"; }; \
            calx_dir() { [ -d "$1" ] || { calx_dir "$(dirname "$1")" && calx_do install -d -o "$(id -u)" -g "$(id -g)" "$1"; }; }; \
            calx_fail() { echo "cannot mount $1: it is not empty, or the image's user may not write there" >&2; exit 1; }; \
            calx_link() { [ "$1" -ef "$2" ] || { calx_dir "$(dirname "$2")" && { [ -L "$2" ] || [ ! -e "$2" ] || calx_do rmdir "$2"; } \
            && calx_do ln -sfn "$PWD/$1" "$2"; } || calx_fail "$2"; }; \
            calx_copy() { [ "$1" -ef "$2" ] || { calx_dir "$(dirname "$2")" && if [ -d "$1" ] && [ -d "$2" ]; then \
            calx_do cp -Rp "$1/." "$2"; else calx_do cp -Rp "$1" "$2"; fi; } || calx_fail "$2"; };\s""";

    private final Map<String, String> env;
    private final boolean isSkyPilot;
    private final Map<String, String> inputs = new TreeMap<>();
    private final Map<String, String> volumes = new TreeMap<>();
    private final Set<String> readOnly = new TreeSet<>();
    private final List<LocalMount> uploads = new ArrayList<>();
    private final List<Place> links = new ArrayList<>();
    private final List<Place> copies = new ArrayList<>();
    private final Set<String> written = new HashSet<>();
    private Optional<String> outputsTo = Optional.empty();

    /**
     * A path that the file names.
     *
     * @param stored in the working folder
     * @param target where the job expects it, for a shell; null if that is the same
     */
    private record Place(String stored, String target) {
        boolean isAbsolute() {
            return target != null && target.startsWith("/");
        }
    }

    /** @param env what a reference in a path or an address stands for */
    JobMounts(Map<String, Node> fields, List<String> outputs, Map<String, String> env, boolean isSkyPilot) {
        this.env = env;
        this.isSkyPilot = isSkyPilot;
        for (String key : List.of("inputs", "file_mounts", "volumes")) {
            for (NodeTuple field :
                    fields.containsKey(key) ? JobYaml.tuples(fields.get(key), key) : List.<NodeTuple>of()) {
                Place place = place(field.getKeyNode(), key);
                if ("volumes".equals(key)) {
                    addVolume(place, field.getValueNode());
                } else if (field.getValueNode() instanceof MappingNode) {
                    addStorage(place, field.getValueNode());
                } else {
                    addSource(place, field.getValueNode());
                }
            }
        }
        requireApart();
        Node target = fields.get("outputs_to");
        if (target != null && outputs.isEmpty()) {
            throw at(target, "outputs_to needs outputs");
        }
        if (target != null) {
            outputsTo = Optional.of(address(target, "outputs_to", text(target, "outputs_to")));
        }
    }

    JobData data() {
        return new JobData(inputs, outputsTo, volumes);
    }

    List<LocalMount> uploads() {
        return uploads;
    }

    /** The names of the volumes that are not saved. */
    Set<String> readOnly() {
        return readOnly;
    }

    /** A path that only an image's writable layer can have. */
    Optional<String> systemPath() {
        return written.stream()
                .filter(path -> path.matches("/(?!tmp/).*"))
                .sorted()
                .findFirst();
    }

    /**
     * What runs before a script, on one line.
     *
     * @param isFirst false after a setup, whose changes to the copies must stay, and which not every node may have run
     */
    String preamble(boolean isFirst) {
        StringBuilder script = new StringBuilder();
        links.forEach(place -> script.append("calx_link ./%s %s; ".formatted(place.stored(), place.target())));
        copies.forEach(place -> script.append(isFirst ? "" : "[ -e " + place.target() + " ] || ")
                .append("calx_copy ./%s %s; ".formatted(place.stored(), place.target())));
        return script.isEmpty() ? "" : FUNCTIONS + script;
    }

    private Place place(Node node, String what) {
        String text = text(node, "a path").replaceFirst("(?<=.)/$", "");
        String inner = text.replaceFirst("^(~/sky_workdir|\\.|/work)/", "");
        String path = inner.replaceFirst("^~?/", "");
        if (!PATH.matcher(path).matches()
                || inner.matches("(/(work|calx|lease|proc|sys|dev)|~/sky_workdir|\\.calx-mounts)(/.*)?")) {
            throw at(node, "the path " + text + " is not supported; give one such as data, ~/data or /data");
        }
        if (!written.add(inner) || written.size() > 2 * MAX_PATHS) {
            throw at(node, what + " has at most " + MAX_PATHS + " paths, each once");
        }
        return inner.startsWith("/")
                ? new Place(".calx-mounts/" + Digests.hex(inner).substring(0, PLACE_DIGITS), inner)
                : new Place(path, inner.startsWith("~") ? "\"$HOME\"/" + path : null);
    }

    /** SkyPilot also expands {@code $NAME}. */
    private String text(Node node, String what) {
        String text = JobYaml.scalar(node, what).strip();
        return JobSpec.expand(
                what,
                isSkyPilot
                        ? BARE_REFERENCE
                                .matcher(text)
                                .replaceAll(found -> Matcher.quoteReplacement(
                                        env.containsKey(found.group(1)) ? "${" + found.group(1) + "}" : found.group()))
                        : text,
                env);
    }

    private static String address(Node node, String what, String text) {
        if (!text.matches(ADDRESS)) {
            throw at(
                    node,
                    what
                            + " must be an address such as s3://bucket/folder; other storage is reached by its S3 endpoint");
        }
        return text;
    }

    private void addSource(Place place, Node node) {
        String source = text(node, "a source");
        if (source.contains("://")) {
            put(inputs, place, address(node, "a source that is not local", source), node);
        } else {
            addUpload(place, node, "");
        }
    }

    /** @param suffix a slash to put the source into the place, under its own name */
    private void addUpload(Place place, Node node, String suffix) {
        String source = text(node, "a source");
        if (JobYaml.isNull(node)
                || source.isEmpty()
                || source.length() > MAX_SOURCE_CHARS
                || source.matches("(?s).*(\\p{Cc}|://).*")) {
            throw at(node, "a source must be a local file or folder, or one address such as s3://bucket/folder");
        }
        if (uploads.size() == 2 * MAX_PATHS) {
            throw at(node, "a job has at most " + 2 * MAX_PATHS + " local sources");
        }
        uploads.add(new LocalMount(source, place.stored() + suffix));
        if (place.target() != null && !links.contains(place) && !copies.contains(place)) {
            copies.add(place);
        }
    }

    private void put(Map<String, String> kind, Place place, String value, Node node) {
        if (kind.put(place.stored(), value) != null || kind.size() > MAX_PATHS) {
            throw at(node, "inputs and volumes each have at most " + MAX_PATHS + " paths, each once");
        }
        if (place.target() != null) {
            links.add(place);
        }
    }

    private void addVolume(Place place, Node node) {
        if (!(node instanceof MappingNode)) {
            addVolume(place, node, false);
            return;
        }
        Map<String, Node> fields = JobYaml.fields(
                node,
                "a volume",
                List.of("name", "read_only"),
                Map.of("size", "a volume grows within the lease's disk"));
        if (!fields.containsKey("name")) {
            throw at(node, "a volume needs a name");
        }
        addVolume(place, fields.get("name"), isTrue(fields, "read_only"));
    }

    private void addVolume(Place place, Node node, boolean isReadOnly) {
        String name = text(node, "a volume's name");
        if (!name.matches(Volumes.NAME)) {
            throw at(node, "a volume's name must be small letters, digits and hyphens");
        }
        if (volumes.containsValue(name)) {
            throw at(node, "the volume " + name + " appears twice");
        }
        put(volumes, place, name, node);
        if (isReadOnly) {
            readOnly.add(name);
        }
    }

    /** A bucket that SkyPilot would create wherever it runs becomes a volume. One at a given address can only be read. */
    private void addStorage(Place place, Node node) {
        Map<String, Node> fields = JobYaml.fields(node, "a storage mount", STORAGE_KEYS, UNSUPPORTED_STORAGE);
        boolean isReadOnly = isReadOnly(fields);
        Node source = fields.get("source");
        if (source != null
                && !(source instanceof SequenceNode)
                && text(source, "source").contains("://")) {
            addSource(place, source);
            if (!isReadOnly) {
                throw at(
                        node,
                        "a bucket cannot be mounted for writing; add mode: COPY to read it, and outputs_to to write to one");
            }
            Optional.ofNullable(fields.get("store"))
                    .ifPresent(store -> JobYaml.matching(store, "store", "(?i)s3", "s3 for such a source"));
            return;
        }
        if (fields.containsKey("store")) {
            throw at(
                    fields.get("store"),
                    "SkyPilot's key store is not supported; without it the data is kept as a volume");
        }
        boolean isKept = !fields.containsKey("persistent") || isTrue(fields, "persistent");
        if (isKept && fields.containsKey("name")) {
            addVolume(place, fields.get("name"), isReadOnly && source == null);
        } else if (source == null || isKept) {
            throw at(
                    node,
                    isKept
                            ? "a storage mount needs a name"
                            : "persistent: false needs a source; a job's own folders are temporary anyway");
        }
        if (source instanceof SequenceNode list) {
            list.getValue().forEach(item -> addUpload(place, item, "/"));
        } else if (source != null) {
            addUpload(place, source, "");
        }
    }

    private static boolean isReadOnly(Map<String, Node> fields) {
        boolean isCopy = Optional.ofNullable(fields.get("mode"))
                .map(mode -> JobYaml.matching(
                                mode, "mode", "(?i)(copy)|mount|mount_cached", "COPY, MOUNT or MOUNT_CACHED")
                        .group(1))
                .isPresent();
        return Optional.ofNullable(fields.get("config"))
                        .map(config -> JobYaml.fields(config, "config", List.of("mount"), UNSUPPORTED_STORAGE)
                                .get("mount"))
                        .filter(mount ->
                                isTrue(JobYaml.fields(mount, "mount", List.of("read_only"), Map.of()), "read_only"))
                        .isPresent()
                || isCopy;
    }

    private static boolean isTrue(Map<String, Node> fields, String key) {
        return fields.containsKey(key) && JobSpec.isTrue(fields.get(key), key);
    }

    private void requireApart() {
        List<String> taken = new ArrayList<>(inputs.keySet());
        taken.addAll(volumes.keySet());
        links.stream().filter(Place::isAbsolute).forEach(place -> taken.add(place.target()));
        for (String path : taken) {
            if (taken.stream().filter(other -> Path.of(other).startsWith(path)).count() > 1
                    || inputs.containsKey(path)
                            && uploads.stream()
                                    .anyMatch(upload -> Path.of(upload.path()).startsWith(path))) {
                throw new IllegalArgumentException("inputs and volumes must not lie in each other, as in " + path);
            }
        }
    }
}
