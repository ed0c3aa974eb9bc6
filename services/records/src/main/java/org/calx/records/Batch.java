package org.calx.records;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.calx.service.store.Transaction;

/** Rows that wait to be written, by statement. The rows of one statement keep their order. */
final class Batch {
    private final Map<String, List<Object[]>> rows = new LinkedHashMap<>();

    void add(String sql, Object... cells) {
        rows.computeIfAbsent(sql, _ -> new ArrayList<>()).add(cells);
    }

    void flush(Transaction transaction) {
        rows.forEach(transaction::batch);
        rows.clear();
    }
}
