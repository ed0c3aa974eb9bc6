package org.calx.consortium.internal.node;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.calx.consortium.internal.chain.Genesis;
import org.calx.support.AtomicFile;

/** A running node: the application in this process, and the engine as a child that is restarted when it ends. */
public final class Node implements AutoCloseable {
    private static final Duration SHORT_RUN = Duration.ofSeconds(30);
    private static final int MAX_SHORT_RUNS = 3;
    private static final long STOP_TIMEOUT_S = 10;
    private static final Pattern FATAL = Pattern.compile("panic|E\\[[^]]*] CONSENSUS FAILURE");
    private static final Pattern STATE_DIFFERS = Pattern.compile("AppHash|LastResultsHash|higher than core");

    private final NodeFolder folder;
    private final Engine engine;
    private final Consumer<String> log;
    private final FileChannel lock;
    private final SqliteRows rows;
    private final Application application;
    private final AbciServer server;
    private final CompletableFuture<Optional<String>> end = new CompletableFuture<>();
    private Process process;

    /**
     * Starts a node.
     *
     * @param log gets the engine's errors
     * @throws IOException if another process runs this folder, or its state cannot be read
     */
    public Node(NodeFolder folder, Engine engine, Consumer<String> log) throws IOException {
        Genesis genesis = folder.genesis();
        this.folder = folder;
        this.engine = engine;
        this.log = log;
        lock = FileChannel.open(file("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (lock.tryLock() == null) {
            lock.close();
            throw new IOException("another process runs " + folder.path());
        }
        stopOrphan();
        try {
            rows = new SqliteRows(file("ledger.db"));
            application = new Application(genesis, rows);
        } catch (Application.UnknownRulesException e) {
            lock.close();
            throw new IOException(e.getMessage(), e);
        } catch (IllegalStateException | IllegalArgumentException e) {
            lock.close();
            throw new IOException(withRemedy(e.getMessage()), e);
        }
        if (Instant.parse(genesis.time()).isAfter(Instant.now())) {
            log.accept("the engine waits until the genesis time " + genesis.time()
                    + "; check this host's clock and the founder's");
        }
        server = new AbciServer(application, failure -> end.complete(Optional.of(describe(failure))));
        Thread.ofPlatform().daemon().name("consortium-engine").start(this::supervise);
    }

    /** Completes when the node is closed, or with the cause when it cannot go on. */
    public CompletableFuture<Optional<String>> end() {
        return end.copy();
    }

    @Override
    public synchronized void close() throws IOException {
        end.complete(Optional.empty());
        if (process != null) {
            stop(process.toHandle());
        }
        server.close();
        rows.close();
        lock.close();
    }

    private void supervise() {
        try {
            String cause = "";
            for (int shortRuns = 0; shortRuns < MAX_SHORT_RUNS; ) {
                long startNs = System.nanoTime();
                Optional<Process> started = startEngine();
                if (started.isEmpty()) {
                    return;
                }
                cause = follow(started.get());
                int exitCode = started.get().onExit().join().exitValue();
                application.onEngineExit();
                shortRuns = System.nanoTime() - startNs < SHORT_RUN.toNanos() ? shortRuns + 1 : 0;
                if (!end.isDone()) {
                    log.accept("the engine ended with code " + exitCode);
                }
            }
            end.complete(Optional.of(
                    "the engine keeps failing: " + (STATE_DIFFERS.matcher(cause).find() ? withRemedy(cause) : cause)));
        } catch (IOException | RuntimeException e) {
            end.complete(Optional.of("cannot run the engine: " + e.getMessage()));
        }
    }

    /** Logs the engine's output until it ends, and returns the line that best explains why it has. */
    private String follow(Process running) throws IOException {
        String cause = "";
        try (BufferedReader output = running.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (!end.isDone()) {
                    log.accept(line);
                }
                if (line.isBlank() || FATAL.matcher(cause).lookingAt()) {
                    continue;
                }
                cause = line.replaceFirst(" stack=.*", "");
                if (FATAL.matcher(line).lookingAt()) {
                    // After a consensus failure the engine would go on answering with its last state, and never vote
                    // again.
                    Thread.startVirtualThread(() -> stop(running.toHandle()));
                }
            }
        }
        return cause;
    }

    private synchronized Optional<Process> startEngine() throws IOException {
        if (end.isDone()) {
            return Optional.empty();
        }
        process = engine.start(folder, server.address());
        AtomicFile.write(file("engine.pid"), identity(process.toHandle()), AtomicFile.Sync.NONE);
        return Optional.of(process);
    }

    /** An engine ends when it loses its application, but not if it had yet to connect. It would keep the blocks locked. */
    private void stopOrphan() throws IOException {
        String known = Files.exists(file("engine.pid")) ? Files.readString(file("engine.pid")) : "";
        if (known.matches("\\d{1,18} \\S+")) {
            ProcessHandle.of(Long.parseLong(known.split(" ")[0]))
                    .filter(orphan -> identity(orphan).equals(known))
                    .ifPresent(Node::stop);
        }
    }

    /** The start time tells a process from a later one with its pid, and the folder from the engine of a folder that this one was copied from. */
    private String identity(ProcessHandle engineProcess) {
        return engineProcess.pid() + " "
                + engineProcess.info().startInstant().map(Object::toString).orElse("") + "/"
                + folder.path().toAbsolutePath().normalize().toUri();
    }

    private static void stop(ProcessHandle engineProcess) {
        engineProcess.destroy();
        engineProcess
                .onExit()
                .completeOnTimeout(engineProcess, STOP_TIMEOUT_S, TimeUnit.SECONDS)
                .join();
        engineProcess.destroyForcibly();
    }

    private static String describe(RuntimeException failure) {
        return failure instanceof Application.UnknownRulesException ? failure.getMessage() : failure.toString();
    }

    /** The engine stores a wrong state's hash too, so deleting the application's store alone does not help. */
    private String withRemedy(String cause) {
        return cause + ". If the state is damaged, move everything but priv_validator_state.json out of "
                + folder.path().resolve("data") + ", and the node fetches the ledger from its peers";
    }

    private Path file(String name) {
        return folder.path().resolve("data").resolve(name);
    }
}
