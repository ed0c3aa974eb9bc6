package org.calx.grid.internal.serve;

import java.util.List;
import java.util.Map;
import org.calx.grid.state.Job;

/**
 * A name with ports.
 *
 * @param name {@code KIND/NAME}
 * @param userId the user whose it is; 0 if it is the whole account's
 * @param jobs the open jobs behind it, oldest first
 * @param ready those that may take requests once they run
 */
record Endpoint(
        int accountId,
        String name,
        int userId,
        Map<String, Integer> ports,
        List<Job> jobs,
        List<Job> ready,
        boolean isRoundRobin) {
    static Endpoint of(Job job) {
        return new Endpoint(job.accountId, job.endpoint, job.userId, job.ports, List.of(job), List.of(job), false);
    }
}
