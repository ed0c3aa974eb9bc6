package org.calx.venue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.calx.app.ExitCode;
import org.calx.app.UserError;

/** Makes concurrent commands of one sender on this machine wait for each other: the later one would displace the earlier. */
public final class SenderLock implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long RETRY_NS = Duration.ofMillis(50).toNanos();

    private final FileChannel channel;

    private SenderLock(FileChannel channel) {
        this.channel = channel;
    }

    /** Waits for the lock. @throws UserError if another command holds it for too long */
    public static SenderLock acquire(VenueFolder folder, int senderId) {
        try {
            Files.createDirectories(folder.run());
            FileChannel channel = FileChannel.open(
                    folder.run().resolve("sender-" + senderId + ".lock"),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE);
            long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
            while (!tryLock(channel)) {
                if (System.nanoTime() - deadlineNs > 0) {
                    channel.close();
                    throw new UserError(
                            ExitCode.CONFLICT,
                            "another command has been using sender " + senderId + " for " + TIMEOUT.toMinutes()
                                    + " minutes; wait for it or stop it");
                }
                LockSupport.parkNanos(RETRY_NS);
            }
            return new SenderLock(channel);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
