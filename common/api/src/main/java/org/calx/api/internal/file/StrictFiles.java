package org.calx.api.internal.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads for code that deletes or overwrites by their result. {@link Files#exists} and {@link java.io.File} answer "absent", "empty" or
 * "1970" when the disk fails. Here only a missing file is absent, and any other failure is thrown.
 */
public final class StrictFiles {
    /** The folder that a new file system has, and that only root can read. */
    public static final String LOST_AND_FOUND = "lost+found";

    private StrictFiles() {}

    /** Returns a folder's entries without {@link #LOST_AND_FOUND}, so that a new disk counts as empty. */
    public static List<Path> content(Path folder) throws IOException {
        return list(folder).stream()
                .filter(entry -> !entry.endsWith(LOST_AND_FOUND))
                .toList();
    }

    /** A folder's entries in the order of their names; none if there is no such folder. */
    public static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Returns the entries of {@link #list(Path)} whose whole name matches a regular expression. */
    public static List<Path> list(Path folder, String namePattern) throws IOException {
        return list(folder).stream()
                .filter(entry -> entry.getFileName().toString().matches(namePattern))
                .toList();
    }

    /** A file's kind, size and times; empty if there is no such file. */
    public static Optional<BasicFileAttributes> attributes(Path file) throws IOException {
        try {
            return Optional.of(Files.readAttributes(file, BasicFileAttributes.class));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** Whether there is such a file or folder. */
    public static boolean exists(Path file) throws IOException {
        return attributes(file).isPresent();
    }

    /**
     * The same as {@link #exists}, for lambdas and callers that handle no checked exception.
     *
     * @throws UncheckedIOException if that cannot be found out
     */
    public static boolean existsUnchecked(Path file) {
        return Unchecked.get(() -> exists(file));
    }

    /** Deletes a folder with all that is in it. It removes links, and does not follow them. */
    public static void deleteTree(Path folder) throws IOException {
        try (Stream<Path> entries = Files.walk(folder)) {
            for (Path entry : entries.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(entry);
            }
        }
    }
}
