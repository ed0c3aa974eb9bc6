package org.calx.cluster;

import io.aeron.cluster.RecordingLog;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.api.internal.file.DurableFiles;
import org.calx.api.internal.file.StrictFiles;
import org.calx.api.internal.file.Unchecked;

/**
 * The leadership terms of a copied log. ClusterBackup lists only the terms that its queries happen to see, and lists terms and snapshots before
 * the log has reached them. A node cannot start from such a list, so it is rebuilt at promotion.
 */
final class Terms {
    private static final String SEEN = "standby-terms";

    /** @param basePosition where its part of the log begins */
    record Term(long id, long basePosition, long timestamp) {}

    private final File clusterFolder;

    Terms(File clusterFolder) {
        this.clusterFolder = clusterFolder;
    }

    /** Notes a term that the log itself has announced. */
    void add(Term term) {
        Unchecked.run(() -> Files.writeString(
                clusterFolder.toPath().resolve(SEEN),
                "\n%d %d %d;".formatted(term.id(), term.basePosition(), term.timestamp()),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND,
                StandardOpenOption.SYNC));
    }

    /** Replaces {@code recording.log} with one that has every term and snapshot up to a position, and nothing after it. */
    void rebuild(long logRecordingId, long endPosition) throws IOException {
        List<RecordingLog.Entry> entries;
        try (RecordingLog copied = new RecordingLog(clusterFolder, false)) {
            entries = copied.entries().stream().filter(entry -> entry.isValid).toList();
        }
        Path next = Files.createTempDirectory(clusterFolder.toPath(), "rebuilt");
        try (RecordingLog log = new RecordingLog(next.toFile(), true)) {
            TreeMap<Long, Term> terms = known(entries);
            terms.values().removeIf(term -> term.basePosition() >= endPosition);
            for (long id = terms.firstKey(); id <= terms.lastKey(); id++) {
                // A term that nobody won is empty, and begins where the next one does.
                Term term = terms.ceilingEntry(id).getValue();
                log.appendTerm(logRecordingId, id, term.basePosition(), term.timestamp());
            }
            for (RecordingLog.Entry entry : entries) {
                if (entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT && entry.logPosition <= endPosition) {
                    log.appendSnapshot(
                            entry.recordingId,
                            entry.leadershipTermId,
                            entry.termBaseLogPosition,
                            entry.logPosition,
                            entry.timestamp,
                            entry.serviceId);
                }
            }
            log.force(2);
        }
        String name = RecordingLog.RECORDING_LOG_FILE_NAME;
        DurableFiles.publish(next.resolve(name), clusterFolder.toPath().resolve(name));
        Files.delete(next);
        Files.deleteIfExists(clusterFolder.toPath().resolve(SEEN));
    }

    private TreeMap<Long, Term> known(List<RecordingLog.Entry> entries) throws IOException {
        Map<Long, Term> terms = new TreeMap<>();
        for (RecordingLog.Entry entry : entries) {
            terms.putIfAbsent(
                    entry.leadershipTermId,
                    new Term(entry.leadershipTermId, entry.termBaseLogPosition, entry.timestamp));
        }
        Path seen = clusterFolder.toPath().resolve(SEEN);
        for (String line : StrictFiles.exists(seen) ? Files.readAllLines(seen) : List.<String>of()) {
            // A line without its semicolon was torn by a crash, and has been written again since.
            if (line.endsWith(";")) {
                String[] fields = line.split("[ ;]");
                long id = Long.parseLong(fields[0]);
                terms.put(id, new Term(id, Long.parseLong(fields[1]), Long.parseLong(fields[2])));
            }
        }
        return new TreeMap<>(terms);
    }
}
