package org.calx.sdk.binary;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Fields at fixed offsets in a buffer. The constants of a subclass that end in {@code _AT} are those offsets. */
public abstract class Block {
    ByteBuffer buffer;
    int offset;

    Block() {}

    /** Eight raw bytes, little-endian; for text without allocation. */
    public final long getLong(int at) {
        return buffer.getLong(offset + at);
    }

    public final void putLong(int at, long value) {
        buffer.putLong(offset + at, value);
    }

    /** One raw byte from 0 to 255, such as the code of an enum. */
    public final int getByte(int at) {
        return Byte.toUnsignedInt(buffer.get(offset + at));
    }

    /** @throws IllegalArgumentException if the value is not from 0 to 255 */
    public final void putByte(int at, int value) {
        if (value >>> Byte.SIZE != 0) {
            throw new IllegalArgumentException(value + " is not from 0 to 255");
        }
        buffer.put(offset + at, (byte) value);
    }

    public final int getInt(int at) {
        return buffer.getInt(offset + at);
    }

    public final void putInt(int at, int value) {
        buffer.putInt(offset + at, value);
    }

    final String getText(int at, int maxLength) {
        int length = 0;
        while (length < maxLength && buffer.get(offset + at + length) != 0) {
            length++;
        }
        return new String(buffer.array(), offset + at, length, StandardCharsets.US_ASCII);
    }

    final void putText(int at, int maxLength, CharSequence text) {
        if (text.length() > maxLength) {
            throw new IllegalArgumentException("a text has " + text.length() + " characters; the max is " + maxLength);
        }
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character < ' ' || character > '~') {
                throw new IllegalArgumentException("character " + (i + 1) + " of a text is not printable ASCII");
            }
            buffer.put(offset + at + i, (byte) character);
        }
        zero(at + text.length(), at + maxLength);
    }

    final void zero(int from, int to) {
        Arrays.fill(buffer.array(), offset + from, offset + to, (byte) 0);
    }
}
