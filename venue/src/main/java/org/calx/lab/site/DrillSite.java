package org.calx.lab.site;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.calx.api.internal.env.Waits;
import org.calx.api.internal.file.Unchecked;
import org.calx.cluster.ClusterNode;
import org.calx.service.supervisor.Supervisor;
import org.calx.venue.Deployment;
import org.calx.venue.JavaCommand;
import org.calx.venue.SiteState;
import org.calx.venue.Sites;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueProcess;
import tools.jackson.databind.JsonNode;

/** One site of a drill: a folder, and the {@code calx} commands that run on it. */
public final class DrillSite implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final long RETRY_NS = Duration.ofMillis(100).toNanos();
    private static final long HEAP_BYTES = 512L << 20;

    /** How a command has ended. */
    public record Result(int exitCode, String output, String errors) {}

    private final Path path;
    private final String mainClass;
    private final List<String> prefix;
    private Process up;

    /** @param prefix words before each command, such as {@code ip netns exec NAME} */
    public DrillSite(Path path, String mainClass, List<String> prefix) {
        this.path = path;
        this.mainClass = mainClass;
        this.prefix = prefix;
    }

    public VenueFolder folder() {
        return new VenueFolder(path);
    }

    /** Runs a command to its end. The word {@code DIR} stands for the folder. */
    public Result run(String... arguments) {
        Process process = start("command", arguments);
        try {
            await("calx " + String.join(" ", arguments), () -> !process.isAlive());
            return new Result(process.exitValue(), read("command.out"), read("command.err"));
        } finally {
            kill(process);
        }
    }

    /** The output of a command. @throws IllegalStateException if it fails */
    public String succeed(String... arguments) {
        Result result = run(arguments);
        if (result.exitCode() != 0) {
            throw new IllegalStateException(
                    "calx " + String.join(" ", arguments) + " has failed: " + result.output() + result.errors());
        }
        return result.output();
    }

    /** Starts {@code calx up}. */
    public void up() {
        up = start("up", "up", "DIR");
    }

    /** Waits until {@code calx up} has printed a text. */
    public void awaitOutput(String text) {
        await("'" + text + "' from calx up " + path, () -> {
            boolean isAlive = up.isAlive();
            String output = read("up.out") + read("up.err");
            if (!isAlive && !output.contains(text)) {
                throw new IllegalStateException("calx up " + path + " has ended: " + output);
            }
            return output.contains(text);
        });
    }

    /** The {@code /status} of its link. */
    public Optional<JsonNode> linkStatus(Sites sites) {
        return SiteState.ask(folder(), sites.self());
    }

    /** Waits until it follows as a healthy standby, with these stores. */
    public void awaitFollowing(int stores) {
        Sites sites = Sites.require(folder());
        await("the standby " + path, () -> linkStatus(sites)
                .filter(status ->
                        !status.has("problem") && status.path("stores").size() == stores)
                .isPresent());
    }

    /** Kills one of its processes, which {@code calx up} then restarts. */
    public void kill(String process) {
        Supervisor.pidFile(folder().run(), process).running().ifPresent(ProcessHandle::destroyForcibly);
    }

    /** Kills all its processes at once. */
    public void kill() {
        if (up != null) {
            kill(up);
        }
    }

    private static void kill(Process process) {
        List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
        await("killed processes to end", () -> all.stream()
                .noneMatch(each -> each.isAlive() && each.info().command().isPresent()));
    }

    /** Ends {@code calx up} as Ctrl-C does. */
    public void stop() {
        up.destroy();
        awaitEnd();
    }

    /** Waits until {@code calx up} has ended. @return its exit code */
    public int awaitEnd() {
        await("calx up " + path + " to end", () -> !up.isAlive());
        return up.exitValue();
    }

    private Process start(String name, String... arguments) {
        List<String> words = Stream.of(arguments)
                .map(word -> "DIR".equals(word) ? path.toString() : word)
                .toList();
        List<String> command = new ArrayList<>(prefix);
        command.addAll(new JavaCommand(mainClass, HEAP_BYTES)
                .of(new VenueProcess(name, Deployment.Admin.NODE, 0, words, "", ""))
                .command());
        return Unchecked.get(() -> new ProcessBuilder(command)
                .redirectOutput(beside(name + ".out").toFile())
                .redirectError(beside(name + ".err").toFile())
                .start());
    }

    private Path beside(String name) {
        return path.resolveSibling(path.getFileName() + "-" + name);
    }

    private String read(String name) {
        return Unchecked.get(() -> Files.readString(beside(name)));
    }

    /** Waits for something that has to come. @throws IllegalStateException if it does not */
    public static void await(String what, BooleanSupplier condition) {
        if (!Waits.until(condition, TIMEOUT, RETRY_NS)) {
            throw new IllegalStateException("waited " + TIMEOUT.toMinutes() + " minutes for " + what);
        }
    }

    @Override
    public void close() {
        if (up != null && up.isAlive()) {
            // Killed processes leave their buffers in shared memory.
            up.destroy();
            up.onExit().completeOnTimeout(up, 1, TimeUnit.MINUTES).join();
        }
        kill();
        folder().allNodeData().forEach(ClusterNode::removeRemains);
    }
}
