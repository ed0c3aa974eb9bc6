package org.calx.provider.agent;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.calx.grid.api.internal.Batching;
import org.calx.grid.client.RpcException;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Work.JobOrder;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.JobKey;
import org.calx.provider.storage.S3;
import org.calx.provider.storage.StorageRules;
import org.calx.provider.storage.TarFiles;

/**
 * Saves one running job's outputs and volumes from time to time, so that a dead node loses little. Each is packed completely before any of
 * it is sent, and only if nothing in it was being written. One thread at a time runs {@link #save}.
 */
final class Checkpoints {
    /** The packer's argument for a running job. */
    static final String RUNNING = "--running=";

    private static final System.Logger LOG = System.getLogger(Checkpoints.class.getName());
    private static final long DEFAULT_INTERVAL_S = 60;
    private static final long RETRY_S = 5;

    /** A pause lasts this many times as long as the work before it, which so takes little of the job's disk and the provider's link. */
    private static final int PAUSE_FACTOR = 4;

    private static final String OUTPUTS = "";

    private final JobKey job;
    private final Outputs.Targets targets;
    private final boolean hasOutputs;
    private final Link link;
    private final StorageRules rules;
    private final Path folder;
    private final InstantSource clock;
    private final long intervalS;

    /** Of what was last saved, by volume. */
    private final Map<String, String> fingerprints = new HashMap<>();

    private Map<String, String> objectDigests = Map.of();
    private String storageNote = "";
    private long savedS;
    private volatile long nextS;

    Checkpoints(
            JobOrder order,
            boolean hasOutputs,
            Outputs.Targets targets,
            Link link,
            StorageRules rules,
            Path folder,
            InstantSource clock) {
        job = JobKey.of(order);
        this.hasOutputs = hasOutputs;
        this.targets = targets;
        this.link = link;
        this.rules = rules;
        this.folder = folder;
        this.clock = clock;
        String interval = order.env().getOrDefault(Batching.CHECKPOINT_VARIABLE, "");
        intervalS = interval.matches("\\d{1,15}") ? Long.parseLong(interval) : DEFAULT_INTERVAL_S;
        savedS = nowS();
        nextS = savedS + Math.min(intervalS, DEFAULT_INTERVAL_S / 2);
    }

    boolean isDue() {
        return intervalS > 0 && nowS() >= nextS;
    }

    private long nowS() {
        return clock.instant().getEpochSecond();
    }

    /** The packer's arguments for each volume, and for the outputs under the empty name. */
    Map<String, List<String>> arguments() {
        Map<String, List<String>> arguments = new TreeMap<>();
        if (hasOutputs) {
            arguments.put(OUTPUTS, List.of(RUNNING + fingerprints.getOrDefault(OUTPUTS, "")));
        }
        targets.volumes()
                .forEach(mount -> arguments.put(
                        mount.volume(),
                        List.of(RUNNING + fingerprints.getOrDefault(mount.volume(), ""), mount.path())));
        return arguments;
    }

    /** @param packers a command for each name of {@link #arguments} */
    void save(Map<String, ProcessBuilder> packers) throws InterruptedException {
        long startS = nowS();
        List<String> failures = new ArrayList<>();
        boolean isBusy = false;
        for (Map.Entry<String, ProcessBuilder> packer : packers.entrySet()) {
            OutputArchives archives = new OutputArchives(folder, job);
            try {
                archives.delete();
                archives.pack(Map.of(OutputArchives.OUTPUTS, packer.getValue()));
                send(packer.getKey(), archives);
            } catch (IOException | RpcException | ToolException | InvalidJobException | IllegalArgumentException e) {
                if (Thread.interrupted()) {
                    throw new InterruptedException("the job has ended: " + e.getMessage());
                }
                isBusy |= e instanceof OutputArchives.BusyException;
                failures.add((packer.getKey().isEmpty() ? "" : "volume " + packer.getKey() + ": ") + e.getMessage());
            } finally {
                archives.delete();
            }
        }
        savedS = failures.isEmpty() ? nowS() : savedS;
        nextS = nowS() + Math.max(isBusy ? RETRY_S : intervalS, PAUSE_FACTOR * (nowS() - startS));
        // A file that is being written is usual, unless it goes on.
        boolean isLate = !failures.isEmpty() && (!isBusy || nowS() - savedS > 2 * intervalS);
        report(isLate ? "no new checkpoint is saved: " + String.join("; ", failures) : storageNote);
    }

    private void report(String note) {
        try {
            link.saveCheckpoint(job, Optional.empty(), Optional.of(note).filter(text -> !text.isEmpty()));
        } catch (RpcException e) {
            LOG.log(Level.DEBUG, "cannot report the checkpoint of " + job.name() + ": " + e.getMessage());
        }
    }

    private void send(String volume, OutputArchives archives) throws IOException, InterruptedException {
        Path file = archives.file(OutputArchives.OUTPUTS);
        String note = archives.note();
        String fingerprint = note.substring(note.lastIndexOf('\n') + 1);
        // An older agent has written the scripts of a job that was running when this one started.
        if (Files.notExists(file) || !fingerprint.matches("[0-9a-f]{32}")) {
            return;
        }
        try (InputStream tar = Files.newInputStream(file)) {
            if (volume.isEmpty() && !targets.isAtVenue()) {
                sendToS3(file, tar);
            } else if (volume.isEmpty()) {
                requireRoom(Files.size(file));
                link.saveCheckpoint(job, Optional.of(link.archives(job, true).upload(tar)), Optional.empty());
            } else {
                requireRoom(Files.size(file));
                link.moveVolume(
                        job, volume, Optional.of(link.volumeUpload(job, volume).upload(tar)));
            }
        }
        fingerprints.put(volume, fingerprint);
    }

    /** The final outputs are uploaded before the checkpoint is deleted, so both must fit. */
    private void requireRoom(long bytes) throws IOException {
        Syncing.Deferral room = link.saveCheckpoint(job, Optional.empty(), Optional.empty());
        if (2 * bytes > room.freeBytes()) {
            throw new IOException("the account's room at the venue is less than twice its " + (bytes >> 20) + " MiB");
        }
    }

    /** Writes the files that have changed. */
    private void sendToS3(Path file, InputStream tar) throws IOException, InterruptedException {
        Map<String, String> digests = TarFiles.digests(file);
        Map<String, String> before = objectDigests;
        objectDigests = Map.of();
        try (S3 s3 = new S3(targets.login(), targets.addressing(), rules)) {
            s3.uploadArchive(
                    targets.outputsTo(), tar, name -> !digests.get(name).equals(before.get(name)));
        }
        objectDigests = digests;
        storageNote = "its checkpoints are in " + targets.outputsTo();
    }

    /** Deletes what a killed agent has left in the folder of checkpoints, and returns that. */
    static Path emptyFolder(Path agentFolder) {
        Path folder = Disk.folder(agentFolder.resolve("checkpoints"), "rwx------");
        Disk.list(folder).forEach(Disk::delete);
        return folder;
    }
}
