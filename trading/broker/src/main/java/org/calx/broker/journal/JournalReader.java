package org.calx.broker.journal;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Reads a folder's journal files, also while they are written. A frame is a length, the length's checksum, the entry's
 * checksum and the entry. Every file but the first starts with a checkpoint, so each can be read alone.
 */
public final class JournalReader {
    static final byte[] MAGIC = "calx broker journal 1\n".getBytes(StandardCharsets.US_ASCII);
    static final int HEADER_BYTES = 3 * Integer.BYTES;

    private final Path file;
    private long position;

    public JournalReader(Path file) {
        this.file = file;
    }

    /** The folder's journal files, oldest first. */
    public static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(path -> path.getFileName().toString().matches("journal-\\d{6}\\.log"))
                    .sorted()
                    .toList();
        }
    }

    public Path file() {
        return file;
    }

    /** The end of the last whole entry that was read. */
    long position() {
        return position;
    }

    /**
     * Reads the entries that are new since the last call. It stops at an unfinished last entry.
     *
     * @throws IOException if an entry before the last is damaged
     */
    public void read(Consumer<Entry> consumer) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            InputStream in = new BufferedInputStream(Channels.newInputStream(channel.position(position)));
            if (position == 0 && !Arrays.equals(in.readNBytes(MAGIC.length), MAGIC)) {
                throw new IOException(file + " is not a broker's journal of format 1");
            }
            position = Math.max(position, MAGIC.length);
            for (byte[] entry = next(in); entry != null; entry = next(in)) {
                consumer.accept(Codec.decode(ByteBuffer.wrap(entry)));
                position += HEADER_BYTES + entry.length;
            }
        }
    }

    private byte[] next(InputStream in) throws IOException {
        ByteBuffer header = ByteBuffer.wrap(in.readNBytes(HEADER_BYTES));
        if (header.remaining() < HEADER_BYTES) {
            return null;
        }
        int length = header.getInt();
        if (header.getInt() == checksum(header.slice(0, Integer.BYTES)) && length >= 0) {
            byte[] entry = in.readNBytes(length);
            if (entry.length < length) {
                return null;
            } else if (header.getInt() == checksum(ByteBuffer.wrap(entry))) {
                return entry;
            }
        }
        // A loss of power can leave zeros after the last write. Anything else is damage.
        for (int next = in.read(); next >= 0; next = in.read()) {
            if (next != 0) {
                throw new IOException(file + " is damaged at byte " + position);
            }
        }
        return null;
    }

    static int checksum(ByteBuffer bytes) {
        CRC32C sum = new CRC32C();
        sum.update(bytes.duplicate());
        return (int) sum.getValue();
    }
}
