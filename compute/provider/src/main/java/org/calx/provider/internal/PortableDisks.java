package org.calx.provider.internal;

import java.nio.file.Path;
import java.util.Optional;

/** An engine whose lasting disks can grow, and can move to another engine as tar archives. The agent's thread calls all methods. */
public interface PortableDisks {
    /** Enlarges a disk, also while a job runs on it. A repeat changes nothing. */
    void grow(long diskId, long sizeBytes);

    /**
     * A program that prints a disk as a tar archive. Call {@link #endPacking} after its end.
     *
     * @param isFinal whether the copy must have all that the last job wrote
     * @return empty while a job's processes are in the way
     */
    Optional<ProcessBuilder> packer(long diskId, boolean isFinal);

    /** Removes what {@link #packer} has set up. */
    void endPacking(long diskId);

    /** The digest under which a registry served the disk's image, if that is known. */
    Optional<String> imageDigest(long diskId);

    /**
     * The file from which a new disk is filled. Complete it before submitting the first job. The engine lists the disk only once it is filled.
     *
     * @param isSameImage false to put the changes to the earlier image into the working folder
     */
    Path restoreFile(long diskId, boolean isSameImage);
}
