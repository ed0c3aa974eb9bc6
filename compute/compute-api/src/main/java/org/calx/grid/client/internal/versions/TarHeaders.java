package org.calx.grid.client.internal.versions;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Writes headers in GNU tar's format. */
public final class TarHeaders {
    /** Headers and contents are padded to a multiple of this size. Two empty blocks end an archive. */
    public static final int BLOCK_BYTES = 512;

    static final int NAME_BYTES = 100;
    static final int MODE_OFFSET = 100;
    static final int SIZE_OFFSET = 124;
    static final int TIME_OFFSET = 136;
    static final int TYPE_OFFSET = 156;
    static final int LINK_OFFSET = 157;
    static final int MAGIC_OFFSET = 257;
    static final long MAX_OCTAL = (1L << 33) - 1;

    private static final int CHECKSUM_OFFSET = 148;

    private TarHeaders() {}

    /** Returns the blocks that precede an entry's content, which has this size. */
    public static byte[] of(FileEntry entry, long bytes) {
        boolean needsSlash = entry.type() == FileEntry.FOLDER && !entry.path().isEmpty();
        byte[] name = ("./" + entry.path() + (needsSlash ? "/" : "")).getBytes(ISO_8859_1);
        byte[] link =
                entry.type() == FileEntry.FILE ? new byte[0] : entry.link().getBytes(ISO_8859_1);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        writeIfLong(out, 'K', link);
        writeIfLong(out, 'L', name);
        out.writeBytes(block(name, entry.type(), entry.mode(), bytes, entry.modifiedS(), link));
        return out.toByteArray();
    }

    /** Returns the zeros that follow a content of this size. */
    public static byte[] padding(long bytes) {
        return new byte[Math.floorMod(-bytes, BLOCK_BYTES)];
    }

    private static void writeIfLong(ByteArrayOutputStream out, char type, byte[] text) {
        if (text.length >= NAME_BYTES) {
            out.writeBytes(block("././@LongLink".getBytes(ISO_8859_1), type, 0, text.length + 1, 0, new byte[0]));
            out.writeBytes(Arrays.copyOf(text, text.length + 1));
            out.writeBytes(padding(text.length + 1));
        }
    }

    private static byte[] block(byte[] name, char type, int mode, long bytes, long modifiedS, byte[] link) {
        String numbers = "%07o\0%07o\0%07o\0%011o\0%011o\0        %c"
                .formatted(mode, 0, 0, Math.min(bytes, MAX_OCTAL), Math.clamp(modifiedS, 0, MAX_OCTAL), type);
        ByteBuffer header = ByteBuffer.allocate(BLOCK_BYTES)
                .put(0, name, 0, Math.min(name.length, NAME_BYTES))
                .put(MODE_OFFSET, numbers.getBytes(ISO_8859_1))
                .put(LINK_OFFSET, link, 0, Math.min(link.length, NAME_BYTES))
                .put(MAGIC_OFFSET, "ustar  ".getBytes(ISO_8859_1));
        if (bytes > MAX_OCTAL) {
            header.putInt(SIZE_OFFSET, Integer.MIN_VALUE).putLong(SIZE_OFFSET + Integer.BYTES, bytes);
        }
        int sum = 0;
        for (byte each : header.array()) {
            sum += Byte.toUnsignedInt(each);
        }
        return header.put(CHECKSUM_OFFSET, "%06o\0".formatted(sum).getBytes(ISO_8859_1))
                .array();
    }
}
