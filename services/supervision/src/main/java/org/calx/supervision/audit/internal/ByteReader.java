package org.calx.supervision.audit.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** Reads what a {@link ByteWriter} wrote. Each method throws {@link IllegalArgumentException} if the bytes are malformed. */
public final class ByteReader {
    private final byte[] bytes;
    private int position;

    /** Starts at the first byte. */
    public ByteReader(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Reads the result of {@link ByteWriter#compressed}. */
    public static ByteReader ofCompressed(byte[] frame) {
        // As a stream, so that a damaged header cannot ask for any amount of memory.
        try (InputStream in = new ZstdInputStreamNoFinalizer(new ByteArrayInputStream(frame))) {
            return new ByteReader(in.readAllBytes());
        } catch (IOException e) {
            throw new IllegalArgumentException("it cannot be decompressed: " + e.getMessage(), e);
        }
    }

    /** The number of bytes that are still to be read. */
    public int remaining() {
        return bytes.length - position;
    }

    /** Reads a number of {@link ByteWriter#unsigned}. */
    public long unsigned() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && position < bytes.length; shift += 7) {
            byte next = bytes[position++];
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw malformed();
    }

    /** Reads a number of {@link ByteWriter#signed}. */
    public long signed() {
        long value = unsigned();
        return value >>> 1 ^ -(value & 1);
    }

    /** Reads an unsigned number from 0 to this one. */
    public int upTo(int max) {
        long value = unsigned();
        if (value < 0 || value > max) {
            throw malformed();
        }
        return (int) value;
    }

    /** Reads bytes after their length. */
    public byte[] bytes() {
        int length = upTo(remaining() - 1);
        if (length > remaining()) {
            throw malformed();
        }
        position += length;
        return Arrays.copyOfRange(bytes, position - length, position);
    }

    /** Reads a text after its length. */
    public String text() {
        return new String(bytes(), UTF_8);
    }

    private IllegalArgumentException malformed() {
        return new IllegalArgumentException("it is malformed at byte " + position);
    }
}
