package org.calx.core.delivery;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;

/** Amounts that each fall due at an hour or on a day. */
final class DueAmounts {
    private final NavigableMap<Integer, Long> amounts = new TreeMap<>();

    void add(int due, long amount) {
        if (amount != 0) {
            amounts.merge(due, amount, Math::addExact);
        }
    }

    long sum() {
        return amounts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Takes away what is due by then. @return how much */
    long takeDue(int now) {
        long before = sum();
        amounts.headMap(now, true).clear();
        return before - sum();
    }

    /** Takes away so much of what is due first, no more than there is. */
    void takeOldest(long amount) {
        long left = amount;
        while (left > 0) {
            Map.Entry<Integer, Long> oldest = amounts.pollFirstEntry();
            add(oldest.getKey(), Math.max(0, oldest.getValue() - left));
            left -= oldest.getValue();
        }
    }

    void writeTo(SnapshotWriter writer) {
        writer.writeInt(amounts.size());
        amounts.forEach((due, amount) -> {
            writer.writeInt(due);
            writer.writeLong(amount);
        });
    }

    void readFrom(SnapshotReader reader) {
        for (int left = reader.readInt(); left > 0; left--) {
            add(reader.readInt(), reader.readLong());
        }
    }
}
