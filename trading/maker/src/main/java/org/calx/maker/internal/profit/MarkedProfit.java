package org.calx.maker.internal.profit;

/** The profit in one instrument from fills and marks alone, so that no transfer of cash or of positions changes it. */
public final class MarkedProfit {
    private long markMicros;
    private long profitMicros;

    /** Values the held units, negative if short, at a new mark per unit. A mark of 0 is unknown and changes nothing. */
    public void mark(long heldUnits, long newMarkMicros) {
        if (newMarkMicros != 0) {
            profitMicros += markMicros == 0 ? 0 : heldUnits * (newMarkMicros - markMicros);
            markMicros = newMarkMicros;
        }
    }

    /** Adds a fill's gain against the mark. The units are negative for a sale. */
    public void fill(long units, long priceMicros) {
        profitMicros += markMicros == 0 ? 0 : units * (markMicros - priceMicros);
    }

    /** Returns the profit so far, before fees. */
    public long micros() {
        return profitMicros;
    }
}
