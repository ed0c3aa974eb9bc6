package org.calx.acceptance.simulator.model;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.calx.model.ProductParameters;
import org.calx.model.SettlementTier;

/** Where an instrument's daily settlement price comes from. */
final class ModelSettlementPrice {
    private ModelSettlementPrice() {}

    static SettlementTier tier(ModelInstrument instrument, long nowNs) {
        ProductParameters parameters = instrument.product.parameters;
        if (instrument.closingLots >= parameters.settlementMinLots()) {
            return SettlementTier.VOLUME_WEIGHTED;
        }
        boolean narrow = !instrument.bids.isEmpty()
                && !instrument.asks.isEmpty()
                && !ModelAuctions.isCrossed(instrument)
                && instrument.asks.getFirst().priceTicks - instrument.bids.getFirst().priceTicks
                        <= parameters.settlementSpreadTicks();
        if (narrow) {
            return SettlementTier.BOOK_MID;
        }
        return instrument.hasFreshMark(nowNs) ? SettlementTier.MARK : SettlementTier.PREVIOUS;
    }

    static long priceMicros(ModelInstrument instrument, SettlementTier tier) {
        long tick = instrument.product.spec.tickMicros();
        return switch (tier) {
            case VOLUME_WEIGHTED -> divide(instrument.closingTicksLots * tick, instrument.closingLots);
            case BOOK_MID ->
                divide((instrument.bids.getFirst().priceTicks + instrument.asks.getFirst().priceTicks) * tick, 2);
            case MARK -> instrument.markMicros;
            default -> instrument.settlementMicros;
        };
    }

    /** Rounded half away from zero. */
    static long divide(long dividend, long divisor) {
        return BigDecimal.valueOf(dividend)
                .divide(BigDecimal.valueOf(divisor), 0, RoundingMode.HALF_UP)
                .longValueExact();
    }
}
