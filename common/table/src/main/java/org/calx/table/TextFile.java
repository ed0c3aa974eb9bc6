package org.calx.table;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;

/**
 * Opens text whatever it was saved as: UTF-8, UTF-16 or GB18030, with a byte-order mark or without, compressed with gzip or ZIP or not, or an xlsx workbook. What is no
 * text is refused by what it is.
 */
public final class TextFile {
    /** Most bytes of a file, as it lies on the disk. */
    public static final long MOST_BYTES = 16L << 30;
    /** Most characters of a text that is read whole. */
    public static final int MOST_CHARACTERS = 256 << 20;

    private static final int BUFFER = 1 << 16;
    private static final int MARK = 1 << 10;

    private TextFile() {}

    /**
     * Opens a file.
     *
     * @throws TableFault if it is absent, too large or no text
     * @throws IOException if the disk cannot be read
     */
    public static Reader open(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new TableFault(file.toString(), 0, "there is no such file");
        }
        if (Files.size(file) > MOST_BYTES) {
            throw new TableFault(file.toString(), 0, "is larger than " + (MOST_BYTES >> 30) + " GiB; split it");
        }
        return open(file.toString(), Files.newInputStream(file));
    }

    /** As {@link #open(Path)}, of bytes that a name stands for in messages. They are closed with the text. */
    public static Reader open(String name, InputStream bytes) throws IOException {
        try {
            InputStream plain = new BufferedInputStream(bytes, BUFFER);
            byte[] first = peek(plain);
            if (starts(first, 0x1f, 0x8b)) {
                plain = new BufferedInputStream(new GZIPInputStream(plain, BUFFER), BUFFER);
                first = peek(plain);
            } else if (ZippedText.isOne(first)) {
                plain = new BufferedInputStream(new ZippedText(name, plain), BUFFER);
                first = peek(plain);
            }
            String sheet = starts(first, 'P', 'K', 3, 4) ? Workbook.text(name, plain) : null;
            if (sheet != null) {
                bytes.close();
                return new StringReader(sheet);
            }
            String kind = BinaryKind.of(first);
            if (kind != null) {
                throw new TableFault(name, 0, kind);
            }
            Charset charset = charset(first);
            plain.skipNBytes(markLength(first));
            return new DecodedText(plain, charset);
        } catch (IOException | RuntimeException e) {
            bytes.close();
            throw e;
        }
    }

    /** The whole text of a file of at most {@link #MOST_CHARACTERS}. @throws TableFault as {@link #open(Path)} does */
    public static String read(Path file) throws IOException {
        StringBuilder all = new StringBuilder();
        try (Reader text = open(file)) {
            char[] part = new char[BUFFER];
            for (int length = text.read(part); length >= 0; length = text.read(part)) {
                if (all.length() + length > MOST_CHARACTERS) {
                    throw new TableFault(file.toString(), 0, "has more than " + MOST_CHARACTERS + " characters");
                }
                all.append(part, 0, length);
            }
            return all.toString();
        } catch (CharacterCodingException e) {
            throw new TableFault(
                    file.toString(), 1 + all.chars().filter(one -> one == '\n').count(), DecodedText.WRONG_BYTES);
        }
    }

    private static byte[] peek(InputStream bytes) throws IOException {
        bytes.mark(MARK);
        byte[] first = bytes.readNBytes(MARK);
        bytes.reset();
        return first;
    }

    private static Charset charset(byte[] first) {
        if (starts(first, 0xfe, 0xff)) {
            return StandardCharsets.UTF_16BE;
        }
        if (starts(first, 0xff, 0xfe)) {
            return StandardCharsets.UTF_16LE;
        }
        // Without a mark the zero half of Latin letters, digits and separators tells the order of bytes.
        if (first.length >= 2 && first[0] == 0 && first[1] != 0) {
            return StandardCharsets.UTF_16BE;
        }
        return first.length >= 2 && first[0] != 0 && first[1] == 0 ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
    }

    private static int markLength(byte[] first) {
        if (starts(first, 0xef, 0xbb, 0xbf)) {
            return 3;
        }
        return starts(first, 0xfe, 0xff) || starts(first, 0xff, 0xfe) ? 2 : 0;
    }

    static boolean starts(byte[] bytes, int... start) {
        byte[] wanted = new byte[start.length];
        for (int at = 0; at < start.length; at++) {
            wanted[at] = (byte) start[at];
        }
        return bytes.length >= wanted.length && Arrays.equals(bytes, 0, wanted.length, wanted, 0, wanted.length);
    }
}
