package org.calx.cluster;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.aeron.archive.codecs.RecordingState;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.calx.api.internal.file.StrictFiles;
import org.jspecify.annotations.NullMarked;

/**
 * Gives each recording that a crash left open its stop position, before the archive starts. Aeron 1.51 would look for that itself. But
 * past a file's first mebibyte it takes a torn fragment for a whole one, and it fails if the last one ends a mebibyte that it has read.
 */
@NullMarked
final class InterruptedRecordings {
    private static final String SEGMENT_SUFFIX = ".rec";

    private InterruptedRecordings() {}

    /**
     * Stops them behind their last whole fragment.
     *
     * @param archive the folder of an archive that does not run; it may not exist yet
     * @throws IOException if a file cannot be read or synced
     */
    static void stop(Path archive) throws IOException {
        Path path = archive.resolve("archive.catalog");
        if (Files.notExists(path) || Files.size(path) < CatalogHeaderDecoder.BLOCK_LENGTH) {
            return;
        }
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
                Arena arena = Arena.ofConfined()) {
            MemorySegment mapped = file.map(FileChannel.MapMode.READ_WRITE, 0, file.size(), arena);
            stop(archive, new UnsafeBuffer(mapped.address(), Math.toIntExact(file.size())));
            mapped.force();
        }
    }

    private static void stop(Path archive, UnsafeBuffer catalog) throws IOException {
        int version = CatalogHeaderDecoder.SCHEMA_VERSION;
        int offset = CatalogHeaderDecoder.BLOCK_LENGTH;
        int alignment =
                new CatalogHeaderDecoder().wrap(catalog, 0, offset, version).alignment();
        int headerLength = RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;
        RecordingDescriptorHeaderDecoder header = new RecordingDescriptorHeaderDecoder();
        RecordingDescriptorDecoder entry = new RecordingDescriptorDecoder();
        while (offset + headerLength < catalog.capacity()
                && header.wrap(catalog, offset, headerLength, version).length() > 0) {
            entry.wrap(catalog, offset + headerLength, RecordingDescriptorDecoder.BLOCK_LENGTH, version);
            if (header.state() == RecordingState.VALID && entry.stopPosition() == AeronArchive.NULL_POSITION) {
                new RecordingDescriptorEncoder()
                        .wrap(catalog, offset + headerLength)
                        .stopPosition(stopPosition(archive, entry));
            }
            offset += BitUtil.align(headerLength + header.length(), alignment);
        }
    }

    private static long stopPosition(Path archive, RecordingDescriptorDecoder entry) throws IOException {
        String prefix = entry.recordingId() + "-";
        long start = entry.startPosition();
        long lastBase = -1;
        for (Path segment : StrictFiles.list(archive, prefix + "[0-9]+\\" + SEGMENT_SUFFIX)) {
            String name = segment.getFileName().toString();
            lastBase = Math.max(
                    lastBase, Long.parseLong(name, prefix.length(), name.length() - SEGMENT_SUFFIX.length(), 10));
        }
        if (lastBase < (start & -entry.termBufferLength())) {
            return start;
        }
        Path segment = archive.resolve(prefix + lastBase + SEGMENT_SUFFIX);
        return lastBase + TornTail.cut(segment, (int) Math.max(0, start - lastBase));
    }
}
