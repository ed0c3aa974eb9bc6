package org.calx.provider.engine.local;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.calx.api.internal.env.Waits;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.Footprint;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.LogFile;
import org.calx.provider.engine.Run;
import org.calx.provider.internal.PciAddress;

/** The accounting of one attempt: a folder that a small supervisor writes, which outlives the agent. */
record LocalRun(JobKey job, Path folder) {
    /**
     * Arguments: the folder, the log and the program. It stays outside the cgroups so that the
     * tenant's memory limit cannot end it, and of two that are started for one attempt only one can link {@code start}.
     */
    private static final String SUPERVISOR = """
            run=$1 log=$2; shift 2
            echo "$$ $(date +%%s)" >"$run/start.$$" && ln "$run/start.$$" "$run/start" || exit
            echo
            exec >/dev/null
            # Through a pipe, which the tenant may open again as /dev/stderr; that would truncate a file.
            {
              chmod 666 /dev/stdout
              "$@" 2>&1
              echo $? >"$run/status"
            } | {
              # The log has a bounded size, and its end outlasts a failure to write.
              bytes=0
              while dd bs=16K count=1024 status=none >>"$log"; do
                before=$bytes bytes=$(stat -c %%s "$log")
                [ "$bytes" != "$before" ] || exit
                hole=$((bytes - %1$d - %2$d))
                [ $hole -le 0 ] || fallocate -p -o %1$d -l $hole "$log" || break
              done
              tail -c %2$d >>"$log" || cat
            }
            echo "$(cat "$run/status") $(date +%%s)" >"$run/end.next" && mv "$run/end.next" "$run/end"
            """.formatted(LogFile.HEAD_BYTES, LogFile.TAIL_BYTES);

    /** From SIGTERM to SIGKILL. */
    private static final long GRACE_S = 30;

    private static final Duration MAX_WAIT = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(30);

    boolean hasStarted() {
        return Files.exists(folder.resolve("start"));
    }

    /** It is not on the lease's disk, which the job may fill. */
    Path log() {
        return folder.resolve("log");
    }

    /** Returns once the start is recorded. @param tools their whole environment is passed on */
    void start(Tools tools, List<String> program) {
        Disk.folder(folder, "rwx------");
        List<String> command = new ArrayList<>(List.of("setsid", "sh", "-c", SUPERVISOR, "calx-job"));
        command.addAll(List.of(folder.toString(), log().toString()));
        command.addAll(program);
        try {
            Process supervisor = tools.builder(command)
                    .redirectInput(Path.of("/dev/null").toFile())
                    .redirectError(Redirect.DISCARD)
                    .start();
            if (supervisor.getInputStream().read() < 0 && !hasStarted()) {
                throw new ToolException("cannot record the start of " + job.name() + " in " + folder);
            }
        } catch (IOException e) {
            throw new ToolException("start " + job.name(), e);
        }
    }

    /** Notes the machine's GPUs or cores that it gets, by position. */
    void assign(List<Integer> units) {
        Disk.save(Disk.folder(folder, "rwx------").resolve("units.json"), units);
    }

    /** Empty for a run of an older agent, which had its whole lease. */
    Optional<List<Integer>> units() {
        return Disk.load(folder.resolve("units.json"), Integer[].class).map(List::of);
    }

    /** Empty unless it runs. */
    Optional<Footprint> footprint(Machine machine) {
        List<String> gpus = units().orElse(List.of()).stream()
                .filter(unit -> unit < machine.gpus().size())
                .flatMap(unit -> machine.pciAddress(unit).flatMap(PciAddress::find).stream())
                .toList();
        return first().map(root -> new Footprint(CpuTime.ofTreeMs(root), ResidentMemory.ofTreeMib(root), gpus));
    }

    /** Notes the lasting disk that it gets. */
    void assignDisk(long diskId) {
        Disk.save(Disk.folder(folder, "rwx------").resolve("disk.json"), diskId);
    }

    Optional<Long> diskId() {
        return Disk.load(folder.resolve("disk.json"), Long.class);
    }

    boolean isRunning() {
        return supervisor().isPresent() && !Files.exists(folder.resolve("end"));
    }

    /** Whether its namespaces have more than their first process and the program that it started. */
    boolean hasOtherProcesses() {
        return first().filter(process -> descendants(process) > 1).isPresent();
    }

    private long descendants(ProcessHandle first) {
        return TenantKernel.of(this).map(kernel -> kernel.processes() - 1L).orElseGet(() -> first.descendants()
                .count());
    }

    /** The same as {@link #first}, once that has a child. Before, a sandbox may still see the host's files. */
    Optional<ProcessHandle> started() {
        return first().filter(process -> descendants(process) > 0);
    }

    /** @throws ToolException unless it has {@link #started} within seconds */
    ProcessHandle awaitStart() {
        await(() -> started().isPresent() || !isRunning());
        return started()
                .orElseThrow(() ->
                        new ToolException(isRunning() ? "the job is still starting; try again" : "the job has ended"));
    }

    /** Kills all its processes, and waits some seconds for their end. */
    void stop() {
        first().ifPresent(ProcessHandle::destroyForcibly);
        kill();
        await(() -> !isRunning());
    }

    static void await(BooleanSupplier condition) {
        Waits.until(condition, MAX_WAIT, POLL_INTERVAL.toNanos());
    }

    /** Whether it is a container of Podman's. */
    boolean hasImage() {
        return Files.exists(pidFile());
    }

    /** Notes that its program is a container runtime, which writes {@link #pidFile} unless it fails. */
    void expectContainer() {
        Disk.write(folder.resolve("container"), "");
    }

    /** Whether its runtime has not made the container. The tenant's code cannot bring that about, since none has run. */
    boolean lacksContainer() {
        return Files.exists(folder.resolve("container"))
                && number("end", 0).filter(status -> status == 0).isEmpty()
                && number("container.pid", 0).isEmpty();
    }

    /** Where Podman notes a container's first process. */
    Path pidFile() {
        return folder.resolve("container.pid");
    }

    /** Sends SIGTERM to the job's processes once. After the grace time it kills the first, which takes all others with it. */
    void cancel(long nowS) {
        if (supervisor().isEmpty()) {
            return;
        }
        if (number("cancelled", 0).isEmpty()) {
            Disk.write(folder.resolve("cancelled"), Long.toString(nowS));
        }
        Optional<ProcessHandle> first = first();
        if (nowS - number("cancelled", 0).orElseThrow() >= GRACE_S) {
            first.ifPresent(ProcessHandle::destroyForcibly);
            kill();
        } else if (first.isPresent() && !Files.exists(folder.resolve("terminated")) && descendants(first.get()) > 0) {
            Disk.write(folder.resolve("terminated"), "");
            TenantKernel.of(this).ifPresentOrElse(TenantKernel::terminate, () -> Stream.concat(
                            first.stream(), first.get().descendants())
                    .toList()
                    .forEach(ProcessHandle::destroy));
        }
    }

    /** Asks every process below the supervisor to end. */
    void terminate() {
        supervisor().stream().flatMap(ProcessHandle::descendants).toList().forEach(ProcessHandle::destroy);
    }

    /** Kills the program that the supervisor started. */
    void kill() {
        supervisor().stream()
                .flatMap(ProcessHandle::descendants)
                .filter(process ->
                        process.info().command().orElse("").matches(".*/(bwrap|unshare|podman|runc|runsc|apptainer)"))
                .forEach(ProcessHandle::destroyForcibly);
    }

    /** The first process in the job's namespaces, while it runs. */
    Optional<ProcessHandle> first() {
        return supervisor()
                .flatMap(supervisor -> Files.exists(pidFile())
                        ? number("container.pid", 0).flatMap(ProcessHandle::of).filter(process -> commandLine(process)
                                .contains(TenantKernel.of(this)
                                        .map(TenantKernel::name)
                                        .orElse("/calx/init.sh")))
                        : supervisor
                                .descendants()
                                .filter(process -> isBubblewrap(process)
                                        ? process.parent()
                                                .filter(LocalRun::isBubblewrap)
                                                .isPresent()
                                        : Unshare.isFirst(process))
                                .findFirst());
    }

    private static boolean isBubblewrap(ProcessHandle process) {
        return process.info().command().orElse("").endsWith("/bwrap");
    }

    Run read(int units, long nowS) {
        long startS = number("start", 1).orElseThrow();
        // Read before the end: a supervisor that is gone has written its end by then, or never will.
        boolean alive = supervisor().isPresent();
        Optional<Long> endS = number("end", 1).map(end -> lacksContainer() ? startS : end);
        if (endS.isPresent()) {
            return Files.exists(folder.resolve("cancelled"))
                    ? new Run(job, Run.State.CANCELLED, null, startS, endS.get(), units)
                    : new Run(
                            job,
                            Run.State.EXITED,
                            number("end", 0).orElseThrow().intValue(),
                            startS,
                            endS.get(),
                            units);
        }
        if (alive) {
            Disk.write(folder.resolve("seen"), Long.toString(nowS));
            return new Run(job, Run.State.RUNNING, null, startS, null, units);
        }
        return new Run(job, Run.State.LOST, null, startS, number("seen", 0).orElse(startS), units);
    }

    /** After a restart of the machine its number may be another process's. */
    private Optional<ProcessHandle> supervisor() {
        return number("start", 0).flatMap(ProcessHandle::of).filter(process -> commandLine(process)
                .contains(folder + "\0"));
    }

    static String commandLine(ProcessHandle process) {
        try {
            return Disk.text(Path.of("/proc/" + process.pid() + "/cmdline")).orElse("");
        } catch (ToolException endedMeanwhile) {
            return "";
        }
    }

    private Optional<Long> number(String file, int word) {
        return Disk.text(folder.resolve(file))
                .filter(text -> !text.isEmpty())
                .map(text -> Long.valueOf(text.split(" ")[word]));
    }
}
