package org.calx.core.trading;

import org.calx.core.clearing.Clearing;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.margin.OrderMargin;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Products;
import org.calx.core.risk.PreTradeRisk;
import org.calx.model.ClearingOrder.SetStressMargin;
import org.calx.model.Currency;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.model.Side;

/**
 * Tells what an order that is refused for its exposure would have needed, and what size would have been accepted. What is
 * refused for another reason needs no more than its reason.
 */
final class Refusals {
    /** Bounds the work that a refusal costs. */
    private static final int MAX_SCANNED_LOTS = 32;

    private final TradingTables tables;
    private final Products products;
    private final Instruments instruments;
    private final Clearing clearing;
    private final PreTradeRisk risk;
    private final ExchangeEvents events;

    Refusals(TradingTables tables) {
        this.tables = tables;
        products = tables.products();
        instruments = tables.instruments();
        clearing = tables.clearing();
        risk = tables.risk();
        events = tables.events();
    }

    /** Whether there is more to tell about a reason: it is one of exposure. */
    boolean concern(RejectReason reason) {
        return switch (reason) {
            case ORDER_VALUE_LIMIT,
                    POSITION_LIMIT,
                    INSUFFICIENT_MARGIN,
                    ACCOUNT_ORDER_LIMIT,
                    FLOATING_LOSS,
                    DRAWDOWN,
                    LEVERAGE_LIMIT -> true;
            default -> false;
        };
    }

    /**
     * Tells it, if the reason is one of exposure.
     *
     * @param quoteGroup number of the account's quote group that the order is in, 0 for none
     * @param lots that were to work
     * @param filledLots that the quantity of an amended order counts besides
     */
    void tell(
            RejectReason reason,
            int quoteGroup,
            int accountId,
            int instrumentId,
            Side side,
            long priceTicks,
            long lots,
            long filledLots) {
        if (instruments.spreads().isSpread(instrumentId)) {
            tellSpread(reason, accountId, instrumentId, side, priceTicks, lots, filledLots);
        } else if (reason == RejectReason.INSUFFICIENT_MARGIN) {
            tellMargin(quoteGroup, accountId, instrumentId, side, priceTicks, lots, filledLots);
        } else if (concern(reason)) {
            events.orderRefused(
                    accountId,
                    instrumentId,
                    side,
                    reason,
                    risk.required(reason, accountId, instrumentId, side, priceTicks, lots),
                    risk.available(reason, accountId, instrumentId),
                    0,
                    0,
                    0,
                    acceptable(quoteGroup, accountId, instrumentId, side, priceTicks, lots, filledLots));
        }
    }

    private void tellSpread(
            RejectReason reason, int accountId, int spreadId, Side side, long priceTicks, long lots, long filledLots) {
        if (concern(reason)) {
            long required = risk.spreads().required(reason, accountId, spreadId, side, priceTicks, lots);
            long stressMicros = reason == RejectReason.INSUFFICIENT_MARGIN
                    ? risk.uncoveredStressMicros(accountId, spreadId, side, priceTicks, lots)
                    : 0;
            boolean isStress = stressMicros > Math.max(0, required);
            events.orderRefused(
                    accountId,
                    spreadId,
                    side,
                    reason,
                    isStress ? stressMicros : required,
                    risk.spreads().available(reason, accountId, spreadId, side, lots),
                    isStress ? SetStressMargin.SCENARIO : 0,
                    0,
                    0,
                    acceptable(0, accountId, spreadId, side, priceTicks, lots, filledLots));
        }
    }

    private void tellMargin(
            int quoteGroup, int accountId, int instrumentId, Side side, long priceTicks, long lots, long filledLots) {
        Currency currency = products.spec(instruments.productId(instrumentId)).currency();
        long required;
        OrderMargin margin;
        if (quoteGroup != 0 && clearing.quotes().areCapped(accountId, quoteGroup, instrumentId)) {
            clearing.quotes().reserve(accountId, quoteGroup, instrumentId, side, priceTicks, lots);
            required = clearing.requirementMicros(accountId, currency);
            margin = clearing.margin(accountId, instrumentId);
            clearing.quotes().release(accountId, quoteGroup, instrumentId, side, priceTicks, lots);
        } else {
            required = clearing.requirementMicros(accountId, currency)
                    + clearing.addedRequirementMicros(accountId, instrumentId, side, priceTicks, lots);
            margin = clearing.marginWith(accountId, instrumentId, side, priceTicks, lots);
        }
        long stressMicros = risk.uncoveredStressMicros(accountId, instrumentId, side, priceTicks, lots);
        boolean isStress = stressMicros > Math.max(0, required);
        events.orderRefused(
                accountId,
                instrumentId,
                side,
                RejectReason.INSUFFICIENT_MARGIN,
                isStress ? stressMicros : required,
                clearing.coverMicros(accountId, currency, instrumentId),
                isStress ? SetStressMargin.SCENARIO : margin.scenario(),
                margin.scanningMicros(),
                margin.chargesMicros(),
                acceptable(quoteGroup, accountId, instrumentId, side, priceTicks, lots, filledLots));
    }

    private long acceptable(
            int quoteGroup, int accountId, int instrumentId, Side side, long priceTicks, long lots, long filledLots) {
        long accepted = risk.acceptableLots(quoteGroup, accountId, instrumentId, side, priceTicks, lots);
        if (tables.has(ProtocolVersion.KEPT_PROMISES)
                && instruments.row(instrumentId).product().stress().isOn()) {
            // An order that lowers risk can pass where a smaller one does not, which halving misses.
            for (long tried = Math.min(lots - 1, MAX_SCANNED_LOTS); tried > accepted; tried--) {
                if (risk.checkExposure(quoteGroup, accountId, instrumentId, side, priceTicks, tried)
                        == RejectReason.NONE) {
                    return tried + filledLots;
                }
            }
        }
        return accepted == 0 ? 0 : accepted + filledLots;
    }
}
