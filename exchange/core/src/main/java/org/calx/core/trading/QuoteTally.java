package org.calx.core.trading;

import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.QuoteGroupLimits;
import org.calx.model.QuoteUsage;

/** What a quote group has traded in its window, which begins with the first fill and is not moved by later ones. */
final class QuoteTally {
    /** Not in {@link #writeTo}: early protocol versions have none. */
    long vegaMicros;

    private long endNs;
    private long lots;
    private long deltaBps;
    private int fills;

    /** Adds a fill. @return whether a limit is reached */
    boolean add(
            QuoteGroupLimits limits,
            long vegaLimitMicros,
            long nowNs,
            long filledLots,
            long filledDeltaBps,
            long filledVegaMicros) {
        if (nowNs >= endNs) {
            clear();
            endNs = nowNs + limits.windowNs();
        }
        lots += filledLots;
        deltaBps += filledDeltaBps;
        vegaMicros += filledVegaMicros;
        fills++;
        return limits.areReachedBy(lots, deltaBps, fills, vegaMicros, vegaLimitMicros);
    }

    /** The sums that a fill at this log time would be added to. */
    QuoteUsage usage(QuoteGroupLimits limits, long vegaLimitMicros, long nowNs) {
        return nowNs >= endNs
                ? QuoteUsage.none(limits, vegaLimitMicros)
                : new QuoteUsage(limits, vegaLimitMicros, lots, deltaBps, vegaMicros, fills);
    }

    /** Forgets the window: the next fill begins another one. */
    void clear() {
        endNs = 0;
        lots = 0;
        deltaBps = 0;
        vegaMicros = 0;
        fills = 0;
    }

    void copy(QuoteTally other) {
        endNs = other.endNs;
        lots = other.lots;
        deltaBps = other.deltaBps;
        vegaMicros = other.vegaMicros;
        fills = other.fills;
    }

    void writeTo(SnapshotWriter writer) {
        writer.writeLong(endNs);
        writer.writeLong(lots);
        writer.writeLong(deltaBps);
        writer.writeInt(fills);
    }

    void readFrom(SnapshotReader reader) {
        endNs = reader.readLong();
        lots = reader.readLong();
        deltaBps = reader.readLong();
        fills = reader.readInt();
    }
}
