package org.calx.bench.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a venue takes of a Linux machine. */
public record ResourceUse(LaunchedVenue venue) {
    /** The CPU time that its processes have used. */
    public Duration cpu() {
        return venue.processes()
                .map(process -> process.info().totalCpuDuration().orElse(Duration.ZERO))
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** The CPU time of its living threads in nanoseconds, by their names without numbers. */
    public Map<String, Long> cpuNsByThread() throws IOException {
        Map<String, Long> times = new TreeMap<>();
        for (ProcessHandle process : venue.processes().toList()) {
            try (Stream<Path> threads = Files.list(proc(process).resolve("task"))) {
                threads.forEach(thread -> addThread(thread, times));
            }
        }
        return times;
    }

    private static void addThread(Path thread, Map<String, Long> times) {
        try {
            String name = Files.readString(thread.resolve("comm")).strip().replaceAll("[-#\\d]+$", "");
            String runNs = Files.readString(thread.resolve("schedstat")).split(" ")[0];
            times.merge(name, Long.parseLong(runNs), Long::sum);
        } catch (IOException _) {
            // The thread has ended meanwhile.
        }
    }

    /** The resident memory of its processes, with mapped files; a page that they share counts once. */
    public long memoryBytes() throws IOException {
        long kib = 0;
        for (ProcessHandle process : venue.processes().toList()) {
            kib += Files.readAllLines(proc(process).resolve("smaps_rollup")).stream()
                    .filter(line -> line.startsWith("Pss:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        }
        return kib << 10;
    }

    /** The bytes of disk that its folder takes, by the first two names of each file's path. Holes in sparse files do not count. */
    public Map<String, Long> diskBytesByPath() throws IOException {
        Process du = new ProcessBuilder(List.of("du", "--all", "--block-size=1", "--max-depth=2", "."))
                .directory(venue.folder().toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        Map<String, Long> sizes = new TreeMap<>();
        du.inputReader()
                .lines()
                .map(line -> line.split("\t\\./", 2))
                .filter(cells -> cells.length == 2 && cells[1].contains("/"))
                .forEach(cells ->
                        sizes.merge(cells[1].replaceAll("-(wal|shm)$", ""), Long.parseLong(cells[0]), Long::sum));
        return sizes;
    }

    private static Path proc(ProcessHandle process) {
        return Path.of("/proc", Long.toString(process.pid()));
    }
}
