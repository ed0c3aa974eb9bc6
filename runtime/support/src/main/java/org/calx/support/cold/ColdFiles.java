package org.calx.support.cold;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.calx.api.internal.file.DurableFiles;
import org.calx.api.internal.file.StrictFiles;
import org.calx.api.internal.hash.Hashes;
import org.calx.app.config.ConfigFile;
import org.calx.service.PrivateFiles;
import org.calx.service.method.ApiError;

/**
 * One service's immutable, checksummed files. Any thread may use it, and its methods can take seconds.
 *
 * <p>To move history here: {@link #put} it, then store the {@link ColdFile} and delete the rows in one transaction. A crash in between leaves
 * an unused file, and the same content later gets the same file. A service adds {@link #KEY} to its configuration keys, and a venue fills
 * it in. The venue may later move the file to a {@link ColdBucket}, from which {@link #open} fetches it.
 */
public final class ColdFiles {
    /** The section of a service's file and of {@code venue.conf}, and the folder at the top of a venue's. */
    public static final String KEY = "cold";

    private static final String DRAFT = ".draft-";
    private static final Duration ABANDONED_AFTER = Duration.ofHours(1);
    private static final long MAX_CACHE_BYTES = 256 << 20;
    private static final int BUFFER_BYTES = 1 << 16;
    private static final Duration SHORT_WAIT = Duration.ofMillis(500);
    private static final ScopedValue<Long> DEADLINE_NS = ScopedValue.newInstance();

    /** Writes a file's content. It may close the stream. */
    @FunctionalInterface
    public interface Content {
        /** Writes all of it. */
        void writeTo(OutputStream out) throws IOException;
    }

    /** Takes something from a file. It fails if the checksums of the parts that it reads are wrong. */
    @FunctionalInterface
    public interface Reader<T> {
        /** Reads from a local path. */
        T readFrom(Path path) throws IOException;
    }

    private final Path folder;
    private final Set<ColdFile> verified = ConcurrentHashMap.newKeySet();
    private final Map<ColdFile, FutureTask<Path>> downloads = new ConcurrentHashMap<>();

    private ColdFiles(Path folder) {
        this.folder = folder.toAbsolutePath().normalize();
    }

    /** The files in a folder, which is created with the first of them. */
    public static ColdFiles in(Path folder) {
        return new ColdFiles(folder);
    }

    /**
     * The files of a service, below {@code cold.folder} of its configuration, or else below {@code cold} beside that file. Touches nothing.
     *
     * @throws org.calx.app.UserError if a key is wrong
     */
    public static ColdFiles of(ConfigFile config, String service) {
        if (config.has(KEY)) {
            config.refuseUnknown(KEY, Set.of("folder"));
        }
        return new ColdFiles(config.beside(config.text(KEY + ".folder", KEY)).resolve(service));
    }

    /**
     * Adds a file. When this returns, the file survives a power cut.
     *
     * @param name see {@link ColdFile#name}; files with different content may share it
     */
    public ColdFile put(String name, Content content) throws IOException {
        Path draft = draft();
        try {
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(draft), BUFFER_BYTES)) {
                content.writeTo(out);
            }
            return put(name, draft);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** The same for a finished {@link #draft}, which it moves. */
    public ColdFile put(String name, Path draft) throws IOException {
        ColdFile file = new ColdFile(name, Files.size(draft), Hashes.sha256Hex(draft));
        Path target = folder.resolve(file.path());
        Optional<ColdBucket> bucket = ColdBucket.savedIn(folder.getParent()).filter(ColdBucket::copiesAtOnce);
        if (bucket.isPresent()) {
            bucket.get().copy(draft, folder.getParent().relativize(target).toString());
        }
        DurableFiles.createFolders(target.getParent());
        DurableFiles.publish(draft, target);
        verified.add(file);
        return file;
    }

    /** An unused, hidden path for a writer that needs a file. Drafts that a crash has left are deleted. */
    public Path draft() throws IOException {
        PrivateFiles.createFolder(folder);
        long abandonedMs = System.currentTimeMillis() - ABANDONED_AFTER.toMillis();
        try (Stream<Path> entries = Files.list(folder)) {
            entries.map(Path::toFile)
                    .filter(entry -> entry.getName().startsWith(DRAFT) && entry.lastModified() < abandonedMs)
                    .forEach(File::delete);
        }
        return folder.resolve(DRAFT + UUID.randomUUID());
    }

    /**
     * A local path with the file's content, to be opened at once and not to be kept. The checksum is verified at the first use.
     *
     * @throws IOException naming the file if it is missing or damaged
     */
    public Path open(ColdFile file) throws IOException {
        Path path = folder.resolve(file.path());
        if (!Files.exists(path)) {
            return fetch(file, path);
        }
        if (Files.size(path) != file.bytes()
                || !verified.contains(file) && !Hashes.sha256Hex(path).equals(file.sha256())) {
            throw new IOException(path + " is damaged; replace it from a backup");
        }
        verified.add(file);
        return path;
    }

    /** As {@link #open}, but verifies the checksum now, since the file may have been damaged after its first use. */
    public Path verify(ColdFile file) throws IOException {
        verified.remove(file);
        return open(file);
    }

    /**
     * Opens a file and reads it. If that fails, the file is verified, and a damaged copy of the bucket's is fetched again.
     *
     * @throws IOException naming the file if it is missing or damaged
     */
    public <T> T read(ColdFile file, Reader<T> reader) throws IOException {
        Path path = open(file);
        try {
            return reader.readFrom(path);
        } catch (IOException | RuntimeException _) {
            return reader.readFrom(verify(file));
        }
    }

    /** The cached copy of a file that has moved to the bucket. */
    private Path fetch(ColdFile file, Path missing) throws IOException {
        Path root = folder.getParent();
        ColdBucket bucket = ColdBucket.savedIn(root)
                .orElseThrow(() -> new IOException(missing + " is missing; copy it from a backup"));
        Path cached = Files.createDirectories(root.resolve(ColdBucket.CACHE)).resolve(file.sha256());
        if (cached.toFile().setLastModified(System.currentTimeMillis())
                && (verified.contains(file) || Hashes.sha256Hex(cached).equals(file.sha256()))) {
            verified.add(file);
            return cached;
        }
        String name = root.relativize(missing).toString();
        return DEADLINE_NS.isBound()
                ? downloadAside(file, () -> download(bucket, name, file, cached))
                : download(bucket, name, file, cached);
    }

    /**
     * Runs a method's work on a service's thread, which must not wait for the bucket. After half a second, {@link #open} answers {@code
     * service_unavailable} and goes on fetching, so that a repeated call finds the file.
     */
    public static <T> T withShortWait(Supplier<T> work) {
        return ScopedValue.where(DEADLINE_NS, System.nanoTime() + SHORT_WAIT.toNanos())
                .call(work::get);
    }

    private Path downloadAside(ColdFile file, Callable<Path> download) throws IOException {
        FutureTask<Path> task = downloads.compute(file, (_, running) -> {
            if (running != null && !running.isDone()) {
                return running;
            }
            FutureTask<Path> started = new FutureTask<>(download);
            Thread.startVirtualThread(started);
            return started;
        });
        downloads.values().removeIf(FutureTask::isDone);
        try {
            return task.get(DEADLINE_NS.get() - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            throw ApiError.SERVICE_UNAVAILABLE.because("old history is being fetched; try again");
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e);
        } catch (InterruptedException e) {
            throw ColdBucket.interrupted();
        }
    }

    private Path download(ColdBucket bucket, String name, ColdFile file, Path cached) throws IOException {
        Path draft = draft();
        try {
            try (OutputStream out = Files.newOutputStream(draft)) {
                bucket.fetch(name, file.bytes(), out);
            } catch (IOException e) {
                throw new IOException(bucket.address(name) + " cannot be read: " + e.getMessage(), e);
            }
            if (!Hashes.sha256Hex(draft).equals(file.sha256())) {
                throw new IOException(bucket.address(name) + " is damaged; replace it from a backup");
            }
            trim(cached.getParent());
            verified.add(file);
            DurableFiles.publish(draft, cached);
            return cached;
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Deletes the copies that have been unused for longest. */
    private static void trim(Path cache) throws IOException {
        List<Map.Entry<Long, File>> copies = StrictFiles.list(cache).stream()
                .map(Path::toFile)
                .map(copy -> Map.entry(-copy.lastModified(), copy))
                .sorted(Map.Entry.comparingByKey())
                .toList();
        long bytes = 0;
        for (Map.Entry<Long, File> copy : copies) {
            bytes += copy.getValue().length();
            if (bytes > MAX_CACHE_BYTES) {
                Files.deleteIfExists(copy.getValue().toPath());
            }
        }
    }

    /** Deletes a file that no committed row names any more. A bucket keeps its object. */
    public void delete(ColdFile file) throws IOException {
        verified.remove(file);
        Files.deleteIfExists(folder.resolve(file.path()));
    }
}
