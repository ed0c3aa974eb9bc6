package org.calx.support.s3;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.api.internal.file.StrictFiles;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.support.AtomicFile;

/** A file in a folder of customers' files that names the bucket to which they have moved, so that no edit hides them unnoticed. */
public final class BucketMark {
    private static final String FILE = ".bucket";

    private BucketMark() {}

    /**
     * Checks that a service would find its files, and marks the folder if they are in a bucket.
     *
     * @throws UserError if the files are in the folder although a bucket is given, or in another bucket than the given one
     */
    public static void check(Path folder, Optional<S3Folder> bucket) {
        Path file = folder.resolve(FILE);
        String wanted = bucket.map(given -> given.address("")).orElse("");
        try {
            String marked = StrictFiles.exists(file) ? Files.readString(file).strip() : "";
            if (marked.equals(wanted)) {
                return;
            }
            if (!marked.isEmpty()) {
                throw new UserError(
                        ExitCode.CONFLICT,
                        "customers' files are in %s; name it in the section files, or copy them and delete %s"
                                .formatted(marked, file));
            }
            if (hasFiles(folder)) {
                throw new UserError(
                        ExitCode.CONFLICT,
                        "customers' files are in %s, not in %s; remove the section files, and run calx venue store move --files"
                                .formatted(folder, wanted));
            }
            AtomicFile.write(file, wanted + "\n", AtomicFile.Sync.FULL);
        } catch (IOException e) {
            throw new UserError(ExitCode.FAILED, file + " cannot be used: " + e.getMessage(), e);
        }
    }

    /**
     * Checks that a folder of customers' files outside the venue's folder or disk is the one that the venue has used.
     *
     * @param run the venue's folder of generated files
     * @throws UserError if it has lost its {@link PlaceMark}
     */
    public static void checkOutside(Path folder, Path run) {
        try {
            PlaceMark mark = new PlaceMark(
                    run.resolve("files.place"), folder.resolve(".calx-files").toString());
            Path venue = run.resolve("..").normalize();
            // A confined service sees each of its folders as a disk of its own, and cannot keep a note.
            boolean isConfined = StrictFiles.exists(run) && !Files.isWritable(run);
            if (mark.isExpected()
                    || !folder.startsWith(venue)
                    || !isConfined && !device(folder).equals(device(venue))) {
                mark.claimFolder();
            }
        } catch (IOException e) {
            throw new UserError(ExitCode.FAILED, "customers' files cannot be used: " + e.getMessage(), e);
        }
    }

    private static Object device(Path path) throws IOException {
        return StrictFiles.exists(path)
                ? Files.getAttribute(path, "unix:dev")
                : device(path.toAbsolutePath().getParent());
    }

    private static boolean hasFiles(Path folder) throws IOException {
        try (Stream<Path> paths =
                StrictFiles.exists(folder) ? Files.walk(folder, FileVisitOption.FOLLOW_LINKS) : Stream.empty()) {
            return paths.filter(Files::isRegularFile).anyMatch(path -> !("/" + folder.relativize(path)).contains("/."));
        }
    }
}
