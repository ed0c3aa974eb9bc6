package org.calx.provider.engine.local;

import java.nio.file.Path;
import java.util.List;
import org.calx.provider.Disk;
import org.calx.provider.Tools;

/**
 * A file out of the tenant's reach that keeps room for starting on a full disk. Without a free block Linux mounts an overlay read-only, and the
 * tenant could not even delete what has filled it.
 *
 * @param storage where the disk has its writable layer
 */
record SpareRoom(Tools tools, Path storage) {
    private static final long SPARE_BYTES = 2 << 20;

    /** A start gets only a part, because its command may fill the disk again. */
    private static final long START_BYTES = 128 << 10;

    /** Frees some of the room if the disk is full, and takes all of it back once there is plenty. */
    void prepareStart() {
        String file = Disk.folder(storage, "rwx------").resolve("spare").toString();
        long freeBytes = Disk.freeBytes(storage);
        if (freeBytes >= 2 * SPARE_BYTES) {
            tools.attempt(List.of("fallocate", "--length", Long.toString(SPARE_BYTES), file), "");
        } else if (freeBytes < START_BYTES) {
            tools.attempt(List.of("truncate", "--no-create", "--size=-" + START_BYTES, file), "");
            // The blocks are free only once the journal has the change.
            tools.attempt(List.of("sync", file), "");
        }
    }
}
