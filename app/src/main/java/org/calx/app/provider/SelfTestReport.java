package org.calx.app.provider;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.agent.Provider;
import org.calx.service.method.ApiJson;
import org.jspecify.annotations.NullMarked;

/** The file that a provider sends in after {@code calx provider selftest}: its checks, and what the machine's own tools print. */
@NullMarked
final class SelfTestReport {
    private static final List<String> COMMANDS =
            List.of("uname -srm", "podman --version", "docker --version", "nvidia-smi -q -x", "nvidia-smi topo -m");

    private SelfTestReport() {}

    /** Writes it in the agent's folder, and returns its path. */
    static Path write(Provider provider, List<Check> checks) {
        Map<String, String> outputs = new TreeMap<>();
        for (String line : COMMANDS) {
            List<String> command = List.of(line.split(" "));
            provider.tools().find(command.getFirst()).ifPresent(_ -> outputs.put(line, run(provider.tools(), command)));
        }
        Map<String, Object> report = new TreeMap<>(Map.of("checks", checks, "outputs", outputs));
        Path file = Disk.folder(provider.folder(), "rwx------").resolve("selftest.json");
        Disk.write(file, ApiJson.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(report) + "\n");
        return file;
    }

    private static String run(Tools tools, List<String> command) {
        try {
            Tools.Result result = tools.attempt(command, "");
            return result.text() + result.errors();
        } catch (ToolException hung) {
            return String.valueOf(hung.getMessage());
        }
    }
}
