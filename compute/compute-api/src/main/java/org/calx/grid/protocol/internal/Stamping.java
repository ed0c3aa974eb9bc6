package org.calx.grid.protocol.internal;

import java.util.List;
import org.calx.service.method.Field;

/**
 * The call with which an agent learns the stamps of its leases and jobs. A stamp is random, so it differs between two that a venue has given
 * the same number after its store was turned back.
 */
public final class Stamping {
    /** Max attempts in one {@link SyncStamps}. */
    public static final int MAX_TAKEN = 200;

    private static final int NUMBER_BITS = 40;

    /** Every stamp is below this. */
    public static final int STAMP_LIMIT = 1 << (Long.SIZE - 1 - NUMBER_BITS);

    private Stamping() {}

    /** What an agent sends as a job's id: its number with its stamp, which is 0 if the agent knows none. */
    public static long stampedId(long number, int stamp) {
        return (long) stamp << NUMBER_BITS | number;
    }

    /** The number in a {@link #stampedId}. */
    public static long number(long stampedId) {
        return stampedId & ((1L << NUMBER_BITS) - 1);
    }

    /** A lease or a job. */
    public record Stamped(
            @Field("Its number.") long id,
            @Field("Its stamp.") int stamp) {}

    /** An attempt whose numbers are those of another job that the agent still keeps. */
    public record TakenAttempt(
            @Field("The job's number.") long jobId,
            @Field("The attempt.") int attempt) {}

    /** Asks for the stamps. Send it whenever the plan changes. */
    public record SyncStamps(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field(
                    value =
                            "Queued jobs that need their next attempt, since another job has left files under this one's numbers.",
                    max = MAX_TAKEN)
            List<TakenAttempt> taken) {}

    /** The answer to {@link SyncStamps}. */
    public record ClusterStamps(
            @Field("The cluster's leases. One whose stamp has changed is another lease.")
            List<Stamped> leases,

            @Field(
                    "Their open jobs. A `job_id` of `stamp * 2^40 + id` in a report, or in a request for a ticket, matches no other job.")
            List<Stamped> jobs,

            @Field("The last usage report that the venue has. Send the usage of later ones again.")
            long reportSequence) {}
}
