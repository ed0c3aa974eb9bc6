package org.calx.grid.job;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.calx.api.internal.env.Environment;
import org.calx.grid.job.PieceStorage.Space;
import org.calx.grid.job.PieceStorage.Stored;
import org.calx.grid.protocol.Pieces;
import org.calx.grid.protocol.Pieces.Piece;

/**
 * Checks archives, and remembers the kept ones that are damaged. An archive is whole if its index has the right SHA-256 and every piece
 * has its size. The pieces' contents are verified when they arrive and when they are downloaded. Thread-safe.
 */
final class KeptArchives {
    /** How long the pieces of an unfinished upload to a volume stay. */
    static final Duration UPLOAD_KEPT = Duration.ofDays(2);

    private static final int MAX_NAMED_SPACES = 10;

    /** The index of an archive of about 100 GiB. Full pieces are not read in the search for one. */
    private static final int MAX_INDEX_BYTES = 1 << 20;

    /** About 12 MiB of memory. */
    private static final int MAX_REMEMBERED_PIECES = 100_000;

    private final PieceStorage storage;
    private final Map<Space, Reading> damaged = new ConcurrentHashMap<>();

    /** The pieces on which volumes' unfinished uploads count. */
    private final Map<Space, Set<String>> skipped = new ConcurrentHashMap<>();

    /** The indexes of older versions. Otherwise each save would hold up the service for one request to S3 a version. */
    private final Map<String, Reading> olderVersions = new HashMap<>();

    private int rememberedPieces;

    /**
     * What was found of an archive.
     *
     * @param badNames the index or the pieces that are missing or damaged
     */
    record Reading(String archive, List<Piece> pieces, Set<String> badNames) {
        boolean isWhole() {
            return badNames.isEmpty();
        }

        long bytes() {
            return pieces.stream().mapToLong(Piece::bytes).sum();
        }

        /** The index and its pieces. */
        Set<String> names() {
            Set<String> names = new HashSet<>(Set.of(archive));
            pieces.forEach(piece -> names.add(piece.sha256()));
            return names;
        }
    }

    KeptArchives(PieceStorage storage) {
        this.storage = storage;
    }

    Reading read(Space space, String archive) {
        return Optional.of(archive)
                .filter(name -> name.matches("[0-9a-f]{64}"))
                .flatMap(name -> storage.readList(space, name))
                // An index that is empty, or cut at a line's end, would parse as a shorter archive.
                .filter(index -> Piece.of(index).sha256().equals(archive))
                .flatMap(Pieces::parse)
                .map(pieces -> new Reading(archive, pieces, badNames(space, pieces)))
                .orElseGet(() -> new Reading(archive, List.of(), Set.of(archive)));
    }

    /**
     * The newest whole archive of a space.
     *
     * @param known an archive that it must be newer than, if that is still there; may be null
     */
    Optional<Reading> newest(Space space, String known) {
        return storage.list(space).stream()
                // Of two with the same time, the known one comes first, and then a merge, whose index is longer than a
                // writer's own.
                .sorted(Comparator.comparingLong(Stored::usedMs)
                        .thenComparing(piece -> piece.name().equals(known))
                        .thenComparingLong(Stored::bytes)
                        .reversed())
                .takeWhile(piece -> !piece.name().equals(known))
                .filter(piece -> piece.bytes() <= MAX_INDEX_BYTES)
                .map(index -> read(space, index.name()))
                .filter(reading -> reading.isWhole() && !reading.pieces().isEmpty())
                .findFirst();
    }

    private Set<String> badNames(Space space, List<Piece> pieces) {
        return pieces.stream()
                .filter(piece -> Math.max(0, storage.bytes(space, piece.sha256())) != piece.bytes())
                .map(Piece::sha256)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the names of the pieces of some kept archives, or empty if one is damaged. That one is reported until it is
     * whole again, or {@linkplain #forget no longer kept}.
     */
    Optional<Set<String>> namesIfWhole(Space space, List<String> archives) {
        Set<String> names = new HashSet<>();
        for (String archive : archives.reversed()) {
            Reading reading = names.isEmpty() ? read(space, archive) : readOlder(space, archive, names);
            if (!reading.isWhole()) {
                // Outputs of which nothing is left have expired.
                if (!space.name().startsWith(FileStore.OUTPUTS)
                        || !storage.list(space).isEmpty()) {
                    damaged.put(space, reading);
                }
                return Optional.empty();
            }
            names.addAll(reading.names());
        }
        return Optional.of(names);
    }

    /** Selects the pieces of dropped archives and of abandoned uploads that no kept archive has; empty if one of those is damaged. */
    Optional<Predicate<Stored>> leftovers(Space space, List<String> dropped, List<String> kept) {
        long abandonedMs = Environment.now().minus(UPLOAD_KEPT).toEpochMilli();
        Set<String> old = new HashSet<>();
        dropped.forEach(archive -> old.addAll(read(space, archive).names()));
        old.removeAll(skipped.getOrDefault(space, Set.of()));
        return namesIfWhole(space, kept)
                .map(names -> piece ->
                        !names.contains(piece.name()) && (old.contains(piece.name()) || piece.usedMs() < abandonedMs));
    }

    /** Checks an older version, except for the pieces that newer ones have been found to have. */
    private synchronized Reading readOlder(Space space, String archive, Set<String> foundNames) {
        Reading known = olderVersions.get(archive);
        if (known != null && storage.bytes(space, archive) > 0) {
            List<Piece> unchecked = known.pieces().stream()
                    .filter(piece -> !foundNames.contains(piece.sha256()))
                    .toList();
            return new Reading(archive, known.pieces(), badNames(space, unchecked));
        }
        Reading reading = read(space, archive);
        if (reading.isWhole()) {
            if (rememberedPieces > MAX_REMEMBERED_PIECES) {
                olderVersions.clear();
                rememberedPieces = 0;
            }
            olderVersions.put(archive, reading);
            rememberedPieces += reading.pieces().size();
        }
        return reading;
    }

    /** Notes that an upload skips a piece because the storage has it. */
    void onSkipped(Space space, String name) {
        if (space.name().startsWith(FileStore.VOLUME)) {
            skipped.computeIfAbsent(space, _ -> ConcurrentHashMap.newKeySet()).add(name);
        }
    }

    /** Notes that an upload has been saved. */
    void onSaved(Space space, String archive) {
        Optional.ofNullable(skipped.get(space))
                .ifPresent(names -> names.removeAll(read(space, archive).names()));
    }

    void forget(Space space) {
        damaged.remove(space);
        skipped.remove(space);
    }

    /** Whether an upload of this piece should replace the stored one. */
    boolean isBad(Space space, String name) {
        Reading reading = damaged.get(space);
        return reading != null && reading.badNames().contains(name);
    }

    /** Forgets the archives that have been repaired. */
    void recheck() {
        damaged.forEach((space, reading) -> {
            if (read(space, reading.archive()).isWhole()) {
                damaged.remove(space, reading);
            }
        });
    }

    Optional<String> problem() {
        List<String> paths = damaged.entrySet().stream()
                .map(entry -> entry.getKey().accountId() + "/" + entry.getKey().name() + "/"
                        + entry.getValue().badNames().iterator().next())
                .sorted()
                .toList();
        return paths.isEmpty()
                ? Optional.empty()
                : Optional.of(paths.size() + " of the volumes and outputs in " + FileStore.FOLDER_NAME
                        + " have missing or damaged files, so tidying skips them; restore them from a backup: "
                        + paths.stream().limit(MAX_NAMED_SPACES).collect(Collectors.joining(", ")));
    }
}
