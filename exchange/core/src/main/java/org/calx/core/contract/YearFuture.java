package org.calx.core.contract;

import org.calx.model.InstrumentSpec;

/** A future on the four quarters of a year, which turns into futures on them. */
final class YearFuture extends StripFuture {
    static final YearFuture KIND = new YearFuture();

    private YearFuture() {
        super(QuarterFuture.KIND);
    }

    @Override
    public boolean isBoundByFixings() {
        return false;
    }

    @Override
    public int[] turnsInto(InstrumentSpec instrument) {
        return instrument.year().quarterIds();
    }
}
