package org.calx.grid.api.internal;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.calx.service.method.Field;

/** What an account stores at the venue. */
public final class Storage {
    /** The most pieces that one call of {@code delete_uploads} deletes. */
    public static final int MAX_DELETED_PIECES = 10_000;

    private Storage() {}

    /** The outputs of one job. */
    public record StoredOutputs(
            @Field("The job.") long jobId,
            @Field(value = "Their size.", unit = "bytes") long bytes) {}

    /** An account's files, and its quota. */
    public record StorageView(
            @Field("The account's trust level: `unfunded`, `paying` or `admitted`.")
            String level,

            @Field(value = "The most that it may store, if the venue's disk has room.", unit = "bytes")
            long limitBytes,

            @Field(value = "Jobs' folders. They go two days after their last use.", unit = "bytes")
            long uploadBytes,

            @Field(value = "Jobs' outputs. They go after 30 days.", unit = "bytes")
            long outputBytes,

            @Field(value = "Volumes, which stay.", unit = "bytes")
            long volumeBytes,

            @Field("The 100 largest outputs.") List<StoredOutputs> outputs,

            @Field(
                    "What a GB above the free quota costs for 730 hours, with the venue's VAT; absent if that is not sold.")
            Optional<BigDecimal> price,

            @Field("What the account has accepted to pay for; absent for nothing.")
            Optional<PaidStorage> paid) {}

    /** Storage above the free quota. */
    public record PaidStorage(
            @Field("The cap, in GB above the free quota.") long maxGb,
            @Field("The accepted price.") BigDecimal price,

            @Field("Whether cash or allowance is lacking for it. Only the free quota applies then.")
            boolean isUnpaid) {}

    /** Accepts a price and a cap for storage above the free quota. */
    public record SetStorageLimit(
            @Field(value = "The cap, in GB above the free quota; 0 to pay for none.", min = 0, max = 1_000_000)
            long maxGb,

            @Field(value = "The `price` of `get_storage`; needed unless the cap is 0.", min = 0, max = 1_000_000)
            Optional<BigDecimal> price) {}
}
