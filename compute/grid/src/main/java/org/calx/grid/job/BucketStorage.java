package org.calx.grid.job;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.calx.api.internal.env.Environment;
import org.calx.service.method.ApiError;
import org.calx.service.method.ApiException;
import org.calx.support.s3.FileHolds;
import org.calx.support.s3.S3Client;
import org.calx.support.s3.S3Folder;

/**
 * Pieces as the objects {@code job-files/ACCOUNT/SPACE/SHA256} in S3. Their list is kept in memory, so that the service's thread seldom
 * waits for the bucket. A bucket that fails is never taken for an empty one: methods then throw {@link ApiException}.
 */
final class BucketStorage implements PieceStorage {
    private static final String PREFIX = FileStore.FOLDER_NAME + "/";
    private static final Pattern KEY = Pattern.compile(Pattern.quote(PREFIX) + "(\\d{1,9})/([^/]+)/([0-9a-f]{64})");
    private static final String DRAFT = ".draft";

    /** The service's thread may be the caller. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);

    private static final Duration DRAFTS_KEPT = Duration.ofDays(1);

    private static final Duration SWEEP_INTERVAL = Duration.ofHours(1);

    private final S3Folder bucket;
    private final Path drafts;

    /** Objects that are out of the list and have yet to be deleted. */
    private final Set<String> doomed = ConcurrentHashMap.newKeySet();

    /** Held while an object is deleted, so that a late deletion cannot hit the same piece after a new upload. */
    private final Object deletion = new Object();

    private S3Folder.Session session;
    private Future<Map<Space, Map<String, Stored>>> listing;
    private Future<?> deleter;
    private long sweptMs = Environment.currentTimeMillis();
    private volatile String failure = "";

    /** Connects to nothing yet. */
    BucketStorage(S3Folder bucket, Path drafts) {
        this.bucket = bucket;
        this.drafts = drafts;
    }

    @Override
    public synchronized void reload() {
        // The process that was active meanwhile may have received these again.
        doomed.clear();
        listing = inBackground(this::fetchList);
    }

    private Map<Space, Map<String, Stored>> fetchList() throws IOException {
        long nowMs = System.currentTimeMillis();
        Stream.ofNullable(drafts.toFile().listFiles((_, name) -> name.startsWith(DRAFT)))
                .flatMap(Stream::of)
                .filter(file -> file.lastModified() < nowMs - DRAFTS_KEPT.toMillis())
                .forEach(File::delete);
        Map<Space, Map<String, Stored>> spaces = new ConcurrentHashMap<>();
        List<S3Client.Entry> entries = session().list(PREFIX);
        Map<String, Long> firstWrittenMs = FileHolds.firstWrittenMs(entries);
        for (S3Client.Entry entry : entries) {
            Matcher key = KEY.matcher(entry.key());
            if (key.matches()) {
                // S3 does not record when an upload was last asked for.
                boolean isUnknown = entry.modifiedMs() == 0 || FileStore.FOLDERS.equals(key.group(2));
                spaces.computeIfAbsent(
                                new Space(Integer.parseInt(key.group(1)), key.group(2)), _ -> new ConcurrentHashMap<>())
                        .put(
                                key.group(3),
                                new Stored(
                                        key.group(3),
                                        entry.bytes(),
                                        isUnknown
                                                ? nowMs
                                                : firstWrittenMs.getOrDefault(entry.key(), entry.modifiedMs())));
            }
        }
        return spaces;
    }

    /** The listing, which starts again if it has failed. */
    private synchronized Future<Map<Space, Map<String, Stored>>> listing() {
        if (listing == null || listing.state() == Future.State.FAILED) {
            listing = inBackground(this::fetchList);
        }
        return listing;
    }

    private Map<String, Stored> pieces(Space space) {
        return await(listing()).getOrDefault(space, Map.of());
    }

    @Override
    public Set<Space> spaces() {
        return Set.copyOf(await(listing()).keySet());
    }

    @Override
    public List<Stored> list(Space space) {
        return List.copyOf(pieces(space).values());
    }

    @Override
    public long changedMs(Space space) {
        return list(space).stream().mapToLong(Stored::usedMs).max().orElse(0);
    }

    @Override
    public long bytes(Space space, String name) {
        Stored piece = pieces(space).get(name);
        return piece == null ? -1 : piece.bytes();
    }

    @Override
    public void touch(Space space, String name) throws IOException {
        Map<String, Stored> pieces = pieces(space);
        if (!pieces.containsKey(name)) {
            throw new NoSuchFileException(key(space, name));
        }
        if (FileStore.FOLDERS.equals(space.name())) {
            pieces.computeIfPresent(name, (_, piece) -> new Stored(name, piece.bytes(), System.currentTimeMillis()));
        }
    }

    @Override
    public InputStream open(Space space, String name) throws IOException {
        long bytes = bytes(space, name);
        if (bytes < 0) {
            throw new NoSuchFileException(key(space, name));
        }
        return new ByteArrayInputStream(call(() -> read(space, name, bytes)));
    }

    @Override
    public Optional<byte[]> readList(Space space, String name) {
        long bytes = bytes(space, name);
        return bytes < 0 ? Optional.empty() : Optional.of(await(inBackground(() -> read(space, name, bytes))));
    }

    private byte[] read(Space space, String name, long bytes) throws IOException {
        return bytes == 0 ? new byte[0] : session().read(key(space, name), 0, Math.toIntExact(bytes));
    }

    @Override
    public Path draft(Space space) throws IOException {
        return Files.createTempFile(Files.createDirectories(drafts), DRAFT, null);
    }

    @Override
    public boolean add(Space space, String name, Path draft) throws IOException {
        Stored piece = new Stored(name, Files.size(draft), System.currentTimeMillis());
        String key = key(space, name);
        do {
            synchronized (deletion) {
                doomed.remove(key);
            }
            Callable<Path> put = () -> {
                session().put(key, draft);
                return draft;
            };
            // The service's thread writes receipts.
            Path _ = piece.isReceipt() ? await(inBackground(put)) : call(put);
            // A parallel upload of the same piece may have ended, and been deleted, meanwhile.
        } while (doomed.contains(key));
        Map<Space, Map<String, Stored>> spaces = await(listing());
        synchronized (this) {
            return spaces.computeIfAbsent(space, _ -> new ConcurrentHashMap<>()).putIfAbsent(name, piece) == null;
        }
    }

    @Override
    public boolean delete(Space space, String name) {
        Map<Space, Map<String, Stored>> spaces = await(listing());
        synchronized (this) {
            Map<String, Stored> pieces = spaces.get(space);
            if (pieces == null || !pieces.containsKey(name)) {
                return false;
            }
            doomed.add(key(space, name));
            pieces.remove(name);
            spaces.remove(space, Map.of());
        }
        deleteDoomed();
        return true;
    }

    private synchronized void deleteDoomed() {
        if (!doomed.isEmpty() && (deleter == null || deleter.isDone())) {
            deleter = inBackground(() -> {
                while (!doomed.isEmpty()) {
                    List<String> keys = List.copyOf(doomed);
                    FileHolds backups = new FileHolds(session());
                    List<FileHolds.Hold> holds = backups.list();
                    for (String key : keys) {
                        backups.beforeDeletion(key, holds, Environment.currentTimeMillis());
                        deleteIfDoomed(key);
                    }
                }
                return null;
            });
        }
    }

    private void deleteIfDoomed(String key) throws IOException {
        synchronized (deletion) {
            if (doomed.contains(key)) {
                session().delete(key);
                doomed.remove(key);
            }
        }
    }

    /** The service asks regularly, so this also repeats a listing or a deletion that has failed. */
    @Override
    public Optional<String> problem() {
        listing();
        deleteDoomed();
        sweepIfDue();
        return Optional.of(failure)
                .filter(cause -> !cause.isEmpty())
                .map(cause -> "the last request to " + bucket.address(PREFIX) + " has failed: " + cause);
    }

    private synchronized void sweepIfDue() {
        long nowMs = Environment.currentTimeMillis();
        if (nowMs - sweptMs > SWEEP_INTERVAL.toMillis()) {
            sweptMs = nowMs;
            inBackground(() -> {
                new FileHolds(session()).sweep(nowMs);
                return null;
            });
        }
    }

    private synchronized S3Folder.Session session() throws IOException {
        session = session == null ? bucket.open() : session;
        return session;
    }

    private static String key(Space space, String name) {
        return PREFIX + space.accountId() + "/" + space.name() + "/" + name;
    }

    private <T> T call(Callable<T> request) {
        try {
            T result = request.call();
            failure = "";
            return result;
        } catch (Exception e) {
            failure = e.getMessage() == null ? e.toString() : e.getMessage();
            throw unavailable();
        }
    }

    private <T> Future<T> inBackground(Callable<T> request) {
        FutureTask<T> task = new FutureTask<>(() -> call(request));
        Thread.startVirtualThread(task);
        return task;
    }

    private static <T> T await(Future<T> result) {
        try {
            return result.get(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException _) {
            throw unavailable();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw unavailable();
        }
    }

    private static ApiException unavailable() {
        return ApiError.SERVICE_UNAVAILABLE.because("the venue's file storage does not answer; try again");
    }
}
