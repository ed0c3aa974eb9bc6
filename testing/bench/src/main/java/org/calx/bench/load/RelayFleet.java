package org.calx.bench.load;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Relay processes on loopback, run through the launcher. A parent without clients follows the gateway, and the others follow it. */
public final class RelayFleet implements AutoCloseable {
    /** The options of each relay's JVM. */
    public static final String JVM = "-Xms48m -Xmx256m -Xmn16m -XX:+UseSerialGC -XX:TieredStopAtLevel=1";
    /** What a gateway or a relay needs in its file to be followed. */
    public static final String TRUST = "trusted-proxies = [\"127.0.0.1\"]\n";

    private static final Pattern LISTENING = Pattern.compile("relay listens on .*:(\\d+)");
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int MAX_POLLS = 1_200;

    /** The ports of the relays for clients. */
    final List<Integer> ports = new ArrayList<>();

    private final List<Process> processes = new ArrayList<>();

    /** Starts the parent and so many for clients, and waits until they are ready. */
    public void start(Path launcher, LaunchedVenue venue, int count) throws IOException, InterruptedException {
        for (int i = 0; i <= count; i++) {
            Path file = venue.folder().resolveSibling("relay-" + i + ".conf");
            Path log = file.resolveSibling("relay-" + i + ".log");
            int upstream = i == 0 ? venue.port() : ports.getFirst();
            Files.writeString(
                    file, TRUST + "http = \"127.0.0.1:0\"\nfollow = [\"http://127.0.0.1:" + upstream + "\"]\n");
            ProcessBuilder relay =
                    new ProcessBuilder(launcher.toString(), "cluster", "gateway", "run", "--config", file.toString());
            relay.environment().putAll(Map.of("CALX_BUILD", "never", "CALX_JAVA_OPTS", JVM));
            processes.add(relay.redirectError(ProcessBuilder.Redirect.INHERIT)
                    .redirectOutput(log.toFile())
                    .start());
            ports.add(awaitReady(log));
        }
        ports.removeFirst();
    }

    private int awaitReady(Path log) throws IOException, InterruptedException {
        for (int polls = 0; polls < MAX_POLLS && processes.getLast().isAlive(); polls++) {
            Matcher line = LISTENING.matcher(Files.readString(log));
            if (line.find() && isReady(line.group(1))) {
                return Integer.parseInt(line.group(1));
            }
            Thread.sleep(POLL);
        }
        throw new IOException("a relay has not started: " + Files.readString(log));
    }

    private static boolean isReady(String port) {
        try (InputStream _ =
                URI.create("http://127.0.0.1:" + port + "/readyz").toURL().openStream()) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    long cpuMicros() {
        return processes.stream()
                .mapToLong(process ->
                        process.info().totalCpuDuration().orElseThrow().toNanos() / 1_000)
                .sum();
    }

    /** Their resident memory; a page that they share counts once. */
    long residentBytes() throws IOException {
        long bytes = 0;
        for (Process process : processes) {
            bytes += procBytes(process.pid() + "/smaps_rollup", "Pss:");
        }
        return bytes;
    }

    /** The live heap of the last relay, after a full collection. */
    long lastHeapBytes() throws IOException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Process histogram =
                new ProcessBuilder(jcmd, Long.toString(processes.getLast().pid()), "GC.class_histogram").start();
        try (BufferedReader lines = histogram.inputReader()) {
            return Long.parseLong(lines.lines().toList().getLast().replaceAll(".* ", ""));
        }
    }

    /** A size from a file of {@code /proc}. */
    static long procBytes(String file, String field) throws IOException {
        return Files.readAllLines(Path.of("/proc", file)).stream()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                .sum();
    }

    /** Stops the last relay as {@code kill -9} does. */
    void killLast() {
        processes.removeLast().destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        while (!processes.isEmpty()) {
            killLast();
        }
    }
}
