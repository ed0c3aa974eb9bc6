package org.calx.grid.client.internal.versions;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts between entries and the attributes of local files. */
public final class LocalFiles {
    /** The mode of a file on a system without modes, and the most that a download grants. */
    public static final int DEFAULT_MODE = 0b111_101_101;

    private static final int OWNER_READ = 0b100_000_000;
    private static final int OWNER_READ_WRITE = 0b110_000_000;
    private static final int REPLACEMENT_CHARACTER = 0xfffd;

    private LocalFiles() {}

    /**
     * Describes a local file, without its content.
     *
     * @param linkTarget null unless it is a symbolic link
     */
    public static FileEntry entry(String path, Path file, BasicFileAttributes status, String linkTarget)
            throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class, NOFOLLOW_LINKS);
        int mode = view == null
                ? DEFAULT_MODE
                : view.readAttributes().permissions().stream()
                        .mapToInt(LocalFiles::bit)
                        .sum();
        long modifiedS = status.lastModifiedTime().toInstant().getEpochSecond();
        if (linkTarget != null) {
            return new FileEntry(path, FileEntry.SYMLINK, mode, modifiedS, FileEntry.encode(linkTarget), List.of());
        }
        return new FileEntry(
                path, status.isDirectory() ? FileEntry.FOLDER : FileEntry.FILE, mode, modifiedS, "", List.of());
    }

    /** Describes a new folder that has the time of a local file. */
    public static FileEntry folder(String path, Path file) throws IOException {
        long modifiedS = Files.getLastModifiedTime(file).toInstant().getEpochSecond();
        return new FileEntry(path, FileEntry.FOLDER, DEFAULT_MODE, modifiedS, "", List.of());
    }

    /** Gives a regular file an entry's time and mode. Its owner alone can write it. */
    public static void setAttributes(Path file, FileEntry entry) throws IOException {
        int mode = entry.mode() & DEFAULT_MODE | OWNER_READ_WRITE;
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        if (view != null) {
            view.setPermissions(Stream.of(PosixFilePermission.values())
                    .filter(each -> (mode & bit(each)) != 0)
                    .collect(Collectors.toSet()));
        }
        Files.setLastModifiedTime(file, FileTime.from(Instant.ofEpochSecond(entry.modifiedS())));
    }

    /** Returns whether a name has been decoded without a loss. */
    public static boolean isDecoded(String name) {
        return name.indexOf(REPLACEMENT_CHARACTER) < 0;
    }

    private static int bit(PosixFilePermission permission) {
        return OWNER_READ >> permission.ordinal();
    }
}
