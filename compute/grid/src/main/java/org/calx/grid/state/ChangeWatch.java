package org.calx.grid.state;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the documents that were changed without being marked, so that they are stored all the same.
 *
 * <p>Comparing every document at every commit would take too long. So a transaction compares those that it has looked up, one that writes
 * compares a few more in turn, and the audit and the shutdown compare all.
 */
final class ChangeWatch {
    private static final int MAX_LOOKED_UP = 16;
    private static final int OTHERS_PER_COMMIT = 4;

    private final List<Table<?>> tables;
    private final Set<Document> marked;
    private final Map<Document, Table<?>> watched = new LinkedHashMap<>();
    private final Deque<Map.Entry<Table<?>, Long>> inTurn = new ArrayDeque<>();

    /**
     * Watches the documents of these tables.
     *
     * @param marked those that the open transaction will store in any case
     */
    ChangeWatch(List<Table<?>> tables, Set<Document> marked) {
        this.tables = tables;
        this.marked = marked;
    }

    /** Takes a document that the open transaction has looked up, and returns whether it will be compared. */
    boolean onLookUp(Table<?> table, Document document) {
        if (watched.size() < MAX_LOOKED_UP) {
            watched.put(document, table);
        }
        return watched.containsKey(document);
    }

    /** Marks the changed documents among those that this transaction compares. */
    void beforeCommit() {
        if (!marked.isEmpty()) {
            watchNext();
        }
        unmarkedChanges().forEach(document -> watched.get(document).markLate(document));
    }

    /** Returns the compared documents that differ from their stored form and are not marked. */
    List<Document> unmarkedChanges() {
        return watched.keySet().stream()
                .filter(document ->
                        !marked.contains(document) && watched.get(document).isUnsaved(document))
                .toList();
    }

    void afterTransaction() {
        watched.clear();
    }

    private void watchNext() {
        if (inTurn.isEmpty()) {
            tables.forEach(table -> table.open().forEach(document -> inTurn.add(Map.entry(table, document.id))));
        }
        for (int left = Math.min(OTHERS_PER_COMMIT, inTurn.size()); left > 0; left--) {
            Map.Entry<Table<?>, Long> next = inTurn.removeFirst();
            Document document = next.getKey().get(next.getValue());
            if (document != null) {
                watched.put(document, next.getKey());
            }
        }
    }
}
