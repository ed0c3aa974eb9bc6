package org.calx.core.contract;

import org.calx.model.InstrumentSpec;

/** A future on the three months of a quarter, which turns into futures on them. */
final class QuarterFuture extends StripFuture {
    static final QuarterFuture KIND = new QuarterFuture();

    private QuarterFuture() {
        super(MonthFuture.KIND);
    }

    @Override
    public int[] turnsInto(InstrumentSpec instrument) {
        return instrument.quarter().monthIds();
    }
}
