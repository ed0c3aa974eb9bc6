package org.calx.grid.job;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.grid.state.Job;
import org.calx.grid.state.parts.DiskFiles;

/** Who is ahead of a job at an account's volumes. Writers take turns in the order of their submission, unless a volume is shared, and readers never wait. */
final class VolumeClaims {
    private final Volumes volumes;
    private final int accountId;
    private final Map<String, Long> writers;

    /** With the jobs that have their volumes now. */
    VolumeClaims(Volumes volumes, int accountId) {
        this.volumes = volumes;
        this.accountId = accountId;
        writers = volumes.writers(accountId);
    }

    /** Says how writers avoid waiting for each other. */
    static String advice(String name) {
        return "calx volume set " + name + " --shared lets writers run side by side";
    }

    /** Says which job writes a volume, or waits to. */
    Optional<String> use(String name) {
        return Optional.ofNullable(writers.get(name)).map(jobId -> "the volume " + name + " is in use by job " + jobId);
    }

    /** Puts a job ahead of those that are asked about later. */
    void add(Job job) {
        job.volumes.values().stream()
                .filter(name -> !job.readOnlyVolumes.contains(name))
                .forEach(name -> writers.putIfAbsent(name, job.id));
    }

    /** @param jobId 0 for a job that is not submitted yet */
    Optional<String> obstacle(long jobId, Collection<String> names, Set<String> readOnly) {
        return firstBusy(jobId, names, readOnly).map(DiskFiles.BusyVolume::reason);
    }

    Optional<DiskFiles.BusyVolume> firstBusy(long jobId, Collection<String> names, Set<String> readOnly) {
        for (String name : names) {
            Long writer = writers.get(name);
            if (writer != null
                    && writer != jobId
                    && !readOnly.contains(name)
                    && !volumes.isConcurrent(accountId, name)) {
                return use(name).map(reason -> new DiskFiles.BusyVolume(writer, reason + "; " + advice(name)));
            }
        }
        return Optional.empty();
    }
}
