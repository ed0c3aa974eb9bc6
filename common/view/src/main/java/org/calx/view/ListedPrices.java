package org.calx.view;

import org.calx.margin.internal.NetPosition;
import org.calx.model.CurvePrice;
import org.calx.model.InstrumentKind;
import org.calx.model.InstrumentSpec;

/** The view's listings, as a {@link NetPosition} reads them. */
record ListedPrices(Listings listings) implements NetPosition.Prices {
    @Override
    public InstrumentSpec spec(int instrumentId) {
        return listings.instrument(instrumentId).spec;
    }

    @Override
    public long valuationMicros(int instrumentId) {
        return listings.instrument(instrumentId).valuationMicros();
    }

    @Override
    public CurvePrice mark(int futureId) {
        return listings.instrument(futureId).curveMark();
    }

    @Override
    public long impliedMicros(int futureId) {
        return listings.instrument(futureId).impliedMicros();
    }

    @Override
    public int fixedDays(int futureId) {
        InstrumentView future = listings.instrument(futureId);
        return future.spec.kind() == InstrumentKind.MONTH_FUTURE && future.deliveryTerms() == null
                ? future.product.fixings.finals(future.spec.firstFixingDay(), future.spec.lastFixingDay())
                : 0;
    }

    @Override
    public boolean endsEarly(int instrumentId) {
        InstrumentView instrument = listings.instrument(instrumentId);
        return instrument.exerciseStyle() != null || instrument.deliveryTerms() != null;
    }
}
