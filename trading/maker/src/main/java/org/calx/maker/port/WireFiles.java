package org.calx.maker.port;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The files of one session, {@code START.NUMBER.wire}, in a folder whose sessions together have a greatest size. The oldest files make room, but for
 * this session's first one: playing needs the beginning, and whoever looks for a mistake needs the end.
 */
final class WireFiles implements AutoCloseable {
    private static final int PARTS = 4;
    private static final String ENDING = ".wire";
    private static final DateTimeFormatter START =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

    private final Path folder;
    private final long mostBytes;
    private final String start = START.format(Instant.now());
    private OutputStream file;
    private int number;
    private long bytes;

    /** Begins the first file. */
    WireFiles(Path folder, long mostBytes) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.mostBytes = mostBytes;
        beginNext();
    }

    private Path path(int part) {
        return folder.resolve("%s.%06d%s".formatted(start, part, ENDING));
    }

    /** Writes a line at once and whole, so that {@code kill -9} loses none. One that no file could hold becomes a remark. */
    void add(String line) throws IOException {
        byte[] text = (line + "\n").getBytes(StandardCharsets.UTF_8);
        if (text.length > mostBytes / PARTS) {
            add("# a line of " + text.length + " bytes is left out");
            return;
        }
        if (bytes + text.length > mostBytes / PARTS) {
            file.close();
            beginNext();
        }
        file.write(text);
        bytes += text.length;
    }

    private void beginNext() throws IOException {
        List<Path> all;
        try (Stream<Path> files = Files.list(folder)) {
            all = files.filter(each -> each.toString().endsWith(ENDING))
                    .sorted(Comparator.comparingLong(
                                    (Path each) -> each.toFile().lastModified())
                            .thenComparing(Comparator.naturalOrder()))
                    .toList();
        }
        long used = all.stream().mapToLong(each -> each.toFile().length()).sum();
        for (Path each : all) {
            if (used > mostBytes - mostBytes / PARTS && !each.equals(path(1))) {
                used -= each.toFile().length();
                Files.deleteIfExists(each);
            }
        }
        file = Files.newOutputStream(path(++number), StandardOpenOption.CREATE_NEW);
        bytes = 0;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
