package org.calx.records;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.file.StrictFiles;
import org.calx.service.store.Transaction;
import org.calx.support.AtomicFile;
import org.calx.support.cold.ColdFiles;

/**
 * Copies the day runner's statements, {@code DATE/ACCOUNT.txt} and {@code .csv}, into the store. The day runner replaces a file by renaming,
 * which changes its folder's time, so a date is copied again whenever that time has changed.
 */
final class Statements {
    private static final int FILES_PER_STEP = 200;

    /** A step's compressed files are in the heap together, and the service follows no events while it compresses. */
    private static final long BYTES_PER_STEP = 1 << 20;

    /** A folder that changed more recently may change again within the same tick of the file system's clock. */
    private static final long SETTLED_MS = 2_000;

    /** Statements of some two thousand trades. Smaller ones stay as people expect them. */
    private static final long MAX_PLAIN_BYTES = 256 << 10;

    private static final String NAME = "\\d{1,9}\\.(txt|csv|zh\\.txt)";
    private static final String GZIP = ".gz";

    /** Its files are to be copied, or if it is final, to be replaced by their copies. */
    private record Day(String date, long modifiedMs, Deque<Path> files, boolean isFinal) {}

    private final Path folder;
    private final boolean compresses;
    private final Deque<Day> due = new ArrayDeque<>();
    private final Runnable wake;

    /** The final dates that have no large plain file, each with its folder's time. */
    private final Set<String> compressed = new HashSet<>();

    /** A file of the first due date that is being compressed; null if there is none. */
    private LargeStatement running;

    /**
     * @param compresses whether large final statements are replaced by their gzip files
     * @param wake what another thread runs when {@link #isWaiting} has ended
     */
    Statements(Path folder, boolean compresses, Runnable wake) {
        this.wake = wake;
        this.compresses = compresses;
        this.folder = folder;
    }

    /** Whether {@link #copy} would block. */
    boolean isWaiting() {
        return running != null && !running.isDone();
    }

    boolean hasDue() {
        return !due.isEmpty();
    }

    /** Finds the dates that are new or have changed. @throws UncheckedIOException if the folder cannot be read */
    void look(Transaction transaction) {
        List<String> copied = transaction.query(
                "SELECT business_date, modified_ms FROM statement_days", row -> row.getString(1) + row.getLong(2));
        Set<String> known = Set.copyOf(copied);
        try {
            for (Path day : list(folder, "\\d{4}-\\d\\d-\\d\\d")) {
                String date = day.getFileName().toString();
                long modifiedMs = Files.getLastModifiedTime(day).toMillis();
                if (!known.contains(date + modifiedMs)) {

                    boolean isSettled = Math.abs(Environment.currentTimeMillis() - modifiedMs) > SETTLED_MS;
                    due.add(new Day(date, isSettled ? modifiedMs : 0, latestFiles(day), false));
                } else if (compresses
                        && !compressed.contains(date + modifiedMs)
                        && Files.exists(folder.resolve("totals").resolve(date + ".totals"))) {
                    due.add(new Day(date, modifiedMs, new ArrayDeque<>(list(day, NAME)), true));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A plain file has the last word over its gzip file. */
    private static Deque<Path> latestFiles(Path day) throws IOException {
        Set<Path> files = new LinkedHashSet<>(list(day, NAME + "(\\.gz)?"));
        List.copyOf(files).forEach(file -> files.remove(Path.of(file + GZIP)));
        return new ArrayDeque<>(files);
    }

    /** Copies some of the files that are due. After a failure, their date waits for the next look. */
    void copy(Transaction transaction) {
        Day day = due.remove();
        LargeStatement finished = running;
        running = null;
        Optional<LargeStatement> next;
        try {
            if (finished != null) {
                finished.store(transaction);
            }
            next = step(transaction, day);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (next.isPresent() || !day.files.isEmpty()) {
            Optional<ColdFiles> cold = transaction.coldFiles().filter(_ -> compresses);
            transaction.afterCommit(() -> {
                due.addFirst(day);
                running = next.orElse(null);
                next.ifPresent(large -> large.start(cold, wake));
            });
        } else if (day.isFinal) {
            compressed.add(day.date + day.modifiedMs);
        } else {
            transaction.update(
                    "INSERT INTO statement_days VALUES (?, ?) ON CONFLICT (business_date) DO UPDATE SET modified_ms = excluded.modified_ms",
                    day.date,
                    day.modifiedMs);
        }
    }

    /** Returns the large file at which it has stopped. */
    private static Optional<LargeStatement> step(Transaction transaction, Day day) throws IOException {
        long bytes = 0;
        for (int count = 0; !day.files.isEmpty() && count < FILES_PER_STEP && bytes < BYTES_PER_STEP; count++) {
            Path file = day.files.remove();
            Optional<LargeStatement> large = LargeStatement.of(day.date, file);
            if (day.isFinal) {
                bytes += compress(transaction, day, file);
            } else if (large.isEmpty()) {
                byte[] content = packed(file);
                bytes += content.length;
                store(transaction, day.date, file, content);
            } else if (!large.get().isStored(transaction)) {
                return large;
            }
        }
        return Optional.empty();
    }

    static void store(Transaction transaction, String date, Path file, byte[] content) {
        String[] name = file.getFileName().toString().split("\\.");
        transaction.defer(
                "INSERT INTO statements (account_id, business_date, format, content) VALUES (?, ?, ?, ?)"
                        + " ON CONFLICT (account_id, business_date, format) DO UPDATE SET content = excluded.content, file_id = NULL",
                Long.valueOf(name[0]),
                date,
                name[1],
                content);
    }

    /**
     * The store has this date's files, and the day runner, having written its totals, does not write them again.
     *
     * @return the bytes written
     */
    private static int compress(Transaction transaction, Day day, Path file) throws IOException {
        if (Files.size(file) <= MAX_PLAIN_BYTES
                || Files.getLastModifiedTime(file).toMillis() > day.modifiedMs) {
            return 0;
        }
        String[] name = file.getFileName().toString().split("\\.");
        Optional<byte[]> content = ColdStatements.read(transaction, Integer.parseInt(name[0]), day.date, name[1]);
        if (content.isPresent()) {
            AtomicFile.writePrivate(Path.of(file + GZIP), content.get(), AtomicFile.Sync.FULL);
            Files.setPosixFilePermissions(Path.of(file + GZIP), Files.getPosixFilePermissions(file));
            Files.delete(file);
        }
        return content.map(bytes -> bytes.length).orElse(0);
    }

    static boolean isGzip(Path file) {
        return file.toString().endsWith(GZIP);
    }

    /** The dates of an account's statements before this one, newest first. */
    static List<LocalDate> dates(Transaction transaction, int account, LocalDate before, int limit) {
        return transaction.query(
                "SELECT DISTINCT business_date FROM statements WHERE account_id = ? AND business_date < ? ORDER BY business_date DESC LIMIT ?",
                row -> LocalDate.parse(row.getString(1)),
                account,
                before.toString(),
                limit);
    }

    static Optional<StoredStatement> read(Transaction transaction, int account, LocalDate date, String format) {
        return ColdStatements.read(transaction, account, date.toString(), format)
                .map(StoredStatement::new);
    }

    private static List<Path> list(Path parent, String pattern) throws IOException {
        return Files.isDirectory(parent) ? StrictFiles.list(parent, pattern) : List.of();
    }

    private static byte[] packed(Path file) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream gzip = isGzip(file) ? bytes : new GZIPOutputStream(bytes)) {
            Files.copy(file, gzip);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
