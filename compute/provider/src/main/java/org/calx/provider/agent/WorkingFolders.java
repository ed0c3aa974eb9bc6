package org.calx.provider.agent;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.api.internal.env.Environment;
import org.calx.grid.client.Archives;
import org.calx.grid.client.RpcException;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.internal.Saving;
import org.calx.provider.Disk;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Run;
import org.calx.provider.engine.Trial;

/**
 * Saves a lease's working folder before the engine wipes it. The folder is packed first, so that a slow upload does not keep the machines
 * from their next tenant. The archive stays here until the venue has it, or no longer wants it.
 */
final class WorkingFolders implements AutoCloseable {
    /** Bounds how long the next tenant waits. */
    private static final long MAX_BYTES = 50_000_000_000L;

    /** Most folders are empty or small, and their leases are released in the same cycle. */
    private static final long PATIENCE_MS = 1_000;

    private static final long RETRY_S = 300;
    private static final String ORDER = "folder";

    /** What the venue is to hear of a packed folder. */
    private record Packed(long stampedLeaseId, long jobId, boolean isLost) {}

    private final Engine engine;
    private final Link link;
    private final Stamps stamps;
    private final Path folder;
    private final Background packing = new Background();
    private final Background sending = new Background();
    private final Set<JobKey> unfinished = new HashSet<>();
    private final Map<JobKey, Long> retriesS = new HashMap<>();

    WorkingFolders(Engine engine, Link link, Stamps stamps, Path agentFolder) {
        this.engine = engine;
        this.link = link;
        this.stamps = stamps;
        folder = Disk.folder(agentFolder.resolve("folders"), "rwx------");
    }

    /**
     * Goes on packing the folder of a lease whose jobs have ended.
     *
     * @return whether the engine may wipe it
     */
    boolean pack(long leaseId, List<Run> runs) {
        // A trial has the folder that jobs and logins share.
        JobKey job = runs.stream()
                .filter(run -> run.job().leaseId() == leaseId && run.startS() != null)
                .map(Run::job)
                .max(Comparator.comparing(Trial::isTrial).thenComparingLong(JobKey::jobId))
                .orElse(null);
        if (job == null || !unfinished.contains(job) && !start(job)) {
            return true;
        }
        boolean isDone = true;
        try {
            isDone = packing.advance(job, () -> () -> {});
        } finally {
            if (isDone) {
                unfinished.remove(job);
                packing.retain(unfinished);
            }
        }
        return isDone;
    }

    private boolean start(JobKey job) {
        Packed packed = new Packed(stamps.idOfLease(job.leaseId()), Trial.isTrial(job) ? 0 : job.jobId(), false);
        long maxBytes = MAX_BYTES;
        try {
            Saving.FolderRoom room = call(packed, Optional.empty());
            if (room.ticket().isEmpty()) {
                return false;
            }
            maxBytes = Math.min(maxBytes, room.maxBytes());
        } catch (RpcException e) {
            if (!e.isTransient()) {
                return false;
            }
        }
        if (!engine.features().contains(Syncing.FILES)) {
            return false;
        }
        ProcessBuilder packer = engine.packer(job);
        packer.command().add("--folder=" + maxBytes);
        // A spot lease can be released again before its last folder has been sent.
        OutputArchives archives = new OutputArchives(
                folder, new JobKey(job.leaseId(), Environment.now().toEpochMilli(), 0));
        packing.advance(job, () -> () -> copy(packer, archives, packed));
        unfinished.add(job);
        packing.await(job, PATIENCE_MS);
        return true;
    }

    private static void copy(ProcessBuilder packer, OutputArchives archives, Packed packed)
            throws InterruptedException {
        try {
            archives.pack(Map.of(OutputArchives.OUTPUTS, packer));
        } catch (IOException tooLarge) {
            Disk.save(archives.file(ORDER), new Packed(packed.stampedLeaseId(), packed.jobId(), true));
            return;
        }
        if (Disk.exists(archives.file(OutputArchives.OUTPUTS))) {
            Disk.save(archives.file(ORDER), packed);
        } else {
            archives.delete();
        }
    }

    /** Goes on uploading the packed folders. */
    void upload(long nowS) {
        List<JobKey> keys = Disk.list(folder).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.endsWith("." + ORDER))
                .flatMap(name -> JobKey.parse(name.replace("." + ORDER, "")).stream())
                .toList();
        sending.retain(Set.copyOf(keys));
        retriesS.keySet().retainAll(keys);
        for (JobKey key : keys) {
            if (nowS >= retriesS.getOrDefault(key, 0L)) {
                retriesS.put(key, nowS + RETRY_S);
                sending.advance(key, () -> () -> send(new OutputArchives(folder, key)));
            }
        }
    }

    private void send(OutputArchives archives) throws IOException, InterruptedException {
        Packed packed = Disk.load(archives.file(ORDER), Packed.class).orElseThrow();
        if (call(packed, Optional.empty()).ticket().isPresent() && !packed.isLost()) {
            Archives target = Link.uploads(link.data()
                    .with(() -> call(packed, Optional.empty()).ticket().orElse("")));
            call(packed, archives.read(OutputArchives.OUTPUTS, Map.of(), target::upload));
        }
        archives.delete();
    }

    private Saving.FolderRoom call(Packed packed, Optional<String> archive) {
        Saving.SaveFolder request =
                new Saving.SaveFolder(link.secret(), packed.stampedLeaseId(), packed.jobId(), archive, packed.isLost());
        return link.rpc().call("public/grid.agent_save_folder", request, Saving.FolderRoom.class);
    }

    @Override
    public void close() {
        packing.close();
        sending.close();
    }
}
