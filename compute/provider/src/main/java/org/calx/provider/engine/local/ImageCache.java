package org.calx.provider.engine.local;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.protocol.Benchmark;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.Job;
import org.calx.provider.engine.Trial;
import org.calx.provider.internal.TrialImage;

/**
 * Gets jobs their images, and bounds the store as a kubelet does: above a high mark it evicts the least recently used images down to a low one.
 * The images of jobs and lasting disks are pinned, as are the agent's own.
 *
 * @param maxBytes what the leases leave of the disk; 0 for no limit but the file system's
 */
record ImageCache(Tools tools, Containers containers, long maxBytes) {
    /** With a prefix if the image is in one tenant's store. */
    static final String ID = "([0-9a-f]{20}-)?[0-9a-f]{64}";

    private static final int HIGH_PERCENT = 85;
    private static final int LOW_PERCENT = 80;

    /** Covers the time from a pull's end to its job's pin. */
    private static final Duration MIN_AGE = Duration.ofMinutes(2);

    private record Own(String name, String id) {}

    /**
     * An image, once it is here.
     *
     * @param pulls the folder of the lease's pulls
     * @throws InvalidJobException if it cannot be pulled
     */
    Optional<ImageFetch.Found> fetch(Path pulls, String tenant, Job job, String image) {
        Optional<String> ownId;
        if (TrialImage.NAME.equals(image)) {
            // Proofs and probes run on threads of their own.
            synchronized (TrialImage.class) {
                ownId = own("trial", image)
                        .or(() -> Optional.of(
                                keep("trial", image, containers.add(TrialImage.build(tools, folder("trial-image"))))));
            }
        } else if (Benchmark.IMAGE.equals(image) && job.registryLogin().isEmpty()) {
            // Checks of a grade run in the image that measured it, which the provider may have replaced.
            String source = Disk.text(folder("grade-image")).orElse(image);
            ownId = own("grade", source)
                    .or(() -> pull(pulls, tenant, job, source).map(found -> keep("grade", source, found.imageId())));
        } else {
            return pull(pulls, tenant, job, image);
        }
        return ownId.map(id -> new ImageFetch.Found(id, null, false));
    }

    /**
     * Fetches an image for a run that is about to start, and returns its id.
     *
     * @throws InvalidJobException if it cannot be pulled, or cannot run on this machine with these GPUs
     */
    Optional<String> prepare(Path pulls, String tenant, Job job, String image, LocalRun run, List<Path> gpus) {
        return fetch(pulls, tenant, job, image).map(found -> {
            new ImageNeeds(tools, containers.inspect(found.imageId()), gpus)
                    .require(job.order().env());
            if (found.isUnconfirmed() && !Trial.isTrial(job.key())) {
                Disk.folder(run.folder(), "rwx------");
                Disk.write(
                        run.log(),
                        "calx: the registry has not confirmed the tag; running the cached " + found.pin(image) + "\n");
            }
            return found.imageId();
        });
    }

    private Optional<ImageFetch.Found> pull(Path pulls, String tenant, Job job, String image) {
        Disk.folder(containers.store(), "rwx------");
        Optional<ImageFetch.Found> found = new ImageFetch(this, pulls, tenant, job, image).advance();
        found.ifPresent(each -> stamp(each.imageId(), Instant.now()));
        return found;
    }

    PulledImages pulled() {
        return new PulledImages(containers, folder("images-pulled"));
    }

    /** The id of the agent's own image of a kind, if the store has it. */
    private Optional<String> own(String kind, String name) {
        return Disk.load(folder("images-own").resolve(kind), Own.class)
                .filter(own -> own.name().equals(name))
                .map(Own::id)
                .filter(containers::has);
    }

    /** Whether a grade was measured in an image. It asks no program. */
    boolean hasGradeImage() {
        return Files.exists(folder("images-own").resolve("grade"));
    }

    private String keep(String kind, String name, String imageId) {
        containers.pin(kind, imageId);
        Disk.save(Disk.folder(folder("images-own"), "rwx------").resolve(kind), new Own(name, imageId));
        return imageId;
    }

    /** Evicts images if the store or its file system is too full. */
    void trim(Instant now) {
        if (!Files.exists(containers.store())) {
            return;
        }
        Map<String, Long> sizes = new HashMap<>(containers.sizesBytes());
        pulled().retain(sizes.keySet());
        Disk.list(folder("images-used")).stream()
                .filter(file -> !sizes.containsKey(file.getFileName().toString()))
                .forEach(Disk::delete);
        sizes.keySet().stream().filter(id -> usedS(id).isEmpty()).forEach(id -> stamp(id, now));
        if (!isAbove(HIGH_PERCENT, sizes)) {
            return;
        }
        List<String> oldestFirst = sizes.keySet().stream()
                .filter(id -> usedS(id).orElseThrow() <= now.minus(MIN_AGE).getEpochSecond())
                .sorted(Comparator.comparing(id -> usedS(id).orElseThrow()))
                .toList();
        for (String id : oldestFirst) {
            if (!isAbove(LOW_PERCENT, sizes)) {
                return;
            } else if (containers.evict(id)) {
                sizes.remove(id);
            } else {
                stamp(id, now);
            }
        }
    }

    private boolean isAbove(int percent, Map<String, Long> sizesBytes) {
        File disk = containers.store().toFile();
        long usedBytes = disk.getTotalSpace() - disk.getFreeSpace();
        return usedBytes > (usedBytes + disk.getUsableSpace()) / 100 * percent
                || maxBytes > 0
                        && sizesBytes.values().stream()
                                        .mapToLong(Long::longValue)
                                        .sum()
                                > maxBytes / 100 * percent;
    }

    private void stamp(String imageId, Instant time) {
        Disk.save(Disk.folder(folder("images-used"), "rwx------").resolve(imageId), time.getEpochSecond());
    }

    private Optional<Long> usedS(String imageId) {
        return Disk.load(folder("images-used").resolve(imageId), Long.class);
    }

    private Path folder(String name) {
        return containers.store().resolveSibling(name);
    }
}
