package org.calx.grid.client.internal.versions;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.calx.grid.protocol.Pieces;
import org.calx.grid.protocol.Pieces.Piece;

/**
 * A version's list of files, as gzipped ASCII. Each line is {@code TYPE MODE SECONDS PATH LINK}, followed by
 * {@code SHA256:PIECE:OFFSET:BYTES} for each chunk. The mode is octal, paths are URL-encoded, and pieces count from 0.
 */
final class Manifest {
    private static final int MAX_ENTRIES = 500_000;
    private static final int MAX_TEXT_BYTES = 128 << 20;
    private static final int BUFFER_BYTES = 8 << 10;
    private static final String DAMAGED = "the version's manifest is damaged";
    private static final Pattern HEAD =
            Pattern.compile("([0256]) ([0-7]{1,4}) (\\d{1,10}) ([!-~]{0,50000}+) ([!-~]{0,50000}+)");
    private static final Pattern CHUNK = Pattern.compile(" ([0-9a-f]{64}):(\\d{1,7}):(\\d{1,7}):(\\d{1,7})");

    private Manifest() {}

    /** Bounds the memory that another party's list of files takes. */
    static final class Size {
        private int entries;
        private long textBytes;

        void add(FileEntry entry) {
            add(1, entry.path().length() + entry.link().length());
        }

        void add(int moreEntries, int moreBytes) {
            entries += moreEntries;
            textBytes += moreBytes;
            FormatException.require(
                    entries <= MAX_ENTRIES && textBytes <= MAX_TEXT_BYTES,
                    "a version has at most 500,000 files, whose list takes at most 128 MiB");
        }
    }

    /** Formats entries, and numbers the pieces that they use in {@code numbers}. */
    static byte[] format(Collection<FileEntry> entries, Map<Piece, Integer> numbers) throws IOException {
        ByteArrayOutputStream zipped = new ByteArrayOutputStream();
        Size size = new Size();
        try (OutputStream out = new GZIPOutputStream(zipped)) {
            for (FileEntry entry : entries) {
                StringBuilder line = new StringBuilder(String.join(
                        " ",
                        String.valueOf(entry.type()),
                        Integer.toOctalString(entry.mode()),
                        Long.toString(Math.clamp(entry.modifiedS(), 0, TarHeaders.MAX_OCTAL)),
                        URLEncoder.encode(entry.path(), ISO_8859_1),
                        URLEncoder.encode(entry.link(), ISO_8859_1)));
                for (Chunk chunk : entry.chunks()) {
                    int number = numbers.computeIfAbsent(chunk.piece(), _ -> numbers.size());
                    line.append(" " + chunk.sha256() + ":" + number + ":" + chunk.offsetBytes() + ":" + chunk.bytes());
                }
                line.append('\n');
                size.add(1, line.length());
                out.write(line.toString().getBytes(ISO_8859_1));
            }
        }
        return zipped.toByteArray();
    }

    static Map<String, FileEntry> parse(InputStream zipped, List<Piece> pieces) {
        Map<String, FileEntry> entries = new TreeMap<>();
        Size size = new Size();
        StringBuilder line = new StringBuilder();
        try (InputStream text = new GZIPInputStream(zipped, BUFFER_BYTES)) {
            for (byte[] block = text.readNBytes(BUFFER_BYTES);
                    block.length > 0;
                    block = text.readNBytes(BUFFER_BYTES)) {
                size.add(0, block.length);
                for (byte each : block) {
                    if (each == '\n') {
                        size.add(1, 0);
                        FileEntry entry = parseLine(line.toString(), pieces);
                        entries.put(entry.path(), entry);
                        line.setLength(0);
                    } else {
                        FormatException.require(line.length() < Pieces.MAX_BYTES, DAMAGED);
                        line.append((char) Byte.toUnsignedInt(each));
                    }
                }
            }
        } catch (IOException e) {
            throw new FormatException(DAMAGED, e);
        }
        FormatException.require(line.isEmpty(), DAMAGED);
        return entries;
    }

    private static FileEntry parseLine(String line, List<Piece> pieces) {
        Matcher head = HEAD.matcher(line);
        FormatException.require(head.lookingAt(), DAMAGED);
        char type = line.charAt(0);
        List<Chunk> chunks = new ArrayList<>();
        Matcher chunk = CHUNK.matcher(line);
        for (int at = head.end(); at < line.length(); at = chunk.end()) {
            FormatException.require(
                    type == FileEntry.FILE && chunk.region(at, line.length()).lookingAt(), DAMAGED);
            int number = Integer.parseInt(chunk.group(2));
            FormatException.require(number < pieces.size(), DAMAGED);
            chunks.add(new Chunk(
                    chunk.group(1),
                    pieces.get(number),
                    Integer.parseInt(chunk.group(3)),
                    Integer.parseInt(chunk.group(4))));
        }
        return new FileEntry(
                FileEntry.normalize(unescape(head.group(4))),
                type,
                Integer.parseInt(head.group(2), 8),
                Long.parseLong(head.group(3)),
                unescape(head.group(5)),
                List.copyOf(chunks));
    }

    private static String unescape(String text) {
        try {
            return URLDecoder.decode(text, ISO_8859_1);
        } catch (IllegalArgumentException e) {
            throw new FormatException(DAMAGED, e);
        }
    }
}
