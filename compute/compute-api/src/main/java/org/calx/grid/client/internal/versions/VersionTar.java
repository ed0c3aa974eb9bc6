package org.calx.grid.client.internal.versions;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

/** A version as a tar archive, which is made while it is read. The same version always gives the same bytes. */
public final class VersionTar extends InputStream {
    /** A header, a chunk or padding. One that is skipped is never fetched. */
    private record Segment(int bytes, Supplier<byte[]> content) {
        static Segment of(byte[] content) {
            return new Segment(content.length, () -> content);
        }
    }

    private final Iterator<Segment> segments;
    private ByteArrayInputStream pending = new ByteArrayInputStream(new byte[0]);

    /** Starts at an offset of the archive. */
    public VersionTar(Version version, PieceReader reader, long offsetBytes) {
        // Null stands for the archive's end.
        List<FileEntry> entries = inOrder(version);
        entries.add(null);
        segments = entries.stream()
                .flatMap(entry -> segmentsOf(entry, reader).stream())
                .iterator();
        long leftBytes = offsetBytes;
        while (leftBytes > 0) {
            Segment segment = segments.next();
            if (segment.bytes > leftBytes) {
                pending = new ByteArrayInputStream(segment.content.get(), (int) leftBytes, segment.bytes);
            }
            leftBytes -= segment.bytes;
        }
    }

    /** Folders follow the files, since tar sets a folder's mode and time as soon as the archive leaves it. */
    private static List<FileEntry> inOrder(Version version) {
        List<FileEntry> entries = new ArrayList<>();
        List<FileEntry> hardLinks = new ArrayList<>();
        for (FileEntry file : version.filesByPiece()) {
            FileEntry target = file.link().isEmpty() ? null : version.entries().get(file.link());
            if (new FileEntry(file.link(), file.type(), file.mode(), file.modifiedS(), "", file.chunks())
                    .equals(target)) {
                hardLinks.add(new FileEntry(
                        file.path(),
                        FileEntry.HARD_LINK,
                        file.mode(),
                        file.modifiedS(),
                        "./" + file.link(),
                        List.of()));
            } else {
                entries.add(file);
            }
        }
        entries.addAll(hardLinks);
        version.entries().values().stream()
                .filter(entry -> entry.type() != FileEntry.FILE)
                .sorted(Comparator.comparing(entry -> entry.path().replace('/', '\0')))
                .forEach(entries::add);
        return entries;
    }

    private static List<Segment> segmentsOf(FileEntry entry, PieceReader reader) {
        if (entry == null) {
            return List.of(Segment.of(new byte[2 * TarHeaders.BLOCK_BYTES]));
        }
        List<Segment> segments = new ArrayList<>(List.of(Segment.of(TarHeaders.of(entry, entry.bytes()))));
        entry.chunks().forEach(chunk -> segments.add(new Segment(chunk.bytes(), () -> reader.read(chunk))));
        segments.add(Segment.of(TarHeaders.padding(entry.bytes())));
        return segments;
    }

    private ByteArrayInputStream current() {
        while (pending.available() == 0 && segments.hasNext()) {
            pending = new ByteArrayInputStream(segments.next().content.get());
        }
        return pending;
    }

    @Override
    public int read() {
        return current().read();
    }

    @Override
    public int read(byte[] target, int from, int maxBytes) {
        return current().read(target, from, maxBytes);
    }
}
