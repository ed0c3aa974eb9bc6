package org.calx.provider.engine.local;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The files of the Container Device Interface, which tell a container runtime what a device needs. */
record Cdi(List<Path> folders) {
    /** The usual folders below the root of a file system. Generated files come first, as they do for runtimes. */
    static Cdi below(Path root) {
        return new Cdi(List.of(root.resolve("var/run/cdi"), root.resolve("etc/cdi")));
    }

    /** A device's name, and what the file adds to a container for it and for any of its devices. */
    private record Entry(String name, List<JsonNode> edits) {}

    /**
     * The name of the entry that passes this accelerator and no other of the machine, such as {@code amd.com/gpu=0}. It goes by the device
     * file: older NVIDIA tools name no UUIDs, and their indexes are not the files' numbers.
     */
    Optional<String> name(Path gpu, List<Path> all) {
        return entry(gpu, all).map(Entry::name);
    }

    /** The {@code containerEdits} of that entry and of its file. The file's version is ignored, since later ones only add fields. */
    Optional<List<JsonNode>> edits(Path gpu, List<Path> all) {
        return entry(gpu, all).map(Entry::edits);
    }

    private Optional<Entry> entry(Path gpu, List<Path> all) {
        for (Path file :
                folders.stream().flatMap(folder -> Disk.list(folder).stream()).toList()) {
            JsonNode spec = read(file);
            for (JsonNode device : spec.path("devices")) {
                List<String> paths = device.at("/containerEdits/deviceNodes")
                        .valueStream()
                        .flatMap(node -> Stream.of(
                                node.path("path").asString(""),
                                node.path("hostPath").asString("")))
                        .toList();
                if (all.stream()
                        .filter(each -> paths.contains(each.toString()))
                        .toList()
                        .equals(List.of(gpu))) {
                    return Optional.of(new Entry(
                            spec.path("kind").asString("") + "="
                                    + device.path("name").asString(""),
                            List.of(spec.path("containerEdits"), device.path("containerEdits"))));
                }
            }
        }
        return Optional.empty();
    }

    /** As the runtime does, it passes over a file that it cannot read. JSON is YAML too. */
    private static JsonNode read(Path file) {
        try {
            return JsonMapper.shared()
                    .valueToTree(
                            file.toString().matches(".*\\.(json|yaml)")
                                    ? new Load(LoadSettings.builder().build())
                                            .loadFromString(Disk.text(file).orElse(""))
                                    : null);
        } catch (YamlEngineException | ToolException unreadable) {
            return JsonMapper.shared().missingNode();
        }
    }
}
