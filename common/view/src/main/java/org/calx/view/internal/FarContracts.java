package org.calx.view.internal;

import org.calx.model.InstrumentKind;
import org.calx.model.Side;
import org.calx.view.InstrumentView;

/** The contracts whose marks the publisher does not repeat until a customer uses them. */
public final class FarContracts {
    /** The sixth month starts at most this far ahead. */
    private static final int NEAR_DAYS = 155;

    private FarContracts() {}

    /** Whether it is a quarter, a year or a month beyond the sixth, and has a curve mark but no position and no order. */
    public static boolean isIdle(InstrumentView instrument) {
        return isUnheld(instrument)
                && instrument.book.best(Side.BUY) == null
                && instrument.book.best(Side.SELL) == null;
    }

    /** Whether its mark is fresh at this log time, or is not repeated by a publisher that still marks its product. */
    public static boolean hasCurrentMark(InstrumentView instrument, long logNowNs) {
        long staleNs = instrument.product.parameters().markStaleNs();
        return instrument.hasFreshMark(logNowNs, staleNs)
                || isUnheld(instrument) && instrument.product.hasFreshCurve(logNowNs, staleNs);
    }

    private static boolean isUnheld(InstrumentView instrument) {
        InstrumentKind kind = instrument.spec.kind();
        boolean isFar = kind == InstrumentKind.QUARTER_FUTURE
                || kind == InstrumentKind.YEAR_FUTURE
                || instrument.spec.firstFixingDay() - instrument.product.market.businessDay() > NEAR_DAYS;
        return isFar && instrument.curveMark() != null && instrument.openInterestLots() == 0;
    }
}
