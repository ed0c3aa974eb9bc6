package org.calx.acceptance.simulator.venue.run;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import tools.jackson.databind.json.JsonMapper;

/**
 * A JVM that plays the seeds it is sent. Two stories cannot share a JVM, because a lock inside a library would let one
 * change the order of the other's threads.
 */
final class Worker implements AutoCloseable {
    static final String OPTION = "--worker";

    private static final String PREFIX = "outcome ";
    private static final JsonMapper JSON = new JsonMapper();

    private final List<String> command = new ArrayList<>();
    private Process process;

    /** Takes options of {@link SimulateVenue}. The JVM starts with the first seed, and again after it has died. */
    Worker(List<String> options) {
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), SimulateVenue.class.getName(), OPTION));
        command.addAll(options);
    }

    /** The worker's side: answers each seed on standard input, until that ends. */
    static void serve(LongFunction<Outcome> player) {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(seed -> out.println(PREFIX + JSON.writeValueAsString(player.apply(Long.parseLong(seed)))));
    }

    Outcome play(long seed) {
        try {
            if (process == null) {
                process = new ProcessBuilder(command)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
            }
            process.outputWriter(StandardCharsets.UTF_8).append(seed + "\n").flush();
            BufferedReader answers = process.inputReader(StandardCharsets.UTF_8);
            for (String line = answers.readLine(); line != null; line = answers.readLine()) {
                if (line.startsWith(PREFIX)) {
                    return JSON.readValue(line.substring(PREFIX.length()), Outcome.class);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        close();
        return new Outcome(
                seed, 0, "none", List.of(), List.of("its JVM has died"), List.of(), Set.of(), Map.of(), List.of());
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroy();
            process = null;
        }
    }
}
