package org.calx.grid.state;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the documents that were changed without being marked, so that the commit stores them too.
 *
 * <p>Every transaction compares the documents that it has looked up. One that writes also sweeps the open documents: all of them in a small
 * market, and the next ones in turn in a large market. A comparison takes about a microsecond.
 */
final class ChangeWatch {
    private static final int MAX_LOOKED_UP = 64;
    private static final int MAX_SWEPT_WHOLE = 256;
    private static final int SWEPT_IN_TURN = 64;

    private final List<Table<?>> tables;
    private final Set<Document> marked;
    private final Map<Document, Table<?>> watched = new LinkedHashMap<>();
    private final Deque<Document> unswept = new ArrayDeque<>();

    /**
     * Watches the documents of these tables.
     *
     * @param marked those that the open transaction will store in any case
     */
    ChangeWatch(List<Table<?>> tables, Set<Document> marked) {
        this.tables = tables;
        this.marked = marked;
    }

    /** Takes a document that the open transaction has looked up. No sweep reaches a closed one, so those have no limit. */
    void onLookUp(Table<?> table, Document document) {
        if (watched.size() < MAX_LOOKED_UP || !document.isOpen()) {
            watched.put(document, table);
        }
    }

    /** Marks the changed documents among those that this transaction compares. */
    void beforeCommit(boolean isWriting) {
        if (isWriting || !marked.isEmpty()) {
            sweep();
        }
        unmarkedChanges().forEach(document -> watched.get(document).markLate(document));
    }

    /** Returns whether a failed transaction has left memory different from the store. */
    boolean needsReload() {
        sweep();
        return !marked.isEmpty() || !unmarkedChanges().isEmpty();
    }

    void afterTransaction() {
        watched.clear();
    }

    private List<Document> unmarkedChanges() {
        return watched.keySet().stream()
                .filter(document ->
                        !marked.contains(document) && watched.get(document).isUnsaved(document))
                .toList();
    }

    private void sweep() {
        if (unswept.isEmpty()) {
            tables.forEach(table -> unswept.addAll(table.open()));
        }
        int count = unswept.size() <= MAX_SWEPT_WHOLE ? unswept.size() : SWEPT_IN_TURN;
        for (int left = count; left > 0; left--) {
            Document document = unswept.removeFirst();
            if (!document.matchesSnapshot()) {
                tables.stream().filter(table -> table.holds(document)).forEach(table -> watched.put(document, table));
            }
        }
    }
}
