package org.calx.provider.engine.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.grid.state.Digests;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.JobKey;
import tools.jackson.databind.json.JsonMapper;

/**
 * The commands that pull and run buyers' images. Their store is the agent's own, and keeps layers for later jobs.
 *
 * <p>Podman takes a layer from its store for any manifest that names its digest. So what a tenant pulls with a login goes to a store of that
 * tenant's, whose name is the prefix of the image's id.
 */
record Podman(Tools tools, Path store) implements Containers {
    private static final Map<String, String> ULIMITS =
            Map.of("nofile", "Max open files", "memlock", "Max locked memory");
    /** Podman lowers its own limit of processes to the kernel's {@code pid_max}. */
    private static final int LOWEST_PID_MAX = 32_768;

    private static final int PREFIX_DIGITS = 20;

    /** Arguments: the login, the image, the prefix of its id, and Podman's command. */
    private static final String PULL = """
            login=$1 image=$2 prefix=$3; shift 3
            id=$("$@" pull --authfile "$login" "$image")
            exec "$@" image inspect --format "$prefix{{.Id}} {{.Digest}} {{.RepoDigests}}" "$id"
            """;

    static final int FIRST_DEVICE_GID = 100_000;

    /** What package managers, sudo and sshd need. They count only in the container's user namespace. */
    static final String CAPABILITIES =
            "CHOWN,DAC_OVERRIDE,FOWNER,FSETID,KILL,NET_BIND_SERVICE,SETFCAP,SETGID,SETPCAP,SETUID,SYS_CHROOT";

    /**
     * In place of the machine's own. {@code --cap-add} would give the capabilities to any user. A container may set no sysctl in an
     * outbound network.
     */
    private static final String CONFIGURATION = """
            [containers]
            default_capabilities = ["%s"]
            default_sysctls = []
            """.formatted(CAPABILITIES.replace(",", "\", \""));

    @Override
    public boolean isInstalled() {
        return tools.find("podman").isPresent();
    }

    @Override
    public String add(Path folder) {
        List<String> command = with(new ArrayList<>(), "sh", "-c", "tar -cf - -C \"$0\" . | \"$@\"", folder.toString());
        Disk.folder(store, "rwx------");
        command.addAll(with(podman(""), "import", "--quiet", "-"));
        return tools.run(command, "").strip().replaceFirst("(?s).*sha256:", "");
    }

    @Override
    public Map<String, Long> sizesBytes() {
        Map<String, Long> sizes = new TreeMap<>();
        Stream<String> tenants = Disk.list(tenantStores()).stream()
                .filter(own -> Disk.list(own.resolve("overlay-images")).stream().anyMatch(Files::isDirectory))
                .map(own -> own.getFileName() + "-");
        Stream.concat(Stream.of(""), tenants).forEach(prefix -> JsonMapper.shared()
                .readTree(tools.run(with(podman(prefix), "images", "--format", "json"), ""))
                .forEach(image -> sizes.put(
                        prefix + image.path("Id").asString(), image.path("Size").asLong(0))));
        return sizes;
    }

    /** An image with several names cannot be removed by its id. Pulls do not need the names. */
    @Override
    public boolean evict(String imageId) {
        tools.attempt(with(podman(imageId), "untag", bare(imageId)), "");
        return tools.attempt(with(podman(imageId), "rmi", bare(imageId)), "").status() == 0;
    }

    /** The transport is fixed: others read the host's files. */
    @Override
    public List<String> pull(String image, Path login, Optional<String> owner) {
        String prefix = owner.map(tenant -> Digests.hex(tenant).substring(0, PREFIX_DIGITS) + "-")
                .orElse("");
        List<String> command = podman(prefix);
        command.addAll(0, List.of("sh", "-ec", PULL, "calx-pull", login.toString(), ImagePull.address(image), prefix));
        return command;
    }

    /** It reads the store's folder, since Podman would wait for the lock of another job's pull. */
    @Override
    public boolean has(String imageId) {
        return Files.isDirectory(storeOf(imageId).resolve("overlay-images").resolve(bare(imageId)));
    }

    /** What a container may use. */
    record Limits(
            IdRange ids,
            List<Integer> cores,
            long memoryBytes,
            int maxProcesses,
            GpuAccess gpus,
            Optional<Path> network,
            HostNames names,
            boolean isYielding) {
        /** Of the usual 1,024. Free access to files gets little of a core that a paying tenant is using, yet enough to copy them. */
        static final int YIELDING_CPU_SHARES = 256;

        /**
         * Starts a runtime in the job's outbound network, which the container then shares with it. Given the namespace's file instead, runc
         * before 1.2 could not enter the container again: it joins the user namespace first, and then has no right to the network's.
         */
        List<String> inNetwork(List<String> command) {
            network.ifPresent(namespace -> command.addAll(0, List.of("nsenter", "--net=" + namespace, "--")));
            return command;
        }

        /** The ids that the groups of its devices have in the container, above the image's own. */
        List<Integer> groupsInside() {
            return gpus.groups().stream()
                    .map(gid -> FIRST_DEVICE_GID + Integer.parseInt(gid))
                    .toList();
        }
    }

    /** @throws InvalidJobException if the image is gone or cannot run */
    @Override
    public Image inspect(String imageId) {
        Tools.Result result = tools.attempt(with(podman(imageId), "image", "inspect", bare(imageId)), "");
        if (result.status() != 0) {
            throw new InvalidJobException(
                    "the node no longer has the image: " + result.errors().strip());
        }
        return Image.of(JsonMapper.shared().readTree(result.output()).path(0));
    }

    /** Keeps an image in the store, by a container that never starts. Only {@code rmi --force} removes such an image. */
    @Override
    public void pin(String name, String imageId) {
        if (!bare(imageId).equals(imageId)) {
            Disk.save(Disk.folder(tenantPins(), "rwx------").resolve(name), imageId);
        }
        List<String> command = with(podman(imageId), "create", "--replace", "--name", "pin-" + name);
        command.addAll(Sandbox.words("--pull never --network none --image-volume ignore --no-healthcheck --user 0:0"));
        tools.run(with(command, "--entrypoint", "/bin/sh", bare(imageId)), "");
    }

    @Override
    public void unpin(String name) {
        String imageId = Disk.load(tenantPins().resolve(name), String.class).orElse("");
        tools.attempt(with(podman(imageId), "rm", "--ignore", "pin-" + name), "");
        Disk.delete(tenantPins().resolve(name));
    }

    /** The folder of a job's {@link Layer}. */
    @Override
    public Path mounts(JobKey job) {
        return runtime().resolve(job.name());
    }

    /** Removes what is left of a job's container, and unmounts its layer. */
    @Override
    public void stop(JobKey job) {
        if (Files.exists(mounts(job))) {
            tools.attempt(with(runner(), "rm", "--force", "--ignore", job.name()), "");
            Layer.unmount(tools, mounts(job));
        }
    }

    @Override
    public List<String> run(LocalRun run, Image image, Limits limits, Start start) {
        List<String> command = passing("3>&1", runner());
        command.addAll(Sandbox.words("run --replace --rm --preserve-fds 1 --add-host calx:127.0.0.1"
                + " --security-opt label=disable --stop-timeout 0 --log-driver none --http-proxy=false --systemd false"
                + " --workdir /work --entrypoint /bin/sh"));
        with(command, "--hostname", limits.names().own());
        limits.names().addresses().forEach((name, address) -> with(command, "--add-host", name + ":" + address));
        command.addAll(List.of(
                "--user",
                image.user(),
                "--cpuset-cpus",
                limits.cores().stream().map(String::valueOf).collect(Collectors.joining(",")),
                "--memory",
                limits.memoryBytes() + "b",
                "--memory-swap",
                limits.memoryBytes() + "b",
                "--shm-size",
                limits.memoryBytes() + "b",
                "--pids-limit",
                Integer.toString(limits.maxProcesses()),
                "--pidfile",
                run.pidFile().toString()));
        if (limits.isYielding()) {
            with(command, "--cpu-shares", Integer.toString(Limits.YIELDING_CPU_SHARES));
        }
        limits.gpus().devices().forEach((inside, host) -> {
            with(command, "--device", host.toString());
            // In a user namespace, the runtime looks for a device at the container's path on the host too.
            if (!host.toString().equals(inside)) {
                with(command, "--volume", host + ":" + inside + ":dev");
            }
        });
        limits.ids().extents(image.uid()).forEach(extent -> with(command, "--uidmap", extent.text(":")));
        limits.ids().extents(image.gid()).forEach(extent -> with(command, "--gidmap", extent.text(":")));
        limits.groupsInside()
                .forEach(gid -> with(
                        command, "--gidmap", gid + ":" + (gid - FIRST_DEVICE_GID) + ":1", "--group-add", "" + gid));
        command.addAll(List.of("--name", run.job().name()));
        // Podman's default limits can be above the agent's own, which a container then fails to set.
        String own = Disk.text(Path.of("/proc/self/limits")).orElse("");
        ULIMITS.forEach((name, row) -> Pattern.compile(row + " +\\S+ +(\\S+)")
                .matcher(own)
                .results()
                .forEach(hard -> command.addAll(
                        List.of("--ulimit", name + "=" + hard.group(1).replace("unlimited", "-1")))));
        command.addAll(List.of("--ulimit", "nproc=" + Math.min(limits.maxProcesses(), LOWEST_PID_MAX)));
        command.addAll(limits.network()
                .map(_ -> List.of("--network", "host", "--dns", Outbound.DNS))
                .orElse(List.of("--network", "none")));
        start.volumes().forEach(volume -> with(command, "--volume", volume));
        start.env().forEach(variable -> with(command, "--env", variable));
        with(command, "--rootfs", start.root().toString()).addAll(start.arguments());
        return limits.inNetwork(command);
    }

    /**
     * The start of a command that runs in a job's container, as its user and with its image's variables.
     *
     * @param isOlder whether an agent started the job that ran containers from the store
     */
    @Override
    public List<String> exec(JobKey job, boolean isOlder) {
        if (isOlder) {
            return with(podman(""), "exec", "--interactive", "--detach-keys=", job.name());
        }
        List<String> command = with(passing("3>&1 4<&0 </dev/null", runner()), "exec", "--preserve-fds", "2");
        return with(command, job.name(), "/bin/sh", "-c", "exec /bin/sh \"$0\" \"$@\" <&4 4<&-", ImageAdditions.ENTER);
    }

    /** A container gets the caller's own pipes. Podman's would copy every byte twice, and cannot be opened as /dev/stdout. */
    private static List<String> passing(String redirections, List<String> command) {
        command.addAll(0, List.of("sh", "-c", "exec \"$@\" " + redirections, "sh"));
        return command;
    }

    private static List<String> with(List<String> command, String... more) {
        command.addAll(List.of(more));
        return command;
    }

    /** Podman limits the length of its run root, which must not outlast a restart of the machine. */
    private Path runtime() {
        return Path.of("/run/calx-" + Integer.toHexString(store.hashCode()));
    }

    /** For the store of an image, given its id or only the prefix of that. */
    private List<String> podman(String imageId) {
        Path root = storeOf(imageId);
        Path runRoot = root.equals(store) ? runtime() : runtime().resolve(root.getFileName());
        return with(podman(root, runRoot, "overlay"), "--storage-opt", "overlay.skip_mount_home=true");
    }

    private Path storeOf(String imageId) {
        return imageId.contains("-")
                ? Disk.folder(tenantStores(), "rwx------").resolve(imageId.substring(0, PREFIX_DIGITS))
                : store;
    }

    private static String bare(String imageId) {
        return imageId.substring(imageId.indexOf('-') + 1);
    }

    private Path tenantStores() {
        return store.resolveSibling("images-private");
    }

    private Path tenantPins() {
        return store.resolveSibling("images-private-pins");
    }

    /** For running containers. They have a store of their own, since Podman opens every folder above it to their users. */
    private List<String> runner() {
        Path configuration = Disk.folder(runtime(), "rwx--x--x").resolve("containers.conf");
        if (!Disk.text(configuration).orElse("").equals(CONFIGURATION.strip())) {
            Disk.write(configuration, CONFIGURATION);
        }
        List<String> command = podman(runtime().resolve("containers"), runtime().resolve("state"), "vfs");
        command.addAll(0, List.of("env", "CONTAINERS_CONF=" + configuration));
        return command;
    }

    private List<String> podman(Path root, Path runRoot, String driver) {
        List<String> command =
                new ArrayList<>(List.of("podman", "--root", root.toString(), "--runroot", runRoot.toString()));
        with(command, "--storage-driver", driver, "--events-backend", "none", "--cgroup-manager", "cgroupfs");
        // Its warnings, such as that about cgroup v1, would be in the jobs' logs.
        with(command, "--log-level", "error");
        // crun rejects hosts that mount both versions of cgroups.
        tools.find("runc").ifPresent(runc -> with(command, "--runtime", runc.toString()));
        return command;
    }
}
