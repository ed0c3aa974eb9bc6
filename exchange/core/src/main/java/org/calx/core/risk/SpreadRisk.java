package org.calx.core.risk;

import org.calx.core.clearing.Clearing;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Products;
import org.calx.core.reference.Spreads;
import org.calx.model.Currency;
import org.calx.model.RejectReason;
import org.calx.model.Side;

/** {@link PreTradeRisk} of orders in spreads: limits look at both legs, margin at both together. Each question leaves everything as it was. */
public final class SpreadRisk {
    private final Products products;
    private final Instruments instruments;
    private final Spreads spreads;
    private final Clearing clearing;
    private final AccountLimits limits;
    private final StressCheck stress;

    SpreadRisk(Products products, Instruments instruments, Clearing clearing, AccountLimits limits) {
        this.products = products;
        this.instruments = instruments;
        this.clearing = clearing;
        stress = new StressCheck(clearing);
        this.limits = limits;
        spreads = instruments.spreads();
    }

    /** Position limit, risk arrays, margin and the account's limits of new working lots: {@link PreTradeRisk#checkExposure}. */
    RejectReason check(int accountId, int spreadId, Side side, long priceTicks, long lots) {
        if (isLegOver(accountId, spreadId, spreads.firstLeg(spreadId), side, lots)
                || isLegOver(accountId, spreadId, spreads.secondLeg(spreadId), side.opposite(), lots)) {
            return RejectReason.POSITION_LIMIT;
        }
        if (!instruments.riskArrays().exists(spreads.firstLeg(spreadId))
                || !instruments.riskArrays().exists(spreads.secondLeg(spreadId))) {
            return RejectReason.NO_RISK_ARRAY;
        }
        RejectReason stressReason = stress.check(accountId, instruments.row(spreadId), side, priceTicks, lots, false);
        if (stressReason != RejectReason.NONE) {
            return stressReason;
        }
        long before = clearing.requirementMicros(accountId, currency(spreadId));
        RejectReason reason = clearing.spreads()
                .with(
                        accountId,
                        spreadId,
                        side,
                        priceTicks,
                        lots,
                        () -> checkReserved(accountId, spreadId, side, lots, before));
        if (reason == RejectReason.NONE) {
            return reason;
        }
        long uncoveredMicros = reason == RejectReason.INSUFFICIENT_MARGIN
                ? required(reason, accountId, spreadId, side, priceTicks, lots) - before
                : 0;
        return stress.excuses(accountId, instruments.row(spreadId), side, priceTicks, lots, uncoveredMicros)
                ? clearing.spreads()
                        .with(
                                accountId,
                                spreadId,
                                side,
                                priceTicks,
                                lots,
                                () -> limits.checkReserved(accountId, spreads.firstLeg(spreadId), side, lots, false))
                : reason;
    }

    private RejectReason checkReserved(int accountId, int spreadId, Side side, long lots, long before) {
        long after = clearing.requirementMicros(accountId, currency(spreadId));
        if (after > before && after > clearing.coverMicros(accountId, currency(spreadId))) {
            return RejectReason.INSUFFICIENT_MARGIN;
        }
        boolean opens = after > before && opens(accountId, spreadId, side);
        return limits.checkReserved(accountId, spreads.firstLeg(spreadId), side, lots, opens);
    }

    private boolean isLegOver(int accountId, int spreadId, int legId, Side side, long lots) {
        return clearing.reachLots(accountId, legId, side, spreads.legLots(spreadId, legId, lots))
                > limits.positionLots(accountId, legId);
    }

    private boolean opens(int accountId, int spreadId, Side side) {
        return clearing.reachLots(accountId, spreads.firstLeg(spreadId), side, 0) > 0
                || clearing.reachLots(accountId, spreads.secondLeg(spreadId), side.opposite(), 0) > 0;
    }

    private Currency currency(int spreadId) {
        return products.spec(instruments.productId(spreadId)).currency();
    }

    /** What the account would come to with the order, in the unit of the limit that refused it. */
    public long required(RejectReason limit, int accountId, int spreadId, Side side, long priceTicks, long lots) {
        if (limit == RejectReason.POSITION_LIMIT) {
            int legId = legOver(accountId, spreadId, side, lots);
            return clearing.reachLots(
                    accountId,
                    legId,
                    sideOver(accountId, spreadId, side, lots),
                    spreads.legLots(spreadId, legId, lots));
        }
        return clearing.spreads().with(accountId, spreadId, side, priceTicks, lots, () -> switch (limit) {
            case INSUFFICIENT_MARGIN -> clearing.requirementMicros(accountId, currency(spreadId));
            case ACCOUNT_ORDER_LIMIT -> lots;
            default -> limits.required(limit, accountId, spreads.firstLeg(spreadId), side, 0);
        });
    }

    /** What it may come to. */
    public long available(RejectReason limit, int accountId, int spreadId, Side side, long lots) {
        return switch (limit) {
            case POSITION_LIMIT -> limits.positionLots(accountId, legOver(accountId, spreadId, side, lots));
            case INSUFFICIENT_MARGIN -> clearing.coverMicros(accountId, currency(spreadId));
            default -> limits.available(limit, accountId, spreads.firstLeg(spreadId));
        };
    }

    private int legOver(int accountId, int spreadId, Side side, long lots) {
        int first = spreads.firstLeg(spreadId);
        return isLegOver(accountId, spreadId, first, side, lots) ? first : spreads.secondLeg(spreadId);
    }

    private Side sideOver(int accountId, int spreadId, Side side, long lots) {
        return isLegOver(accountId, spreadId, spreads.firstLeg(spreadId), side, lots) ? side : side.opposite();
    }
}
