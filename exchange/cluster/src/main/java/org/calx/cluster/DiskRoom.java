package org.calx.cluster;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Room on the disk that a node records on. It says early that the disk fills, and again each time when only half as much is
 * left, so that there is time to make room; and it tells whether a failure is one of a full disk.
 */
final class DiskRoom {
    /** From here down it is said, bytes: some hours of a busy venue. */
    static final long EARLY_BYTES = 4L << 30;

    /** With less than this, bytes, the archive cannot begin its next file: the disk is full. */
    static final long FULL_BYTES = 64L << 20;

    private static final int MIB_BITS = 20;

    private final Path folder;
    private final LongSupplier freeBytes;
    private final Consumer<String> notices;
    private long saidBelow = EARLY_BYTES;

    /** @param notices told what an operator should know */
    DiskRoom(Path folder, LongSupplier freeBytes, Consumer<String> notices) {
        this.folder = folder;
        this.freeBytes = freeBytes;
        this.notices = notices;
    }

    /** Bytes that a process of this user may still write where the folder is; as many as there can be if nobody knows. */
    static long free(Path folder) {
        try {
            FileStore store = Files.getFileStore(folder);
            return store.getUsableSpace();
        } catch (IOException e) {
            return Long.MAX_VALUE;
        }
    }

    /** Looks once. */
    void check() {
        long free = freeBytes.getAsLong();
        if (free >= EARLY_BYTES) {
            saidBelow = EARLY_BYTES;
        } else if (free < saidBelow) {
            notices.accept(
                    free < FULL_BYTES
                            ? full(free)
                            : "the disk of " + folder + " fills: " + left(free)
                                    + ", and the node stops when it is full");
            saidBelow = free / 2;
        }
    }

    /** What a failure is told as: a full disk by its name, anything else by its own. */
    String explain(Throwable failure) {
        long free = freeBytes.getAsLong();
        return free < FULL_BYTES ? full(free) + " (" + failure.getMessage() + ")" : failure.getMessage();
    }

    private String full(long free) {
        return "the disk of " + folder + " is full: " + left(free) + "; make room and start again";
    }

    private static String left(long free) {
        return (free >> MIB_BITS) + " MiB are left";
    }
}
