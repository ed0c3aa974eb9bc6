package org.calx.service.supervisor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.calx.api.internal.file.Unchecked;

/**
 * The id of a process, with its start time, because the operating system reuses ids, and with the inode of the file's folder, because a copy
 * of the folder must not claim the original's processes.
 */
public record PidFile(Path path) {
    /** Start times are derived from the boot time, which moves when the clock is adjusted. */
    private static final long START_TOLERANCE_MS = 2_000;

    /** Records a process. */
    public void write(ProcessHandle process) {
        Unchecked.run(
                () -> Files.writeString(path, process.pid() + " " + startMs(process) + " " + folderInode() + "\n"));
    }

    /** The recorded process, if it still runs. */
    public Optional<ProcessHandle> running() {
        try {
            String[] fields = Files.readString(path).strip().split(" ");
            if (fields.length != 3 || !fields[2].equals(folderInode())) {
                return Optional.empty();
            }
            long recordedMs = Long.parseLong(fields[1]);
            // A process that has exited and is not reaped yet has no command.
            return ProcessHandle.of(Long.parseLong(fields[0]))
                    .filter(process -> process.info().command().isPresent())
                    .filter(process -> Math.abs(startMs(process) - recordedMs) <= START_TOLERANCE_MS);
        } catch (NoSuchFileException | NumberFormatException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String folderInode() throws IOException {
        return Files.getAttribute(path.toAbsolutePath().getParent(), "unix:ino").toString();
    }

    private static long startMs(ProcessHandle process) {
        return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    }
}
