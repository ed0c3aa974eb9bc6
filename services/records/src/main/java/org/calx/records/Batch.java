package org.calx.records;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.calx.service.store.Transaction;

/** Rows that wait to be written, by statement. The rows of one statement keep their order. */
final class Batch {
    private SequencedMap<String, List<Object[]>> rows = new LinkedHashMap<>();
    private int size;

    int size() {
        return size;
    }

    void add(String sql, Object... cells) {
        rows.computeIfAbsent(sql, _ -> new ArrayList<>()).add(cells);
        size++;
    }

    void flushInBackground(Transaction transaction) {
        transaction.batchInBackground(rows);
        rows = new LinkedHashMap<>();
        size = 0;
    }

    void flush(Transaction transaction) {
        rows.forEach(transaction::batch);
        rows.clear();
        size = 0;
    }
}
