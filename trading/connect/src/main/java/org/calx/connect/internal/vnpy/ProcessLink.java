package org.calx.connect.internal.vnpy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.calx.maker.port.Link;

/** A child process, with a line for each message. When its input ends, it cancels its orders and exits. */
final class ProcessLink implements Link {
    /** The sidecar waits up to 4 s for the next cancel to succeed, and 2 s to log out. */
    private static final Duration EXIT_WAIT = Duration.ofSeconds(8);

    private final Queue<Told> received = new ConcurrentLinkedQueue<>();
    /** An empty element ends the input. */
    private final BlockingQueue<Optional<String>> unsent = new LinkedBlockingQueue<>();

    private Process process;

    /** @param folder the working directory, where vn.py and the gateway keep their files */
    ProcessLink(List<String> command, Path folder) {
        try {
            Files.createDirectories(folder.resolve(".vntrader"));
            process = new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException e) {
            received.add(Told.lost(e));
            return;
        }
        received.add(Told.OPENED);
        Thread.ofPlatform().daemon().name("sidecar-reader").start(this::read);
        Thread.ofPlatform().daemon().name("sidecar-writer").start(this::write);
    }

    private void read() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                received.add(Told.heard(line));
            }
            received.add(Told.lost(
                    "the sidecar exited with code " + process.onExit().join().exitValue()));
        } catch (IOException e) {
            received.add(Told.lost(e));
        }
    }

    private void write() {
        try (Writer input = process.outputWriter(StandardCharsets.UTF_8)) {
            for (Optional<String> line = unsent.take(); line.isPresent(); line = unsent.take()) {
                input.write(line.get() + "\n");
                input.flush();
            }
        } catch (IOException | InterruptedException _) {
            process.destroyForcibly();
        }
    }

    @Override
    public Told poll() {
        return received.poll();
    }

    @Override
    public void send(String message) {
        unsent.add(Optional.of(message));
    }

    @Override
    public void close() {
        unsent.add(Optional.empty());
        try {
            for (int lines = received.size(); process != null && !process.waitFor(EXIT_WAIT); lines = received.size()) {
                if (lines == received.size()) {
                    abort();
                    return;
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Kills the process, so that it cannot send an order that it still holds. */
    @Override
    public void abort() {
        unsent.add(Optional.empty());
        if (process != null) {
            process.destroyForcibly();
        }
    }
}
