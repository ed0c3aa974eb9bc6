package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.decimal;
import static org.calx.acceptance.simulator.venue.market.Fields.micros;
import static org.calx.acceptance.simulator.venue.market.Fields.money;
import static org.calx.acceptance.simulator.venue.market.Fields.sum;
import static org.calx.acceptance.simulator.venue.market.Fields.whole;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** Customers who pay in what Hedge shows, trade once and never come back. Within the stress, they end at their price, unless the operator tears up their future. */
final class Hedgers {
    private static final int MAX_HEDGERS = 4;
    private static final int MAX_LOTS = 120;
    private static final int PROMISED_MOVE_PERCENT = 30;

    /** A final price has four decimals. */
    private static final long PRICE_ROUNDING_MICROS = 100;

    /** Amounts are in micros. */
    private record Hedge(Customer customer, Instant time, String future, int lots, long price, long cash, long fees) {}

    private final Board board;
    private final List<Hedge> hedges = new ArrayList<>();
    private int count;

    Hedgers(Board board) {
        this.board = board;
    }

    List<Action> actions() {
        return List.of(board.inSession("market.hedge", 0.2, this::hedge).basic());
    }

    private void hedge(Turn dealer) {
        World world = dealer.world();
        if (count == MAX_HEDGERS || !world.incidents().isHealthy()) {
            return;
        }
        String future = dealer.pick(board.months().subList(0, 2));
        int lots = Board.anyLots(dealer, MAX_LOTS);
        BigDecimal price = board.price(future, 1);
        Board.against(dealer, future, lots, price, () -> {
            Customer hedger = world.openAccount("hedger" + ++count, Set.of());
            hedger.standAside();
            JsonNode shown = Board.hedgeCash(hedger, future, lots, price);
            world.bank().deposit(hedger, decimal(shown, "cash_after_move"));
            long cash = micros(hedger.money("equity"));
            JsonNode order = Board.order(dealer.as(hedger), future, lots, price, Board.IMMEDIATE)
                    .get("order");
            if (whole(order, "filled_amount") == Math.abs(lots)) {
                hedges.add(new Hedge(
                        hedger,
                        world.now(),
                        future,
                        lots,
                        micros(order, "average_price"),
                        cash,
                        micros(shown, "after_move/fees")));
            }
        });
    }

    Check check(World world) {
        return new Check() {
            @Override
            public void daily() {
                hedges.removeIf(hedge -> hedge.customer.hasLeft()
                        || !world.tally().judgesUnless("hedge-price", isLifted(world, hedge))
                        || !goesOn(world, hedge));
            }
        };
    }

    private boolean isLifted(World world, Hedge hedge) {
        return world.incidents().erased(Incident.VENUE, hedge.time)
                || !board.isWithinStress()
                || board.wasTornUpSince(hedge.future, hedge.time);
    }

    /** Checks a hedge, and says whether its promise still runs. */
    private boolean goesOn(World world, Hedge hedge) {
        JsonNode summary = hedge.customer.summary();
        boolean hasExpired = !world.staff()
                .read("public/get_last_settlements_by_instrument", Board.NAMED + ", 'type': 'delivery'", hedge.future)
                .get("settlements")
                .isEmpty();
        long rent = hasExpired
                ? board.meanFixingMicros(board.expiryMonth(hedge.future))
                : micros(board.ticker(hedge.future), "mark_price");
        if (100 * Math.abs(rent - hedge.price) > PROMISED_MOVE_PERCENT * hedge.price) {
            return false;
        }
        long hours = (long) hedge.lots * Board.HOURS_PER_LOT;
        long extraCost = (rent - hedge.price) * hours - (micros(summary, "equity") - hedge.cash);
        long rounding = Math.abs(hours) * PRICE_ROUNDING_MICROS;
        String broken = "";
        if (summary.hasNonNull("margin_call")) {
            broken = "is called for more: " + summary.get("margin_call");
        } else if (!hasExpired && sum(Board.positions(hedge.customer), "size").intValue() != hedge.lots) {
            broken = "has lost lots";
        } else if (extraCost < -rounding || extraCost > hedge.fees + rounding) {
            broken = "pays %s beyond that price at a rent of %s, with stated fees of %s"
                    .formatted(money(extraCost), money(rent), money(hedge.fees));
        }
        if (!broken.isEmpty()) {
            world.violate(
                    Promise.QUOTE_IS_KEPT,
                    "hedge-price",
                    "%s brought the stated cash for %s lots of %s at %s, and %s"
                            .formatted(hedge.customer, hedge.lots, hedge.future, money(hedge.price), broken));
        }
        return broken.isEmpty() && !hasExpired;
    }
}
