package org.calx.provider.engine.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Reads processes' CPU time from {@code /proc}, as proc_pid_stat(5) describes it. */
final class CpuTime {
    private static final long TICK_MS = 10;

    /** The index of {@code utime} among the fields after the command's name. */
    private static final int FIRST_TIME = 11;

    /** User and system time, of the process and of its ended children. */
    private static final int TIMES = 4;

    private CpuTime() {}

    /** Returns the time of a process and its descendants, including those that have ended. */
    static long ofTreeMs(ProcessHandle root) {
        return TICK_MS
                * Stream.concat(Stream.of(root), root.descendants())
                        .mapToLong(CpuTime::ticks)
                        .sum();
    }

    private static long ticks(ProcessHandle process) {
        try {
            // A tenant chooses the command's name, which may contain any bytes.
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
            return Stream.of(stat.substring(stat.lastIndexOf(')') + 1).strip().split(" "))
                    .skip(FIRST_TIME)
                    .limit(TIMES)
                    .mapToLong(Long::parseLong)
                    .sum();
        } catch (IOException ended) {
            return 0;
        }
    }
}
