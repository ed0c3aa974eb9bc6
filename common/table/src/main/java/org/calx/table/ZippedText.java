package org.calx.table;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The one text file in a ZIP archive, unpacked as it is read. */
final class ZippedText extends InputStream {
    private static final int NAME_LENGTH_AT = 26;
    private static final int NAME_AT = 30;
    private static final Pattern TEXT_NAME = Pattern.compile("(?is).*\\.(csv|tsv|txt)");

    /** Real tables pack to a hundredth at best, and a repeated byte to a thousandth. */
    private static final int MAX_RATIO = 500;

    /** Up to this size, any ratio is harmless. */
    private static final long SMALL_BYTES = 16 << 20;

    private final String name;
    private final ZipInputStream zip;
    private long packedBytes;
    private long unpackedBytes;
    private boolean hasEnded;

    ZippedText(String name, InputStream archive) throws IOException {
        this.name = name;
        InputStream counted = new FilterInputStream(archive) {
            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                int read = super.read(into, from, length);
                packedBytes += Math.max(read, 0);
                return read;
            }
        };
        // Windows writes names in its own code page, and this charset accepts any bytes.
        zip = new ZipInputStream(counted, StandardCharsets.ISO_8859_1);
        nextEntry();
    }

    /** Whether these are the first bytes of an archive that starts with a text file, which no workbook does. */
    static boolean isOne(byte[] first) {
        if (!TextFile.starts(first, 'P', 'K', 3, 4) || first.length < NAME_AT) {
            return false;
        }
        int length = Byte.toUnsignedInt(first[NAME_LENGTH_AT]) | Byte.toUnsignedInt(first[NAME_LENGTH_AT + 1]) << 8;
        return NAME_AT + length <= first.length
                && TEXT_NAME
                        .matcher(new String(first, NAME_AT, length, StandardCharsets.ISO_8859_1))
                        .matches();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        int read = hasEnded ? -1 : unpack(into, from, length);
        if (read < 0 && !hasEnded) {
            hasEnded = true;
            requireNoOtherFile();
        }
        return read;
    }

    private int unpack(byte[] into, int from, int length) throws IOException {
        int read;
        try {
            read = zip.read(into, from, length);
        } catch (EOFException _) {
            throw damaged();
        }
        unpackedBytes += Math.max(read, 0);
        if (unpackedBytes > TextFile.MOST_BYTES) {
            throw new TableFault(name, 0, "unpacks to more than " + (TextFile.MOST_BYTES >> 30) + " GiB; split it");
        }
        if (unpackedBytes > Math.max(SMALL_BYTES, packedBytes * MAX_RATIO)) {
            throw new TableFault(name, 0, "unpacks to more than " + MAX_RATIO + " times its size; unpack it first");
        }
        return read;
    }

    private void requireNoOtherFile() throws IOException {
        byte[] skipped = new byte[1 << 12];
        for (ZipEntry entry = nextEntry(); entry != null; entry = nextEntry()) {
            // The Finder adds each file's attributes in this folder.
            if (!entry.isDirectory() && !entry.getName().startsWith("__MACOSX/")) {
                throw new TableFault(name, 0, "is a ZIP archive with several files; unpack it");
            }
            int read;
            do {
                read = unpack(skipped, 0, skipped.length);
            } while (read >= 0);
        }
    }

    private ZipEntry nextEntry() throws IOException {
        try {
            return zip.getNextEntry();
        } catch (EOFException | IllegalArgumentException _) {
            throw damaged();
        }
    }

    private TableFault damaged() {
        return new TableFault(name, 0, "is a ZIP archive that is damaged or cut short; download it again");
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
