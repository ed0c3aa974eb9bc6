package org.calx.view;

import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.ClearingOrder.PublishIndexState;
import org.calx.model.ClearingOrder.SetPriceWidths;
import org.calx.model.ClearingOrder.SetStressMargin;
import org.calx.model.Fixing;

/** Applies the events of what is listed, what it is worth, and by which parameters it trades and is margined. */
final class ListingEvents {
    private final Listings listings;
    private final Changes changes;
    private final BooleanSupplier isWhole;

    /** The instrument that the last event has listed, 0 for none: a mark that follows at once is a row of a state image. */
    private int justListed;

    /** @param isWhole whether events tell what happens, and not what a first state image says */
    ListingEvents(Listings listings, Changes changes, BooleanSupplier isWhole) {
        this.listings = listings;
        this.changes = changes;
        this.isWhole = isWhole;
    }

    boolean apply(ExchangeEvent event, long sequence, long timestampNs) {
        int listed = justListed;
        justListed = 0;
        switch (event) {
            case ExchangeEvent.InstrumentListed e -> list(e, timestampNs);
            case ExchangeEvent.MarkSet e -> mark(e, e.instrumentId() == listed, timestampNs);
            case ExchangeEvent.DailyLimitsSet e -> touch(e.instrumentId()).setLimits(e);
            case ExchangeEvent.VolatilityCallSet e -> touch(e.instrumentId()).setVolatilityCall(e);
            case ExchangeEvent.MarkExplained e -> explain(e);
            case ExchangeEvent.MarkOutdated e ->
                touch(e.instrumentId()).evidence.impliedMicros = OptionalLong.of(e.impliedMicros());
            case ExchangeEvent.SettlementExplained e ->
                touch(e.instrumentId()).evidence.addSettlement(e.businessDay(), e.price());
            case ExchangeEvent.MarkDated e -> date(e);
            case ExchangeEvent.ValuationSet e -> {
                touch(e.instrumentId()).setValuation(e.priceMicros());
                changes.valued.add(listings.instrument(e.instrumentId()));
            }
            case ExchangeEvent.RiskArraySet e -> {
                InstrumentView instrument = listings.instrument(e.instrumentId());
                instrument.setRiskArray(e.version(), e.lossMicrosPerLot());
                changes.arrays.add(instrument);
            }
            case ExchangeEvent.SettlementPriceSet e -> touch(e.instrumentId()).settle(e.businessDay(), e.priceMicros());
            case ExchangeEvent.FundingPaid e -> touch(e.instrumentId()).fundings.add(e);
            case ExchangeEvent.InstrumentExpired e ->
                listings.expire(touch(e.instrumentId()), e.businessDay(), e.priceMicros(), e.fixings());
            case ExchangeEvent.InstrumentRemoved e -> listings.remove(e.instrumentId());
            case ExchangeEvent.FixingPublished e -> fix(e.fixing(), timestampNs);
            case ExchangeEvent.MarketDefined e -> {
                listings.define(e.market());
                changes.venue = true;
            }
            case ExchangeEvent.MarketPhaseChanged e -> changePhase(e, timestampNs);
            case ExchangeEvent.HolidaysSet e ->
                listings.market(e.marketId()).holidays.set(e.firstDay(), e.dayBits());
            case ExchangeEvent.DayStepFinished e ->
                listings.market(e.marketId()).setDayEnd(e);
            case ExchangeEvent.HaltSet e -> halt(e);
            case ExchangeEvent.ExerciseStyleSet e -> touch(e.instrumentId()).exerciseStyle = e.style();
            case ExchangeEvent.PayoffCodeStaged e -> listings.payoffCodes().add(e);
            case ExchangeEvent.DeliveryTermsSet e -> touch(e.instrumentId()).deliveryTerms = e;
            case ExchangeEvent.FinalSettlementApproved e -> touch(e.instrumentId()).finalSettlementApproved = true;
            default -> {
                return applyParameters(event);
            }
        }
        return true;
    }

    private boolean applyParameters(ExchangeEvent event) {
        switch (event) {
            case ExchangeEvent.ProductDefined e -> listings.define(e.product());
            case ExchangeEvent.ProductParametersSet e -> {
                change(e.parameters().productId()).setParameters(e.parameters());
                touchAll(e.parameters().productId());
            }
            case ExchangeEvent.MarketGuardsSet e -> {
                change(e.guards().productId()).setGuards(e.guards());
                touchAll(e.guards().productId());
            }
            case ExchangeEvent.StressMarginSet e ->
                change(e.productId()).stressMargin =
                        new SetStressMargin(e.productId(), e.upBps(), e.downBps(), e.allowanceMicros());
            case ExchangeEvent.IndexStatePublished e -> {
                listings.product(e.productId()).indexState = new PublishIndexState(
                        e.productId(), e.day(), e.indicativeMicros(), e.limitLots(), e.tradeWeightBps());
                touchAll(e.productId());
            }
            case ExchangeEvent.PriceWidthsSet e -> {
                change(e.productId()).priceWidths = new SetPriceWidths(e.productId(), e.bandBps(), e.liquidationBps());
                touchAll(e.productId());
            }
            case ExchangeEvent.PaymentTermSet e -> change(e.productId()).setPaymentDays(e.paymentDays());
            case ExchangeEvent.FeeTierSet e -> change(e.fees().productId()).setFeeTier(e.fees());
            case ExchangeEvent.BlockRulesSet e -> change(e.rules().productId()).setBlockRules(e.rules());
            case ExchangeEvent.MatchingRulesSet e ->
                change(e.rules().productId()).setMatchingRules(e.rules());
            case ExchangeEvent.RiskRulesSet e -> change(e.rules().productId()).setRiskRules(e.rules());
            case ExchangeEvent.MarginChargesSet e ->
                change(e.charges().productId()).setMarginCharges(e.charges());
            case ExchangeEvent.MarginPolicySet e -> {
                listings.setPolicy(e.policy());
                change(e.policy().productId());
            }
            case ExchangeEvent.CommoditySpreadsSet e -> listings.setSpreads(e.spreads());
            default -> {
                return false;
            }
        }
        return true;
    }

    private void list(ExchangeEvent.InstrumentListed event, long timestampNs) {
        listings.list(event.instrument(), timestampNs);
        justListed = event.instrument().instrumentId();
        touch(justListed);
    }

    /** A mark that is only told again is as old as it was. */
    private void mark(ExchangeEvent.MarkSet event, boolean byImage, long timestampNs) {
        InstrumentView instrument = touch(event.instrumentId());
        if (!byImage || !instrument.hasMark()) {
            instrument.setMark(event.markMicros(), timestampNs, !byImage);
        }
        changes.valued.add(instrument);
    }

    private void explain(ExchangeEvent.MarkExplained event) {
        InstrumentView instrument = touch(event.instrumentId());
        instrument.evidence.setMark(event.mark());
        instrument.product.noteMark(instrument);
    }

    private void date(ExchangeEvent.MarkDated event) {
        InstrumentView instrument = touch(event.instrumentId());
        instrument.dateMark(event.setNs());
        instrument.product.noteMark(instrument);
    }

    private void changePhase(ExchangeEvent.MarketPhaseChanged event, long timestampNs) {
        MarketView market = listings.market(event.marketId());
        market.change(event.businessDay(), event.phase(), isWhole.getAsBoolean() ? timestampNs : 0);
        changes.venue = true;
        for (InstrumentView instrument : listings.instruments()) {
            if (instrument.product.market == market && !instrument.isExpired()) {
                changes.instruments.add(instrument);
            }
        }
    }

    private void halt(ExchangeEvent.HaltSet event) {
        int id = (int) event.subjectNumber();
        ExchangeEvent.HaltSet halt = event.halted() ? event : null;
        switch (event.subject()) {
            case MARKET -> listings.market(id).setHalt(halt);
            case PRODUCT -> {
                change(id).setHalt(halt);
                touchAll(id);
            }
            case INSTRUMENT -> touch(id).setHalt(halt);
            default -> throw new IllegalArgumentException("not about trading: " + event);
        }
        changes.venue = true;
    }

    private void fix(Fixing fixing, long timestampNs) {
        if (listings.product(fixing.productId()).fixings.add(fixing, timestampNs)) {
            changes.fixings.add(fixing);
        }
    }

    private ProductView change(int productId) {
        ProductView product = listings.product(productId);
        changes.products.add(product);
        return product;
    }

    /** What follows from a product's parameters has changed of all its instruments. */
    private void touchAll(int productId) {
        for (InstrumentView instrument : listings.instruments()) {
            if (instrument.product.spec.productId() == productId && !instrument.isExpired()) {
                changes.instruments.add(instrument);
            }
        }
    }

    private InstrumentView touch(int instrumentId) {
        InstrumentView instrument = listings.instrument(instrumentId);
        changes.instruments.add(instrument);
        return instrument;
    }
}
