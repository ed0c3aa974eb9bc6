package org.calx.supervision.audit;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.calx.service.store.Transaction;
import org.calx.supervision.audit.internal.ByteWriter;

/**
 * Appends entries to the open segment and to the tree. Each transaction stores the bytes that it has added as a chunk, and a full segment
 * replaces its chunks. After a rollback the writer is ahead of the store, and must be replaced.
 */
final class SegmentWriter {
    /** A segment ends where the log's size is a multiple of this. */
    static final int SEGMENT_ENTRIES = 4_096;

    /** Entries share the key of their salts in blocks of this many, wherever transactions and restarts fall. */
    static final int BLOCK_ENTRIES = 1 << StoredHashes.TILE_LEVELS;

    private final MerkleTree tree;
    private final Row row = new Row();
    private final Salts salts = new Salts();
    private final LeafHasher hasher = new LeafHasher();
    private final PersonKeys personKeys = new PersonKeys();
    private final PersonCiphers ciphers = new PersonCiphers();

    /** Null until the first entry. */
    private SegmentEncoder encoder;

    private SegmentIndex index;
    private byte[] saltSeed;
    private long firstLeaf;
    private long storedLeaves;
    private int storedBytes;
    private boolean isChunkDue;

    SegmentWriter(MerkleTree tree) {
        this.tree = tree;
    }

    /** The number of entries, with those that are not hashed yet. */
    long size() {
        return tree.size() + hasher.count();
    }

    /** The root over all entries. */
    byte[] root(Transaction transaction) {
        hasher.appendTo(tree, AuditLog.hashes(transaction));
        return tree.root();
    }

    void append(Transaction transaction, long sequence, long timeNs, Record event) {
        if (encoder == null) {
            resumeSalts(transaction);
            closeInherited(transaction);
            encoder = new SegmentEncoder(size());
            begin();
        }
        row.fill(sequence, timeNs, event);
        Shape shape = encoder.shapeOf(row);
        long personId = personOf(shape);
        // This may store a chunk, so it comes before any byte of the entry.
        Optional<byte[]> personKey = personId == 0 ? Optional.empty() : keyOf(transaction, personId, sequence);
        byte[] sealingKey =
                personId == 0 ? null : personKey.orElseGet(() -> AuditSeeds.nextPersonKey(transaction, personId));
        byte[] entrySalts = drawSalts();
        if (personId != 0) {
            seal(shape, entrySalts, sealingKey, personKey.isPresent());
            shape = encoder.shapeOf(row);
        }
        encoder.add(shape, row);
        index.add(shape, row.numbers);
        hasher.add(shape, row.numbers, row.values, entrySalts);
        // The store has no hashes inside a tile, so entries can wait across commits to be hashed together.
        if (size() % BLOCK_ENTRIES == 0) {
            hasher.appendTo(tree, AuditLog.hashes(transaction));
        }

        if (size() % SEGMENT_ENTRIES == 0) {
            index.close(transaction, firstLeaf, size(), encoder.out.compressed());
            begin();
        }
        if (!isChunkDue) {
            isChunkDue = true;
            transaction.beforeNextStatement(() -> storeChunk(transaction));
        }
    }

    private void resumeSalts(Transaction transaction) {
        saltSeed = AuditSeeds.ofSalts(transaction);
        salts.start(AuditSeeds.saltKey(saltSeed, tree.root()), 0);
        List<StoredEntry> open = new Segments(transaction).open();
        if (!open.isEmpty()) {
            StoredEntry last = open.getLast();
            salts.start(last.saltKey(), last.firstSalt() + last.values().length);
        }
    }

    private void begin() {
        firstLeaf = size();
        storedLeaves = firstLeaf;
        storedBytes = 0;
        encoder.begin(firstLeaf);
        index = new SegmentIndex();
    }

    /** An earlier writer's open segment is closed short, since its encoder is gone. */
    private static void closeInherited(Transaction transaction) {
        Segments segments = new Segments(transaction);
        List<StoredEntry> entries = segments.open();
        if (!entries.isEmpty()) {
            SegmentIndex inherited = new SegmentIndex();
            entries.forEach(entry -> inherited.add(entry.shape(), entry.numbers()));
            inherited.close(
                    transaction,
                    entries.getFirst().leaf(),
                    entries.getLast().leaf() + 1,
                    ByteWriter.compress(segments.openBytes()));
        }
    }

    /** The account whose personal data the row has, or 0. */
    private long personOf(Shape shape) {
        for (int field : shape.personalFields) {
            if (!row.isEmpty(field) && shape.accountField >= 0) {
                return Math.max(0, row.numbers[shape.accountField]);
            }
        }
        return 0;
    }

    private Optional<byte[]> keyOf(Transaction transaction, long accountId, long sequence) {
        return sequence == 0
                ? Optional.of(PersonKeys.findOrCreate(transaction, accountId, size()))
                : personKeys.forEvent(transaction, accountId, size());
    }

    private byte[] drawSalts() {
        if (size() % BLOCK_ENTRIES == 0) {
            salts.start(AuditSeeds.saltKey(saltSeed, tree.root()), 0);
        }
        if (salts.count() == 0 || size() == firstLeaf) {
            encoder.saltKey(salts.key(), salts.count());
        }
        return salts.next(row.count);
    }

    /** Unless the key is kept, only commitments that cannot be opened are stored. */
    private void seal(Shape shape, byte[] entrySalts, byte[] key, boolean isKeyKept) {
        for (int field : shape.personalFields) {
            if (!row.isEmpty(field)) {
                byte[] nonce = Arrays.copyOfRange(entrySalts, field * Entry.SALT_BYTES, (field + 1) * Entry.SALT_BYTES);
                PersonalField sealed = PersonalField.seal(row, field, input -> ciphers.crypt(key, nonce, input));
                row.values[field] = isKeyKept ? sealed : sealed.withheld();
            }
        }
    }

    private void storeChunk(Transaction transaction) {
        isChunkDue = false;
        personKeys.onStatement();
        if (storedLeaves < size()) {
            transaction.defer(
                    "INSERT INTO audit_chunk VALUES (?, ?, ?)", storedLeaves, size(), encoder.out.from(storedBytes));
            storedLeaves = size();
            storedBytes = encoder.out.length();
        }
    }
}
