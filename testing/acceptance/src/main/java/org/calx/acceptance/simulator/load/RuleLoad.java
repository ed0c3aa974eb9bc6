package org.calx.acceptance.simulator.load;

import org.calx.acceptance.simulator.world.Chance;
import org.calx.model.ClearingOrder.PublishIndexState;
import org.calx.model.ClearingOrder.SetPriceWidths;
import org.calx.model.ClearingOrder.SetStressMargin;
import org.calx.model.MarketGuards;
import org.calx.model.RiskRules;
import org.calx.model.VolatilityState;

/** Parameters, rules and guards of products, as an operator may set them. */
final class RuleLoad {
    private static final long USD = 1_000_000;
    private static final long CALL_NS = 40_000_000L;

    private final Chance chance;

    RuleLoad(Chance chance) {
        this.chance = chance;
    }

    /** Fees and price bands that are a little others. */
    Request parameters(int productId) {
        return new Request.SetParameters(Calendar.parameters(
                productId,
                chance.between(-100, 100) * 1_000L,
                chance.between(100, 400) * 1_000L,
                chance.of(5_000_000L, 1_000_000_000_000L)));
    }

    /** Others by rating, by the state of volatility and for many lots; now and then none that may be. */
    Request riskRules(int productId) {
        return new Request.SetRiskRules(new RiskRules(
                productId,
                chance.of(VolatilityState.NORMAL, VolatilityState.ELEVATED, VolatilityState.STRESSED),
                chance.between(10_000, 15_000),
                chance.between(15_000, 20_000),
                chance.perMille(950) ? chance.between(10_000, 11_000) : 9_999,
                chance.between(11_000, 12_000),
                chance.between(12_000, 15_000),
                chance.of(0, 30, 150),
                2_500,
                chance.between(0, 500) * USD + chance.below(10),
                3_000,
                0,
                200,
                200));
    }

    /** Other numbers of the same kind. */
    Request policy(int productId) {
        return new Request.SetMarginPolicy(Calendar.policy(
                productId, chance.between(0, 50) * USD, chance.between(500, 2_000), chance.perMille(500)));
    }

    /** Now and then none, or some that cannot be. */
    Request guards(int productId) {
        long lotMicros = Calendar.CENTER_TICKS * Calendar.TICK_MICROS * Calendar.UNITS_PER_LOT;
        MarketGuards guards = MarketGuards.none(productId).withMaxOrderValue(lotMicros * chance.of(0, 12, 15, 18, -1));
        int limitBps = chance.between(80, 180);
        MarketGuards limited = chance.perMille(200)
                ? guards
                : guards.withDailyLimits(limitBps, 2 * limitBps, 1_000_000_000L)
                        .withVolatileLimit(chance.of(0, limitBps / 2));
        return new Request.SetGuards(
                chance.perMille(450)
                        ? limited
                        : limited.withVolatilityCalls(
                                chance.of(0, 20, 100), chance.between(0, 60), chance.perMille(950) ? CALL_NS : 0));
    }

    /** A stress margin, price widths or an index's state; sometimes none. */
    Request priceShares(int productId) {
        if (chance.perMille(200)) {
            return new Request.OfHouse(new PublishIndexState(
                    productId, 0, chance.of(0, 2, 3) * USD, chance.of(0, 0, 40, 20_000, -1), chance.of(-1, 0, 10_000)));
        }
        return new Request.OfHouse(
                chance.perMille(500)
                        ? new SetStressMargin(
                                productId, chance.of(0, 1_500, 3_500), chance.of(0, 2_500), chance.of(0, 500) * USD)
                        : new SetPriceWidths(productId, chance.of(0, 700, 2_500), chance.of(30, 500)));
    }
}
