package org.calx.cluster;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * Snapshots for which no command waits. A {@link SnapshotReplica} makes one from this node's files, and the node lists it among its
 * own. The replica is a process, because a second exchange in this heap would stop the node for the garbage collector instead.
 */
final class BackgroundSnapshots implements AutoCloseable {
    /** From this size on, an ordinary snapshot would stop the exchange for tens of milliseconds. */
    private static final long LARGE_BYTES = 8 << 20;

    private static final long TIMEOUT_MINUTES = 30;
    private static final long ADOPTION_SECONDS = 10;
    private static final Path NICE = Path.of("/usr/bin/nice");
    private static final List<String> JVM_OPTIONS = List.of(
            "-XX:+UseSerialGC",
            "-XX:+UseCompactObjectHeaders",
            "-XX:-UsePerfData",
            "-XX:+ExitOnOutOfMemoryError",
            "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-opens=java.base/java.util.zip=ALL-UNNAMED",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow");

    private final NodeFolder folder;
    private final AtomicReference<FutureTask<Boolean>> adoption = new AtomicReference<>();
    private final AtomicLong cycles = new AtomicLong();
    private volatile ConsensusModule.Context consensus;
    private volatile Process replica;

    private record Made(StoredSnapshot snapshot, long leadershipTermId, long timestampNs) {}

    BackgroundSnapshots(NodeFolder folder) {
        this.folder = folder;
    }

    /** What the consensus module calls after each duty cycle: its list of snapshots may be changed on its thread alone. */
    LongConsumer dutyCycle(ConsensusModule.Context context) {
        consensus = context;
        return timestampNs -> {
            cycles.setRelease(cycles.getPlain() + 1);
            if (adoption.get() != null) {
                adoption.getAndSet(null).run();
            }
        };
    }

    /** How many duty cycles the consensus module has completed. */
    long cycles() {
        return cycles.get();
    }

    /** The place and size of the newest snapshot; both 0 if there is none. */
    record Newest(long logPosition, long bytes) {
        /** Whether the next should be made in the background. */
        boolean isLarge() {
            return bytes >= LARGE_BYTES;
        }
    }

    Newest newest() {
        try (AeronArchive archive = LocalArchive.connect(folder)) {
            return StoredLog.read(folder.cluster(), archive).snapshots().stream()
                    .findFirst()
                    .map(snapshot ->
                            new Newest(snapshot.logPosition(), archive.getStopPosition(snapshot.recordingId())))
                    .orElse(new Newest(0, 0));
        }
    }

    /**
     * Makes a snapshot of the state at a checkpoint, and waits until the node has it.
     *
     * @return false if the node has no snapshot to begin with or has one as new, or if it is stopping
     * @throws IllegalStateException if the replica fails
     */
    synchronized boolean take(Checkpoint target) {
        try (AeronArchive archive = LocalArchive.connect(folder)) {
            StoredLog log = StoredLog.read(folder.cluster(), archive);
            if (log.snapshots().isEmpty() || log.replayFrom(0) >= target.logPosition()) {
                return false;
            }
            Made made = run(command(log, target), target);
            FutureTask<Boolean> adopted = new FutureTask<>(() -> adopt(made));
            adoption.set(adopted);
            if (adopted.get(ADOPTION_SECONDS, TimeUnit.SECONDS)) {
                return true;
            }
            archive.purgeRecording(made.snapshot.recordingId());
            archive.purgeRecording(made.snapshot.consensusRecordingId());
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException("the snapshot process cannot run", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("the node did not take over the snapshot", e);
        }
    }

    private List<String> command(StoredLog log, Checkpoint target) {
        List<String> command = new ArrayList<>();
        if (Files.isExecutable(NICE)) {
            command.addAll(List.of(NICE.toString(), "-n", "10"));
        }
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-Xmx" + Runtime.getRuntime().maxMemory());
        command.addAll(JVM_OPTIONS);
        if ("Linux".equals(System.getProperty("os.name"))) {
            command.add("-XX:+UseTransparentHugePages");
        }
        command.add("-Daeron.driver.timeout=" + MediaThread.PAUSE.toMillis());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), SnapshotReplica.class.getName()));
        command.add(folder.driver().getPath());
        StoredSnapshot base = log.snapshots().getFirst();
        LongStream.of(
                        log.recordingId(),
                        base.recordingId(),
                        base.consensusRecordingId(),
                        base.logPosition(),
                        target.logPosition(),
                        target.lastEventSequence())
                .forEach(number -> command.add(Long.toString(number)));
        return command;
    }

    private Made run(List<String> command, Checkpoint target) throws IOException, InterruptedException {
        File output = new File(folder.driver(), "snapshot.out");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output)
                .start();
        replica = process;
        try {
            if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
                throw new IllegalStateException("no snapshot within " + TIMEOUT_MINUTES + " minutes");
            }
        } finally {
            process.destroyForcibly();
        }
        String text = Files.readString(output.toPath());
        String result = text.lines()
                .filter(line -> process.exitValue() == 0 && line.matches(SnapshotReplica.RESULT + "[\\d ]+"))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "the snapshot process exited with " + process.exitValue() + ": " + text.strip()));
        long[] numbers = Arrays.stream(result.split(" "))
                .skip(1)
                .mapToLong(Long::parseLong)
                .toArray();
        return new Made(new StoredSnapshot(numbers[0], numbers[1], target.logPosition()), numbers[2], numbers[3]);
    }

    /** Runs on the consensus module's thread, and does what that does after a snapshot of its own. */
    private boolean adopt(Made made) {
        RecordingLog log = consensus.recordingLog();
        long position = made.snapshot.logPosition();
        RecordingLog.Entry newest = log.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
        if (newest != null && newest.logPosition >= position) {
            return false;
        }
        long term = made.leadershipTermId;
        long termBase = log.getTermEntry(term).termBaseLogPosition;
        log.appendSnapshot(
                made.snapshot.recordingId(), term, termBase, position, made.timestampNs, StoredLog.EXCHANGE_SERVICE);
        log.appendSnapshot(
                made.snapshot.consensusRecordingId(),
                term,
                termBase,
                position,
                made.timestampNs,
                ConsensusModule.Configuration.SERVICE_ID);
        log.force(consensus.fileSyncLevel());
        consensus.snapshotCounter().incrementRelease();
        return true;
    }

    @Override
    public void close() {
        Process running = replica;
        if (running != null) {
            running.destroyForcibly();
        }
    }
}
