package org.calx.supervision.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteOrder;
import java.util.Arrays;
import org.agrona.ExpandableArrayBuffer;

/** Builds one {@link Entry} after another, with a fresh salt for each field. Field names are ASCII. Not thread-safe. */
public final class EntryWriter implements EventFields.Sink {
    private final Salts salts = new Salts();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private int length;

    @Override
    public void number(String name, long value) {
        int at = begin(name);
        end(at + buffer.putLongAscii(at, value));
    }

    @Override
    public void text(String name, String value) {
        int at = begin(name);
        byte[] bytes = value.getBytes(UTF_8);
        buffer.putBytes(at, bytes);
        end(at + bytes.length);
    }

    /** The entry with the fields since the last call. */
    public Entry finish() {
        Entry entry = new Entry(Arrays.copyOf(buffer.byteArray(), length));
        length = 0;
        return entry;
    }

    /** @return the offset of the value */
    private int begin(String name) {
        int at = length + Integer.BYTES;
        buffer.putBytes(at, salts.next(1), 0, Entry.SALT_BYTES);
        at += Entry.SALT_BYTES;
        at += buffer.putStringWithoutLengthAscii(at, name);
        buffer.putByte(at, (byte) '=');
        return at + 1;
    }

    private void end(int newLength) {
        buffer.putInt(length, newLength - length - Integer.BYTES, ByteOrder.BIG_ENDIAN);
        length = newLength;
    }
}
