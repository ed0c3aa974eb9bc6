package org.calx.grid.cli;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.Renting.Quote;
import org.calx.grid.api.Running.JobId;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.api.Tasks;
import org.calx.grid.api.Tasks.JobStatus;
import org.calx.grid.api.Tasks.Outputs;
import org.calx.grid.api.Tasks.RunTask;
import org.calx.grid.api.Tasks.Task;
import org.calx.grid.api.Tasks.TaskPlan;
import org.calx.grid.api.Tasks.Ticket;
import org.calx.grid.client.Archives;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.DataLink;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;
import org.calx.service.method.NoParams;

/** The commands that run a job file and fetch its outputs. The service reads the file. */
public final class JobCommands {
    private static final long PROGRESS_BYTES = 256 << 20;

    private final DataLink data;
    private final Runnable pause;
    private final Terminal terminal;
    private final BuyerClient client;
    private final Buyer buyer;
    private long movedBytes;
    private Optional<BigDecimal> budget = Optional.empty();

    /** @param pause waits between two polls */
    public JobCommands(Rpc rpc, DataLink data, Runnable pause, Terminal terminal) {
        this.data = data;
        this.pause = pause;
        this.terminal = terminal;
        client = new BuyerClient(rpc, pause);
        buyer = new Buyer(rpc, pause, terminal);
    }

    /**
     * What the command line adds to a job file.
     *
     * @param env each {@code NAME=VALUE}, or a {@code NAME} whose value is a secret in the environment
     */
    public record Options(
            Optional<Long> leaseId,
            Optional<BigDecimal> hours,
            List<String> env,
            Map<String, String> environment,
            boolean detach) {}

    /** Sets the most that a job's renewing lease costs; empty for the venue's default. */
    public JobCommands withBudget(Optional<BigDecimal> amount) {
        budget = amount;
        return this;
    }

    /** Submits a job, and unless detached streams its output. @return as {@link Buyer#logs} */
    public int run(Path file, Options options) {
        Task task = task(file, options);
        TaskPlan plan;
        try {
            plan = client.call("plan_job", task, TaskPlan.class);
        } catch (RpcException e) {
            throw e.getMessage().startsWith("file ")
                    ? JobFile.wrong(file, e.getMessage().substring("file ".length()), e)
                    : e;
        }
        Optional<Path> folder = plan.folder()
                .map(written -> resolve(
                        written, plan.isBesideFile() ? file.toAbsolutePath().getParent() : Path.of("")));
        JobRenewal renewal = JobRenewal.plan(client, task, budget);
        plan.quote().ifPresent(quote -> buyer.confirm(plan.demand().orElseThrow(), quote, renewal.describe()));
        Optional<String> archive = folder.filter(_ -> plan.takesTar()).map(this::upload);
        Optional<String> zip =
                folder.filter(_ -> !plan.takesTar()).map(JobFolder::zip).map(client::upload);
        return buyer.start(
                plan.quote(),
                options.detach(),
                () -> renewal.apply(client.call(
                        "run_job",
                        new RunTask(
                                UUID.randomUUID().toString(), task, plan.quote().map(Quote::price), archive, zip),
                        JobView.class)));
    }

    /** Repeats the benchmark on a lease. @return 0 if every node meets its grade */
    public int check(long leaseId) {
        return buyer.start(
                Optional.empty(),
                false,
                () -> client.call(
                        "check_lease", new Tasks.CheckLease(UUID.randomUUID().toString(), leaseId), JobView.class));
    }

    /** Prints the account's volumes, after deleting one if asked to. */
    public void volumes(Optional<String> deleted) {
        deleted.ifPresent(name -> client.call("delete_volume", new Tasks.VolumeName(name), String.class));
        List<Tasks.VolumeView> volumes = List.of(client.call("get_volumes", new NoParams(), Tasks.VolumeView[].class));
        terminal.result(
                Map.of("volumes", volumes),
                () -> volumes.isEmpty()
                        ? "No volumes."
                        : Terminal.table(
                                "VOLUME,BYTES,LAST JOB,IN USE",
                                volumes,
                                volume -> List.of(
                                        volume.name(),
                                        volume.bytes(),
                                        volume.jobId(),
                                        volume.isInUse() ? "yes" : "no")));
    }

    private static Task task(Path file, Options options) {
        Map<String, String> env = new TreeMap<>();
        Map<String, String> secrets = new TreeMap<>();
        for (String variable : options.env()) {
            String[] parts = variable.split("=", 2);
            if (parts.length == 2) {
                env.put(parts[0], parts[1]);
            } else if (secrets.computeIfAbsent(variable, options.environment()::get) == null) {
                throw new UserError(
                        ExitCode.USAGE, "--env " + variable + ": this shell has no such variable; export it first");
            }
        }
        return new Task(JobFile.text(file), options.leaseId(), options.hours(), Optional.of(env), Optional.of(secrets));
    }

    private static Path resolve(String written, Path base) {
        try {
            Path folder = written.matches("~(/.*)?")
                    ? Path.of(System.getProperty("user.home") + written.substring(1))
                    : base.resolve(written);
            if (Files.isDirectory(folder)) {
                return folder.toAbsolutePath().normalize();
            }
            throw new UserError(
                    ExitCode.NOT_FOUND,
                    "folder: there is no folder " + folder.toAbsolutePath().normalize());
        } catch (InvalidPathException e) {
            throw new UserError(ExitCode.USAGE, "folder: " + e.getReason(), e);
        }
    }

    private String upload(Path folder) {
        return FolderTar.pack(
                folder,
                archives(
                        () -> client.call("get_upload_ticket", new NoParams(), Ticket.class)
                                .ticket(),
                        "uploaded")::upload);
    }

    private Archives archives(Supplier<String> tickets, String verb) {
        return new Archives(data.with(tickets), pause, bytes -> {
            if ((movedBytes + bytes) / PROGRESS_BYTES > movedBytes / PROGRESS_BYTES) {
                terminal.err().println(verb + " " + (movedBytes + bytes >> 20) + " MiB");
            }
            movedBytes += bytes;
        });
    }

    /** Unpacks a job's outputs into a folder, once its provider has sent them. @param delete whether the venue then deletes them */
    public void outputs(long jobId, Optional<Path> folder, boolean delete) {
        JobStatus status = client.status(jobId);
        while (folder.isPresent()
                && status.isDelivering()
                && !status.isProviderAway()
                && status.note().isEmpty()) {
            pause.run();
            status = client.status(jobId);
        }
        if (folder.isPresent()) {
            download(status, folder.get());
            // What was fetched is not all, and deleting now would discard the provider's copy too.
            if (status.isDelivering() && (delete || status.note().isPresent())) {
                throw new UserError(
                        ExitCode.FAILED, "more of job " + jobId + " waits at its provider; fetch it again later");
            }
        }
        if (delete) {
            client.call("delete_outputs", new JobId(jobId), JobStatus.class);
        }
        terminal.result(
                Map.of(
                        "job_id",
                        jobId,
                        "bytes",
                        status.outputs().map(Outputs::bytes).orElse(0L)),
                () -> "the outputs of job " + jobId
                        + folder.map(path -> " are in " + path + (delete ? ", and" : ""))
                                .orElse("") + (delete ? " are deleted at the venue" : ""));
    }

    private void download(JobStatus status, Path folder) {
        long jobId = status.job().jobId();
        String missing = status.isDelivering()
                ? status.note().orElse("its provider is away, and sends them when it is back")
                : status.note()
                        .orElse(
                                status.job().state().isFinal()
                                        ? "its file names none, or it never ran"
                                        : "they are collected when it ends");
        Outputs outputs = status.outputs()
                .orElseThrow(() -> new UserError(ExitCode.NOT_FOUND, "job " + jobId + " has no outputs: " + missing));
        if (status.isDelivering() || !status.job().state().isFinal()) {
            terminal.err()
                    .println("these " + (status.isDelivering() && status.note().isPresent() ? "may be" : "are")
                            + " the outputs of an earlier attempt");
        }
        status.note().ifPresent(terminal.err()::println);
        try {
            Path archive = Files.createDirectories(folder).resolve(".calx-" + outputs.archive() + ".tar");
            archives(() -> client.status(jobId).outputs().orElse(outputs).ticket(), "downloaded")
                    .download(outputs.archive(), archive);
            FolderTar.unpack(archive, folder);
            Files.delete(archive);
        } catch (IOException e) {
            throw new UserError(ExitCode.FAILED, "cannot unpack the outputs in " + folder + ": " + e.getMessage(), e);
        }
    }
}
