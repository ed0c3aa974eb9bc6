package org.calx.provider.engine.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.JobKey;
import tools.jackson.databind.json.JsonMapper;

/** The commands that pull and run buyers' images. Their store is the agent's own, and keeps layers for later jobs. */
record Podman(Tools tools, Path store) {
    private static final Map<String, String> ULIMITS =
            Map.of("nofile", "Max open files", "memlock", "Max locked memory");
    /** Podman lowers its own limit of processes to the kernel's {@code pid_max}. */
    private static final int LOWEST_PID_MAX = 32_768;

    private static final int FIRST_DEVICE_GID = 100_000;

    /**
     * In place of the machine's own. The capabilities are what package managers, sudo and sshd need, and count only in the container's user
     * namespace; {@code --cap-add} would give them to any user. A container may set no sysctl in a lease's outbound network.
     */
    private static final String CONFIGURATION = """
            [containers]
            default_capabilities = ["CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "NET_BIND_SERVICE", "SETFCAP",
              "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT"]
            default_sysctls = []
            """;

    /** Whether images can run, and get their GPUs from the Container Device Interface. */
    boolean isUsable(Machine machine) {
        return Machine.isRoot()
                && tools.find("podman").isPresent()
                && machine.gpus().stream()
                        .allMatch(gpu -> Cdi.SYSTEM.name(gpu, machine.gpus()).isPresent());
    }

    /** It always asks the registry, so that a cached private image needs its login too. The transport is fixed: others read the host's files. */
    List<String> pull(String image, Path login) {
        List<String> command = podman();
        command.addAll(List.of("pull", "--authfile", login.toString(), ImagePull.address(image)));
        return command;
    }

    /** What a container may use. @param gpus their names in CDI @param groups those of their device files */
    record Limits(
            IdRange ids,
            List<Integer> cores,
            long memoryBytes,
            int maxProcesses,
            List<String> gpus,
            List<String> groups,
            Optional<Path> network) {
        /** The ids that those groups have in the container, above the image's own. */
        List<Integer> groupsInside() {
            return groups.stream()
                    .map(gid -> FIRST_DEVICE_GID + Integer.parseInt(gid))
                    .toList();
        }
    }

    /** @throws InvalidJobException if the image is gone or cannot run */
    Image inspect(String imageId) {
        Tools.Result result = tools.attempt(with(podman(), "image", "inspect", imageId), "");
        if (result.status() != 0) {
            throw new InvalidJobException(
                    "the node no longer has the image: " + result.errors().strip());
        }
        return Image.of(JsonMapper.shared().readTree(result.output()).path(0));
    }

    /** Keeps an image in the store, by a container that never starts. Only {@code rmi --force} removes such an image. */
    void pin(String name, String imageId) {
        List<String> command = with(podman(), "create", "--replace", "--name", "pin-" + name);
        command.addAll(Sandbox.words("--pull never --network none --image-volume ignore --no-healthcheck --user 0:0"));
        tools.run(with(command, "--entrypoint", "/bin/sh", imageId), "");
    }

    void unpin(String name) {
        tools.attempt(with(podman(), "rm", "--ignore", "pin-" + name), "");
    }

    /** The folder of a job's {@link Layer}. */
    Path mounts(JobKey job) {
        return runtime().resolve(job.name());
    }

    /** Removes what is left of a job's container, and unmounts its layer. */
    void stop(JobKey job) {
        if (Files.exists(mounts(job))) {
            tools.attempt(with(runner(), "rm", "--force", "--ignore", job.name()), "");
            Layer.unmount(tools, mounts(job));
        }
    }

    /** Everything up to the volumes and the root file system. */
    List<String> run(LocalRun run, Image image, Limits limits) {
        List<String> command = passing("3>&1", runner());
        command.addAll(Sandbox.words("run --replace --rm --preserve-fds 1 --hostname calx --add-host calx:127.0.0.1"
                + " --security-opt label=disable --stop-timeout 0 --log-driver none --http-proxy=false --systemd false"
                + " --workdir /work --entrypoint /bin/sh"));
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
                run.pidFile().toString(),
                "--env",
                "CALX_GPUS_PER_NODE=" + limits.gpus().size(),
                // With NVIDIA's older hook installed, an image could name all GPUs itself.
                "--env",
                "NVIDIA_VISIBLE_DEVICES=void"));
        limits.gpus().forEach(name -> command.addAll(List.of("--device", name)));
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
                .map(namespace -> List.of("--network", "ns:" + namespace, "--dns", Outbound.DNS))
                .orElse(List.of("--network", "none")));

        return command;
    }

    /**
     * The start of a command that runs in a job's container, as its user and with its image's variables.
     *
     * @param isOlder whether an agent started the job that ran containers from the store
     */
    List<String> exec(JobKey job, boolean isOlder) {
        if (isOlder) {
            return with(podman(), "exec", "--interactive", "--detach-keys=", job.name());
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

    /** For the store of images. */
    private List<String> podman() {
        return with(podman(store, runtime(), "overlay"), "--storage-opt", "overlay.skip_mount_home=true");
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
        // crun rejects hosts that mount both versions of cgroups.
        tools.find("runc").ifPresent(runc -> with(command, "--runtime", runc.toString()));
        return command;
    }
}
