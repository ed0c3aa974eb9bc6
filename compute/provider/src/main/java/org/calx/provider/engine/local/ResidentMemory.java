package org.calx.provider.engine.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Reads processes' resident memory from {@code /proc}, as proc_pid_status(5) describes it. */
@NullMarked
final class ResidentMemory {
    private static final Pattern RESIDENT_KIB = Pattern.compile("\nVmRSS:\\s+(\\d+) kB");

    private ResidentMemory() {}

    /** Returns the sum for a process and its descendants. A page that several share counts for each. */
    static long ofTreeMib(ProcessHandle root) {
        return Stream.concat(Stream.of(root), root.descendants())
                        .mapToLong(ResidentMemory::kib)
                        .sum()
                >> 10;
    }

    private static long kib(ProcessHandle process) {
        try {
            Matcher line = RESIDENT_KIB.matcher(
                    Files.readString(Path.of("/proc/" + process.pid() + "/status"), StandardCharsets.ISO_8859_1));
            return line.find() ? Long.parseLong(line.group(1)) : 0;
        } catch (IOException ended) {
            return 0;
        }
    }
}
