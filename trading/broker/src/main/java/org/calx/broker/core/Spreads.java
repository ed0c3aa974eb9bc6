package org.calx.broker.core;

import java.util.Map;
import java.util.Set;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.money.Amounts;
import org.calx.broker.routing.Strategy;
import org.calx.broker.setup.Setup;

/**
 * The terms of orders in spreads. Such an order goes to a venue whole. It has an order in each leg, which is never routed, and which
 * takes the credit, the fills and the commission like any other order.
 */
final class Spreads {
    private static final Set<String> PARAMETERS = Set.of("time_in_force", "expire_time", "venue", "display_lots");
    private static final Set<Strategy> TAKERS = Set.of(Strategy.SWEEP, Strategy.DIRECTED, Strategy.WHOLE_FILL);

    private Spreads() {}

    /** Rejects the strategies and parameters that need a position, or a book that shows all of the liquidity. */
    static void check(Parent spread) {
        State.require(
                TAKERS.contains(spread.strategy) || spread.strategy == Strategy.ICEBERG && spread.limitMicros != 0,
                "a spread's strategy must be sweep, directed, whole-fill, or iceberg with a limit");
        spread.request
                .parameters()
                .keySet()
                .forEach(key -> State.require(PARAMETERS.contains(key), "a spread cannot have " + key));
    }

    /** Adds the orders {@code ID/1} and {@code ID/2}. Their markup is charged as commission, so that the spread's price is exact. */
    static void addLegs(Parent spread, Intake intake) {
        Setup.Charges charges = spread.charges;
        spread.charges = new Setup.Charges(0, 0, 0, 0);
        for (Market.Part part : spread.market.parts) {
            Parent leg = intake.draft(
                    spread.client,
                    new OrderRequest(
                            spread.clientOrderId + "/" + (spread.legs.size() + 1),
                            part.market().name(),
                            part.lots() > 0 ? spread.side : spread.side.opposite(),
                            Math.abs(part.lots()) * spread.lots,
                            0,
                            "",
                            Map.of()));
            long minMicros = spread.legs.isEmpty() ? charges.minMicros() : 0;
            leg.charges = new Setup.Charges(
                    charges.perLotMicros(), charges.commissionPpm() + charges.markupPpm(), minMicros, 0);
            leg.spread = spread;
            leg.ratio = Math.abs(part.lots());
            spread.legs.add(leg);
        }
    }

    /** Returns a spread's price at its legs' marks. */
    static long markMicros(Market spread) {
        long valueMicros = 0;
        for (Market.Part part : spread.parts) {
            valueMicros += Amounts.value(part.market().instrument(), part.lots(), part.market().markMicros);
        }
        return valueMicros / spread.instrument().unitsPerLot();
    }

    /** Returns a leg's worst price for credit. The first leg has all of the spread's distance from its mark. */
    static long worstMicros(Parent leg) {
        long awayMicros = Credit.worstMicros(leg.spread) - markMicros(leg.spread.market);
        return leg.market.markMicros + (leg.side == leg.spread.side ? awayMicros : 0);
    }
}
