package org.calx.cluster;

import io.aeron.archive.client.AeronArchive;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import org.calx.api.client.ArchiveEntry;
import org.calx.api.internal.file.Unchecked;

/**
 * Which bytes of a node's archive are final at one moment. Recordings only grow, so these bytes can be copied while the node runs, and the copy
 * is a node that stopped at that moment.
 *
 * @param layout changes whenever the node's catalogue does: with each election, snapshot and pruning, and when a follower rejoins
 */
public record NodeExtent(String layout, List<Segment> segments) {

    /** A file of the archive. @param name its path in the node's folder @param usedBytes the rest counts as zeros */
    public record Segment(String name, long usedBytes, long lengthBytes) {}

    /** @param commitPosition how far the log is committed; asked last, so that the log explains every event of the copy */
    static NodeExtent of(AeronArchive archive, NodeFolder folder, long term, LongSupplier commitPosition) {
        StoredLog log = StoredLog.read(folder.cluster(), archive);
        List<Long> ids = new ArrayList<>();
        archive.listRecordings(0, Integer.MAX_VALUE, ArchiveEntry.to(entry -> ids.add(entry.recordingId())));
        if (ids.remove(log.recordingId())) {
            ids.add(log.recordingId());
        }
        List<Segment> segments = new ArrayList<>();
        for (long id : ids) {
            Recording recording = Recording.of(archive, id);
            long limit = id == log.recordingId() ? commitPosition.getAsLong() : Long.MAX_VALUE;
            long end = Math.min(limit, archive.getMaxRecordedPosition(id));
            long length = recording.segmentLength();
            for (long base = recording.segmentBase(recording.startPosition());
                    base < end && recording.startPosition() < end;
                    base += length) {
                segments.add(new Segment(
                        recording.fileAt(Math.max(base, recording.startPosition())),
                        Math.min(length, end - base),
                        length));
            }
        }
        byte[] bytes = Unchecked.get(() -> Files.readAllBytes(folder.directory().resolve("archive/archive.catalog")));
        String layout = "term " + term + ", " + log.snapshots().size() + " snapshots, " + Arrays.hashCode(bytes);
        return new NodeExtent(layout, List.copyOf(segments));
    }
}
