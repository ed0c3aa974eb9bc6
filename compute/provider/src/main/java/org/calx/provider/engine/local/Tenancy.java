package org.calx.provider.engine.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.grid.protocol.Work.JobOrder;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.Job;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Scratch;
import org.calx.provider.internal.CudaProbe;
import org.calx.provider.internal.OpenSsh;
import org.calx.provider.internal.OwnKernel;
import org.calx.provider.internal.network.PrivateNetwork;
import org.calx.provider.internal.network.RdmaAdapters;
import org.calx.provider.internal.network.VerbsLibraries;
import org.calx.provider.internal.vm.Hypervisor;
import org.calx.provider.internal.vm.Vfio;

/** A held lease on this machine, and the commands that run as its tenant. @param home the lease's folder */
record Tenancy(Tools tools, Machine machine, Containers containers, Path home, Holding holding) {
    private static final long MIB = 1 << 20;

    /** The memory, and the scratch space, of a lease without units. */
    static final long ACCESS_BYTES = 256 * MIB;

    /** VFIO pins all of a guest's memory, and a probe runs beside the tenants' guests. */
    private static final long PROBE_GUEST_BYTES = 2_048 * MIB;

    private static final List<String> INIT = Sandbox.words("/bin/sh /calx/init.sh /calx");
    private static final List<String> PACK = Sandbox.words("/bin/sh /calx/pack.sh /calx");

    Scratch scratch() {
        return new Scratch(
                tools, home.resolve("scratch"), holding.uid() == null ? null : holding.uid() + ":" + holding.uid());
    }

    long memoryBytes(int units) {
        return units == 0 ? ACCESS_BYTES : machine.memoryMib() * MIB * units / machine.units();
    }

    /** Whether another guest still has the GPU of one of these units. Guests cannot share one, so that of the lease's logins is ended. */
    boolean awaitsGpus(List<Integer> units) {
        if (hypervisor().isOn() && !machine.pciAddresses(units).isEmpty()) {
            idleRun(home).stop();
        }
        return hypervisor().isOn()
                && machine.pciAddresses(units).stream().anyMatch(new Vfio(tools).claimed()::contains);
    }

    /** Starts a job on some of the lease's units. @param imageId null for the sandbox */
    void start(Job job, LocalRun run, List<Integer> units, String imageId) {
        scratch().stage(job);
        run.assign(units);
        if (units.size() < holding.units().size() || resumesWithPeers(run)) {
            scratch().separate(job.key());
        }
        if (imageId != null || hasOwnKernel()) {
            run.start(tools, container(run, scratch().files(job.key()), units, imageId, INIT));
            return;
        }
        List<String> program = new ArrayList<>(INIT);
        if (units.size() < holding.units().size()) {
            program.addAll(
                    0,
                    List.of(
                            "env",
                            "CALX_FIRST_UNIT=" + units.getFirst(),
                            "taskset",
                            "-c",
                            machine.coresOf(units).stream().map(String::valueOf).collect(Collectors.joining(","))));
        }
        startSandbox(run, scratch().files(job.key()), units, program);
    }

    private void startSandbox(LocalRun run, Path files, List<Integer> units, List<String> program) {
        Workspace space = workspace(run);
        login(run).create();
        List<String> command =
                sandbox(run, files, space, units, networks().open(run, peers(run), adapters(run, units)));
        rdmaDevices(run, units).forEach((inside, device) -> {
            command.addAll(Sandbox.words(
                    "--perms 0755 --dir /dev/infiniband --ro-bind-try /etc/libibverbs.d /etc/libibverbs.d"));
            command.addAll(List.of("--dev-bind", device.toString(), inside));
        });
        installProbe(run).ifPresent(java -> command.addAll(List.of("--ro-bind", java, CudaProbe.JAVA_HOME)));
        if (ssh().isOwn()) {
            command.addAll(List.of("--ro-bind", login(run).server().toString(), Login.SERVER_FOLDER));
        }
        command.add("--");
        command.addAll(Sandbox.become(space.uid(), machine.gpusOf(units)));
        command.addAll(program);
        run.start(tools.only("PATH"), limited(command));
    }

    /** Gives a run of the {@link CudaProbe} its classes, and returns the folder of the Java that it needs. Empty for any other run. */
    private Optional<String> installProbe(LocalRun run) {
        if (run.job().leaseId() != CudaProbe.LEASE_ID) {
            return Optional.empty();
        }
        CudaProbe.install(login(run).folder());
        return Optional.of(System.getProperty("java.home"));
    }

    private Optional<PrivateNetwork> peers(LocalRun run) {
        Path file = scratch().files(run.job()).resolve(PrivateNetwork.FILE);
        return Files.exists(file) ? Disk.load(file, PrivateNetwork.class) : Optional.empty();
    }

    /** All nodes must resume from the same checkpoint, so none may find what its last attempt wrote after that. */
    private boolean resumesWithPeers(LocalRun run) {
        Path outputs = scratch().files(run.job()).resolve("outputs");
        return run.job().attempt() > 1
                && peers(run).isPresent()
                && outputs.toFile().length() > 0;
    }

    /** An adapter cannot be divided, so only a job that has the whole machine gets it. */
    private Optional<RdmaAdapters> adapters(LocalRun run, List<Integer> units) {
        return Optional.of(new RdmaAdapters(tools, home.getParent().getParent()))
                .filter(_ -> units.size() == machine.units() && peers(run).isPresent() && !hasOwnKernel());
    }

    private Map<String, Path> rdmaDevices(LocalRun run, List<Integer> units) {
        return adapters(run, units).map(RdmaAdapters::devices).orElse(Map.of());
    }

    private boolean hasOwnKernel() {
        return new OwnKernel(home.getParent().getParent()).isOn()
                || hypervisor().isOn();
    }

    private Hypervisor hypervisor() {
        return new Hypervisor(tools, home.getParent().getParent());
    }

    private List<String> container(
            LocalRun run, Path files, List<Integer> units, String imageId, List<String> program) {
        boolean isProbeGuest =
                run.job().leaseId() == CudaProbe.LEASE_ID && hypervisor().isOn();
        List<Integer> cores = isProbeGuest ? machine.coresOf(units).subList(0, 1) : machine.coresOf(units);
        GpuAccess gpus = machine.access(tools, units);
        gpus.devices().putAll(rdmaDevices(run, units));
        Workspace space = workspace(run);
        Podman.Limits limits = new Podman.Limits(
                space.ids(),
                cores,
                Math.min(memoryBytes(units.size()), isProbeGuest ? PROBE_GUEST_BYTES : Long.MAX_VALUE),
                machine.maxProcesses() * cores.size(),
                gpus,
                networks().open(run, peers(run), adapters(run, units)),
                HostNames.of(peers(run)),
                units.isEmpty());
        Image image = imageId == null ? HostImage.create(home.getParent().getParent()) : containers.inspect(imageId);
        if (imageId != null && run.diskId().isEmpty()) {
            containers.pin(run.job().name(), imageId);
        }
        if (run.diskId().isPresent()) {
            new SpareRoom(tools, space.layer()).prepareStart();
        }
        Layer layer = layer(run, space);
        layer.mount(image, space.layer(), !tools.environment().containsKey(Layer.NO_ID_MAPPING));
        if (!rdmaDevices(run, units).isEmpty()) {
            gpus.mounts().putAll(VerbsLibraries.mountsFor(tools, layer.root()));
        }
        Path scripts = login(run).create();
        ImageAdditions additions = new ImageAdditions(layer.root(), image, space.ids());
        additions.writeLayer(limits.groupsInside());
        additions.writeScripts(scripts);
        Optional<String> compatibility = new ImageNeeds(tools, image, machine.gpusOf(units)).compatibilityLibraries();
        String first = LoaderCache.install(tools, additions, scripts, gpus, compatibility);
        List<String> volumes = new ArrayList<>(imageId == null ? HostImage.volumes() : List.of());
        volumes.addAll(List.of(
                files + ":/calx:ro",
                scripts + ":" + Login.FOLDER + ":ro",
                login(run).server() + ":" + Login.SERVER_FOLDER + ":ro",
                space.work() + ":/work",
                space.shared() + ":/lease"));
        limits.network().map(layer::mountSys).ifPresent(sys -> volumes.add(sys + ":/sys:ro,nosuid,nodev,noexec"));
        gpus.mounts().forEach((inside, host) -> {
            // The host's own /usr is read-only, and has no place for a file that the host keeps elsewhere.
            if (imageId != null || !inside.startsWith("/usr/share/")) {
                volumes.add(host + ":" + inside + ":ro");
            }
        });
        installProbe(run).ifPresent(java -> volumes.add(java + ":" + CudaProbe.JAVA_HOME + ":ro"));
        Containers.Start start = new Containers.Start(
                layer.root(), volumes, variables(compatibility, gpus, units), shellArguments(first, program));
        run.expectContainer();
        if (hypervisor().isOn()) {
            return new GuestLaunch(hypervisor(), run, layer, image, limits).command(start, machine.pciAddresses(units));
        }
        return hasOwnKernel()
                ? Gvisor.run(run, layer, image, limits, start)
                : containers.run(run, image, limits, start);
    }

    /** The arguments of a container's shell, which runs a script and then a program. */
    private static List<String> shellArguments(String first, List<String> program) {
        List<String> arguments =
                new ArrayList<>(List.of(ImageAdditions.ENTER, "/bin/sh", "-c", first + "exec \"$@\" 2>&1", "sh"));
        arguments.addAll(program);
        return arguments;
    }

    private List<String> variables(Optional<String> compatibility, GpuAccess gpus, List<Integer> units) {
        Map<String, String> env = new TreeMap<>(gpus.env());
        compatibility.ifPresent(folder -> env.put("CALX_CUDA_COMPAT", folder));
        // With NVIDIA's older hook installed, an image could name all GPUs itself.
        env.put("NVIDIA_VISIBLE_DEVICES", "void");
        env.put("CALX_GPUS_PER_NODE", Integer.toString(machine.gpusOf(units).size()));
        env.put("CALX_LEASE_FOLDER", "/lease");
        env.put("CALX_FIRST_UNIT", Integer.toString(units.equals(holding.units()) ? 0 : units.getFirst()));
        return env.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .toList();
    }

    private Workspace workspace(LocalRun run) {
        LastingDisks disks = new LastingDisks(tools, containers, home.getParent());
        return run.diskId().flatMap(disks::open).orElseGet(() -> {
            if (run.diskId().isPresent()) {
                // Its disk has been deleted, and the lease's files are not its outputs.
                scratch().separate(run.job());
            }
            IdRange ids = holding.uid() == null
                    ? null
                    : new IdRange(holding.uid(), IdRange.claim(home, List.of(home.getParent(), disks.folder())));
            return new Workspace(scratch().work(run.job()), scratch().work(), storage(run.job()), holding.uid(), ids);
        });
    }

    private Path storage(JobKey job) {
        return scratch().folder().resolve(job.name() + ".layer");
    }

    private Layer layer(LocalRun run, Workspace space) {
        return new Layer(tools, containers.mounts(run.job()), space.ids());
    }

    private Login login(LocalRun run) {
        return new Login(tools, ssh(), run.folder().resolve("login"));
    }

    private OpenSsh ssh() {
        return new OpenSsh(tools, home.getParent().getParent());
    }

    private JobNetworks networks() {
        return new JobNetworks(tools, home);
    }

    /** Removes an ended job's container, and its writable layer unless that is on a lasting disk. */
    void clear(JobKey job) {
        clear(new LocalRun(job, home.resolve(job.name())));
    }

    private void clear(LocalRun run) {
        JobKey job = run.job();
        TenantKernel.of(run).ifPresent(kernel -> {
            kernel.destroy();
            Layer.unmount(tools, containers.mounts(job));
        });
        containers.stop(job);
        networks().close(run);
        if (storage(job).toFile().exists()) {
            if (containers.isInstalled()) {
                containers.unpin(job.name());
            }
            new Scratch(tools, storage(job), holding.uid().toString()).wipe();
        }
    }

    /** Clears all jobs of the lease, and the place of its logins. */
    void clearAll() {
        attempts(home).forEach(this::clear);
        clear(idleRun(home));
    }

    static Stream<JobKey> attempts(Path home) {
        return Disk.list(home).stream()
                .flatMap(entry -> JobKey.parse(entry.getFileName().toString()).stream());
    }

    /** It runs this machine's programs, never the image's, where a tenant's links lead to none of this machine's data. */
    ProcessBuilder packer(LocalRun run) {
        Workspace space = workspace(run);
        List<String> command = sandbox(run, scratch().files(run.job()), space, List.of(), Optional.empty());
        if (TenantKernel.of(run).isPresent()) {
            // It keeps files open on the host after the job has closed them.
            command.addAll(List.of("--setenv", "CALX_FILES_STAY_OPEN", "1"));
        }
        if (run.hasImage()) {
            command.addAll(List.of("--ro-bind-try", layer(run, space).root().toString(), "/.image", "--"));
            // As root of the tenant's id range, so that it reads what any user of the image has written.
            Path users = layer(run, space).userNamespace(0, 0);
            command.addAll(0, List.of("sh", "-c", "exec \"$@\" 9<\"$0\"", users.toString()));
            command.addAll(Sandbox.words("nsenter --user=/proc/self/fd/9 --"));
        } else {
            command.add("--");
            command.addAll(Sandbox.become(space.uid(), List.of()));
        }
        command.addAll(PACK);
        return tools.only("PATH").builder(command);
    }

    /** In a running job, so that its processes and ports are in reach; without one, in the sandbox that the lease's logins share. */
    ProcessBuilder sshd(Optional<LocalRun> running, String publicKey) {
        LocalRun run = running.orElseGet(this::idle);
        Optional<VirtualMachine> guest = VirtualMachine.of(run);
        if (guest.isPresent()) {
            return tools.builder(guest.get().exec(login(run).command(publicKey)));
        }
        long first = run.awaitStart().pid();
        boolean isOlder = !login(run).exists();
        List<String> server = isOlder
                ? List.of(
                        "/bin/sh",
                        "/calx/ssh/serve.sh",
                        Sshd.stage(tools, scratch().files(run.job()), publicKey))
                : login(run).command(publicKey);
        if (run.hasImage()) {
            // The image's programs must never run as the host's root, as setpriv does at first.
            return tools.builder(Stream.of(
                            Sandbox.words("nsenter --target " + first + " --net --"),
                            Gvisor.of(run).map(Gvisor::exec).orElseGet(() -> containers.exec(run.job(), isOlder)),
                            server)
                    .flatMap(List::stream)
                    .toList());
        }
        List<Path> gpus = machine.gpusOf(run.units().orElse(holding.units()));
        return tools.only()
                .with("PATH", "/usr/bin:/bin")
                .builder(limited(Sandbox.enter(first, workspace(run).uid(), gpus, server)));
    }

    /** It starts with the first login, and lasts as long as the lease, or until a job needs the GPUs of its guest. */
    private LocalRun idle() {
        LocalRun run = idleRun(home);
        if (!run.isRunning()) {
            clear(run);
            new Scratch(tools, run.folder(), null).wipe();
            Scratch files = new Scratch(tools, Disk.folder(run.folder(), "rwx------"), null);
            files.stage(new Job(new JobOrder(0, 0, run.job().leaseId(), "idle", "", "", Map.of(), 0, "", 0), null, 0));
            run.assign(holding.units());
            if (hasOwnKernel()) {
                // The shell reaps what logins leave behind.
                run.start(
                        tools,
                        container(
                                run,
                                files.files(run.job()),
                                holding.units(),
                                null,
                                List.of("/bin/sh", "-c", "sleep infinity; exit")));
            } else {
                startSandbox(run, files.files(run.job()), holding.units(), List.of("sleep", "infinity"));
            }
        }
        return run;
    }

    /** The sandbox of an idle lease's logins. Its folder has no job's name, so it is not accounted. */
    static LocalRun idleRun(Path home) {
        return new LocalRun(new JobKey(Long.parseLong(home.getFileName().toString()), 0, 0), home.resolve("idle"));
    }

    /** The command up to the end of its options. Its program would run as the agent's user. */
    private List<String> sandbox(
            LocalRun run, Path files, Workspace space, List<Integer> units, Optional<Path> network) {
        Path etc = Disk.folder(Disk.folder(run.folder(), "rwx------").resolve("etc"), "rwxr-xr-x");
        HostNames names = HostNames.of(peers(run));
        if (Disk.list(etc).isEmpty()) {
            Sandbox.etc(space.uid() == null ? Machine.uid() : space.uid(), names)
                    .forEach((name, text) -> Disk.writePublic(etc.resolve(name), text));
        }
        List<String> command = Sandbox.command(tools, files, space.work(), etc, machine.gpusOf(units), network);
        Sandbox.rename(command, names);
        command.addAll(List.of("--ro-bind-try", login(run).folder().toString(), Login.FOLDER));
        command.addAll(
                List.of("--bind", space.shared().toString(), "/lease", "--setenv", "CALX_LEASE_FOLDER", "/lease"));
        return command;
    }

    private List<String> limited(List<String> command) {
        return holding.cgroup() == null
                ? command
                : Stream.concat(holding.cgroup().enter().stream(), command.stream())
                        .toList();
    }
}
