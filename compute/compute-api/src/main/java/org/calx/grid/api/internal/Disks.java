package org.calx.grid.api.internal;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.calx.grid.api.Instancing;
import org.calx.grid.api.internal.autostop.Idling;
import org.calx.grid.api.internal.secrets.SecretApi;
import org.calx.service.method.Access;
import org.calx.service.method.Field;

/** What buyers send and see of instances' disks, and of saved working folders. Records that extend others keep their names, which the SDKs use. */
public final class Disks {
    private static final String STORED_SECRETS =
            "The variables of the stored secrets that it gets. They replace those of the last start.";

    private Disks() {}

    /** An instance to create, or to start again. */
    public record InstanceSpec(
            @JsonUnwrapped Instancing.InstanceSpec spec,

            @Field(value = "Volumes, as `NAME:PATH` or `NAME:PATH:ro`. They replace those of the last start.", max = 16)
            Optional<List<String>> volumes,

            @Field(value = Needing.NEEDS, max = Needing.MAX_NEEDS)
            Optional<List<String>> needs,

            @Field(value = STORED_SECRETS, max = SecretApi.MAX_SECRETS)
            Optional<List<String>> storedSecrets,

            @Field(Idling.WAIT_FOR_WORK) Optional<Boolean> waitForWork) {
        /** Creates one without further options. */
        public InstanceSpec(Instancing.InstanceSpec spec) {
            this(spec, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        }

        /** Returns a start with these options. */
        public StartInstance toStart(Instancing.StartInstance start) {
            return new StartInstance(start, volumes, needs, storedSecrets, waitForWork);
        }
    }

    /** Starts an instance. */
    public record StartInstance(
            @JsonUnwrapped Instancing.StartInstance start,

            @Field(value = "Volumes, as `NAME:PATH` or `NAME:PATH:ro`. They replace those of the last start.", max = 16)
            Optional<List<String>> volumes,

            @Field(value = Needing.NEEDS, max = Needing.MAX_NEEDS)
            Optional<List<String>> needs,

            @Field(value = STORED_SECRETS, max = SecretApi.MAX_SECRETS)
            Optional<List<String>> storedSecrets,

            @Field(Idling.WAIT_FOR_WORK) Optional<Boolean> waitForWork) {
        /** Returns the instance that it starts. */
        public InstanceSpec toSpec() {
            return new InstanceSpec(start.spec(), volumes, needs, storedSecrets, waitForWork);
        }
    }

    /** Enlarges a disk. */
    public record GrowDisk(
            @Field(value = "The instance.", max = 30) String name,

            @Field(value = "Its new size.", unit = "GB", min = 1, max = 100_000)
            int diskGb,

            @Field(value = "The most that it may then cost a day.", min = 0, max = 1_000_000_000)
            Optional<BigDecimal> maxDiskPerDay) {}

    /** What a larger disk costs. */
    public record DiskQuote(
            @Field("For the whole disk.") BigDecimal diskPerDay,

            @Field("What is held, before the smaller disk's rent is returned.")
            BigDecimal allowance) {}

    /** Saves a disk to the venue. */
    public record SaveDisk(
            @Field(value = "The instance.", max = 30) String name,

            @Field(
                    value = "True to give a stopped disk up once it is saved. The next start may then be anywhere.",
                    byDefault = "false")
            boolean release) {}

    /** A tar archive at the venue. */
    public record SavedCopy(
            @Field("Its id.") String archive,
            @Field(value = "Its size.", unit = "bytes") long bytes,

            @Field(value = "When it was saved.", unit = "seconds")
            long savedS,

            @Field(value = "When it is deleted; absent while that is not planned.", unit = "seconds")
            Optional<Long> keptUntilS,

            @Field(
                    value =
                            "For its download; absent unless the caller has the scope `rent` and may enter what it is a copy of.",
                    needs = Access.RENT)
            Optional<String> ticket) {}

    /** An instance's disk and its copy. */
    public record DiskView(
            @Field("The instance.") String name,
            @Field(value = "Its size.", unit = "GB") int diskGb,
            @Field("Whether a provider has it.") boolean isAtProvider,

            @Field("Whether it is being saved, enlarged or given up.")
            boolean isBusy,

            @Field("Why the last of these has failed.") Optional<String> problem,
            @Field("Its copy at the venue.") Optional<SavedCopy> copy,

            @Field("Whether that has all that the instance has written.")
            boolean isCopyCurrent,

            @Field("The instance's volumes.") List<String> volumes) {}

    /** The working folder that a lease has left. One that is too large for the venue stays at its provider, and comes in parts. */
    public record SavedFolder(
            @Field("The lease.") long leaseId,
            @Field("Tells the folders of one lease apart.") long folderId,

            @Field(value = "When it is deleted.", unit = "seconds")
            long keptUntilS,

            @Field("False once the venue has all of it.") boolean isAtProvider,
            @Field("What the venue has of its tar archive.") Optional<SavedCopy> copy,

            @Field(value = "Where that part starts.", unit = "bytes")
            long offsetBytes,

            @Field("Whether the archive goes on after it.") boolean hasMore) {}

    /** Asks a provider for a part of a working folder's tar archive. */
    public record RequestFolderPart(
            @Field("The lease.") long leaseId,
            @Field("The folder.") long folderId,

            @Field(
                    value = "Where the part starts: at 0, or where an earlier one started or ended.",
                    unit = "bytes",
                    min = 0)
            long offsetBytes,

            @Field(value = "Its largest size. It also takes at most half of the free quota.", unit = "bytes", min = 1)
            long maxBytes) {}
}
