package org.calx.operations.day;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.calx.model.InstrumentSpec;
import org.calx.model.ProtocolVersion;
import org.calx.operations.OperatorError;
import org.calx.operations.calendar.PerpetualListing;
import org.calx.operations.calendar.ProductMonths;
import org.calx.view.InstrumentView;
import org.calx.view.MarketView;
import org.calx.view.ProductView;
import org.calx.view.VenueMirror;

/** Perpetuals: each is listed once, and funded for every business date that has a fixing. */
public final class PerpetualSteps {
    private final VenueMirror venue;

    public PerpetualSteps(VenueMirror venue) {
        this.venue = venue;
    }

    /** The perpetual that a market still lacks, one at a time. @param instrumentId the new instrument's id */
    List<DayStep> list(MarketView market, Map<String, ProductMonths> products, int instrumentId, Instant due) {
        if (venue.venue().protocolVersion() < ProtocolVersion.SPREADS_AND_PROTECTIONS.number()) {
            return List.of();
        }
        return venue.listings().products().stream()
                .filter(product -> product.market == market
                        && products.containsKey(product.spec.code())
                        && products.get(product.spec.code()).perpetual().isPresent()
                        && venue.listings().instruments().stream().noneMatch(other -> other.product == product))
                .limit(1)
                .map(product -> list(
                        product, products.get(product.spec.code()).perpetual().get(), instrumentId, due))
                .toList();
    }

    private static DayStep list(ProductView product, PerpetualListing listing, int instrumentId, Instant due) {
        long fixedMicros =
                product.fixings.last().map(last -> last.fixing().priceMicros()).orElse(listing.referenceMicros());
        if (fixedMicros == 0) {
            throw new OperatorError(
                    OperatorError.Kind.INCOMPLETE,
                    product.spec.code() + " has had no fixing yet: it needs a reference price");
        }
        InstrumentSpec perpetual = InstrumentSpec.perpetual(
                instrumentId, product.spec, listing.unitsPerLot(), fixedMicros, listing.terms());
        return DayStep.listing(product.market, perpetual, due);
    }

    /** Perpetuals that are settled and whose index is fixed for the market's date, but whose holders have not been paid yet. */
    public List<DayStep> fund(MarketView market, Instant due) {
        int day = market.businessDay();
        return venue.listings().live().stream()
                .filter(instrument -> instrument.product.market == market
                        && instrument.spec.perpetual() != null
                        && isDue(instrument, day))
                .map(instrument -> new DayStep(
                        DayStep.Kind.FUND,
                        market.spec,
                        day,
                        instrument.spec.symbol(),
                        due,
                        client -> client.payFunding(instrument.spec.instrumentId(), day)))
                .toList();
    }

    private static boolean isDue(InstrumentView instrument, int day) {
        return instrument.settledDay() == day
                && instrument.product.fixings.on(day).isPresent()
                && instrument
                        .fundings
                        .last()
                        .filter(last -> last.businessDay() >= day)
                        .isEmpty();
    }
}
