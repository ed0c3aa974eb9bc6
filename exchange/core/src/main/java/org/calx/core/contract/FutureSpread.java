package org.calx.core.contract;

import org.calx.model.InstrumentSpec;
import org.calx.model.ProductClass;
import org.calx.model.RejectReason;
import org.calx.model.SpreadTerms;

/**
 * Two month futures that trade together at the difference of their prices: two months of one product, the nearer first, or the same month
 * of two products. Unless it is a lot of one for a lot of the other these need not be alike. Nobody holds it, so it is neither marked nor settled; it ends with the first of its legs that does.
 */
final class FutureSpread implements ContractKind {
    static final FutureSpread KIND = new FutureSpread();

    private FutureSpread() {}

    @Override
    public RejectReason checkListing(InstrumentSpec wanted, ListedContracts listed) {
        SpreadTerms terms = wanted.spread();
        if (!listed.exists(terms.firstLegId()) || !listed.exists(terms.secondLegId())) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        InstrumentSpec first = listed.spec(terms.firstLegId());
        InstrumentSpec second = listed.spec(terms.secondLegId());
        boolean areMonths = ContractKind.of(first) == MonthFuture.KIND && ContractKind.of(second) == MonthFuture.KIND;
        if (!areMonths || !areNeighbours(terms, first, second, listed) || !isOf(wanted, first, second)) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (listed.isExpired(terms.firstLegId()) || listed.isExpired(terms.secondLegId())) {
            return RejectReason.INSTRUMENT_EXPIRED;
        }
        return listed.checkLegs(terms);
    }

    private static boolean areNeighbours(
            SpreadTerms terms, InstrumentSpec first, InstrumentSpec second, ListedContracts listed) {
        boolean areComparable = terms.isLotForLot()
                ? listed.areAlike(first.productId(), second.productId())
                : listed.arePaidAlike(first.productId(), second.productId());
        return first.productId() == second.productId()
                ? first.firstFixingDay() < second.firstFixingDay()
                : areComparable
                        && first.firstFixingDay() == second.firstFixingDay()
                        && first.lastFixingDay() == second.lastFixingDay();
    }

    private static boolean isOf(InstrumentSpec wanted, InstrumentSpec first, InstrumentSpec second) {
        SpreadTerms terms = wanted.spread();
        return wanted.productId() == first.productId()
                && wanted.firstFixingDay() == first.firstFixingDay()
                && wanted.lastFixingDay() == first.lastFixingDay()
                && wanted.lastTradingDay() == Math.min(first.lastTradingDay(), second.lastTradingDay())
                && wanted.unitsPerLot() == first.unitsPerLot()
                && (wanted.unitsPerLot() == second.unitsPerLot() || !terms.isLotForLot())
                && NumericBounds.isWithin(terms.firstLots(), 1, SpreadTerms.MOST_LOTS)
                && NumericBounds.isWithin(terms.secondLots(), 1, SpreadTerms.MOST_LOTS);
    }

    @Override
    public boolean mayTradeBelowZero(ProductClass productClass) {
        return true;
    }

    @Override
    public RejectReason checkExpiry(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        return RejectReason.NONE;
    }

    /** What its legs were worth at their last settlement; nobody is paid by it. */
    @Override
    public long finalPriceMicros(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        SpreadTerms terms = instrument.spread();
        return listed.settlementMicros(terms.firstLegId())
                - listed.legPrices(instrument.instrumentId())
                        .countedMicros(listed.settlementMicros(terms.secondLegId()));
    }

    @Override
    public int finalFixings(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        return 0;
    }
}
