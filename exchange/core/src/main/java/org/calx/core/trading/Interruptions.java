package org.calx.core.trading;

import java.util.function.IntConsumer;

/**
 * Where the interruptions of a single instrument are reported: an operator's halt of it or of its product, a halt at a daily limit, a
 * volatility auction. From protocol version 11 on they all have the effects that the same state of the whole market has.
 */
public final class Interruptions {
    private final TradingTables tables;
    private final IntConsumer afterEnd;
    private IntConsumer beforeChange = _ -> {};

    /** @param afterEnd is called with the instrument's id when one has ended; another one may still last */
    Interruptions(TradingTables tables, IntConsumer afterEnd) {
        this.afterEnd = afterEnd;
        this.tables = tables;
    }

    /** Sets who is called with the instrument's id just before an interruption begins or ends. */
    public void setBeforeChange(IntConsumer listener) {
        beforeChange = listener;
    }

    void willChange(int instrumentId) {
        if (tables.isOpenVenue()) {
            beforeChange.accept(instrumentId);
        }
    }

    void hasEnded(int instrumentId) {
        if (tables.isOpenVenue()) {
            afterEnd.accept(instrumentId);
        }
    }
}
