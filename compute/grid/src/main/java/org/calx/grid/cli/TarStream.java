package org.calx.grid.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.calx.grid.client.internal.versions.FileEntry;
import org.calx.grid.client.internal.versions.LocalFiles;
import org.calx.grid.client.internal.versions.TarHeaders;

/** Local files as an archive in GNU tar's format, which is made while it is read. Unlike the system's tar, it can give each another path. */
final class TarStream extends InputStream {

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
        FileEntry marker = new FileEntry(".calx-project", FileEntry.FILE, LocalFiles.DEFAULT_MODE, 0, "", List.of());
        first.writeBytes(TarHeaders.of(marker, project.length()));
        first.writeBytes(project.getBytes(US_ASCII));
        first.writeBytes(TarHeaders.padding(project.length()));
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
            out.writeBytes(new byte[2 * TarHeaders.BLOCK_BYTES]);
        } else {
            Map.Entry<String, FolderFiles.Entry> next = entries.next();
            open(next.getKey(), next.getValue(), out);
        }
        pending = new ByteArrayInputStream(out.toByteArray());
    }

    private void open(String path, FolderFiles.Entry entry, ByteArrayOutputStream out) throws IOException {
        file = entry.file();
        BasicFileAttributes status = Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        FileEntry described = LocalFiles.entry(FileEntry.encode(path), file, status, entry.linkTarget());
        leftBytes = described.type() == FileEntry.FILE ? status.size() : 0;
        paddingBytes = TarHeaders.padding(leftBytes).length;
        content = leftBytes > 0 ? Files.newInputStream(file) : InputStream.nullInputStream();
        out.writeBytes(TarHeaders.of(described, leftBytes));
    }

    @Override
    public void close() throws IOException {
        content.close();
    }
}
