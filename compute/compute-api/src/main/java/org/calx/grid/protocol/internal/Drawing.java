package org.calx.grid.protocol.internal;

import java.util.List;
import org.calx.service.method.Field;

/** The messages by which a workload runs on GPUs that another lease of its account pays for. */
public final class Drawing {
    /** The feature of giving a lease's units to workloads, while the lease keeps its files and is metered in full. */
    public static final String FEATURE = "own-hours";

    /** The feature of changing how many units a lease has while its jobs run. */
    public static final String RESIZE = "resize";

    /** Max leases in one {@link SyncDraws}. */
    public static final int MAX_LEASES = 2_000;

    private Drawing() {}

    /** Asks for the draws. Call it with each new plan, and when the list changes. */
    public record SyncDraws(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field(
                    value = "The leases in which logins have left processes, and which are therefore not idle.",
                    max = MAX_LEASES)
            List<Long> usedByLogins) {}

    /** Units of a lease that a workload has for some time. */
    public record DrawnSlot(
            @Field("The lease that pays for them.") long leaseId,
            @Field("The workload's own lease.") long workloadLeaseId,
            @Field("The node's name.") String node,
            @Field("GPUs or cores.") int units,
            @Field(value = "The start.", unit = "seconds") long fromS,
            @Field(value = "The end.", unit = "seconds") long toS) {}

    /** The answer to {@link SyncDraws}. */
    public record ClusterDraws(
            @Field("Present and future draws.") List<DrawnSlot> draws) {}
}
