package org.calx.provider.internal.volumes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.calx.grid.client.internal.versions.FileEntry;
import org.calx.grid.client.internal.versions.TarHeaders;
import org.calx.grid.client.internal.versions.TarReader;
import org.calx.grid.client.internal.versions.Version;
import org.jspecify.annotations.NullMarked;

/**
 * The first member of an archive that has only a volume's changes. It is the gzipped list of all the volume's entries, each as
 * {@code INODE BYTES SECONDS PATH} and a zero. The names of a volume's own members begin with a dot and a slash.
 */
@NullMarked
public final class PresentFiles {
    static final String NAME = ".calx-present";

    private static final byte[] HEAD = (NAME + "\0").getBytes(ISO_8859_1);
    private static final int MAX_BYTES = 256 << 20;
    private static final int FIELDS = 4;

    private PresentFiles() {}

    /** Returns whether an archive, which supports marks, begins with the list. */
    public static boolean begin(InputStream tar) throws IOException {
        tar.mark(HEAD.length);
        boolean hasList = Arrays.equals(tar.readNBytes(HEAD.length), HEAD);
        tar.reset();
        return hasList;
    }

    /** Consumes the list, and returns the entries of the last save that it names. The archive's other members replace some of them. */
    public static List<FileEntry> read(InputStream tar, Version last) throws IOException {
        TarReader headers = new TarReader(tar);
        headers.next();
        byte[] zipped = tar.readNBytes((int) Math.min(headers.contentBytes(), MAX_BYTES));
        tar.skipNBytes(TarHeaders.padding(zipped.length).length);
        try (InputStream list = new GZIPInputStream(new ByteArrayInputStream(zipped))) {
            String text = new String(list.readNBytes(MAX_BYTES), ISO_8859_1);
            if (list.read() >= 0) {
                throw new IOException("it has too many files");
            }
            return Pattern.compile("\0")
                    .splitAsStream(text)
                    .map(line -> List.of(line.split(" ", FIELDS)).getLast())
                    .map(path -> last.entries().get(FileEntry.normalize(path)))
                    .filter(Objects::nonNull)
                    .distinct()
                    .toList();
        }
    }
}
