package org.calx.records;

import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import org.calx.service.store.Transaction;
import org.calx.support.internal.cold.ColdFile;

/** What the store keeps of one {@link SegmentFile}, so that a query opens only the files that can have its rows. */
final class SegmentIndex {
    private final LongSummaryStatistics orderIds = new LongSummaryStatistics();
    private final LongSummaryStatistics tradeIds = new LongSummaryStatistics();
    private final LongSummaryStatistics feeTimesMs = new LongSummaryStatistics();
    private final Map<String, LongSummaryStatistics> tradeNumbers = new TreeMap<>();

    /** For each account, a bit for each table in which it has rows. */
    private final Map<Long, Integer> accounts = new HashMap<>();

    private int tables;
    private long tradeCount;

    static int bit(PackedTable table) {
        return 1 << table.ordinal();
    }

    /** Takes all rows of a table. */
    void add(PackedTable packed, List<Object[]> rows) {
        Table table = packed.table;
        tables |= rows.isEmpty() ? 0 : bit(packed);
        addAll(orderIds, rows, table.index("order_id"));
        addAll(tradeIds, rows, table.index("trade_id"));
        int owner = packed.ownerCell();
        if (packed == PackedTable.TRADES) {
            int number = table.index("trade_seq");
            rows.forEach(row -> tradeNumbers
                    .computeIfAbsent((String) row[owner], _ -> new LongSummaryStatistics())
                    .accept((Long) row[number]));
            tradeCount = rows.size();
        } else if (packed.owner != null) {
            for (Object[] row : rows) {
                if (row[owner] instanceof Long account) {
                    accounts.merge(account, bit(packed), (known, added) -> known | added);
                }
            }
        }
        if (packed == PackedTable.TRANSACTIONS) {
            int timestamp = table.index("timestamp_ms");
            rows.forEach(row -> feeTimesMs.accept(PackedTable.feeMs(row, timestamp)));
        }
    }

    private static void addAll(LongSummaryStatistics range, List<Object[]> rows, int cell) {
        for (int row = 0; cell >= 0 && row < rows.size(); row++) {
            if (rows.get(row)[cell] instanceof Long value) {
                range.accept(value);
            }
        }
    }

    /** Enters the file that has the rows of these events. */
    void store(Transaction sql, long firstSequence, long lastSequence, ColdFile file) {
        sql.update(
                "INSERT INTO segments VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                lastSequence,
                firstSequence,
                tables,
                tradeCount,
                orderIds.getMin(),
                orderIds.getMax(),
                tradeIds.getMin(),
                tradeIds.getMax(),
                feeTimesMs.getMin(),
                feeTimesMs.getMax(),
                file.toString());
        sql.batch(
                "INSERT INTO segment_accounts VALUES (?, ?, ?)",
                new TreeMap<>(accounts)
                        .entrySet().stream()
                                .map(own -> new Object[] {own.getKey(), lastSequence, own.getValue()})
                                .toList());
        tradeNumbers.forEach((name, numbers) -> sql.update(
                "INSERT INTO segment_instruments VALUES (?, ?, ?, ?, ?)",
                name,
                lastSequence,
                bit(PackedTable.TRADES),
                numbers.getMin(),
                numbers.getMax()));
    }
}
