package org.calx.grid.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.api.Renting.Tier;
import org.calx.service.method.Field;

/** What buyers send and see of instances: named containers whose disks outlive their leases. */
public final class Instancing {
    /** What a name looks like. It cannot be taken for a lease's number. */
    public static final String NAME = "[a-z]([a-z0-9-]{0,28}[a-z0-9])?";

    /** Max days for which a stopped instance's disk is paid in advance. */
    public static final int MAX_KEEP_DAYS = 30;

    /** How long a provider keeps disks beyond the end of its offer, so that buyers can fetch their files. */
    public static final int FETCH_DAYS = 7;

    private Instancing() {}

    /** How far an instance is. */
    public enum InstanceState {
        /** It starts as soon as its node has the machines. */
        WAITING,
        STARTING,
        RUNNING,
        STOPPED,
        /** Its first start failed, and nothing is kept. */
        FAILED,
        /** Its disk's time has ended, and the disk is deleted. */
        EXPIRED,
        DELETED
    }

    /** An instance to create, or to start again. What is absent stays as it was, or comes from the template. */
    public record InstanceSpec(
            @Field(value = "Its name: small letters, digits and hyphens, beginning with a letter.", min = 1, max = 30)
            String name,

            @Field(value = "The name of a template, for a new instance.", max = 30)
            Optional<String> template,

            @Field(value = "Its OCI image. It changes only with a released disk.", max = 300)
            Optional<String> image,

            @Field(
                    value = "The model, such as `H100`, or `CPU`. It changes only with a released disk.",
                    min = 1,
                    max = 30)
            Optional<String> model,

            @Field(value = "GPUs, or cores of the model `CPU`, on one node.", min = 1, max = 65_536)
            Optional<Integer> gpus,

            @Field("`standard`, or `spot`, which can be preempted, and then waits for its node.")
            Optional<Tier> tier,

            @Field(value = "Only this region. It changes only with a released disk.", max = 30)
            Optional<String> region,

            @Field(value = "The size of its disk, without the image. It can grow.", unit = "GB", min = 1, max = 100_000)
            Optional<Integer> diskGb,

            @Field(
                    value = "How long the disk is kept after a stop; 7 at first.",
                    unit = "days",
                    min = 1,
                    max = MAX_KEEP_DAYS)
            Optional<Integer> keepDays,

            @Field(
                    value = "A shell script that runs at each start, and whose end stops it; empty for none.",
                    max = 8_000)
            Optional<String> command,

            @Field(value = "The ports that get URLs.", max = 10)
            Optional<List<Integer>> ports,

            @Field("Variables that are added to its own, or replace them.")
            Optional<Map<String, String>> env,

            @Field("Likewise, but stored encrypted and masked in its output. The provider can read them.")
            Optional<Map<String, String>> secrets,

            @Field(
                    value = "The most that the machines cost until it stops; a week's rent if absent.",
                    min = 0,
                    max = 1_000_000_000)
            Optional<BigDecimal> budget,

            @Field(
                    value = "It stops after this long without a connection; 0 for never.",
                    unit = "minutes",
                    min = 0,
                    max = 43_200)
            Optional<Integer> idleMinutes,

            @Field(
                    value = "True to start it for an hour without GPUs and its command, to get at its files.",
                    byDefault = "false")
            boolean filesOnly) {}

    /** What starting an instance costs. Nothing is reserved. */
    public record InstanceQuote(
            @Field("The cluster's name.") String provider,
            @Field("Where it is.") String region,
            @Field("Whether the machines are simulated.") boolean simulated,

            @Field("Whether the instance can reach the internet.")
            boolean hasNetwork,

            @Field("The image.") String image,
            @Field("The model.") String model,

            @Field("GPUs or cores; 0 to get at the files only.")
            int gpus,

            @Field("The price of a GPU-hour or core-hour.") BigDecimal price,
            @Field("The max price after the first hour.") BigDecimal renewalPrice,

            @Field("The most that the machines cost until it stops.")
            BigDecimal budget,

            @Field(value = "How long the budget lasts.", unit = "hours")
            BigDecimal hours,

            @Field(value = "The size of the disk.", unit = "GB")
            int diskGb,

            @Field("What the disk costs a day, running or stopped.")
            BigDecimal diskPerDay,

            @Field(value = "How long the disk is kept after a stop.", unit = "days")
            int keepDays,

            @Field(value = "When the provider's offer ends, and with it the machines.", unit = "seconds")
            Optional<Long> offerEndS,

            @Field(value = "With such an end, the latest time until which the disk is kept.", unit = "seconds")
            Optional<Long> maxKeptUntilS,

            @Field("What is held at the start: an hour of the machines, and the disk's days.")
            BigDecimal held,

            @Field("The allowance that it needs up to its budget, beyond that of `get_renewal_allowance`.")
            BigDecimal allowance,

            @Field("Why its node cannot start it now.") Optional<String> obstacle) {}

    /** Starts an instance. */
    public record StartInstance(
            @Field(
                    value = "The caller's id of this request. A repeat returns the instance as it is.",
                    min = 1,
                    max = 64)
            String requestId,

            @JsonUnwrapped InstanceSpec spec,

            @Field(value = "The highest price of a GPU-hour or core-hour.", min = 0, max = 100_000)
            Optional<BigDecimal> maxPrice,

            @Field(value = "The most that a new disk may cost a day.", min = 0, max = 1_000_000_000)
            Optional<BigDecimal> maxDiskPerDay,

            @Field(value = "True to wait if it cannot start now.", byDefault = "false")
            boolean isWaiting) {}

    /** Names an instance. */
    public record InstanceName(
            @Field(value = "Its name.", max = 30) String name) {}

    /** Stops an instance, or changes how long a stopped one is kept. */
    public record StopInstance(
            @Field(value = "Its name.", max = 30) String name,

            @Field(
                    value = "Keeps the disk this long from now, and after later stops.",
                    unit = "days",
                    min = 1,
                    max = MAX_KEEP_DAYS)
            Optional<Integer> keepDays) {}

    /** Sets when an idle instance stops. */
    public record InstanceAutostop(
            @Field(value = "Its name.", max = 30) String name,

            @Field(
                    value = "How long it may go without a connection; 0 for ever.",
                    unit = "minutes",
                    min = 0,
                    max = 43_200)
            int idleMinutes) {}

    /** An instance as its buyer sees it. */
    public record InstanceView(
            @Field("Its name.") String name,
            @Field("How far it is.") InstanceState state,

            @Field("Why it waits or has stopped, or what threatens it.")
            Optional<String> message,

            @Field("Its image.") String image,
            @Field("The model.") String model,
            @Field("GPUs or cores when it runs.") int gpus,

            @Field("Whether it runs without them, to get at its files.")
            boolean filesOnly,

            @Field("The name of the cluster that has it.") String provider,
            @Field("Where that is.") String region,
            @Field("Whether the machines are simulated.") boolean simulated,

            @Field("The lease of its machines, unless it is stopped.")
            Optional<Long> leaseId,

            @Field("Its latest job, which has its output.") Optional<Long> jobId,
            @Field("The ports that get URLs.") List<Integer> ports,

            @Field("The price of a GPU-hour or core-hour at its latest start.")
            BigDecimal price,

            @Field("The most that the machines cost from that start until it stops.")
            BigDecimal budget,

            @Field(value = "It stops after this long without a connection; 0 for never.", unit = "minutes")
            int idleMinutes,

            @Field("The lease that pays for its disk.") long diskLeaseId,

            @Field(value = "The size of its disk.", unit = "GB")
            int diskGb,

            @Field("What the disk costs a day.") BigDecimal diskPerDay,

            @Field(value = "How long the disk is kept after a stop.", unit = "days")
            int keepDays,

            @Field(value = "The disk is paid for until then, and is deleted unless that is moved.", unit = "seconds")
            long keptUntilS,

            @Field("What its machines and disk have cost so far, billed or not.")
            BigDecimal cost) {}

    /** What an operator offers as a starting point. */
    public record Template(
            @Field(value = "Its name: small letters, digits and hyphens.", min = 1, max = 30)
            String name,

            @Field(value = "What the page calls it.", min = 1, max = 40)
            String title,

            @Field(value = "A sentence about it, in English.", max = 200)
            String description,

            @Field(value = "The same in Chinese.", max = 200)
            Optional<String> descriptionZh,

            @Field(value = "Its OCI image.", min = 1, max = 300)
            String image,

            @Field(value = "The shell script that runs at each start.", max = 8_000)
            Optional<String> command,

            @Field(value = "The ports that get URLs.", max = 10)
            Optional<List<Integer>> ports,

            @Field("Its variables.") Optional<Map<String, String>> env,

            @Field(value = "The size of its disk.", unit = "GB", min = 1, max = 100_000, byDefault = "20")
            int diskGb) {}

    /** A provider's price for instances' disks. */
    public record StoragePrice(
            @Field("The cluster's number.") long clusterId,

            @Field(value = "For a GB and a month of 730 hours. Disks that exist keep theirs.", min = 0, max = 1_000)
            BigDecimal price) {}
}
