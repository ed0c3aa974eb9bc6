package org.calx.grid.protocol.internal;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.grid.protocol.internal.challenge.Challenging.ChallengeResult;
import org.calx.service.method.Field;

/** The messages with which a provider says when its machines are for rent. */
public final class Availability {
    private Availability() {}

    /** Whether new leases are sold, and until when. It replaces the earlier terms of the cluster or node. */
    public record OfferTerms(
            @Field(value = "The node; if absent, the whole cluster. Both must allow a lease.", min = 1, max = 100)
            Optional<String> node,

            @Field("False stops all new leases and extensions. Leases that are sold go on.")
            boolean listed,

            @Field(
                    value = "No machines are sold for a later time. Instances' disks are kept for 7 more days.",
                    unit = "seconds",
                    min = 0)
            Optional<Long> endS) {}

    /** A time in which machines may be down. */
    public record Downtime(
            @Field(value = "The node; if absent, the whole cluster.", min = 1, max = 100)
            Optional<String> node,

            @Field(value = "Its start, within 366 days.", unit = "seconds", min = 0)
            long startS,

            @Field(value = "Its end, at most 14 days later.", unit = "seconds", min = 0)
            long endS) {}

    /** An announced maintenance. */
    public record MaintenanceView(
            @Field("Its number in the cluster.") long maintenanceId,

            @Field("The node; absent for the whole cluster.")
            Optional<String> node,

            @Field(value = "Its start.", unit = "seconds") long startS,
            @Field(value = "Its end.", unit = "seconds") long endS) {}

    /** Whether a node is for rent. */
    public record NodeOffer(
            @Field("Its name.") String name,
            @Field("Its state; `failed` if it is silent.") NodeState state,
            @Field("Why it gets no new leases now.") Optional<String> withdrawn,
            @Field("False if the node itself is unlisted.") boolean listed,

            @Field(value = "The end of its own offer.", unit = "seconds")
            Optional<Long> endS,

            @Field("Its GPUs or cores.") int units,

            @Field("The GPUs that have proved their identity within the last hour.")
            int attestedGpus,

            @Field(value = "The size of the instances' disks that it keeps.", unit = "GB")
            long diskGb,

            @Field(
                    value = "If its offer ends, how long it must stay up for buyers to fetch their files.",
                    unit = "seconds")
            Optional<Long> disksUntilS,

            @Field("The state of each GPU, if its agent reports that and is not silent.")
            Optional<List<GpuHealth.GpuStatus>> gpus,

            @Field("Its last challenge; absent if it has had none.")
            Optional<ChallengeResult> challenge,

            @Field("The updates without which it is class C, each as a program and its min version.")
            Optional<List<String>> missingPatches) {}

    /** Whether a cluster and its nodes are for rent. */
    public record ClusterOffer(
            @Field("The cluster's number.") long clusterId,
            @Field("False if it is unlisted.") boolean listed,

            @Field(value = "The end of its offer.", unit = "seconds")
            Optional<Long> endS,

            @Field("What its jobs may use, such as `image` and `ssh`.")
            List<String> features,

            @Field("The maintenance that is not over.") List<MaintenanceView> maintenance,

            @Field("The price of new disks, for a GB and a month.")
            BigDecimal storagePrice,

            @Field(
                    "The rent of disks that is reported and not paid yet. It waits for each disk's next start, or its end.")
            BigDecimal storageDue,

            @Field("Its nodes.") List<NodeOffer> nodes) {}

    /** What buyers see of one cluster's machines of a model. */
    public record Listing(
            @Field("The cluster's name.") String provider,
            @Field("Where it is.") String region,
            @Field("The model.") String model,
            @Field("The GPUs or cores on offer.") int units,

            @Field("Those that have proved their identity within the last hour.")
            int attestedGpus,

            @Field(value = "No lease ends later.", unit = "seconds")
            Optional<Long> endS,

            @Field("The maintenance that is not over.") List<MaintenanceView> maintenance,

            @Field("The last challenges of its nodes; absent if they have had none.")
            Optional<ChallengeResult> challenge) {}

    /** Sets the terms of one of the account's clusters. */
    public record SetOffer(
            @Field("The cluster's number.") long clusterId,
            @Field("The terms.") OfferTerms terms) {}

    /** Announces maintenance of one of the account's clusters. */
    public record AnnounceMaintenance(
            @Field("The cluster's number.") long clusterId,
            @Field("The time. A repeat changes nothing.") Downtime downtime,

            @Field(value = "The most that the provider will pay to the buyers of leases in this time.", min = 0)
            BigDecimal maxCredit) {}

    /** Names a maintenance of one of the account's clusters. */
    public record CancelMaintenance(
            @Field("The cluster's number.") long clusterId,
            @Field("The maintenance's number.") long maintenanceId) {}

    /** Names the agent's cluster. */
    public record AgentCluster(
            @Field(value = "The cluster's secret.", max = 100)
            String secret) {}

    /** Sets the terms of the agent's cluster. */
    public record AgentOffer(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field("The terms.") OfferTerms terms) {}

    /** Announces maintenance of the agent's cluster, in a time for which no buyer is due a credit. */
    public record AgentMaintenance(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field("The time. A repeat changes nothing.") Downtime downtime) {}

    /** Names a maintenance of the agent's cluster. */
    public record AgentCancelMaintenance(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field("The maintenance's number.") long maintenanceId) {}
}
