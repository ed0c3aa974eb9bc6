package org.calx.grid.protocol;

import java.util.List;
import java.util.Optional;
import org.calx.service.method.Field;

/** The call with which an agent learns which instances' disks to keep. It deletes a disk only when the venue names it as deleted. */
public final class Storing {
    /** Max disks of one cluster; this many ids fit a gateway message. */
    public static final int MAX_DISKS = 1_000;

    private Storing() {}

    /** Says which disks the engine has. Send it when the plan changes, and every few seconds. */
    public record SyncDisks(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field(value = "The ids of all disks that the engine has.", max = 2 * MAX_DISKS)
            List<Long> present) {}

    /** A disk to keep. Its time is reported as usage of its lease, with a unit for each GB. */
    public record KeptDisk(
            @Field("Its id.") long diskId,
            @Field("The lease that pays for it.") long leaseId,
            @Field("The node that has it.") String node,
            @Field(value = "Its size.", unit = "GB") int sizeGb,

            @Field(value = "The end of its lease.", unit = "seconds")
            long endS,

            @Field("The job that runs on it.") Optional<Long> jobId,

            @Field("Whether the agent has ever reported it, so that no empty disk may take its place.")
            boolean mustExist,

            @Field("Whether its rent is held. Until then its job waits.")
            boolean isPaid) {}

    /** A disk to delete. */
    public record DeletedDisk(
            @Field("Its id.") long diskId,

            @Field("Its lease, whose usage is then complete.")
            long leaseId) {}

    /** The answer to {@link SyncDisks}. */
    public record DiskPlan(
            @Field("The disks to keep, or to create for their first job.")
            List<KeptDisk> kept,

            @Field("Those of the engine's disks that their buyers have deleted, or whose time has ended.")
            List<DeletedDisk> deleted) {}
}
