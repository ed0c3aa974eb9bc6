package org.calx.provider.engine.slurm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.calx.grid.protocol.Syncing;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.Job;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Scratch;
import org.calx.provider.engine.local.ImagePull;
import org.calx.provider.internal.TrialImage;

/**
 * Pulls buyers' images as SIF files, which a tenant runs without privileges. The cache is the agent's own, and each pull asks the registry,
 * so that a cached private image needs its login too.
 *
 * @param folder the agent's, for the cache and the pulls
 */
record Apptainer(Tools tools, Path folder) {
    boolean isInstalled() {
        return tools.find("apptainer").isPresent();
    }

    /** Whether it takes a login for one pull, as from version 1.4 on. */
    static boolean canPull(Tools tools) {
        return tools.attempt(List.of("apptainer", "pull", "--help"), "").text().contains("--authfile");
    }

    /** @return whether the image is among the job's files */
    boolean advance(Job job, String image, Path files) {
        Path own = Disk.folder(folder, "rwx------");
        ImagePull pull = pull(job.key());
        // The trial builds its image, and must still fail where no pull would work.
        if (!Files.exists(pull.folder()) && !canPull(tools)) {
            throw new InvalidJobException(
                    Syncing.HOST_FAULT + "its Apptainer has no --authfile; install version 1.4 or later");
        }
        if (!Files.exists(pull.folder()) && !trim(Disk.freeBytes(own))) {
            return false;
        }
        Tools puller = tools.with("APPTAINER_CACHEDIR", own.toString())
                .with("APPTAINER_TMPDIR", pull.folder().toString())
                .with("HOME", pull.folder().toString());
        return pull.advance(
                        puller,
                        login -> TrialImage.NAME.equals(image)
                                ? List.of(
                                        "apptainer",
                                        "build",
                                        "--force",
                                        files.resolve("image.sif").toString(),
                                        TrialImage.build(tools, pull.folder().resolve("files"))
                                                .toString())
                                : List.of(
                                        "apptainer",
                                        "pull",
                                        "--force",
                                        "--authfile",
                                        login.toString(),
                                        files.resolve("image.sif").toString(),
                                        ImagePull.address(image)),
                        job,
                        image)
                .isPresent();
    }

    /**
     * Empties a cache that is larger than the space that it leaves. Jobs have their own copies, and Apptainer's index allows no less.
     *
     * @return false if that must wait for running pulls
     */
    boolean trim(long freeBytes) {
        Path cache = folder.resolve("cache");
        String usage =
                tools.attempt(List.of("du", "-sB1", cache.toString()), "").text();
        if (usage.isBlank() || Long.parseLong(usage.split("\t")[0]) <= freeBytes) {
            return true;
        }
        boolean isInUse = Disk.list(folder).stream()
                .filter(entry -> entry.getFileName().toString().startsWith("pulls-"))
                .flatMap(pulls -> Disk.list(pulls).stream())
                .anyMatch(pull -> new ImagePull(null, pull).progress().isPresent());
        if (!isInUse) {
            new Scratch(tools, cache, null).wipe();
        }
        return !isInUse;
    }

    ImagePull pull(JobKey job) {
        return new ImagePull(job, pulls(job.leaseId()).resolve(job.name()));
    }

    void release(long leaseId) {
        Disk.list(pulls(leaseId)).forEach(pull -> new ImagePull(null, pull).kill());
        new Scratch(tools, pulls(leaseId), null).wipe();
    }

    private Path pulls(long leaseId) {
        return folder.resolve("pulls-" + leaseId);
    }
}
