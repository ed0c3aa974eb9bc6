package org.calx.grid.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.Iterator;
import java.util.Map;

/** Local files as an archive in GNU tar's format, which is made while it is read. Unlike the system's tar, it can give each another path. */
final class TarStream extends InputStream {
    private static final int BLOCK = 512;
    private static final int NAME_BYTES = 100;
    private static final int MODE_OFFSET = 100;
    private static final int SIZE_OFFSET = 124;
    private static final int TIME_OFFSET = 136;
    private static final int CHECKSUM_OFFSET = 148;
    private static final int LINK_OFFSET = 157;
    private static final int MAGIC_OFFSET = 257;
    private static final long MAX_OCTAL = (1L << 33) - 1;
    private static final int DEFAULT_MODE = 0b111_101_101;
    private static final int OWNER_READ = 0b100_000_000;

    private final Iterator<Map.Entry<String, FolderFiles.Entry>> entries;
    private InputStream pending;
    private InputStream content = InputStream.nullInputStream();
    private Path file;
    private long leftBytes;
    private int paddingBytes;
    private boolean hasEnded;

    /** @param project tells the agent which of a lease's earlier folders this one replaces; in hex */
    TarStream(Map<String, FolderFiles.Entry> entries, String project) {
        this.entries = entries.entrySet().iterator();
        ByteArrayOutputStream first = new ByteArrayOutputStream();
        first.writeBytes(
                header("./.calx-project".getBytes(UTF_8), '0', DEFAULT_MODE, project.length(), 0, new byte[0]));
        writePadded(first, project.getBytes(US_ASCII));
        pending = new ByteArrayInputStream(first.toByteArray());
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        while (length > 0 && pending.available() == 0) {
            if (leftBytes > 0) {
                int count = content.read(buffer, offset, (int) Math.min(length, leftBytes));
                if (count < 0) {
                    throw new IOException(file + " changed while it was read");
                }
                leftBytes -= count;
                return count;
            }
            if (hasEnded) {
                return -1;
            }
            advance();
        }
        return length == 0 ? 0 : pending.read(buffer, offset, length);
    }

    private void advance() throws IOException {
        content.close();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(new byte[paddingBytes]);
        hasEnded = !entries.hasNext();
        if (hasEnded) {
            out.writeBytes(new byte[2 * BLOCK]);
        } else {
            Map.Entry<String, FolderFiles.Entry> next = entries.next();
            open(next.getKey(), next.getValue(), out);
        }
        pending = new ByteArrayInputStream(out.toByteArray());
    }

    private void open(String path, FolderFiles.Entry entry, ByteArrayOutputStream out) throws IOException {
        file = entry.file();
        BasicFileAttributes status = Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        char type = entry.linkTarget() != null ? '2' : status.isDirectory() ? '5' : '0';
        leftBytes = type == '0' ? status.size() : 0;
        paddingBytes = Math.floorMod(-leftBytes, BLOCK);
        content = leftBytes > 0 ? Files.newInputStream(file) : InputStream.nullInputStream();
        byte[] name = ("./" + path + (type == '5' ? "/" : "")).getBytes(UTF_8);
        byte[] link = type == '2' ? entry.linkTarget().getBytes(UTF_8) : new byte[0];
        writeIfLong(out, 'K', link);
        writeIfLong(out, 'L', name);
        out.writeBytes(header(
                name,
                type,
                mode(file),
                leftBytes,
                status.lastModifiedTime().toInstant().getEpochSecond(),
                link));
    }

    private static int mode(Path file) throws IOException {
        PosixFileAttributeView view =
                Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        return view == null
                ? DEFAULT_MODE
                : view.readAttributes().permissions().stream()
                        .mapToInt(permission -> OWNER_READ >> permission.ordinal())
                        .sum();
    }

    private static void writeIfLong(ByteArrayOutputStream out, char type, byte[] text) {
        if (text.length >= NAME_BYTES) {
            out.writeBytes(header("././@LongLink".getBytes(US_ASCII), type, 0, text.length + 1, 0, new byte[0]));
            writePadded(out, ByteBuffer.allocate(text.length + 1).put(text).array());
        }
    }

    private static void writePadded(ByteArrayOutputStream out, byte[] bytes) {
        out.writeBytes(bytes);
        out.writeBytes(new byte[Math.floorMod(-bytes.length, BLOCK)]);
    }

    private static byte[] header(byte[] name, char type, int mode, long bytes, long modifiedS, byte[] link) {
        ByteBuffer header = ByteBuffer.allocate(BLOCK)
                .put(0, name, 0, Math.min(name.length, NAME_BYTES))
                .put(
                        MODE_OFFSET,
                        "%07o\0%07o\0%07o\0%011o\0"
                                .formatted(mode, 0, 0, Math.min(bytes, MAX_OCTAL))
                                .getBytes(US_ASCII))
                .put(
                        TIME_OFFSET,
                        "%011o\0        %c"
                                .formatted(Math.clamp(modifiedS, 0, MAX_OCTAL), type)
                                .getBytes(US_ASCII))
                .put(LINK_OFFSET, link, 0, Math.min(link.length, NAME_BYTES))
                .put(MAGIC_OFFSET, "ustar  ".getBytes(US_ASCII));
        if (bytes > MAX_OCTAL) {
            header.putInt(SIZE_OFFSET, Integer.MIN_VALUE).putLong(SIZE_OFFSET + Integer.BYTES, bytes);
        }
        int sum = 0;
        for (byte each : header.array()) {
            sum += each & 0xff;
        }
        return header.put(CHECKSUM_OFFSET, "%06o\0".formatted(sum).getBytes(US_ASCII))
                .array();
    }

    @Override
    public void close() throws IOException {
        content.close();
    }
}
