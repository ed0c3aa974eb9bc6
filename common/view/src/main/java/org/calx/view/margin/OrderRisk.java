package org.calx.view.margin;

import java.util.List;
import java.util.Map;
import org.calx.margin.internal.RiskChange;
import org.calx.model.RiskRules;
import org.calx.view.InstrumentView;
import org.calx.view.ProductView;

/**
 * What the fill of one order would do to its account's risk, by the exchange's rule.
 *
 * @param raises whether it needs stress margin even if it closes lots
 * @param lowers whether it needs none even if it opens lots
 * @param releasedMicros by how much the stress loss would fall
 * @param costMicros the immediate loss of the order and of its product's working orders
 */
public record OrderRisk(boolean raises, boolean lowers, long releasedMicros, long costMicros) {
    /** Compares an account's present margin with that after the fill. */
    public static OrderRisk of(AccountMargin now, HypotheticalOrder order) {
        InstrumentView instrument = order.instrument();
        ProductView product = instrument.product;
        if (!AccountStress.nets(product)) {
            return new OrderRisk(false, false, 0, 0);
        }
        Map<InstrumentView, Long> lots = filledLots(order);
        AccountMargin filled = now.under(new Hypothesis(true, lots, List.of()));
        RiskChange change = new RiskChange();
        lots.keySet().stream()
                .map(leg -> leg.product)
                .distinct()
                .filter(AccountStress::nets)
                .forEach(each -> {
                    change.add(now.stress().position(each, now.instruments(each)), false);
                    change.add(filled.stress().position(each, filled.instruments(each)), true);
                });
        AccountMargin working = now.under(Hypothesis.order(order));
        long costMicros = working.stress().immediateLossMicros(product, working.instruments(product));
        boolean overshoots =
                order.side().sign() * now.lots(instrument) < 0 && working.opensPosition(product.spec.currency());
        return new OrderRisk(
                change.raisesRisk(instrument.spec),
                !overshoots
                        && isNearMark(order)
                        && change.lowersRisk(instrument.spec, order.side(), order.lots(), costMicros),
                change.releasedMicros(),
                costMicros);
    }

    private static Map<InstrumentView, Long> filledLots(HypotheticalOrder order) {
        int sign = order.side().sign();
        if (order.instrument().legs().isEmpty()) {
            return Map.of(order.instrument(), sign * order.lots());
        }
        SpreadLegs legs = SpreadLegs.of(order);
        return Map.of(legs.first(), sign * legs.firstLots(), legs.second(), -sign * legs.secondLots());
    }

    private static boolean isNearMark(HypotheticalOrder order) {
        InstrumentView instrument = order.instrument();
        InstrumentView base = instrument.underlying() == null ? instrument : instrument.underlying();
        long markMicros = instrument.valuationMicros();
        if (!instrument.legs().isEmpty()) {
            base = instrument.legs().getFirst();
            markMicros = base.valuationMicros()
                    - instrument
                            .legPrices()
                            .countedMicros(instrument.legs().getLast().valuationMicros());
        }
        ProductView product = instrument.product;
        long tickMicros = product.spec.tickMicros();
        long priceMicros = Math.max(
                Math.abs(base.valuationMicros()), product.parameters().floorPriceMicros(base.spec, tickMicros));
        return order.side().sign() * (order.priceTicks() * tickMicros - markMicros)
                <= Math.max(tickMicros, priceMicros * product.priceWidths().liquidationBps() / RiskRules.UNIT_BPS);
    }
}
