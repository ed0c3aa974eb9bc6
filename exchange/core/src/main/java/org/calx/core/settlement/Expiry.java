package org.calx.core.settlement;

import org.calx.core.clearing.Clearing;
import org.calx.core.contract.ContractKind;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.reference.Fixings;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Markets;
import org.calx.core.reference.Products;
import org.calx.model.InstrumentSpec;
import org.calx.model.RejectReason;

/** Settles an instrument finally, at the price that its {@link ContractKind} says. */
public final class Expiry {
    private final SettlementSteps steps;
    private final Instruments instruments;
    private final Fixings fixings;
    private final Clearing clearing;
    private final ExchangeEvents events;

    /** Settles by these tables. */
    public Expiry(
            Markets markets,
            Products products,
            Instruments instruments,
            Fixings fixings,
            Clearing clearing,
            ExchangeEvents events) {
        steps = new SettlementSteps(markets, products, instruments);
        this.instruments = instruments;
        this.fixings = fixings;
        this.clearing = clearing;
        this.events = events;
    }

    /**
     * Why the instrument cannot expire on this date, or {@link RejectReason#NONE}: the date must not be before the last
     * trading day, there must be a final settlement price, and what it turns into must have margin.
     */
    public RejectReason check(int instrumentId, int businessDay) {
        RejectReason refusal = steps.check(instrumentId, businessDay);
        if (refusal != RejectReason.NONE) {
            return refusal;
        }
        InstrumentSpec spec = instruments.spec(instrumentId);
        if (businessDay < spec.lastTradingDay()) {
            return RejectReason.WRONG_BUSINESS_DATE;
        }
        for (int successor : instruments.kind(instrumentId).turnsInto(spec)) {
            if (!instruments.riskArrays().exists(successor)) {
                return RejectReason.NO_RISK_ARRAY;
            }
        }
        return instruments.kind(instrumentId).checkExpiry(spec, instruments, fixings);
    }

    /**
     * Expires a checked instrument whose working orders the engine has cancelled and released. Emits
     * {@code instrumentExpired}, {@code posted} and {@code positionChanged}.
     */
    public void expire(int instrumentId, int businessDay) {
        InstrumentSpec spec = instruments.spec(instrumentId);
        ContractKind kind = instruments.kind(instrumentId);
        long priceMicros = kind.fixFinalPriceMicros(spec, instruments, fixings, events);
        int count = kind.finalFixings(spec, instruments, fixings);
        instruments.expire(instrumentId);
        instruments.prices().setFinalSettlement(instrumentId, businessDay, priceMicros, count);
        events.instrumentExpired(instrumentId, businessDay, priceMicros, count);
        clearing.variation().settleFinally(instrumentId, priceMicros);
    }
}
