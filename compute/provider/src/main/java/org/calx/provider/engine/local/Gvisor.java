package org.calx.provider.engine.local;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A container on a kernel of its own, by gVisor's {@code runsc}. It has the root, ids and limits that runc would get.
 *
 * <p>runsc itself runs in the tenant's user namespace, so it never has the host's root, and the agent makes its cgroup.
 *
 * @param runsc the program with its flags, in that namespace
 * @param name the container's
 * @param userFlags make a login the job's user
 * @param hasHostSockets whether its sockets are the host's, in its {@link Outbound} namespace. gVisor's own stack would write frames past the
 *     rules there, so only a job without a network has that
 */
record Gvisor(List<String> runsc, String name, Cgroup cgroup, List<String> userFlags, boolean hasHostSockets)
        implements TenantKernel {
    private static final String FILE = "gvisor.json";
    private static final String INSTALL = "install gVisor's current release as its own installation guide describes";

    /** The kernel has threads of its own for each process, and ends when it cannot make one. */
    private static final int HOST_THREADS_PER_PROCESS = 8;

    /** sshd gives a terminal to this group, which gVisor's devpts does not do by itself. */
    private static final int TTY_GID = 5;

    /** runsc passes only the standard descriptors. */
    static final List<String> ON_DESCRIPTOR_3 = List.of("-c", "exec /bin/sh \"$@\" 3>&1", "sh");

    /** That of a run, if it has one. */
    static Optional<Gvisor> of(LocalRun run) {
        return Disk.load(run.folder().resolve(FILE), Gvisor.class);
    }

    /**
     * The counterpart of {@link Containers#run}.
     *
     * @throws ToolException if runsc is missing
     */
    static List<String> run(LocalRun run, Layer layer, Image image, Podman.Limits limits, Containers.Start start) {
        Path bundle = layer.folder();
        List<String> runsc = runsc(layer, image, limits);
        String name = bundle.getParent().getFileName() + "-" + run.job().name();
        List<String> arguments = Stream.concat(ON_DESCRIPTOR_3.stream(), start.arguments().stream())
                .toList();
        ObjectNode spec = new RuncBundle(
                        bundle,
                        name,
                        image,
                        limits,
                        new Containers.Start(start.root(), start.volumes(), start.env(), arguments))
                .spec();
        List<String> userFlags =
                new ArrayList<>(List.of("--user=" + image.uid() + ":" + image.gid(), "--additional-gids=" + TTY_GID));
        spec.at("/process/user/additionalGids").forEach(gid -> userFlags.add("--additional-gids=" + gid));
        Gvisor kernel = new Gvisor(
                runsc, name, Cgroup.named(name), userFlags, limits.network().isPresent());
        adapt(spec, layer, limits.gpus());
        Disk.writePublic(bundle.resolve("config.json"), spec.toString());
        Disk.save(run.folder().resolve(FILE), kernel);
        kernel.cgroup.create(limits.cores(), limits.memoryBytes(), limits.maxProcesses() * HOST_THREADS_PER_PROCESS);
        Disk.write(run.pidFile(), "");
        layer.tools()
                .run(
                        "chown",
                        Integer.toString(limits.ids().host(0, image.uid())),
                        run.pidFile().toString());
        List<String> command = kernel.cgroup.enter();
        if (limits.isYielding()) {
            command.add("nice");
        }
        // The run's folder is closed to that namespace's users.
        command.addAll(List.of("sh", "-c", "exec \"$@\" 9<\"$0\"", run.pidFile().toString()));
        command.addAll(runsc);
        command.addAll(List.of("run", "--bundle", bundle.toString(), "--pid-file", "/proc/self/fd/9", name));
        return limits.inNetwork(command);
    }

    private static List<String> runsc(Layer layer, Image image, Podman.Limits limits) {
        Tools tools = layer.tools();
        Path program = tools.find("runsc")
                .filter(_ -> tools.find("socat").isPresent())
                .orElseThrow(() -> new ToolException("runsc or socat is not installed: apt-get install runsc socat"));
        Tools.Result flags = tools.attempt(List.of("runsc", "flags"), "");
        boolean isCurrent = (flags.text() + flags.errors()).contains("-nvproxy");
        boolean hasGpus = !limits.gpus().devices().isEmpty();
        // In the release of 2022, a blocking read of a host's socket fails with EAGAIN.
        if (!isCurrent && (hasGpus || limits.network().isPresent())) {
            throw new ToolException("this runsc is too old for GPUs and for outbound traffic; " + INSTALL);
        }
        if (hasGpus) {
            requireSupportedDriver(tools);
        }
        List<String> runsc = new ArrayList<>(List.of(
                "nsenter",
                "--user=" + layer.userNamespace(image.uid(), image.gid()),
                "--wd=/",
                "--",
                "/usr/bin/env",
                "-i"));
        // An overlay of its own would lose a lasting disk's writes.
        runsc.addAll(List.of(
                program.toString(), "--root", layer.folder().toString(), "--ignore-cgroups", "--overlay2=none"));
        runsc.add(limits.network().isPresent() ? "--network=host" : "--network=none");
        if (isCurrent) {
            runsc.addAll(List.of("--directfs=false", "--nvproxy=" + hasGpus));
        }
        return runsc;
    }

    /** Rejects a driver that runsc does not list, since it takes only exact versions. If either tool has no answer, the start decides. */
    static void requireSupportedDriver(Tools tools) {
        if (tools.find("nvidia-smi").isEmpty()) {
            return;
        }
        List<String> installed = versions(tools, "nvidia-smi", "--query-gpu=driver_version", "--format=csv,noheader");
        List<String> supported = versions(tools, "runsc", "nvproxy", "list-supported-drivers");
        if (!supported.isEmpty() && !supported.containsAll(installed)) {
            throw new ToolException("runsc does not support the driver " + installed.getFirst() + "; " + INSTALL
                    + ", or a driver from: runsc nvproxy list-supported-drivers");
        }
    }

    private static List<String> versions(Tools tools, String... command) {
        return tools.attempt(List.of(command), "")
                .text()
                .lines()
                .map(String::strip)
                .filter(line -> line.matches("\\d+(\\.\\d+)+"))
                .toList();
    }

    private static void adapt(ObjectNode spec, Layer layer, GpuAccess gpus) {
        ObjectNode linux = spec.withObjectProperty("linux");
        linux.withArrayProperty("namespaces")
                .removeIf(namespace -> namespace.path("type").asString().matches("user|network|cgroup"));
        linux.remove(List.of("uidMappings", "gidMappings", "cgroupsPath"));
        ArrayNode mounts = spec.withArrayProperty("mounts");
        mounts.removeIf(mount -> mount.path("destination").asString().matches("/sys(/.*)?|/dev(/(?!shm$).*)?"));
        for (int index = 0; index < mounts.size(); index++) {
            ObjectNode mount = (ObjectNode) mounts.get(index);
            if ("bind".equals(mount.path("type").asString())) {
                mount.put(
                        "source",
                        layer.expose(Path.of(mount.path("source").asString()), "volume-" + index)
                                .toString());
            }
        }
        gpus.devices()
                .forEach((inside, host) -> RuncBundle.describe(
                        linux.withArrayProperty("devices").addObject().put("path", inside), host));
    }

    /** The counterpart of {@link Containers#exec}. */
    List<String> exec() {
        List<String> command = inside("/bin/sh");
        command.addAll(ON_DESCRIPTOR_3);
        command.add(ImageAdditions.ENTER);
        return command;
    }

    /** A program as the job's user. What waits for it on the host counts against the job's limits. */
    List<String> inside(String... program) {
        return Stream.of(cgroup.enter(), command("exec"), userFlags, List.of(name), List.of(program))
                .flatMap(List::stream)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    @Override
    public int processes() {
        Tools.Result table = Tools.system().attempt(command("ps", name), "");
        return table.status() == 0 ? (int) table.text().strip().lines().skip(1).count() : 0;
    }

    @Override
    public void destroy() {
        cgroup.destroy();
    }

    @Override
    public void terminate() {
        Tools.system().attempt(command("kill", "--all", name, "TERM"), "");
    }

    private List<String> command(String... arguments) {
        return Stream.concat(runsc.stream(), Stream.of(arguments)).collect(Collectors.toCollection(ArrayList::new));
    }
}
