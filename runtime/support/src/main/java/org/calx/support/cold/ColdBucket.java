package org.calx.support.cold;

import com.typesafe.config.ConfigUtil;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.calx.api.internal.file.StrictFiles;
import org.calx.api.internal.hash.Hashes;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;
import org.calx.support.AtomicFile;
import org.calx.support.s3.S3Folder;

/**
 * The S3 address to which a venue's older {@link ColdFiles} move. Objects are only ever added, so a copy of the venue can share them. The
 * folder of all services' files has the address in a file of its own, where every reader finds it.
 */
public final class ColdBucket {
    /** In the folder of all services' files. Like the cache, it is made again and is in no backup. */
    public static final String ADDRESS_FILE = ".bucket.conf";

    /** The folder beside it with files that have been fetched. */
    public static final String CACHE = ".cache";

    private static final String SECTION = ColdFiles.KEY + ".";
    private static final String AT_ONCE = SECTION + "copy-at-once";
    private static final Pattern CHECKSUM = Pattern.compile("[^.]*-([0-9a-f]{16})(\\..*)?");

    /** A trade can be corrected for a day, and then its file must be at hand. */
    private static final Duration MIN_LOCAL = Duration.ofDays(2);

    private static final Duration MAX_LOCAL = Duration.ofDays(3_650);
    private static final Duration DEFAULT_LOCAL = Duration.ofDays(35);

    private final S3Folder folder;
    private final Duration keepLocal;
    private final boolean copiesAtOnce;

    private ColdBucket(ConfigFile file) {
        folder = new S3Folder(file, ColdFiles.KEY, "keep-local", "copy-at-once");
        keepLocal = file.duration(SECTION + "keep-local", MIN_LOCAL, MAX_LOCAL, DEFAULT_LOCAL);
        copiesAtOnce = file.yes(AT_ONCE, false);
    }

    /** Where the objects are. */
    public S3Folder folder() {
        return folder;
    }

    /** Whether a file is in the bucket before a store names it, so that any host can read it. */
    public boolean copiesAtOnce() {
        return copiesAtOnce;
    }

    /**
     * Reads the section {@code cold} of {@code venue.conf}, and connects to nothing.
     *
     * @throws UserError naming the key that is wrong
     */
    public static Optional<ColdBucket> of(ConfigFile file) {
        return file.has(ColdFiles.KEY) ? Optional.of(new ColdBucket(file)) : Optional.empty();
    }

    /** The address that {@link #saveIn} has left in a folder. */
    static Optional<ColdBucket> savedIn(Path root) throws IOException {
        try {
            Path saved = root.resolve(ADDRESS_FILE);
            return StrictFiles.exists(saved) ? of(ConfigFile.readWithAnyKeys(saved)) : Optional.empty();
        } catch (UserError e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Makes the address known to the readers of the folder of all services' files. */
    public void saveIn(Path root) throws IOException {
        saveIn(root, true);
    }

    /**
     * The same, for services that may not write to the bucket.
     *
     * @param mayWrite false in a copy of the venue
     */
    public void saveIn(Path root, boolean mayWrite) throws IOException {
        StringBuilder text = new StringBuilder("# Generated from venue.conf; edits here are overwritten.\n");
        text.append(copiesAtOnce && mayWrite ? AT_ONCE + " = true\n" : "");
        folder.settings()
                .forEach((key, value) -> text.append(SECTION + key + " = " + ConfigUtil.quoteString(value) + "\n"));
        AtomicFile.write(root.resolve(ADDRESS_FILE), text.toString(), AtomicFile.Sync.FULL);
    }

    /**
     * Moves the files that are older than {@code keep-local}. Each is deleted only after the bucket has given it back unchanged.
     *
     * @param root the folder of all services' files
     * @return how many have moved
     * @throws IOException at the first failure of the bucket, or after the others if a local file is damaged
     */
    public int moveOld(Path root, Instant now) throws IOException {
        saveIn(root);
        long dueMs = now.minus(keepLocal).toEpochMilli();
        List<Path> due;
        try (Stream<Path> files = list(root.toFile())) {
            due = files.filter(path -> path.toFile().lastModified() < dueMs)
                    .sorted()
                    .toList();
        }
        Path damaged = null;
        int moved = 0;
        try (S3Folder.Session session = folder.open()) {
            for (Path path : due) {
                Matcher name = CHECKSUM.matcher(path.getFileName().toString());
                if (name.matches() && !Hashes.sha256Hex(path).startsWith(name.group(1))) {
                    damaged = path;
                } else if (name.matches()) {
                    copy(session, path, root.relativize(path).toString());
                    Files.delete(path);
                    moved++;
                }
            }
        }
        if (damaged != null) {
            throw new IOException(damaged + " is damaged; replace it from a backup");
        }
        return moved;
    }

    /** Without hidden files, which come and go. */
    private static Stream<Path> list(File folder) {
        File[] entries = folder.listFiles((_, name) -> !name.startsWith("."));
        return Stream.of(entries == null ? new File[0] : entries)
                .flatMap(entry -> entry.isDirectory() ? list(entry) : Stream.of(entry.toPath()));
    }

    /** Writes a local file to the bucket and reads it back. */
    void copy(Path path, String name) throws IOException {
        try (S3Folder.Session session = folder.open()) {
            copy(session, path, name);
        }
    }

    private void copy(S3Folder.Session session, Path path, String name) throws IOException {
        session.put(name, path);
        if (!Hashes.sha256Hex(out -> session.read(name, Files.size(path), out)).equals(Hashes.sha256Hex(path))) {
            throw new IOException(address(name) + " differs from what was written");
        }
    }

    /**
     * Reads an object back.
     *
     * @param name its path below the folder of all services' files
     * @return why it is not this file; empty if it is
     * @throws InterruptedIOException if the thread is interrupted
     */
    public Optional<String> fault(String name, ColdFile expected) throws IOException {
        try {
            return Hashes.sha256Hex(out -> fetch(name, expected.bytes(), out)).equals(expected.sha256())
                    ? Optional.empty()
                    : Optional.of(address(name) + " is damaged");
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            return Optional.of(address(name) + " cannot be read: " + e.getMessage());
        }
    }

    /** Writes an object's content. @param name its path below the folder of all services' files */
    void fetch(String name, long bytes, OutputStream out) throws IOException {
        try (S3Folder.Session session = folder.open()) {
            session.read(name, bytes, out);
        }
    }

    String address(String name) {
        return folder.address(name);
    }

    static IOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException();
    }
}
