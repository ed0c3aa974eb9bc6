package org.calx.provider.engine.local;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.internal.vm.GuestKernel;
import org.calx.provider.internal.vm.GuestNetwork;
import org.calx.provider.internal.vm.GuestScripts;
import org.calx.provider.internal.vm.Hypervisor;
import org.calx.provider.internal.vm.Vfio;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Starts a job's container in a {@link VirtualMachine}. The guest gets the root and volumes that runc would get on the host, by virtiofs,
 * and runs runc itself without restrictions.
 *
 * <p>The host enforces every limit. QEMU and its file server run in a {@link Sandbox}, in the tenant's user namespace and cgroup.
 */
record GuestLaunch(Hypervisor hypervisor, LocalRun run, Layer layer, Image image, Podman.Limits limits) {
    /** A distribution's kernel needs this much to boot. */
    private static final long MIN_MEMORY_BYTES = 256L << 20;

    /** For QEMU and its file server, beside the guest's memory. */
    private static final long OVERHEAD_BYTES = 256L << 20;

    /** One part in this many of the guest's memory is added for the host's page tables and file cache. */
    private static final int OVERHEAD_DIVISOR = 64;

    /** Arguments: a new folder, QEMU's user, and the devices that it opens. The size bounds what the guest can write. */
    private static final String CREATE_STATE = """
            folder=$1 user=$2; shift 2
            mount -t tmpfs -o size=1m,mode=755,nosuid,noexec calx "$folder"
            cd "$folder"
            touch console processes status
            cp -a "$@" .
            chown "$user" *
            """;

    /**
     * The counterpart of {@link Containers#run}.
     *
     * @param gpus the PCI addresses of the job's GPUs
     */
    List<String> command(Containers.Start start, List<String> gpus) {
        Tools tools = layer.tools();
        String name = layer.folder().getParent().getFileName() + "-" + run.job().name();
        Path network = limits.network().orElseGet(this::emptyNetwork);
        VirtualMachine guest = new VirtualMachine(
                name, Cgroup.named(name), bundle().toString(), state().toString(), network.toString());
        Disk.save(run.folder().resolve(VirtualMachine.FILE), guest);
        Disk.write(run.pidFile(), "");
        int user = limits.ids().host(0, image.uid());
        writeFiles(user, !gpus.isEmpty());
        long memoryBytes = Math.max(MIN_MEMORY_BYTES, limits.memoryBytes());
        long overheadBytes = OVERHEAD_BYTES + memoryBytes / OVERHEAD_DIVISOR;
        guest.cgroup().create(limits.cores(), memoryBytes + overheadBytes, limits.maxProcesses());

        List<String> command = new ArrayList<>(List.of("nsenter", "--net=" + network, "bash", "-c", GuestScripts.RUN));
        command.addAll(List.of(
                "bash",
                guest.state(),
                run.pidFile().toString(),
                guest.gpuScript().toString()));
        command.addAll(guest.cgroup().enter());
        if (limits.isYielding()) {
            command.add("nice");
        }
        Path users = layer.userNamespace(image.uid(), image.gid());
        command.addAll(List.of("sh", "-c", "exec env -i PATH=\"$PATH\" \"$@\" 9<\"$0\"", users.toString()));
        command.addAll(sandbox(network));
        command.addAll(writeBundle(start));
        command.addAll(Sandbox.words("-- nsenter --user=/proc/self/fd/9 --"));
        command.addAll(hypervisor.command(name, limits.cores().size(), memoryBytes >> 20));
        command.addAll(GuestNetwork.open(tools, network, user, bundle().resolve("network")));
        command.addAll(Vfio.options(gpus));
        Disk.write(guest.gpuScript(), new Vfio(tools).claim(gpus, name, state().resolve("vfio"), user));
        return command;
    }

    private Path emptyNetwork() {
        Path file = layer.folder().resolve("net");
        Disk.write(file, "");
        layer.tools().run("unshare", "--net=" + file, "true");
        return file;
    }

    private void writeFiles(int user, boolean hasGpus) {
        List.of(bundle(), state(), boot()).forEach(folder -> Disk.folder(folder, "rwxr-xr-x"));
        GuestScripts.PROGRAMS.forEach((name, script) -> Login.executable(bundle().resolve(name), script));
        Disk.writePublic(bundle().resolve("max-files"), layer.tools().run("sh", "-c", "ulimit -Hn"));
        if (hasGpus) {
            Disk.writePublic(bundle().resolve("has-gpus"), "");
        }
        String owner = user + ":" + limits.ids().host(0, image.gid());
        List<String> create = new ArrayList<>(List.of("sh", "-ec", CREATE_STATE, "sh", state().toString(), owner));
        create.addAll(hypervisor.devices());
        layer.tools().run(create, "");
        layer.tools().run("mount", "-t", "tmpfs", "-o", "mode=755", "calx", boot().toString());
        new GuestKernel(layer.tools()).writeTo(boot());
    }

    /** QEMU's sandbox, without the job's volumes. */
    private List<String> sandbox(Path network) {
        List<String> command = Sandbox.base(true, Optional.of(network));
        command.addAll(
                Sandbox.words("--perms 1777 --tmpfs /var --perms 1777 --tmpfs /run --perms 0755 --dir /dev/net"));
        for (String folder : Sandbox.words("/ /dev /etc /kernel /kernel/lib /proc /run /sys /volumes")) {
            command.addAll(List.of("--perms", "0755", "--dir", "/guest" + folder));
        }
        for (String path : Sandbox.words(
                "/usr /bin /sbin /lib /lib64 /etc/alternatives /etc/ld.so.cache /etc/modprobe.d /etc/nvidia")) {
            command.addAll(List.of("--ro-bind-try", path, "/guest" + path));
        }
        for (String device : hypervisor.devices()) {
            bind(command, "--dev-bind", state().resolve(Path.of(device).getFileName()), device);
        }
        bind(command, "--dev-bind-try", state().resolve("vfio"), "/dev/vfio");
        bind(command, "--ro-bind-try", Path.of("/sys/kernel/iommu_groups"), "/sys/kernel/iommu_groups");
        bind(command, "--ro-bind", boot(), "/boot");
        bind(command, "--bind", state(), "/state");
        bind(command, "--bind", state().resolve("processes"), "/guest/processes");
        bind(command, "--bind", state().resolve("status"), "/guest/status");
        bind(command, "--ro-bind", new GuestKernel(layer.tools()).modules(), "/guest/kernel/lib/modules");
        bind(command, "--ro-bind", bundle(), "/guest/machine");
        bind(command, "--bind", layer.root(), "/guest/image");
        return command;
    }

    /** Writes the configuration of the guest's runc, and returns the sandbox's options that share the job's volumes. */
    private List<String> writeBundle(Containers.Start start) {
        List<String> arguments = new ArrayList<>(Gvisor.ON_DESCRIPTOR_3);
        arguments.addAll(start.arguments());
        Containers.Start inside = new Containers.Start(start.root(), start.volumes(), start.env(), arguments);
        ObjectNode spec = new RuncBundle(bundle(), "job", image, limits, inside).spec();
        spec.putObject("root").put("path", "/image");
        liftRestrictions(spec);
        ArrayNode mounts = spec.withArrayProperty("mounts");
        mounts.removeIf(
                mount -> mount.path("destination").asString().matches("/sys(/.*)?|/dev(/(?!shm$|pts$|mqueue$).*)?"));
        List<String> options = new ArrayList<>();
        for (int index = 0; index < mounts.size(); index++) {
            ObjectNode mount = (ObjectNode) mounts.get(index);
            if ("bind".equals(mount.path("type").asString())) {
                boolean isReadOnly = mount.path("options")
                        .valueStream()
                        .map(JsonNode::asString)
                        .anyMatch("ro"::equals);
                Path source = Path.of(mount.path("source").asString());
                bind(options, isReadOnly ? "--ro-bind" : "--bind", source, "/guest/volumes/" + index);
                mount.put("source", "/volumes/" + index);
            }
        }
        bindInGuest(mounts.insertObject(0), "/dev", "/dev");
        bindInGuest(mounts.addObject(), "/sys", "/sys");
        if (image.uid() == 0) {
            // What a container engine needs. Its process numbers in /run must not outlast the guest.
            Disk.writePublic(bundle().resolve("has-store"), "");
            RuncBundle.mount(mounts, "tmpfs", "run", "/run", List.of("mode=755"));
            bindInGuest(mounts.addObject(), "/kernel/lib/modules", "/lib/modules");
            for (String engine : List.of("docker", "containerd", "containers")) {
                bindInGuest(mounts.addObject(), "/run/store/" + engine, "/var/lib/" + engine);
            }
        }
        Disk.writePublic(bundle().resolve("config.json"), spec.toString());
        return options;
    }

    private void liftRestrictions(ObjectNode spec) {
        ObjectNode linux = spec.putObject("linux").put("cgroupsPath", "/job");
        ArrayNode namespaces = linux.putArray("namespaces");
        List.of("pid", "mount", "uts").forEach(type -> namespaces.addObject().put("type", type));
        linux.putObject("resources")
                .putArray("devices")
                .addObject()
                .put("allow", true)
                .put("access", "rwm");
        List<String> capabilities = layer.tools()
                .run("setpriv", "--list-caps")
                .lines()
                .map(name -> "CAP_" + name.toUpperCase(Locale.ROOT))
                .toList();
        ObjectNode process = spec.withObjectProperty("process").put("oomScoreAdj", 0);
        process.path("capabilities").forEach(set -> capabilities.forEach(((ArrayNode) set).removeAll()::add));
    }

    private static void bind(List<String> command, String option, Path source, String target) {
        command.addAll(List.of(option, source.toString(), target));
    }

    private static void bindInGuest(ObjectNode mount, String source, String target) {
        mount.put("type", "bind").put("source", source).put("destination", target);
        mount.putArray("options").add("rbind");
    }

    private Path bundle() {
        return run.folder().resolve("machine");
    }

    private Path state() {
        return layer.folder().resolve("state");
    }

    private Path boot() {
        return layer.folder().resolve("boot");
    }
}
