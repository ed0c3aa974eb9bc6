package org.calx.core.margin;

import org.calx.core.contract.FutureOption;
import org.calx.core.contract.PhysicalForward;
import org.calx.core.reference.Instruments;
import org.calx.margin.internal.NetPosition;
import org.calx.model.CurvePrice;
import org.calx.model.InstrumentSpec;

/** The core's listings, as a {@link NetPosition} reads them. */
record ListedPrices(Instruments instruments) implements NetPosition.Prices {
    @Override
    public InstrumentSpec spec(int instrumentId) {
        return instruments.spec(instrumentId);
    }

    @Override
    public long valuationMicros(int instrumentId) {
        return instruments.row(instrumentId).valuationMicros();
    }

    @Override
    public CurvePrice mark(int futureId) {
        return instruments.row(futureId).curve().mark();
    }

    @Override
    public long impliedMicros(int futureId) {
        return instruments.row(futureId).curve().impliedMicros(valuationMicros(futureId));
    }

    @Override
    public int fixedDays(int futureId) {
        return instruments.finalFixings(futureId);
    }

    @Override
    public boolean endsEarly(int instrumentId) {
        return instruments.kind(instrumentId) == FutureOption.INTO_FUTURE
                || instruments.kind(instrumentId) == PhysicalForward.KIND;
    }
}
