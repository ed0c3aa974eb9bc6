package org.calx.grid.cli;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.Running.JobId;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.api.Tasks;
import org.calx.grid.api.Tasks.JobStatus;
import org.calx.grid.api.Tasks.Outputs;
import org.calx.grid.api.Tasks.Task;
import org.calx.grid.api.Tasks.Ticket;
import org.calx.grid.api.internal.Batching.Batch;
import org.calx.grid.api.internal.Batching.BatchPlan;
import org.calx.grid.api.internal.Batching.JobRun;
import org.calx.grid.api.internal.Storage.StorageView;
import org.calx.grid.api.internal.WholePrice.Purchase;
import org.calx.grid.api.internal.WholePrice.PurchaseKind;
import org.calx.grid.client.Archives;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.DataLink;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;
import org.calx.grid.protocol.Work.JobState;
import org.calx.service.method.NoParams;

/** The commands that run a job file and fetch its outputs. The service reads the file. */
public final class JobCommands {
    private static final long PROGRESS_BYTES = 256 << 20;
    private static final int MAX_DOWNLOAD_TRIES = 5;

    private final DataLink data;
    private final Runnable pause;
    private final Terminal terminal;
    private final BuyerClient client;
    private final Buyer buyer;
    private long movedBytes;
    private Optional<BigDecimal> budget = Optional.empty();
    private List<String> array = List.of();
    private boolean mayWait;
    private Optional<Long> rerunFailed = Optional.empty();
    private Optional<BigDecimal> maxPrice = Optional.empty();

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

    /**
     * Sets how {@link #run} multiplies and queues a file's job.
     *
     * @param items a number of jobs, or variables with their values such as {@code LR=0.1,0.01}; empty for the file's array
     * @param isPatient whether to wait for machines if none are free
     * @param price the highest of a GPU-hour or core-hour
     */
    public JobCommands withBatch(List<String> items, boolean isPatient, Optional<BigDecimal> price) {
        array = items;
        mayWait = isPatient;
        maxPrice = price;
        return this;
    }

    /** Limits {@link #run} to the failed and cancelled jobs of an earlier array. */
    public JobCommands withRerun(Optional<Long> arrayId) {
        rerunFailed = arrayId;
        return this;
    }

    /** Submits a job or an array, and unless detached follows it. @return as {@link Buyer#logs}; for an array 0 if all jobs succeeded */
    public int run(Path file, Options options) {
        Batch batch = new Batch(
                task(file, options),
                Optional.of(array).filter(items -> !items.isEmpty()),
                mayWait,
                maxPrice,
                budget,
                rerunFailed);
        BatchRun run = BatchRun.plan(client, file, batch);
        BatchPlan plan = run.plan();
        plan.notes().forEach(note -> terminal.err().println(Terminal.text(note)));
        Optional<JobUpload> upload = JobUpload.of(file, plan, terminal);
        JobRenewal renewal = plan.isQueued()
                ? new JobRenewal(client, Optional.empty())
                : JobRenewal.plan(client, batch.task(), budget);
        if (plan.isQueued()) {
            run.describe()
                    .ifPresent(terms -> terminal.confirm(
                            terms + LeavingNotes.of(client, Purchase.of(plan).orElseThrow()) + buyer.commissionNote(),
                            "Submit?"));
        } else {
            plan.plan()
                    .quote()
                    .ifPresent(quote -> buyer.confirm(
                            plan.plan().demand().orElseThrow(),
                            quote,
                            renewal.describe(),
                            LeavingNotes.of(
                                    client,
                                    renewal.terms()
                                            .map(terms -> Purchase.of(quote, terms))
                                            .or(() -> Purchase.of(plan))
                                            .orElseGet(() -> Purchase.of(PurchaseKind.JOB, quote)))));
        }
        Optional<String> archive = upload.filter(_ -> plan.plan().takesTar()).map(this::upload);
        Optional<String> zip =
                upload.filter(_ -> !plan.plan().takesTar()).map(files -> client.upload(JobFolder.zip(files.files())));
        if (!plan.isQueued()) {
            return buyer.start(plan.plan().quote(), options.detach(), () -> renewal.apply(run.submit(archive, zip)));
        }
        run.total().ifPresent(client::allow);
        JobView first = run.submit(archive, zip);
        // A job with a deadline needs more for its spot hours.
        run.total().filter(_ -> first.leaseId() != 0).ifPresent(_ -> client.allow(BigDecimal.ZERO));
        return plan.jobs() == 1
                ? buyer.start(Optional.empty(), options.detach(), () -> first)
                : arrays().start(first, plan.jobs(), options.detach());
    }

    /** The commands for many jobs at once. */
    public ArrayCommands arrays() {
        return new ArrayCommands(client, pause, terminal);
    }

    /** Repeats the benchmark on a lease. @return 0 if every node meets its grade */
    public int check(long leaseId) {
        JobView job = client.call(
                "check_lease", new Tasks.CheckLease(UUID.randomUUID().toString(), leaseId), JobView.class);
        int status = buyer.start(Optional.empty(), false, () -> job);
        // Another job's message means that outputs are missing, but a check's is its verdict.
        return client.status(job.jobId()).job().state() == JobState.SUCCEEDED ? ExitCode.OK : status;
    }

    /** Prints what the account stores, after deleting its unused uploads if asked to. */
    public void storage(boolean deletesUploads) {
        StorageView storage = client.call("get_storage", new NoParams(), StorageView.class);
        for (long beforeBytes = Long.MAX_VALUE; deletesUploads && storage.uploadBytes() < beforeBytes; ) {
            beforeBytes = storage.uploadBytes();
            storage = client.call("delete_uploads", new NoParams(), StorageView.class);
        }
        List<List<Object>> rows = new ArrayList<>();
        rows.add(List.of("uploads", storage.uploadBytes(), "calx storage prune"));
        rows.add(List.of("volumes", storage.volumeBytes(), "calx volume delete NAME, or set NAME --keep 1"));
        rows.add(List.of("outputs", storage.outputBytes(), "calx job delete-outputs JOB"));
        storage.outputs().forEach(each -> rows.add(List.of("  of job " + each.jobId(), each.bytes(), "")));
        String head = "The account is " + storage.level() + ", and may store " + (storage.limitBytes() >> 20)
                + " MiB.\n" + StorageCommands.describe(storage);
        terminal.result(storage, () -> head + Terminal.table("WHAT,BYTES,TO DELETE", rows, row -> row));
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

    static Task task(Path file, Options options) {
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

    String upload(JobUpload files) {
        return files.upload(archives(
                () -> client.call("get_upload_ticket", new NoParams(), Ticket.class)
                        .ticket(),
                "uploaded"));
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
        JobStatus status = fetch(jobId, folder, delete);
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

    /**
     * Fetches or deletes the outputs of the latest run of each of an array's jobs. A job without outputs does not stop the others.
     *
     * @param folder gets a folder for each job, named by its index
     * @return 0 if no job's outputs are missing
     */
    public int arrayOutputs(long arrayId, Optional<Path> folder, boolean delete) {
        List<Long> done = new ArrayList<>();
        List<Long> missing = new ArrayList<>();
        for (JobRun run : arrays().runs(arrayId)) {
            long jobId = run.rerunJobId().orElse(run.job().jobId());
            int index = run.arrayIndex().orElse(done.size() + missing.size());
            try {
                fetch(jobId, folder.map(path -> path.resolve(Integer.toString(index))), delete);
                done.add(jobId);
            } catch (UserError | RpcException e) {
                if (e instanceof RpcException failure && failure.isTransient()) {
                    throw e;
                }
                terminal.err().println("index " + index + ": " + Terminal.text(e.getMessage()));
                missing.add(jobId);
            }
        }
        String where = folder.map(path -> "in " + path).orElse("deleted at the venue");
        terminal.result(
                Map.of("job_ids", done, "missing_job_ids", missing),
                () -> "the outputs of " + done.size() + " of " + (done.size() + missing.size()) + " jobs are " + where);
        return missing.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private JobStatus fetch(long jobId, Optional<Path> folder, boolean delete) {
        JobStatus status = client.status(jobId);
        while (folder.isPresent()
                && status.isDelivering()
                && !status.isProviderAway()
                && status.note().isEmpty()) {
            pause.run();
            status = client.status(jobId);
        }
        if (folder.isPresent()) {
            status = downloadLatest(status, folder.get());
            // What was fetched is not all, and deleting now would discard the provider's copy too.
            if (status.isDelivering() && (delete || status.note().isPresent())) {
                throw new UserError(
                        ExitCode.FAILED, "more of job " + jobId + " waits at its provider; fetch it again later");
            }
        }
        if (delete) {
            client.call("delete_outputs", new JobId(jobId), JobStatus.class);
        }
        return status;
    }

    /** A newer checkpoint replaces the one that is being fetched. */
    private JobStatus downloadLatest(JobStatus first, Path folder) {
        JobStatus status = first;
        for (int tries = 1; ; tries++) {
            try {
                download(status, folder);
                return status;
            } catch (RpcException e) {
                String archive = status.outputs().orElseThrow().archive();
                status = client.status(first.job().jobId());
                if (tries == MAX_DOWNLOAD_TRIES
                        || status.outputs()
                                .map(Outputs::archive)
                                .orElse(archive)
                                .equals(archive)) {
                    throw e;
                }
                partial(folder, archive).toFile().delete();
            }
        }
    }

    private static Path partial(Path folder, String archive) {
        return folder.resolve(".calx-" + archive + ".tar");
    }

    private void download(JobStatus status, Path folder) {
        long jobId = status.job().jobId();
        String missing = status.isDelivering()
                ? status.note().orElse("its provider is away, and sends them when it is back")
                : status.note()
                        .orElse(
                                status.job().state().isFinal()
                                        ? "its file names none, or it never ran"
                                        : "no checkpoint is saved yet");
        Outputs outputs = status.outputs()
                .orElseThrow(() -> new UserError(ExitCode.NOT_FOUND, "job " + jobId + " has no outputs: " + missing));
        if (status.isDelivering()
                || !status.job().state().isFinal() && status.note().isEmpty()) {
            terminal.err().println("these may be a checkpoint, or the outputs of an earlier attempt");
        }
        status.note().map(Terminal::text).ifPresent(terminal.err()::println);
        try {
            Path archive = partial(Files.createDirectories(folder), outputs.archive());
            archives(() -> client.status(jobId).outputs().orElse(outputs).ticket(), "downloaded")
                    .download(outputs.archive(), archive);
            FolderTar.unpack(archive, folder);
            Files.delete(archive);
        } catch (IOException e) {
            throw new UserError(ExitCode.FAILED, "cannot unpack the outputs in " + folder + ": " + e.getMessage(), e);
        }
    }
}
