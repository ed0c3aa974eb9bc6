package org.calx.core.trading;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;

/**
 * The prices that orders wait for, as far as these have not been looked at yet: by key of {@link TriggerBooks}, in the order in which
 * they moved, how far they went and where they are.
 */
final class ReachedPrices {
    private static final int END = 0;

    private final int[] keys;
    private final long[] lowestTicks;
    private final long[] highestTicks;
    private final long[] lowTicks;
    private final long[] highTicks;
    private int count;

    ReachedPrices(int mostKeys) {
        keys = new int[mostKeys];
        lowestTicks = new long[mostKeys];
        highestTicks = new long[mostKeys];
        lowTicks = new long[mostKeys];
        highTicks = new long[mostKeys];
    }

    /**
     * A price has moved.
     *
     * @param low the price rounded up to ticks: what it is low enough for
     * @param high the price rounded down
     */
    void add(int key, long low, long high) {
        int at = 0;
        while (at < count && keys[at] != key) {
            at++;
        }
        if (at == count) {
            keys[count++] = key;
            forget(key);
        }
        lowestTicks[key] = Math.min(lowestTicks[key], low);
        highestTicks[key] = Math.max(highestTicks[key], high);
        lowTicks[key] = low;
        highTicks[key] = high;
    }

    /** How far the price went has been looked at; where it is has not. */
    void forget(int key) {
        lowestTicks[key] = Long.MAX_VALUE;
        highestTicks[key] = Long.MIN_VALUE;
    }

    boolean areAny() {
        return count != 0;
    }

    /** The key that comes next. */
    int first() {
        return keys[0];
    }

    /** It is done. */
    void removeFirst() {
        System.arraycopy(keys, 1, keys, 0, --count);
    }

    long lowestTicks(int key) {
        return lowestTicks[key];
    }

    long highestTicks(int key) {
        return highestTicks[key];
    }

    long lowTicks(int key) {
        return lowTicks[key];
    }

    long highTicks(int key) {
        return highTicks[key];
    }

    boolean anyMatch(IntPredicate key) {
        return Arrays.stream(keys, 0, count).anyMatch(key);
    }

    /** Gives each price another key. No key may fall, and keys keep their order. */
    void renumber(IntUnaryOperator newKey) {
        int[] ascending = Arrays.stream(keys, 0, count).sorted().toArray();
        for (long[] column : new long[][] {lowestTicks, highestTicks, lowTicks, highTicks}) {
            for (int i = count - 1; i >= 0; i--) {
                column[newKey.applyAsInt(ascending[i])] = column[ascending[i]];
            }
        }
        for (int i = 0; i < count; i++) {
            keys[i] = newKey.applyAsInt(keys[i]);
        }
    }

    /** @param hasPresent whether the version of the protocol has orders that need to know where a price is */
    void writeTo(SnapshotWriter writer, boolean hasPresent) {
        writer.section("triggers");
        for (int i = 0; i < count; i++) {
            writer.writeInt(keys[i]);
            writer.writeLong(lowestTicks[keys[i]]);
            writer.writeLong(highestTicks[keys[i]]);
            if (hasPresent) {
                writer.writeLong(lowTicks[keys[i]]);
                writer.writeLong(highTicks[keys[i]]);
            }
        }
        writer.writeInt(END);
    }

    void readFrom(SnapshotReader reader, boolean hasPresent) {
        reader.section("triggers");
        for (int key = reader.readInt(); key != END; key = reader.readInt()) {
            keys[count++] = key;
            lowestTicks[key] = reader.readLong();
            highestTicks[key] = reader.readLong();
            lowTicks[key] = hasPresent ? reader.readLong() : lowestTicks[key];
            highTicks[key] = hasPresent ? reader.readLong() : highestTicks[key];
        }
    }
}
