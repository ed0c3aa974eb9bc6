package org.calx.venue.internal.backup;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.calx.api.internal.file.DurableFiles;
import org.calx.api.internal.file.StrictFiles;
import org.calx.app.UserError;
import org.calx.support.internal.s3.FileHolds;
import org.calx.venue.JsonFile;
import org.calx.venue.VenueFolder;
import org.calx.venue.internal.folder.Roster;

/** One host's scheduled backups in a folder. Their names carry the venue's id and the host, so no other file there is ever removed. */
final class BackupShelf {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final String ENDING = ".zip.age";

    /** Such a file is of no use without the pieces, so it must not pass for a whole backup. */
    private static final String INCREMENTAL_ENDING = ".index.age";

    private static final int ID_LENGTH = 8;

    private final Path path;
    private final String prefix;

    private record Kept(Instant time, Path file) {}

    BackupShelf(VenueFolder venue, Path path) {
        this.path = path;
        String host = Roster.Self.read(venue)
                .filter(self -> self.node() > 0)
                .map(self -> "host" + self.node() + "-")
                .orElse("");
        prefix = "calx-" + venue.secret("backup name").substring(0, ID_LENGTH) + "-" + host;
    }

    /** The folder of the pieces that its incremental backups share. */
    Path pieces() {
        return path.resolve(prefix + "pieces");
    }

    /** The name under which its backups hold customers' files. */
    String owner() {
        return prefix + "shelf";
    }

    /** Whether a hold is that of a backup that is older than all that are left. */
    boolean hasDropped(FileHolds.Hold hold) {
        List<Kept> kept = all();
        return hold.owner().equals(owner())
                && !kept.isEmpty()
                && hold.fromMs() < kept.getLast().time.toEpochMilli();
    }

    /** When the newest was begun. One from the future, left by a wrong clock, must not put off the next. */
    Optional<Instant> newest(Instant now) {
        return all().stream().map(Kept::time).filter(time -> !time.isAfter(now)).findFirst();
    }

    /** The file appears only once it is complete and on the disk. It is incremental if the writer leaves a list of pieces. */
    void add(Instant now, BackupSchedule.Writer writer) throws IOException, InterruptedException {
        Path partial = path.resolve("." + prefix + "partial");
        IoUtil.delete(partial.toFile(), true);
        try {
            Path file = Files.createDirectories(partial).resolve("backup" + ENDING);
            writer.write(file);
            boolean isIncremental = StrictFiles.exists(BackupPieces.listOf(file));
            Path target = path.resolve(prefix + TIME.format(now) + (isIncremental ? INCREMENTAL_ENDING : ENDING));
            if (isIncremental) {
                DurableFiles.publish(BackupPieces.listOf(file), BackupPieces.listOf(target));
            }
            DurableFiles.publishNew(file, target);
        } catch (IOException | UncheckedIOException | UserError e) {
            // Otherwise the pieces of repeated attempts would fill the disk, and no backup could succeed again.
            try {
                deleteUnusedPieces();
            } catch (IOException notDeleted) {
                e.addSuppressed(notDeleted);
            }
            throw e;
        } finally {
            IoUtil.delete(partial.toFile(), true);
        }
    }

    /** Removes the oldest, and then the pieces that only they had. Backups from the future neither count nor go. */
    void keepNewest(int count, Instant now) throws IOException {
        for (Kept old : all().stream()
                .filter(kept -> !kept.time.isAfter(now))
                .skip(count)
                .toList()) {
            Files.deleteIfExists(old.file);
            JsonFile.sync(path);
            Files.deleteIfExists(BackupPieces.listOf(old.file));
        }
        deleteUnusedPieces();
    }

    private void deleteUnusedPieces() throws IOException {
        // A folder that is away for a moment must not pass for one without backups, so Files.list throws.
        new BackupPieces(pieces())
                .keepOnlyOf(list().stream()
                        .map(File::toPath)
                        .filter(file -> file.toString().endsWith(INCREMENTAL_ENDING))
                        .toList());
    }

    private List<File> list() throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.map(Path::toFile)
                    .filter(file -> file.getName().matches(prefix + "\\d{8}T\\d{6}Z\\.(zip|index)\\.age"))
                    .toList();
        }
    }

    private List<Kept> all() {
        List<File> files;
        try {
            files = list();
        } catch (IOException | UncheckedIOException _) {
            // Then a backup is due and reports the cause, and no old one is deleted.
            return List.of();
        }
        return files.stream()
                .map(file -> new Kept(
                        TIME.parse(
                                file.getName()
                                        .substring(
                                                prefix.length(), file.getName().indexOf('.')),
                                Instant::from),
                        file.toPath()))
                .sorted(Comparator.comparing(Kept::time).reversed())
                .toList();
    }
}
