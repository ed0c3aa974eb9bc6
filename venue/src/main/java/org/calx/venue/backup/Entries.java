package org.calx.venue.backup;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Takes the folders and files of a backup. This one puts them into the zip file. */
class Entries {
    /** In place of a length: all that a stream has. */
    static final long TO_END = Long.MAX_VALUE;

    final ZipOutputStream zip;

    Entries(ZipOutputStream zip) {
        this.zip = zip;
    }

    /** @param name ends with a slash */
    void addFolder(String name) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
    }

    /** @throws EOFException if the content is shorter than a length other than {@link #TO_END} */
    void add(String name, InputStream content, long bytes) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        byte[] buffer = new byte[1 << 16];
        for (long left = bytes; left > 0; ) {
            int read = read(name, content, buffer, left, bytes);
            zip.write(buffer, 0, read);
            left = read < buffer.length ? 0 : left - read;
        }
    }

    /** Fills the buffer, unless the content ends or fewer bytes are left. */
    static int read(String name, InputStream content, byte[] buffer, long left, long bytes) throws IOException {
        int wanted = (int) Math.min(left, buffer.length);
        int read = content.readNBytes(buffer, 0, wanted);
        if (read < wanted && bytes != TO_END) {
            throw new EOFException(name + " is shorter than the node says");
        }
        return read;
    }

    final void add(String name, Path file) throws IOException {
        try (InputStream content = Files.newInputStream(file)) {
            add(name, content, TO_END);
        }
    }

    /** Adds a cold file, whose name stands for its content. */
    void addCold(String name, Path file) throws IOException {
        add(name, file);
    }

    /** Whether the backup gets the content of cold files, and should therefore check it. */
    boolean copiesCold() {
        return true;
    }

    /** Ends all but the manifest. @return the backup's format */
    int finish() throws IOException {
        return Manifest.FORMAT;
    }
}
