package org.calx.bench.core;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** exchange-core's whole pipeline in a process of its own, which waits for its turns and takes no processor meanwhile. */
public final class PipelinePeer implements AutoCloseable {
    /** The JDK that it runs on. */
    public static final String JDK = "17";

    private static final String SOURCE = "src/main/java/org/calx/bench/peer/exchangecore/ExchangeCorePipeline.java";
    private static final int LATEST_SECONDS = 120;
    private static final List<String> EXPORTS =
            List.of("java.base/jdk.internal.ref", "java.base/sun.nio.ch", "jdk.unsupported/sun.misc");
    private static final List<String> OPENS = List.of(
            "java.base/java.lang",
            "java.base/java.lang.reflect",
            "java.base/java.io",
            "java.base/java.util",
            "java.base/sun.nio.ch",
            "java.base/java.nio");

    /**
     * All commands once, by an exchange that was just opened.
     *
     * @param passedNs from the first command to the answer to the last
     * @param cpuNs of all its threads in that time, including those that wait by yielding
     */
    public record Turn(long passedNs, long trades, long refusals, long cpuNs) {}

    private final Process process;
    private final BufferedReader answers;
    private final BufferedWriter requests;
    private String lastWords = "";

    /**
     * Starts it.
     *
     * @param jdk a JDK 17
     * @param module folder of its module, built
     * @param tape its commands, see {@link CommandTape}
     */
    public PipelinePeer(Path jdk, Path module, Path tape) throws IOException {
        List<String> command = new ArrayList<>(List.of(jdk.resolve("bin/java").toString(), "-Xms2g", "-Xmx2g"));
        command.add("-XX:+UseParallelGC");
        EXPORTS.forEach(name -> command.add("--add-exports=" + name + "=ALL-UNNAMED"));
        OPENS.forEach(name -> command.add("--add-opens=" + name + "=ALL-UNNAMED"));
        command.addAll(
                List.of("-cp", module + "/target/lib/*", module.resolve(SOURCE).toString(), tape.toString()));
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        answers = process.inputReader();
        requests = process.outputWriter();
    }

    /** The first JDK 17 among these folders and those in them. */
    public static Optional<Path> findJdk(List<Path> folders) {
        return folders.stream()
                .filter(Files::isDirectory)
                .flatMap(folder -> Stream.concat(Stream.of(folder), list(folder)))
                .filter(PipelinePeer::isJdk)
                .findFirst();
    }

    private static Stream<Path> list(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList().stream();
        } catch (IOException e) {
            return Stream.empty();
        }
    }

    private static boolean isJdk(Path home) {
        try {
            return Files.isExecutable(home.resolve("bin/javac"))
                    && Files.readString(home.resolve("release")).contains("JAVA_VERSION=\"" + JDK + ".");
        } catch (IOException e) {
            return false;
        }
    }

    /** @throws IllegalStateException when it fails or does not answer in time */
    public Turn turn() {
        CompletableFuture<String> line = CompletableFuture.supplyAsync(
                this::answer, work -> Thread.ofPlatform().daemon().start(work));
        try {
            String[] words =
                    String.valueOf(line.get(LATEST_SECONDS, TimeUnit.SECONDS)).split(" ");
            if (words.length == 5 && words[0].equals("turn")) {
                return new Turn(
                        Long.parseLong(words[1]),
                        Long.parseLong(words[2]),
                        Long.parseLong(words[3]),
                        Long.parseLong(words[4]));
            }
            throw failure("ended without an answer: " + lastWords);
        } catch (TimeoutException e) {
            throw failure("did not answer within " + LATEST_SECONDS + " s");
        } catch (ExecutionException e) {
            throw failure("cannot be read: " + e.getCause().getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("was interrupted");
        }
    }

    /** Its answer, after what its libraries print; null if it has ended. */
    private String answer() {
        try {
            requests.write("turn\n");
            requests.flush();
        } catch (IOException e) {
            // It has ended; what it has left to read says why.
        }
        try {
            String line = answers.readLine();
            while (line != null && !line.startsWith("turn ")) {
                lastWords = line;
                line = answers.readLine();
            }
            return line;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private IllegalStateException failure(String what) {
        close();
        return new IllegalStateException("the peer exchange-core " + what + "; --no-peer leaves it out");
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
