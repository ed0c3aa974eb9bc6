package org.calx.grid.api.internal;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.calx.grid.api.Renting;
import org.calx.service.method.Field;

/** The cores, memory and disk that come with GPUs or cores. The records that extend released ones keep their names, which the SDKs use. */
public final class Sizing {
    /** Max nodes in one {@link ReportShares}. */
    public static final int MAX_NODES_PER_CALL = 200;

    /** Max GiB of memory or disk in a demand. */
    public static final long MAX_GIB = 100_000_000;

    private static final String PROVIDER_ID = "Only this cluster of `public/grid.get_providers`, admitted or not.";

    private Sizing() {}

    /** What a lease must have in all. */
    public record Minimum(
            @Field(value = "The fewest cores that the lease must have in all.", min = 1, max = 1_000_000)
            Optional<Integer> cpus,

            @Field(value = "The least memory that it must have in all.", unit = "GiB", min = 0, max = MAX_GIB)
            Optional<BigDecimal> memoryGib,

            @Field(value = "The least disk that it must have in all.", unit = "GiB", min = 0, max = MAX_GIB)
            Optional<BigDecimal> diskGib,

            @Field(value = Needing.NEEDS, max = Needing.MAX_NEEDS)
            Optional<List<String>> needs) {

        /** Any machines will do. */
        public static final Minimum NONE = new Minimum(Optional.empty(), Optional.empty(), Optional.empty());

        /** Only amounts. */
        public Minimum(Optional<Integer> cpus, Optional<BigDecimal> memoryGib, Optional<BigDecimal> diskGib) {
            this(cpus, memoryGib, diskGib, Optional.empty());
        }
    }

    /** The machines that a buyer wants. */
    public record Demand(
            @JsonUnwrapped Renting.Demand demand,
            @JsonUnwrapped Minimum minimum,
            @Field(value = PROVIDER_ID, min = 1) Optional<Long> providerId) {
        /** From any provider. */
        public Demand(Renting.Demand demand, Minimum minimum) {
            this(demand, minimum, Optional.empty());
        }
    }

    /** Rents the best match. */
    public record Rent(
            @JsonUnwrapped Renting.Rent rent,
            @JsonUnwrapped Minimum minimum,
            @Field(value = PROVIDER_ID, min = 1) Optional<Long> providerId) {
        /** From any provider. */
        public Rent(Renting.Rent rent, Minimum minimum) {
            this(rent, minimum, Optional.empty());
        }
    }

    /** The nodes of one model, grade and platform in one cluster. */
    public record Offer(
            @JsonUnwrapped Renting.Offer offer,

            @Field("The cores that come with one GPU or core on the smallest node, if known.")
            Optional<Long> cpus,

            @Field(value = "Likewise its share of the machine's memory.", unit = "GiB")
            Optional<BigDecimal> memoryGib,

            @Field(value = "Likewise its share of the disk.", unit = "GiB")
            Optional<BigDecimal> diskGib,

            @JsonUnwrapped Needing.Platform platform) {}

    /** What comes with one of a node's GPUs or cores; 0 where that is not known. */
    public record NodeShare(
            @Field(value = "The node's name.", max = 100) String node,
            @Field(value = "Cores.", min = 0, max = 100_000) long cores,

            @Field(value = "Memory.", unit = "MiB", min = 0, max = 1_000_000_000)
            long memoryMib,

            @Field(value = "Disk.", unit = "MiB", min = 0, max = 1_000_000_000_000L)
            long diskMib) {}

    /** States the shares of registered nodes. */
    public record ReportShares(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field(value = "The nodes.", max = MAX_NODES_PER_CALL)
            List<NodeShare> nodes) {}

    /** What a node's tools say of its software and processor. */
    public record NodePlatform(
            @Field(value = "The node's name.", max = 100) String node,

            @Field(value = "The maker of its GPUs.", max = 40)
            Optional<String> gpuVendor,

            @Field(value = "The version of their driver.", max = 40)
            Optional<String> driver,

            @Field(value = "The processor, as `uname -m` prints it.", max = 40)
            Optional<String> processor) {}

    /** States the platforms of registered nodes. */
    public record ReportPlatforms(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field(value = "The nodes.", max = MAX_NODES_PER_CALL)
            List<NodePlatform> nodes) {}
}
