package org.calx.grid.job;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.calx.api.internal.env.Environment;
import org.calx.grid.api.internal.Versioning.VolumeVersion;
import org.calx.grid.job.PieceStorage.Space;
import org.calx.grid.job.PieceStorage.Stored;
import org.calx.grid.protocol.Pieces;
import org.calx.grid.protocol.Pieces.Piece;
import org.calx.grid.state.VolumeHistory;
import org.calx.service.method.ApiError;
import org.calx.service.method.ApiJson;

/**
 * Checks archives, and remembers the kept ones that are damaged. An archive is whole if its index has the right SHA-256 and every piece
 * has its size. The pieces' contents are verified when they arrive and when they are downloaded. Thread-safe.
 */
final class KeptArchives {
    /** How long the pieces of an unfinished upload to a volume stay. */
    static final Duration UPLOAD_KEPT = Duration.ofDays(2);

    /** No SHA-256 begins like this, so nobody can upload a {@linkplain #receipt receipt}. */
    static final String RECEIPT_PREFIX = "0".repeat(24);

    private static final int HEAD_CHARS = receiptHead(0).length();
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
                // Of two with the same time, the known one comes first.
                .sorted(Comparator.comparingLong(Stored::usedMs)
                        .thenComparing(piece -> piece.name().equals(known))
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

    /**
     * Selects what a volume's history does not need; empty if one of its archives is damaged. It first renews the {@link #receipt}.
     *
     * @param keepsUploads whether only the pieces of dropped archives and of abandoned uploads go
     */
    Optional<Predicate<Stored>> leftovers(
            Space space, VolumeHistory history, List<String> dropped, boolean keepsUploads) {
        String last = newestReceipt(space).map(Stored::name).orElse("");
        if (last.compareTo(receiptHead(history.lastNumber + 1)) > 0
                && receipt(space).isPresent()) {
            // The store has lost saves, and has yet to notice.
            return Optional.empty();
        }
        String receipt = history.hasWriters() || !last.isEmpty() ? putReceipt(space, history) : "";
        long abandonedMs = keepsUploads ? Environment.now().minus(UPLOAD_KEPT).toEpochMilli() : Long.MAX_VALUE;
        Set<String> old = new HashSet<>(Set.of(last));
        if (keepsUploads) {
            dropped.forEach(archive -> old.addAll(read(space, archive).names()));
            old.removeAll(skipped.getOrDefault(space, Set.of()));
        } else {
            forget(space);
        }
        Predicate<Stored> isOld = piece -> old.contains(piece.name()) || piece.usedMs() < abandonedMs;
        return namesIfWhole(space, history.keptArchives)
                .map(names -> isOld.and(piece -> !names.contains(piece.name()) && !receipt.equals(piece.name())));
    }

    /**
     * Returns the copy of a volume's last committed history, if its latest version is whole. A volume has one once its writers have
     * overlapped, since its newest archive may then be an upload that lacks the others' files.
     */
    Optional<VolumeHistory> receipt(Space space) {
        Optional<String> name = newestReceipt(space).map(Stored::name);
        return name.flatMap(found -> storage.readList(space, found))
                .filter(json -> Piece.of(json).sha256().endsWith(name.get().substring(HEAD_CHARS)))
                .map(json -> ApiJson.MAPPER.readValue(json, VolumeHistory.class))
                .filter(history -> hasLatest(space, history));
    }

    boolean hasLatest(Space space, VolumeHistory history) {
        Optional<String> latest = history.latest().map(VolumeVersion::archive);
        return latest.isPresent() && read(space, latest.get()).isWhole();
    }

    /** A restore can bring back an old one. A bucket's times are whole seconds, so the name has the version's number. */
    private Optional<Stored> newestReceipt(Space space) {
        return storage.list(space).stream()
                .filter(Stored::isReceipt)
                .max(Comparator.comparingLong(Stored::usedMs).thenComparing(Stored::name));
    }

    private String putReceipt(Space space, VolumeHistory history) {
        byte[] json = ApiJson.MAPPER.writeValueAsBytes(history);
        String name = receiptHead(history.lastNumber) + Piece.of(json).sha256().substring(HEAD_CHARS);
        if (storage.bytes(space, name) < 0) {
            try {
                Path draft = storage.draft(space);
                try (FileChannel file = FileChannel.open(draft, StandardOpenOption.WRITE)) {
                    Files.write(draft, json);
                    Environment.force(file, true);
                    storage.add(space, name, draft);
                } finally {
                    Files.deleteIfExists(draft);
                }
            } catch (IOException e) {
                throw ApiError.SERVICE_UNAVAILABLE.because("cannot note the versions of " + space + ": " + e);
            }
        }
        return name;
    }

    private static String receiptHead(long number) {
        return RECEIPT_PREFIX + HexFormat.of().toHexDigits((int) number);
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
