package org.calx.grid.protocol.internal;

import java.util.List;
import java.util.Optional;
import org.calx.grid.protocol.Syncing;
import org.calx.service.method.Field;

/** The calls with which agents save instances' disks and leases' working folders to the venue, and restore disks. */
public final class Saving {
    /** The feature of growing, saving and restoring instances' disks. */
    public static final String FEATURE = "portable-disks";

    /** What an image's digest looks like. */
    public static final String DIGEST = "sha256:[0-9a-f]{64}";

    private Saving() {}

    /** Asks which disks to save and restore. Send it after each {@code agent_sync_disks}. */
    public record GetDiskTransfers(
            @Field(value = "The cluster's secret.", max = 100)
            String secret) {}

    /** A disk to save. The agent ends the upload when this is no longer listed. */
    public record DiskSave(
            @Field("The disk.") long diskId,

            @Field("Names what is saved. It changes with each start and stop.")
            long version,

            @Field("Whether the copy must wait until no job runs on the disk.")
            boolean isFinal) {}

    /** A new disk that is filled before its first job. */
    public record DiskRestore(
            @Field("The disk.") long diskId,
            @Field("The saved copy.") String archive,

            @Field("False if the copy is of another image, so that its changes go to `/work/previous-image`.")
            boolean isSameImage) {}

    /** The answer to {@link GetDiskTransfers}. */
    public record DiskTransfers(
            @Field("To the venue.") List<DiskSave> saves,
            @Field("From the venue.") List<DiskRestore> restores) {}

    /** Asks for a ticket for a disk's copy, or reports how a save has ended. */
    public record MoveDisk(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field("The disk.") long diskId,
            @Field("That of the save; 0 to restore.") long version,

            @Field(value = "The uploaded copy.", min = 64, max = 64)
            Optional<String> archive,

            @Field(value = "With it, the registry's digest of the disk's image.", max = 71)
            Optional<String> imageDigest,

            @Field(value = "Without it, why the save has failed.", max = Syncing.MAX_REASON_CHARS)
            Optional<String> problem) {}

    /** Asks what to do with the working folder of a lease that has left the plan, or reports an upload. */
    public record SaveFolder(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field("The lease, as `stamp * 2^40 + id`.") long leaseId,
            @Field("Its last job; 0 for none.") long jobId,

            @Field(
                    value = "The agent's number for the folder that it keeps; 0 to ask whether it should keep one.",
                    min = 0)
            long folderId,

            @Field(value = "The size of its tar archive, if that is known.", unit = "bytes", min = 1)
            Optional<Long> bytes,

            @Field("What has been uploaded.") Optional<FolderPart> part,

            @Field("True if the folder had files, and the agent cannot keep them.")
            boolean isLost) {}

    /** An uploaded part of a folder's tar archive, or all of it. */
    public record FolderPart(
            @Field(value = "The upload's id.", min = 64, max = 64)
            String archive,

            @Field(value = "Where it starts.", unit = "bytes", min = 0)
            long offsetBytes,

            @Field("Whether the archive goes on after it.") boolean hasMore) {}

    /** The answer to {@link SaveFolder}. */
    public record FolderRoom(
            @Field("For uploads; absent if the agent may delete the folder.")
            Optional<String> ticket,

            @Field(value = "Where the wanted part starts.", unit = "bytes")
            long offsetBytes,

            @Field(value = "Its largest size; 0 while none is wanted.", unit = "bytes")
            long maxBytes) {}
}
