package org.calx.bench.neighbour;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A main class as a process of its own, which reads and prints one line at a time. */
public final class Program implements AutoCloseable {
    private final Process process;
    private final BufferedReader output;
    private final PrintStream input;

    /** Starts one. */
    public Program(Class<?> main, String... arguments) throws IOException {
        this(List.of("-Xmx768m"), main, arguments);
    }

    /** Starts one with other options for heap and collector. */
    public Program(List<String> jvmOptions, Class<?> main, String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(jvmOptions);
        command.addAll(List.of("--add-opens", "java.base/java.util.zip=ALL-UNNAMED"));
        command.addAll(List.of("-XX:+UseCompactObjectHeaders", "-XX:+ExitOnOutOfMemoryError"));
        command.addAll(List.of("--add-exports", "java.base/jdk.internal.misc=ALL-UNNAMED"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        output = process.inputReader(StandardCharsets.UTF_8);
        input = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
    }

    public Process process() {
        return process;
    }

    /** The next line that it prints. */
    public String line() throws IOException {
        String line = output.readLine();
        if (line == null) {
            throw new IllegalStateException("a process has ended too soon");
        }
        return line;
    }

    /** Whether it has printed a line that nobody has read. */
    public boolean hasLine() throws IOException {
        return output.ready();
    }

    /** Tells it a line. */
    public void tell(String line) {
        input.println(line);
    }

    /** Ends its standard input, and gives it a few seconds to clean up. */
    public void endInput() {
        input.close();
        process.onExit().completeOnTimeout(process, 5, TimeUnit.SECONDS).join();
    }

    /** Processor time that it has taken so far. */
    public Duration processorTime() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    @Override
    public void close() throws IOException {
        try {
            process.destroyForcibly().waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
