package org.calx.grid.job;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.grid.internal.state.DiskFiles;
import org.calx.grid.state.Job;

/** Who is ahead of a job at an account's volumes. Any number of jobs read one, or one job writes it, in the order of their submission. */
final class VolumeClaims {
    private final Map<String, Long> writers;
    private final Map<String, Long> readers = new HashMap<>();

    /** With the jobs that have their volumes now. */
    VolumeClaims(Volumes volumes, int accountId) {
        writers = volumes.writers(accountId);
        volumes.grid().jobs.open().stream()
                .filter(job -> job.accountId == accountId && job.isOpen() && !job.isWaiting())
                .forEach(job -> job.readOnlyVolumes.forEach(name -> readers.putIfAbsent(name, job.id)));
    }

    /** Puts a job ahead of those that are asked about later. */
    void add(Job job) {
        job.volumes.values().forEach(name -> (job.readOnlyVolumes.contains(name) ? readers : writers)
                .putIfAbsent(name, job.id));
    }

    /** @param jobId 0 for a job that is not submitted yet */
    Optional<String> obstacle(long jobId, Collection<String> names, Set<String> readOnly) {
        return firstBusy(jobId, names, readOnly).map(DiskFiles.BusyVolume::reason);
    }

    Optional<DiskFiles.BusyVolume> firstBusy(long jobId, Collection<String> names, Set<String> readOnly) {
        for (String name : names) {
            Long writer = writers.get(name);
            if (writer != null && writer != jobId) {
                return Optional.of(
                        new DiskFiles.BusyVolume(writer, "the volume " + name + " is in use by job " + writer));
            }
            if (!readOnly.contains(name) && readers.containsKey(name) && writer == null) {
                return Optional.of(new DiskFiles.BusyVolume(
                        readers.get(name), "the volume " + name + " is being read by job " + readers.get(name)));
            }
        }
        return Optional.empty();
    }
}
