package org.calx.records;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * The file with the rows of a range of events. Each table's rows are sorted by their owner, so that an account's are in few blocks.
 *
 * <p>It holds each {@link RowBlock} in zlib, then one more block that lists the others, then that one's length and {@link #FORMAT} in four
 * bytes each.
 */
final class SegmentFile {
    private static final int FORMAT = 0x43585231;
    private static final int ROWS_PER_BLOCK = 512;
    private static final int TRAILER_BYTES = 2 * Integer.BYTES;
    private static final int BUFFER_BYTES = 1 << 14;

    private final OutputStream out;
    private final List<Object[]> blocks = new ArrayList<>();
    private long position;

    /** @param minKey the lowest {@link PackedTable#sortKey} of its rows */
    private record Block(long table, long minKey, long maxKey, long position, long bytes) {
        static Block of(Object[] cells) {
            return new Block((Long) cells[0], (Long) cells[1], (Long) cells[2], (Long) cells[3], (Long) cells[4]);
        }

        Object[] cells() {
            return new Object[] {table, minKey, maxKey, position, bytes};
        }
    }

    /** Begins a file. */
    SegmentFile(OutputStream out) {
        this.out = out;
    }

    /** Writes all rows of a table. */
    void add(PackedTable table, List<Object[]> rows) throws IOException {
        // The key is above the row's index, so each owner's rows keep their order.
        long[] order = new long[rows.size()];
        for (int row = 0; row < order.length; row++) {
            Object owner = table.owner == null ? null : rows.get(row)[table.ownerCell()];
            order[row] = (long) PackedTable.sortKey(owner) << Integer.SIZE | row;
        }
        Arrays.sort(order);
        for (int from = 0; from < order.length; from += ROWS_PER_BLOCK) {
            int to = Math.min(order.length, from + ROWS_PER_BLOCK);
            List<Object[]> block = new ArrayList<>(to - from);
            for (int at = from; at < to; at++) {
                block.add(rows.get((int) order[at]));
            }
            long start = position;
            int bytes = write(block);
            blocks.add(
                    new Block(table.ordinal(), order[from] >> Integer.SIZE, order[to - 1] >> Integer.SIZE, start, bytes)
                            .cells());
        }
    }

    /** Ends a file that has at least one row. */
    void finish() throws IOException {
        out.write(ByteBuffer.allocate(TRAILER_BYTES)
                .putInt(write(blocks))
                .putInt(FORMAT)
                .array());
    }

    private int write(List<Object[]> rows) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream(BUFFER_BYTES);
        try (Deflater deflater = new Deflater(Deflater.BEST_SPEED);
                OutputStream zlib = new DeflaterOutputStream(packed, deflater, BUFFER_BYTES)) {
            zlib.write(RowBlock.encode(rows));
        }
        packed.writeTo(out);
        position += packed.size();
        return packed.size();
    }

    /**
     * Reads a table's rows, in no order.
     *
     * @param owner only this one's; null for all
     */
    static List<Object[]> read(Path file, PackedTable table, Object owner) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            long end = channel.size() - TRAILER_BYTES;
            ByteBuffer trailer = read(channel, end, TRAILER_BYTES);
            if (trailer.getInt(Integer.BYTES) != FORMAT) {
                throw new IOException(file + " has an unknown format; run the release that wrote it");
            }
            int key = PackedTable.sortKey(owner);
            List<Object[]> rows = new ArrayList<>();
            for (Object[] cells : RowBlock.decode(inflate(channel, end - trailer.getInt(0), trailer.getInt(0)))) {
                Block block = Block.of(cells);
                if (block.table == table.ordinal() && (owner == null || block.minKey <= key && key <= block.maxKey)) {
                    byte[] bytes = inflate(channel, block.position, (int) block.bytes);
                    rows.addAll(RowBlock.decode(bytes, owner == null ? RowBlock.ALL_ROWS : table.ownerCell(), owner));
                }
            }
            return rows;
        }
    }

    private static byte[] inflate(FileChannel channel, long position, int bytes) throws IOException {
        try (InputStream zlib = new InflaterInputStream(
                new ByteArrayInputStream(read(channel, position, bytes).array()))) {
            return zlib.readAllBytes();
        }
    }

    private static ByteBuffer read(FileChannel channel, long position, int bytes) throws IOException {
        // The trailer has no checksum, and must not ask for any amount of memory.
        if (position < 0) {
            throw new EOFException();
        }
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        while (buffer.hasRemaining()) {
            if (channel.read(buffer, position + buffer.position()) < 0) {
                throw new EOFException();
            }
        }
        return buffer;
    }
}
