package org.calx.view.internal;

import org.calx.model.CurvePrice;
import org.calx.model.PriceStatus;
import org.calx.view.InstrumentView;

/** What the users of the curve may rely on. A price without evidence, as on a venue with its own source of marks, counts as firm. */
public final class FirmPrices {
    private FirmPrices() {}

    /** Whether the mark is neither doubtful, under review nor stale at this log time. */
    public static boolean hasFirmMark(InstrumentView instrument, long logNowNs) {
        return instrument.curveMark() == null
                || isFirm(instrument.curveMark()) && FarContracts.hasCurrentMark(instrument, logNowNs);
    }

    /** Whether the last daily settlement was neither doubtful nor under review. */
    public static boolean hasFirmSettlement(InstrumentView instrument) {
        return isFirm(instrument.settlementEvidence(instrument.settledDay()));
    }

    /** The mark, or the value at the index while it is doubtful or under review; micros per unit. */
    public static long markMicros(InstrumentView instrument) {
        return isFirm(instrument.curveMark())
                ? instrument.markMicros()
                : instrument.curveMark().referenceMicros();
    }

    private static boolean isFirm(CurvePrice price) {
        return price == null || price.status() == PriceStatus.FIRM;
    }
}
