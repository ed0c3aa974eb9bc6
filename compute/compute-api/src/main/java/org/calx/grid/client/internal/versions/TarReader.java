package org.calx.grid.client.internal.versions;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the headers of a GNU, ustar or pax archive. The caller consumes each entry's content from the same stream. */
public final class TarReader {
    private static final int MODE_BYTES = 8;
    private static final int NUMBER_BYTES = 12;
    private static final int PREFIX_OFFSET = 345;
    private static final int PREFIX_BYTES = 155;
    private static final int MAX_EXTENSION_BYTES = 16 << 10;
    private static final String ENTRY_TYPES = "01256";
    private static final String DAMAGED = "the tar archive is damaged";
    private static final Pattern OCTAL = Pattern.compile("[0-7]+");
    private static final Pattern PAX_RECORD = Pattern.compile("(\\d{1,5}) ([^=]+)=");

    private final InputStream tar;
    private long contentBytes;

    /** Reads from the start of an archive. */
    public TarReader(InputStream tar) {
        this.tar = tar;
    }

    /** Returns the size of the last entry's content. */
    public long contentBytes() {
        return contentBytes;
    }

    /** Returns the next entry without its chunks, or null at the archive's end. */
    public FileEntry next() throws IOException {
        Map<String, String> extended = new HashMap<>();
        while (true) {
            read(TarHeaders.padding(contentBytes).length);
            byte[] header = read(TarHeaders.BLOCK_BYTES);
            if (header[0] == 0) {
                return null;
            }
            contentBytes = number(header, TarHeaders.SIZE_OFFSET, NUMBER_BYTES);
            FormatException.require(contentBytes >= 0, DAMAGED);
            switch (header[TarHeaders.TYPE_OFFSET]) {
                case 'L' -> extended.put("path", untilZero(readExtension()));
                case 'K' -> extended.put("linkpath", untilZero(readExtension()));
                case 'x' -> extended = parsePax(readExtension());
                default -> {
                    return entry(header, extended);
                }
            }
        }
    }

    private FileEntry entry(byte[] header, Map<String, String> extended) {
        char type = (char) header[TarHeaders.TYPE_OFFSET];
        FormatException.require(ENTRY_TYPES.indexOf(type) >= 0, "the tar archive has a device or a sparse file");
        if (extended.containsKey("size")) {
            FormatException.require(extended.get("size").matches("\\d{1,18}"), DAMAGED);
            contentBytes = Long.parseLong(extended.get("size"));
        }
        FormatException.require(type == FileEntry.FILE || contentBytes == 0, DAMAGED);
        boolean hasPrefix = "ustar".equals(text(header, TarHeaders.MAGIC_OFFSET, MODE_BYTES));
        String name = (hasPrefix ? text(header, PREFIX_OFFSET, PREFIX_BYTES) + "/" : "")
                + text(header, 0, TarHeaders.NAME_BYTES);
        return new FileEntry(
                FileEntry.normalize(extended.getOrDefault("path", name)),
                type,
                (int) number(header, TarHeaders.MODE_OFFSET, MODE_BYTES) & FileEntry.MODE_MASK,
                Math.clamp(number(header, TarHeaders.TIME_OFFSET, NUMBER_BYTES), 0, TarHeaders.MAX_OCTAL),
                extended.getOrDefault("linkpath", text(header, TarHeaders.LINK_OFFSET, TarHeaders.NAME_BYTES)),
                List.of());
    }

    /** Each record is {@code LENGTH KEY=VALUE} and a line feed, and its length counts all of that. */
    private static Map<String, String> parsePax(String records) {
        Map<String, String> values = new HashMap<>();
        Matcher head = PAX_RECORD.matcher(records);
        int end = 0;
        while (end < records.length()) {
            FormatException.require(head.region(end, records.length()).lookingAt(), DAMAGED);
            end += Integer.parseInt(head.group(1));
            FormatException.require(end > head.end() && end <= records.length(), DAMAGED);
            values.put(head.group(2), records.substring(head.end(), end - 1));
        }
        return values;
    }

    private String readExtension() throws IOException {
        FormatException.require(contentBytes <= MAX_EXTENSION_BYTES, DAMAGED);
        return new String(read((int) contentBytes), ISO_8859_1);
    }

    private byte[] read(int bytes) throws IOException {
        byte[] content = tar.readNBytes(bytes);
        FormatException.require(content.length == bytes, "the tar archive is cut short");
        return content;
    }

    /** A number is octal, or binary if its first byte has the high bit set. */
    private static long number(byte[] header, int offset, int bytes) {
        if (header[offset] < 0) {
            return ByteBuffer.wrap(header).getLong(offset + bytes - Long.BYTES);
        }
        String octal = text(header, offset, bytes).strip();
        FormatException.require(OCTAL.matcher(octal).matches(), DAMAGED);
        return Long.parseLong(octal, 8);
    }

    private static String text(byte[] header, int offset, int bytes) {
        return untilZero(new String(header, offset, bytes, ISO_8859_1));
    }

    private static String untilZero(String text) {
        return text.split("\0", 2)[0];
    }
}
