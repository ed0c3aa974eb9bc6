package org.calx.supervision.audit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.calx.service.store.Transaction;

/** Entries on their way into the tree and the store. Hashing is most of their cost, so in a backlog other threads do it, a chunk at a time. */
final class EntryQueue {
    static final int CHUNK_ENTRIES = 1_024;

    private static final int MAX_HASHING_CHUNKS = 4;
    private static final Executor HASHERS = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("calx-audit-hasher").daemon().factory());

    private record Unhashed(String kind, Entry entry, Supplier<byte[]> body) {}

    private record Hashed(String kind, byte[] body, byte[] hash) {}

    private final MerkleTree tree;
    private final Queue<CompletableFuture<List<Hashed>>> hashing = new ArrayDeque<>();
    private List<Unhashed> newest = new ArrayList<>();
    private long size;

    EntryQueue(MerkleTree tree) {
        this.tree = tree;
        size = tree.size();
    }

    /** The number of entries, in the tree or not yet. */
    long size() {
        return size;
    }

    boolean isEmpty() {
        return size == tree.size();
    }

    /** @param body makes the entry's stored form, on any thread */
    void add(Transaction transaction, String kind, Entry entry, Supplier<byte[]> body) {
        newest.add(new Unhashed(kind, entry, body));
        size++;
        if (newest.size() == CHUNK_ENTRIES) {
            List<Unhashed> chunk = newest;
            newest = new ArrayList<>();
            hashing.add(CompletableFuture.supplyAsync(() -> hash(chunk), HASHERS));
            if (hashing.size() == MAX_HASHING_CHUNKS) {
                store(transaction, hashing.remove().join());
            }
        }
    }

    /** Puts all entries into the tree, and defers their rows. */
    void flush(Transaction transaction) {
        List<Hashed> last = hash(newest);
        newest.clear();
        while (!hashing.isEmpty()) {
            store(transaction, hashing.remove().join());
        }
        store(transaction, last);
    }

    private static List<Hashed> hash(List<Unhashed> entries) {
        List<Hashed> hashed = new ArrayList<>(entries.size());
        for (Unhashed each : entries) {
            hashed.add(new Hashed(each.kind, each.body.get(), each.entry.leafHash()));
        }
        return hashed;
    }

    private void store(Transaction transaction, List<Hashed> entries) {
        MerkleTree.Hashes hashes = AuditLog.hashes(transaction);
        for (Hashed each : entries) {
            transaction.defer(
                    "INSERT INTO audit_entry VALUES (?, ?, ?, ?)", tree.size(), each.kind, each.body, each.hash);
            tree.append(hashes, each.hash);
        }
    }
}
