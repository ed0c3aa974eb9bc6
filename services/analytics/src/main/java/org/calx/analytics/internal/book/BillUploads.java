package org.calx.analytics.internal.book;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.calx.analytics.internal.bill.BillReader;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.api.internal.file.StrictFiles;
import org.calx.index.input.InputException;
import org.calx.service.method.ApiJson;
import org.calx.service.method.DataHandler;
import org.calx.support.limits.TrustLevel;

/**
 * Reads the bills that the page uploads. A small compressed file can ask for any memory and time, so each is read by a short-lived
 * process that has little of both, and each trust level runs one at a time.
 */
final class BillUploads implements DataHandler {
    private static final Duration MAX_QUEUED = Duration.ofSeconds(2);
    private static final Duration MAX_READ = MAX_WAIT.minus(MAX_QUEUED).minusSeconds(1);
    private static final int MAX_TICKETS = 10_000;
    private static final int MAX_ANSWER_BYTES = 1 << 20;
    private static final String BILL = "bill";
    private static final String ANSWER = "answer";
    private static final String REJECTION = "rejection";

    private final Path scratch;
    private final Duration maxRead;
    private final Map<String, Ticket> tickets = new LinkedHashMap<>();
    private final Map<TrustLevel, Semaphore> readers = new EnumMap<>(TrustLevel.class);

    private record Ticket(int accountId, TrustLevel level, BooleanSupplier hasAccess) {}

    /** Keeps each file below a folder, while it is read. */
    BillUploads(Path scratch) {
        this(scratch, MAX_READ);
    }

    BillUploads(Path scratch, Duration maxRead) {
        this.scratch = scratch;
        this.maxRead = maxRead;
        for (TrustLevel level : TrustLevel.values()) {
            readers.put(level, new Semaphore(1, true));
        }
    }

    /** The child process: reads the bill in its working folder, and writes the answer or a rejection there. */
    static void main() throws IOException {
        try {
            Files.writeString(Path.of(ANSWER), ApiJson.MAPPER.writeValueAsString(BillReader.read(Path.of(BILL))));
        } catch (InputException e) {
            // The uploader knows the file by another name.
            Files.writeString(Path.of(REJECTION), e.getMessage().replaceFirst("^" + BILL + "[,:]? ", ""));
        }
    }

    /** A ticket for one upload, which replaces the account's last. */
    synchronized String issue(int accountId, TrustLevel level, BooleanSupplier hasAccess) {
        tickets.values().removeIf(old -> old.accountId == accountId);
        if (tickets.size() >= MAX_TICKETS) {
            tickets.remove(tickets.keySet().iterator().next());
        }
        String ticket = Environment.randomUuid().toString();
        tickets.put(ticket, new Ticket(accountId, level, hasAccess));
        return ticket;
    }

    private synchronized Ticket take(String ticket) {
        return tickets.remove(ticket);
    }

    @Override
    public Reply handle(String verb, String path, String ticket, InputStream body) throws IOException {
        if (!"PUT".equals(verb) || !BILL.equals(path)) {
            return Reply.of(404, "only PUT bill is served");
        }
        Ticket taken = take(ticket);
        if (taken == null || !taken.hasAccess.getAsBoolean()) {
            return Reply.of(403, "the ticket is unknown, used or expired");
        }
        try {
            if (!Waits.tryAcquire(readers.get(taken.level), MAX_QUEUED.toMillis(), TimeUnit.MILLISECONDS)) {
                return Reply.of(429, "another bill is being read; try again shortly");
            }
            try {
                return read(body.readNBytes(MAX_BODY_BYTES + 1));
            } finally {
                readers.get(taken.level).release();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Reply.of(503, "the service is stopping");
        }
    }

    private Reply read(byte[] bill) throws IOException, InterruptedException {
        if (bill.length > MAX_BODY_BYTES) {
            return Reply.of(413, TOO_LARGE);
        }
        Path folder = Files.createTempDirectory(scratch, "calx-bill");
        Process reader = null;
        try {
            Files.write(folder.resolve(BILL), bill);
            reader = command().directory(folder.toFile()).start();
            if (!reader.waitFor(maxRead.toMillis(), TimeUnit.MILLISECONDS)) {
                return Reply.of(413, "reading the file took too long; try again, or use calx hedge plan");
            }
            if (reader.exitValue() != 0) {
                return Reply.of(413, "the file is damaged, or too large to read here; use calx hedge plan");
            }
            boolean isRejected = Files.exists(folder.resolve(REJECTION));
            try (InputStream answer = Files.newInputStream(folder.resolve(isRejected ? REJECTION : ANSWER))) {
                String text = new String(answer.readNBytes(MAX_ANSWER_BYTES), StandardCharsets.UTF_8);
                return Reply.of(isRejected ? 400 : 200, text);
            }
        } finally {
            if (reader != null) {
                reader.destroyForcibly().onExit().join();
            }
            StrictFiles.deleteTree(folder);
        }
    }

    private static ProcessBuilder command() {
        String classPath = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> new File(entry).getAbsolutePath())
                .collect(Collectors.joining(File.pathSeparator));
        ProcessBuilder command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:+UseSerialGC",
                        "-XX:ActiveProcessorCount=1",
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=.",
                        "-cp",
                        classPath,
                        BillUploads.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        // The venue's own options could lift these limits, or name a second collector, with which Java does not start.
        command.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        return command;
    }
}
