package org.calx.provider.engine.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.calx.provider.Disk;

/**
 * The limits of a lease, in cgroup v1 or v2.
 *
 * @param folders one in v2; in v1 those of {@link #CONTROLLERS}, in that order
 */
record Cgroup(List<String> folders) {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");
    private static final List<String> CONTROLLERS = List.of("cpuset", "memory", "pids");

    /**
     * Names a group without creating it. In v1 it is below the agent's own, so that limits on the agent cover its
     * tenants; v2 allows no controlled children below a group that has processes.
     */
    static Cgroup named(String name) {
        if (Files.exists(ROOT.resolve("cgroup.controllers"))) {
            return new Cgroup(List.of(ROOT.resolve(name).toString()));
        }
        List<String> own =
                Disk.text(Path.of("/proc/self/cgroup")).orElse("").lines().toList();
        return new Cgroup(CONTROLLERS.stream()
                .map(controller -> own.stream()
                        .filter(line -> line.contains(":" + controller + ":"))
                        .map(line -> Path.of(ROOT.toString(), controller, line.split(":", 3)[2]))
                        .filter(Files::isDirectory)
                        .findFirst()
                        .orElse(ROOT.resolve(controller))
                        .resolve(name)
                        .toString())
                .toList());
    }

    /** Whether the kernel accounts for swap. In v1 it may not, and then rejects a limit. */
    static boolean limitsSwap() {
        return Files.exists(ROOT.resolve("cgroup.controllers"))
                || Files.exists(ROOT.resolve("memory/memory.memsw.limit_in_bytes"));
    }

    /** Whether this process can create the group with all its limits. */
    boolean isAvailable() {
        return folders.stream()
                        .allMatch(folder -> Files.isWritable(Path.of(folder).resolveSibling("cgroup.procs")))
                && (folders.size() > 1
                        || List.of(Disk.text(ROOT.resolve("cgroup.controllers"))
                                        .orElse("")
                                        .split(" "))
                                .containsAll(CONTROLLERS));
    }

    void create(List<Integer> cores, long memoryBytes, int maxProcesses) {
        boolean unified = folders.size() == 1;
        if (unified) {
            Disk.write(ROOT.resolve("cgroup.subtree_control"), "+cpuset +memory +pids");
        }
        folders.forEach(folder -> Disk.folder(Path.of(folder), "rwxr-xr-x"));
        Path cpuset = Path.of(folders.getFirst());
        Disk.write(
                cpuset.resolve("cpuset.cpus"),
                cores.stream().map(String::valueOf).collect(Collectors.joining(",")));
        if (!unified) {
            Disk.write(
                    cpuset.resolve("cpuset.mems"),
                    Disk.text(cpuset.resolveSibling("cpuset.mems")).orElse("0"));
        }
        Path memory = Path.of(folders.get(unified ? 0 : 1));
        Disk.write(memory.resolve(unified ? "memory.max" : "memory.limit_in_bytes"), Long.toString(memoryBytes));
        Path swap = memory.resolve(unified ? "memory.swap.max" : "memory.swappiness");
        if (Files.exists(swap)) {
            Disk.write(swap, "0");
        }
        Disk.write(Path.of(folders.getLast(), "pids.max"), Integer.toString(maxProcesses));
    }

    /** The start of a command that runs in the group. */
    List<String> enter() {
        List<String> command = new ArrayList<>(List.of(
                "sh",
                "-c",
                "while [ \"$1\" != -- ]; do echo $$ >\"$1/cgroup.procs\" || exit 126; shift; done; shift; exec \"$@\"",
                "sh"));
        command.addAll(folders);
        command.add("--");
        return command;
    }

    /** Kills what is left in it, and removes it. */
    void destroy() {
        LocalRun.await(() -> {
            String pids = Disk.text(Path.of(folders.getLast(), "cgroup.procs")).orElse("");
            pids.lines().map(Long::valueOf).forEach(pid -> ProcessHandle.of(pid)
                    .ifPresent(ProcessHandle::destroyForcibly));
            return pids.isEmpty();
        });
        remove();
    }

    /** Fails while a process is left in it. */
    void remove() {
        folders.forEach(folder -> Disk.delete(Path.of(folder)));
    }
}
