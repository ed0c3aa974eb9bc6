package org.calx.provider.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.calx.grid.client.Archives;
import org.calx.grid.client.RpcException;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Work.JobOrder;
import org.calx.provider.Disk;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.JobKey;
import org.calx.provider.storage.S3;
import org.calx.provider.storage.S3Login;
import org.calx.provider.storage.StorageRules;
import org.calx.provider.storage.TarFiles;

/** Returns jobs' outputs and volumes. They are first packed into the agent's folder, so that a slow upload does not keep the machines from their next tenant. */
final class Outputs implements AutoCloseable {
    private static final int MAX_NOTE_BYTES = 2_000;
    private static final long CHECK_MS = 100;
    private static final Duration MAX_PACKING = Duration.ofHours(1);

    private final Engine engine;
    private final Link link;
    private final Path folder;
    private final StorageRules rules;
    private final Background packing = new Background();
    private final Background uploading = new Background();

    /** @param agentFolder the agent's own */
    Outputs(Engine engine, Link link, Path agentFolder) {
        this.engine = engine;
        this.link = link;
        rules = StorageRules.load(agentFolder);
        folder = Disk.folder(agentFolder.resolve("outputs"), "rwx------");
    }

    /** Where a job's results go, which the venue's plan no longer says when it has ended. @param outputsTo null if not to S3
     * @param isAtVenue whether the venue gets the outputs, as it does ever after S3 has failed once */
    private record Targets(List<Syncing.Mount> volumes, String outputsTo, S3Login login, boolean isAtVenue) {}

    /** Notes where a job's results will go. */
    void expect(JobOrder order, Syncing.Details details) {
        Path file = file(JobKey.of(order), "targets");
        if ((details.outputsTo().isPresent() || !details.volumes().isEmpty()) && !Files.exists(file)) {
            Disk.save(
                    file,
                    new Targets(
                            details.volumes(),
                            details.outputsTo().orElse(null),
                            details.outputsTo()
                                    .map(_ -> S3Login.of(order.env()))
                                    .orElse(null),
                            details.outputsTo().isEmpty()
                                    || details.checkpoint().isPresent()));
        }
    }

    private Targets targets(JobKey job) {
        return Disk.load(file(job, "targets"), Targets.class).orElse(new Targets(List.of(), null, null, true));
    }

    static String archiveOf(String volume) {
        if (!volume.matches("[a-z0-9-]+")) {
            throw new InvalidJobException("a volume's name must be small letters, digits and hyphens");
        }
        return "volume-" + volume + ".tar";
    }

    /** Goes on packing an ended job's outputs. @return whether its lease is no longer needed for them */
    boolean pack(JobKey job) {
        return Files.exists(file(job, "packed"))
                || packing.advance(job, () -> {
                    Map<String, ProcessBuilder> packers = new TreeMap<>(Map.of("tar", engine.packer(job)));
                    for (Syncing.Mount mount : targets(job).volumes()) {
                        ProcessBuilder packer = engine.packer(job);
                        packer.command().add(mount.path());
                        packers.put(archiveOf(mount.volume()), packer);
                    }
                    return () -> {
                        List<String> notes = new ArrayList<>();
                        for (Map.Entry<String, ProcessBuilder> packer : packers.entrySet()) {
                            notes.add(pack(job, packer.getKey(), packer.getValue()));
                        }
                        Disk.save(file(job, "packed"), String.join(" ", notes).strip());
                    };
                });
    }

    /** @return what is missing */
    private String pack(JobKey job, String kind, ProcessBuilder packer) throws IOException, InterruptedException {
        Path archive = file(job, kind);
        Path errors = file(job, "errors");
        Files.deleteIfExists(archive);
        long maxBytes = Disk.freeBytes(folder) / 2;
        long deadlineNs = System.nanoTime() + MAX_PACKING.toNanos();
        Process process = packer.redirectOutput(archive.toFile())
                .redirectError(errors.toFile())
                .start();
        String note = null;
        try {
            process.getOutputStream().close();
            while (note == null && !process.waitFor(CHECK_MS, TimeUnit.MILLISECONDS)) {
                if (Files.size(archive) + Files.size(errors) > maxBytes || System.nanoTime() - deadlineNs > 0) {
                    note = "the provider has room for " + (maxBytes >> 20)
                            + " MiB of outputs, and an hour to pack them";
                }
            }
        } finally {
            process.destroyForcibly();
        }
        // Half a volume must not replace a whole one.
        if (note != null || !"tar".equals(kind) && process.exitValue() != 0) {
            Files.delete(archive);
        }
        return note != null ? note : new String(Disk.read(errors, 0, MAX_NOTE_BYTES), UTF_8).strip();
    }

    /** The jobs whose outputs are packed, and not yet at the venue. */
    List<JobKey> packed() {
        return Disk.list(folder).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.endsWith(".packed"))
                .flatMap(name -> JobKey.parse(name.replace(".packed", "")).stream())
                .toList();
    }

    /** Goes on uploading a packed job's outputs, and deletes them once that is done. */
    void upload(JobKey job) {
        if (uploading.advance(job, () -> () -> send(job))) {
            Disk.list(folder).stream()
                    .filter(file -> file.getFileName().toString().startsWith(job.name() + "."))
                    .forEach(Disk::delete);
        }
    }

    private void send(JobKey job) throws IOException, InterruptedException {
        List<String> notes = new ArrayList<>(
                List.of(Disk.load(file(job, "packed"), String.class).orElse("")));
        Targets targets = targets(job);
        for (Syncing.Mount mount : targets.volumes()) {
            try {
                upload(file(job, archiveOf(mount.volume())), link.volume(job, mount.volume()))
                        .ifPresent(id -> link.moveVolume(job, mount.volume(), Optional.of(id)));
            } catch (RpcException e) {
                notes.add("the volume " + mount.volume() + " is not saved: "
                        + lasting(e).getMessage());
            }
        }
        boolean isForVenue = targets.isAtVenue();
        try {
            notes.add(targets.outputsTo() == null ? "" : store(file(job, "tar"), targets));
        } catch (InvalidJobException | IOException | IllegalArgumentException e) {
            notes.add("they are at the venue, since S3 did not take them: " + e.getMessage());
            isForVenue = true;
        }
        Optional<String> archive = Optional.empty();
        try {
            archive = isForVenue ? upload(file(job, "tar"), link.archives(job, true)) : archive;
        } catch (RpcException e) {
            notes.add("the venue did not take the last attempt's: " + lasting(e).getMessage());
        }
        try {
            link.reportOutputs(
                    job, archive, Optional.of(String.join(" ", notes).strip()).filter(note -> !note.isEmpty()));
        } catch (RpcException e) {
            // The job has started again, or the venue no longer knows it.
            System.getLogger(Outputs.class.getName())
                    .log(
                            Level.WARNING,
                            "the outputs of " + job.name() + " are dropped: "
                                    + lasting(e).getMessage());
        }
    }

    private static Optional<String> upload(Path archive, Archives store) throws IOException {
        if (archive.toFile().length() == 0) {
            return Optional.empty();
        }
        try (InputStream tar = new BufferedInputStream(Files.newInputStream(archive))) {
            return Optional.of(store.upload(tar));
        }
    }

    /** Writes each file as an object. @return a note for the buyer */
    private String store(Path archive, Targets targets) throws IOException, InterruptedException {
        if (archive.toFile().length() == 0) {
            return "";
        }
        try (S3 s3 = new S3(targets.login(), rules);
                InputStream tar = new BufferedInputStream(Files.newInputStream(archive))) {
            List<String> skipped = TarFiles.read(
                    tar, (name, content, bytes) -> s3.upload(S3.below(targets.outputsTo(), name), content, bytes));
            return "they are in " + targets.outputsTo()
                    + (skipped.isEmpty() ? "" : ", without the links " + String.join(", ", skipped));
        }
    }

    /** @throws RpcException unless a repeat would get the same answer */
    private static RpcException lasting(RpcException e) {
        if (!Set.of("not_found", "rejected").contains(e.error())) {
            throw e;
        }
        return e;
    }

    /** Forgets the work on all other jobs that are not packed. */
    void retain(Set<JobKey> jobs) {
        packing.retain(jobs);
        Disk.list(folder).stream()
                .filter(file -> JobKey.parse(file.getFileName().toString().replaceFirst("\\.targets$", ""))
                        .filter(job -> !jobs.contains(job) && !Files.exists(file(job, "packed")))
                        .isPresent())
                .forEach(Disk::delete);
        uploading.retain(Set.copyOf(packed()));
    }

    private Path file(JobKey job, String kind) {
        return folder.resolve(job.name() + "." + kind);
    }

    @Override
    public void close() {
        packing.close();
        uploading.close();
    }
}
