package org.calx.grid.job;

import static java.net.HttpURLConnection.HTTP_OK;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.calx.grid.api.GridErrors;
import org.calx.grid.client.internal.versions.Chunk;
import org.calx.grid.client.internal.versions.FileEntry;
import org.calx.grid.client.internal.versions.FormatException;
import org.calx.grid.client.internal.versions.Merge;
import org.calx.grid.client.internal.versions.Version;
import org.calx.grid.job.PieceStorage.Space;
import org.calx.grid.protocol.Pieces.Piece;
import org.calx.grid.state.Digests;
import org.calx.grid.state.Texts;
import org.calx.grid.state.VolumeHistory.Overlap;
import org.calx.service.method.ApiError;
import org.calx.service.method.ApiException;
import org.calx.service.method.DataHandler;
import org.calx.service.method.SlowStep;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Applies a save's changes to a volume's latest version. It reads three manifests, and so runs on the caller's thread. Thread-safe. */
@NullMarked
final class VolumeMerges {
    /** Only the results of calls that have given up accumulate. */
    private static final int MAX_RESULTS = 1_000;

    private final FileStore files;
    private final PieceStorage storage;
    private final Map<Request, Result> results = new ConcurrentHashMap<>();
    private volatile @Nullable Request lastMerged;

    /** The archives of a merge. An empty id stands for a version without files. */
    record Request(Space space, String base, String own, String latest) {}

    /** The merged archive, and the files that others have lost by it. */
    record Result(String archive, Optional<Overlap> overlap) {}

    VolumeMerges(FileStore files, PieceStorage storage) {
        this.files = files;
        this.storage = storage;
    }

    /**
     * Returns a merge.
     *
     * @throws SlowStep if it has yet to be computed
     */
    Result take(Request request) {
        if (request.base.equals(request.latest)) {
            return new Result(request.own, Optional.empty());
        }
        Request before = lastMerged;
        return Optional.ofNullable(results.remove(request))
                .orElseThrow(() -> new SlowStep(() -> compute(request, before)));
    }

    /** One runs at a time, since each needs its manifests in memory. */
    private synchronized void compute(Request request, @Nullable Request mergedBefore) {
        Request last = lastMerged;
        // A merge that has finished meanwhile is about to replace the latest version.
        if (last != null && !last.equals(mergedBefore) && last.space.equals(request.space)) {
            return;
        }
        if (results.size() >= MAX_RESULTS) {
            results.clear();
        }
        try {
            results.put(request, merge(request));
            lastMerged = request;
        } catch (FormatException e) {
            throw ApiException.invalid("archive", "cannot be merged: " + e.getMessage());
        } catch (IOException | UncheckedIOException e) {
            // If another save has deleted the latest version, the next try has a new one.
            if (!(e.getCause() instanceof NoSuchFileException)) {
                throw ApiError.SERVICE_UNAVAILABLE.because("the venue cannot read these files now; try again");
            }
        }
    }

    private Result merge(Request request) throws IOException {
        Space space = request.space;
        Version latest = read(space, request.latest);
        Merge merge = Merge.of(read(space, request.base), read(space, request.own), latest);
        String archive =
                put(space, merge.result().write(piece -> put(space, piece))).sha256();
        if (merge.clashes().isEmpty()) {
            return new Result(archive, Optional.empty());
        }
        return new Result(
                archive,
                Optional.of(new Overlap(
                        merge.clashes().size(),
                        Texts.line(FileEntry.decode(merge.clashes().first())),
                        Digests.hex(String.join("\0", merge.clashes())),
                        digest(latest, merge.clashes()),
                        digest(merge.result(), merge.clashes()))));
    }

    private static String digest(Version version, Collection<String> paths) {
        return Digests.hex(paths.stream()
                .map(version.entries()::get)
                .map(entry -> entry == null
                        ? ""
                        : entry.link()
                                + entry.chunks().stream().map(Chunk::sha256).toList())
                .collect(Collectors.joining("\0")));
    }

    private Version read(Space space, String archive) throws IOException {
        return archive.isEmpty() ? Version.EMPTY : Version.read(archive, storage.reader(space));
    }

    private Piece put(Space space, byte[] content) {
        Piece piece = Piece.of(content);
        try {
            DataHandler.Reply reply = files.store(space, piece.sha256(), new ByteArrayInputStream(content));
            if (reply.status() != HTTP_OK) {
                throw GridErrors.LIMIT_REACHED.because(new String(reply.body().readAllBytes(), UTF_8));
            }
            return piece;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
