package org.calx.grid.api.internal;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.api.Tasks;
import org.calx.grid.api.internal.Batching.BatchPlan;
import org.calx.service.method.Field;

/** Services: the replicas of a job file behind one URL. */
public final class Serving {
    private Serving() {}

    /** A job file with a {@code service} section, and what its buyer adds to it. */
    public record ServiceFile(
            @Field(value = "The job file's text.", min = 1, max = Tasks.MAX_FILE_CHARS)
            String file,

            @Field(value = "The service's name; by default the file's `name`.", max = 60)
            Optional<String> name,

            @Field(value = "Its name if neither gives one, such as that of the file.", max = 255)
            Optional<String> defaultName,

            @Field("Variables that are added to the file's, or replace them.")
            Optional<Map<String, String>> env,

            @Field("Variables that the venue stores encrypted until the service is deleted.")
            Optional<Map<String, String>> secrets,

            @Field(
                    value = "The highest price of a GPU-hour or core-hour; by default twice today's.",
                    min = 0,
                    max = 100_000)
            Optional<BigDecimal> maxPrice,

            @Field(
                    value =
                            "The most that the service may cost in all. By default an update keeps it, and a new service gets a week's rent.",
                    min = 0,
                    max = 1_000_000_000)
            Optional<BigDecimal> budget,

            @Field(value = "Whether an update stops the old replicas first.", byDefault = "false")
            boolean replace) {}

    /** What serving a file takes. Nothing is reserved. */
    public record ServicePlan(
            @Field("The service's name.") String name,
            @Field("Whether a service of this name exists.") boolean isUpdate,

            @Field("What to upload, and the quote of one replica.")
            BatchPlan replica,

            @Field("The fewest replicas.") int minReplicas,

            @Field("The most replicas, except during an update.")
            int maxReplicas,

            @Field("The highest price of a GPU-hour or core-hour.")
            BigDecimal maxPrice,

            @Field("The most that it may cost in all.") BigDecimal budget,

            @Field("The allowance that it needs beyond that of `get_renewal_allowance`.")
            BigDecimal allowance) {}

    /** Starts a service, or updates the one of its name. */
    public record StartService(
            @Field(value = "The caller's id of this request. A repeat changes nothing.", min = 1, max = 64)
            String requestId,

            @JsonUnwrapped ServiceFile service,

            @Field(value = "The id of the tar archive of the folder and the uploads.", min = 64, max = 64)
            Optional<String> archive) {}

    /** Names a service. */
    public record ServiceName(
            @Field(value = "Its name.", max = 60) String name) {}

    /** Changes a service's budget. */
    public record ServiceBudget(
            @Field(value = "Its name.", max = 60) String name,

            @Field(
                    value = "The most that it may cost in all. Hours that are held already stay.",
                    min = 0,
                    max = 1_000_000_000)
            BigDecimal budget) {}

    /** How a service is doing. */
    public enum ServiceState {
        /** No replica of its newest version is ready yet. */
        STARTING,
        READY,
        /** It has no replicas until a request comes. */
        IDLE,
        /** It starts no more replicas, until it is updated or gets more budget. */
        HALTED,
        DELETED
    }

    /** How a replica is doing. */
    public enum ReplicaState {
        /** For machines or money, at no cost. */
        WAITING,
        STARTING,
        READY,
        UNHEALTHY,
        /** It takes no new requests, and ends with its last one. */
        DRAINING
    }

    /** A job of a service. */
    public record ReplicaView(
            @Field("Its job.") long jobId,
            @Field("The version of the file that it runs.") int version,
            @Field("Only a ready one takes requests.") ReplicaState state,
            @Field("Why it is not ready.") Optional<String> message) {}

    /** A service. `get_endpoints` has its URL. */
    public record ServiceView(
            @Field("Its name.") String name,
            @Field("Counts its updates, from 1.") int version,
            @Field("That of its newest version.") ServiceState state,
            @Field("How many replicas it should have now.") int wanted,
            @Field("Oldest first.") List<ReplicaView> replicas,

            @Field("The job of the replica that ended last.")
            Optional<Long> lastJobId,

            @Field("Why that ended, or why no replica starts.")
            Optional<String> message,

            @Field("Its reported usage so far, billed or not.")
            BigDecimal cost,

            @Field("The most that it may cost in all.") BigDecimal budget) {}
}
