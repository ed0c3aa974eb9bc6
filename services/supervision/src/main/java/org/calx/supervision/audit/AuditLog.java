package org.calx.supervision.audit;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.api.event.ExchangeEvent;
import org.calx.service.store.Transaction;

/** The audit log in SQL. Appending needs the instance that holds the tree's frontier; reading needs only a transaction. */
public final class AuditLog {
    /** Its tables. */
    public static final String TABLES = """
        CREATE TABLE audit_entry (leaf BIGINT PRIMARY KEY /* clustered */, kind TEXT NOT NULL, body BYTEA NOT NULL, hash BYTEA NOT NULL);
        CREATE TABLE audit_key (kind TEXT NOT NULL, id BIGINT NOT NULL, leaf BIGINT NOT NULL, PRIMARY KEY (kind, id, leaf)) /* clustered */;
        CREATE TABLE audit_node (level INTEGER NOT NULL, place BIGINT NOT NULL, hash BYTEA NOT NULL, PRIMARY KEY (level, place)) /* clustered */;
        CREATE TABLE audit_checkpoint (size BIGINT PRIMARY KEY, note TEXT NOT NULL);
        CREATE TABLE audit_erased (account INTEGER PRIMARY KEY);
        """;

    private static final int PAGE = 2_000;
    /** Free text that may name a person. */
    private static final Set<String> PERSONAL = Set.of(
            "name",
            "address",
            "bankReference",
            "text",
            "allowedIps",
            "labelHigh",
            "labelLow",
            "third",
            "fourth",
            "fifth",
            "sixth",
            "seventh",
            "eighth");

    private static final Map<String, Long> PERSONAL_COUNTS = Stream.of(ExchangeEvent.class.getDeclaredClasses())
            .filter(Class::isRecord)
            .collect(Collectors.toMap(Class::getSimpleName, kind -> Stream.of(kind.getRecordComponents())
                    .filter(field -> PERSONAL.contains(field.getName()))
                    .count()));

    /** What entries can be found by. */
    public enum Key {
        ORDER("orderId", "aggressorOrderId", "restingOrderId"),
        TRADE("tradeId"),
        DELIVERY("deliveryId"),
        /** A change of held cash, by the service's reference: a lease's number for metered hours. */
        HOLD,
        DISPUTE("disputeId"),
        CASE("caseId"),
        /** The entries of an account that may have personal data. */
        PERSON;

        private final List<String> fields;

        Key(String... fields) {
            this.fields = List.of(fields);
        }
    }

    private static final Map<String, Key> KEYS = Stream.of(Key.values())
            .flatMap(key -> key.fields.stream().map(field -> Map.entry(field, key)))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

    /** An entry and its place. */
    public record Logged(long leaf, String kind, Entry entry, byte[] hash) {}

    private final MerkleTree tree;
    private final EntryQueue queue;
    private final EntryWriter writer = new EntryWriter();

    /** The key of its salts is never stored, so that erasing them leaves no way to derive them. */
    private final EntryWriter personalWriter = new EntryWriter();

    /** Holds until the next statement, which may be an erasure. */
    private Map<Long, Boolean> erasedByAccount = new HashMap<>();

    private Transaction keyed;

    /** Goes on after the last stored entry. */
    public AuditLog(Transaction transaction) {
        tree = new MerkleTree(hashes(transaction), size(transaction));
        queue = new EntryQueue(tree);
    }

    /** The number of entries appended, committed or not. */
    public long size() {
        return queue.size();
    }

    /** The number of stored entries. */
    public static long size(Transaction transaction) {
        return transaction.number("SELECT MAX(leaf) + 1 FROM audit_entry");
    }

    /** Appends an event. @param sequence its number in the stream, or 0 for one of supervision's own @return its leaf */
    public long append(Transaction transaction, long sequence, long timeNs, Record event) {
        long leaf = queue.size();
        Salts salts = writer.salts();
        if (transaction != keyed) {
            // So that a copy of the store says nothing about the salts of later entries.
            keyed = transaction;
            salts.drawKey();
        }
        byte[] key = salts.key();
        int firstSalt = salts.count();
        Indexer fields = new Indexer(transaction, leaf);
        EventFields.write(sequence, timeNs, event, fields);
        Entry entry = writer.finish();
        if (event instanceof ExchangeEvent.HoldChanged hold && hold.reference() != 0) {
            index(transaction, Key.HOLD, hold.reference(), leaf);
        }
        if (fields.isPersonal && fields.accountId > 0) {
            EventFields.write(sequence, timeNs, event, personalWriter);
            Entry personal = personalWriter.finish();
            byte[] body = personalBody(transaction, personal, fields.accountId, sequence != 0);
            add(transaction, event, personal, () -> body);
        } else {
            add(transaction, event, entry, () -> PackedEntries.pack(entry, key, firstSalt));
        }
        return leaf;
    }

    /** State images repeat what has been erased. What an officer writes later is new, and goes with the next erasure. */
    private byte[] personalBody(Transaction transaction, Entry entry, long accountId, boolean isFromStream) {
        if (isFromStream && isErased(transaction, accountId)) {
            return entry.disclosing(name -> !PERSONAL.contains(name)).bytes();
        }
        index(transaction, Key.PERSON, accountId, queue.size());
        return SealedEntries.seal(transaction, queue.size(), entry.bytes());
    }

    /** A query waits for all queued entries, which a backlog of labelled orders cannot afford for each. */
    private boolean isErased(Transaction transaction, long accountId) {
        Map<Long, Boolean> known = erasedByAccount;
        if (!known.containsKey(accountId)) {
            known.put(
                    accountId,
                    transaction.number("SELECT COUNT(*) FROM audit_erased WHERE account = ?", accountId) > 0);
            // This statement has erased nothing.
            erasedByAccount = known;
        }
        return known.get(accountId);
    }

    private void add(Transaction transaction, Record event, Entry entry, Supplier<byte[]> body) {
        if (queue.isEmpty()) {
            transaction.beforeNextStatement(() -> {
                queue.flush(transaction);
                erasedByAccount = new HashMap<>();
            });
        }
        queue.add(transaction, event.getClass().getSimpleName(), entry, body);
    }

    /** Passes an entry's fields to the writer, indexes its keys, and notes whose personal data it may hold. */
    private final class Indexer implements EventFields.Sink {
        private final Transaction transaction;
        private final long leaf;
        private long accountId;
        private boolean isPersonal;

        Indexer(Transaction transaction, long leaf) {
            this.transaction = transaction;
            this.leaf = leaf;
        }

        @Override
        public void number(String name, long value) {
            writer.number(name, value);
            if (value != 0) {
                accountId = "accountId".equals(name) ? value : accountId;
                isPersonal |= PERSONAL.contains(name);
                if (KEYS.containsKey(name)) {
                    index(transaction, KEYS.get(name), value, leaf);
                }
            }
        }

        @Override
        public void text(String name, String value) {
            writer.text(name, value);
            isPersonal |= PERSONAL.contains(name) && !value.isEmpty();
        }
    }

    private static void index(Transaction transaction, Key key, long id, long leaf) {
        transaction.defer("INSERT INTO audit_key VALUES (?, ?, ?) ON CONFLICT DO NOTHING", key.name(), id, leaf);
    }

    /** The checkpoint over all entries, which is signed now unless there is one. */
    public Checkpoint checkpoint(Transaction transaction, NoteKey key) {
        // The query also brings the queued entries into the tree.
        return latest(transaction).filter(last -> last.size() == tree.size()).orElseGet(() -> {
            Checkpoint signed = Checkpoint.sign(key, tree.size(), tree.root());
            transaction.update("INSERT INTO audit_checkpoint VALUES (?, ?)", signed.size(), signed.toString());
            return signed;
        });
    }

    /** The newest checkpoint. */
    public static Optional<Checkpoint> latest(Transaction transaction) {
        return transaction.first(
                "SELECT note FROM audit_checkpoint ORDER BY size DESC LIMIT 1",
                row -> Checkpoint.parse(row.getString(1)));
    }

    /** The stored checkpoint of this size. */
    public static Checkpoint checkpointAt(Transaction transaction, long size) {
        return transaction
                .first(
                        "SELECT note FROM audit_checkpoint WHERE size = ?",
                        row -> Checkpoint.parse(row.getString(1)),
                        size)
                .orElseThrow();
    }

    /** The entries with this key, oldest first. */
    public static List<Logged> find(Transaction transaction, Key key, long id) {
        return transaction.query(
                "SELECT e.* FROM audit_key k JOIN audit_entry e ON e.leaf = k.leaf WHERE k.kind = ? AND k.id = ?"
                        + " ORDER BY k.leaf",
                row -> logged(transaction, row),
                key.name(),
                id);
    }

    /** One entry. */
    public static Optional<Logged> get(Transaction transaction, long leaf) {
        return transaction.first("SELECT * FROM audit_entry WHERE leaf = ?", row -> logged(transaction, row), leaf);
    }

    /** Reads the entries from one leaf up to another, a page at a time. */
    public static void read(Transaction transaction, long from, long to, Consumer<Logged> taker) {
        List<Logged> page;
        long next = from;
        do {
            page = transaction.query(
                    "SELECT * FROM audit_entry WHERE leaf >= ? AND leaf < ? ORDER BY leaf LIMIT " + PAGE,
                    row -> logged(transaction, row),
                    next,
                    to);
            page.forEach(taker);
            next = page.isEmpty() ? to : page.getLast().leaf() + 1;
        } while (page.size() == PAGE);
    }

    /** The proof that an entry is under a checkpoint. */
    public static Receipt receipt(Transaction transaction, Logged logged, Checkpoint checkpoint) {
        return new Receipt(
                logged.entry(),
                logged.leaf(),
                MerkleTree.inclusion(hashes(transaction), logged.leaf(), checkpoint.size()),
                checkpoint);
    }

    /** Drops the values and salts of an account's personal fields, now and in later entries. No hash changes. @return entries changed */
    public static int erase(Transaction transaction, int accountId) {
        List<Logged> entries = find(transaction, Key.PERSON, accountId);
        entries.forEach(logged -> transaction.update(
                "UPDATE audit_entry SET body = ? WHERE leaf = ?",
                logged.entry().disclosing(name -> !PERSONAL.contains(name)).bytes(),
                logged.leaf()));
        transaction.update("DELETE FROM audit_key WHERE kind = ? AND id = ?", Key.PERSON.name(), accountId);
        transaction.update("INSERT INTO audit_erased VALUES (?) ON CONFLICT DO NOTHING", accountId);
        return entries.size();
    }

    /** Encrypts the entries with personal fields that were stored in plain text. No hash changes. */
    public static void encrypt(Transaction transaction) {
        SealedEntries.sealAll(transaction);
    }

    /** The max number of fields that erasure takes from an entry of this kind. Supervision's own have one, their text. */
    static long personalFields(String kind) {
        return PERSONAL_COUNTS.getOrDefault(kind, 1L);
    }

    /** The stored hashes. */
    public static MerkleTree.Hashes hashes(Transaction transaction) {
        return new MerkleTree.Hashes() {
            @Override
            public byte[] get(int level, long index) {
                return (level == 0
                                ? transaction.first(
                                        "SELECT hash FROM audit_entry WHERE leaf = ?", row -> row.getBytes(1), index)
                                : transaction.first(
                                        "SELECT hash FROM audit_node WHERE level = ? AND place = ?",
                                        row -> row.getBytes(1),
                                        level,
                                        index))
                        .orElseThrow(() -> new IllegalStateException(
                                "the audit log lacks entries from " + (index << level) + "; run calx audit check"));
            }

            @Override
            public void put(int level, long index, byte[] hash) {
                transaction.defer("INSERT INTO audit_node VALUES (?, ?, ?)", level, index, hash);
            }
        };
    }

    private static Logged logged(Transaction transaction, ResultSet row) throws SQLException {
        long leaf = row.getLong("leaf");
        Entry entry = new Entry(PackedEntries.unpack(SealedEntries.open(transaction, leaf, row.getBytes("body"))));
        return new Logged(leaf, row.getString("kind"), entry, row.getBytes("hash"));
    }
}
