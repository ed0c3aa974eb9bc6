package org.calx.supervision.audit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.calx.service.store.Transaction;
import org.calx.supervision.audit.internal.ByteReader;
import org.calx.supervision.audit.internal.ColdSegments;

/**
 * Reads the segments of one transaction. It remembers what it has read, so it must not outlive an append or an erasure. Each method throws
 * the error of {@link DamagedEntries} for what it cannot read.
 */
final class Segments {
    private record Place(long firstLeaf, long endLeaf) {}

    private final Transaction transaction;
    private final boolean hasTables;
    private final Map<Long, Optional<PersonKeys.PersonKey>> personKeys = new HashMap<>();
    private List<StoredEntry> lastRead = List.of();
    private List<StoredEntry> open;
    private byte[] openBytes;

    Segments(Transaction transaction) {
        this.transaction = transaction;
        // The command line also reads stores that only an older release has written to.
        hasTables = transaction.hasTable("audit_segment");
    }

    /** The log's size, or 0 if it has no segment. */
    long endLeaf() {
        return hasTables ? endLeaf(transaction) : 0;
    }

    /** The same for a store that has all tables. */
    static long endLeaf(Transaction transaction) {
        return transaction.number("SELECT COALESCE((SELECT end_leaf FROM audit_chunk ORDER BY first_leaf DESC LIMIT 1),"
                + " (SELECT end_leaf FROM audit_segment ORDER BY first_leaf DESC LIMIT 1))");
    }

    /** Passes on the entries from one leaf up to another. */
    void read(long from, long to, Consumer<StoredEntry> taker) {
        long next = from;
        while (next < to) {
            List<StoredEntry> segment = atOrAfter(next);
            if (segment.isEmpty()) {
                return;
            }
            long first = segment.getFirst().leaf();
            segment.subList(Math.clamp(next - first, 0, segment.size()), Math.clamp(to - first, 0, segment.size()))
                    .forEach(taker);
            next = first + segment.size();
        }
    }

    /** The entries with an id, oldest first. */
    List<StoredEntry> find(AuditLog.Key key, long id) {
        List<StoredEntry> found = new ArrayList<>();
        for (long firstLeaf : hasTables ? SegmentIndex.segmentsWith(transaction, key, id) : List.<Long>of()) {
            atOrAfter(firstLeaf).stream().filter(entry -> entry.has(key, id)).forEach(found::add);
        }
        open().stream().filter(entry -> entry.has(key, id)).forEach(found::add);
        return found;
    }

    /** The entry of the exchange's event with this number, which is above 0. */
    Optional<StoredEntry> ofEvent(long sequence) {
        Optional<Long> closed = hasTables
                ? transaction.first(
                        "SELECT first_leaf FROM audit_segment WHERE max_sequence >= ? ORDER BY max_sequence LIMIT 1",
                        row -> row.getLong(1),
                        sequence)
                : Optional.empty();
        return closed.map(this::atOrAfter).orElseGet(this::open).stream()
                .filter(entry -> entry.sequence() == sequence)
                .findFirst();
    }

    /** The entry with the personal fields that are not erased. */
    AuditLog.Logged logged(StoredEntry entry) {
        try {
            byte[] key = entry.shape().hasPersonalData
                    ? personKeys
                            .computeIfAbsent(entry.accountId(), id -> PersonKeys.find(transaction, id))
                            .filter(found -> found.firstLeaf() <= entry.leaf())
                            .map(PersonKeys.PersonKey::secret)
                            .orElse(null)
                    : null;
            return new AuditLog.Logged(entry.leaf(), entry.shape().kind, entry.open(key), null);
        } catch (IllegalArgumentException e) {
            throw DamagedEntries.error(entry.leaf(), entry.leaf() + 1, e.getMessage(), e);
        }
    }

    /** The entries of the open segment. */
    List<StoredEntry> open() {
        if (open == null) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            List<Place> chunks = hasTables
                    ? transaction.query("SELECT * FROM audit_chunk ORDER BY first_leaf", row -> {
                        bytes.writeBytes(row.getBytes("body"));
                        return new Place(row.getLong("first_leaf"), row.getLong("end_leaf"));
                    })
                    : List.of();
            openBytes = bytes.toByteArray();
            open = chunks.isEmpty()
                    ? List.of()
                    : decode(
                            new Place(chunks.getFirst().firstLeaf, chunks.getLast().endLeaf),
                            () -> new ByteReader(openBytes));
        }
        return open;
    }

    byte[] openBytes() {
        open();
        return openBytes;
    }

    /** The segment with a leaf, or else the next one; empty if there is neither. */
    private List<StoredEntry> atOrAfter(long leaf) {
        if (lastRead.isEmpty()
                || leaf < lastRead.getFirst().leaf()
                || leaf > lastRead.getLast().leaf()) {
            lastRead = place("first_leaf <= ? ORDER BY first_leaf DESC", leaf)
                    .filter(place -> leaf < place.endLeaf)
                    .or(() -> place("first_leaf > ? ORDER BY first_leaf", leaf))
                    .map(place -> decode(place, () -> body(place)))
                    .orElseGet(() -> open().isEmpty() || leaf > open.getLast().leaf() ? List.of() : open);
        }
        return lastRead;
    }

    private Optional<Place> place(String condition, long leaf) {
        return hasTables
                ? transaction.first(
                        "SELECT first_leaf, end_leaf FROM audit_segment WHERE " + condition + " LIMIT 1",
                        row -> new Place(row.getLong(1), row.getLong(2)),
                        leaf)
                : Optional.empty();
    }

    private ByteReader body(Place place) {
        return transaction
                .first("SELECT body FROM audit_body WHERE first_leaf = ?", row -> row.getBytes(1), place.firstLeaf)
                .map(ByteReader::ofCompressed)
                .orElseGet(() -> {
                    try {
                        return ColdSegments.read(transaction, place.firstLeaf);
                    } catch (IOException e) {
                        throw DamagedEntries.error(place.firstLeaf, place.endLeaf, e.getMessage(), e);
                    }
                });
    }

    private static List<StoredEntry> decode(Place place, Supplier<ByteReader> bytes) {
        try {
            return SegmentDecoder.decode(bytes.get(), place.firstLeaf, place.endLeaf);
        } catch (IllegalArgumentException e) {
            throw DamagedEntries.error(place.firstLeaf, place.endLeaf, "the segment is damaged: " + e.getMessage(), e);
        }
    }
}
