package org.calx.core.snapshot;

import java.util.ArrayDeque;

/** A snapshot in memory that is written whole and then read once. Reading releases its memory. */
public final class MemorySnapshot implements SnapshotWriter, SnapshotReader {
    private static final int CHUNK_INTS = 1 << 14;

    private final ArrayDeque<int[]> chunks = new ArrayDeque<>();
    private final ArrayDeque<String> texts = new ArrayDeque<>();
    private int written = CHUNK_INTS;
    private int read;

    @Override
    public void writeInt(int value) {
        if (written == CHUNK_INTS) {
            chunks.addLast(new int[CHUNK_INTS]);
            written = 0;
        }
        chunks.getLast()[written++] = value;
    }

    @Override
    public void writeLong(long value) {
        writeInt((int) (value >> Integer.SIZE));
        writeInt((int) value);
    }

    @Override
    public void writeText(String value) {
        texts.addLast(value);
    }

    /** Sections are not marked: the same build writes and reads. */
    @Override
    public void section(String name) {}

    @Override
    public int readInt() {
        if (read == CHUNK_INTS) {
            chunks.removeFirst();
            read = 0;
        }
        return chunks.getFirst()[read++];
    }

    @Override
    public long readLong() {
        return (long) readInt() << Integer.SIZE | Integer.toUnsignedLong(readInt());
    }

    @Override
    public String readText() {
        return texts.removeFirst();
    }
}
