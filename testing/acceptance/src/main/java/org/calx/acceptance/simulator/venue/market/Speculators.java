package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.number;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Trait;
import org.calx.acceptance.simulator.venue.story.Turn;
import tools.jackson.databind.JsonNode;

/** Customers who know the coming prices, hold as much as they may, or miss their margin calls. */
record Speculators(Board board) {
    private static final int FORESIGHT_DAYS = 10;
    private static final int MAX_INFORMED_LOTS = 100;
    private static final int MAX_ORDERS = 3;
    private static final double STRESS = 0.35;

    List<Action> actions() {
        return List.of(
                board.inSession("market.foresee", 0.4, this::foresee).by(Trait.INFORMED),
                board.inSession("market.overreach", 0.2, turn -> Borrowers.inTurn(turn).stream()
                        .filter(Speculators::isCareless)
                        .findFirst()
                        .map(turn::as)
                        .ifPresent(this::overreach)),
                Action.of("market.meet-calls", 0.7, this::meetCalls).basic());
    }

    private double comingMove(Turn turn, int days) {
        return turn.world()
                                .setup()
                                .price(board.model(), turn.world().today().plusDays(days))
                                .doubleValue()
                        / board.index()
                - 1;
    }

    /** Takes whatever is quoted up to half way to the coming price. */
    private void foresee(Turn turn) {
        double move = Math.clamp(comingMove(turn, 2), -0.15, 0.15);
        if (Math.abs(move) > 0.02) {
            String name = board.nearMonth(turn);
            Board.order(
                    turn,
                    name,
                    turn.random().nextInt(1, MAX_INFORMED_LOTS) * (move > 0 ? 1 : -1),
                    board.price(name, 1 + move / 2),
                    Board.IMMEDIATE);
        }
    }

    /** Puts nearly all free cash into one bet. An informed dealer takes only the winning side. */
    private void overreach(Turn turn) {
        turn.other(Trait.INFORMED).or(turn::other).ifPresent(dealer -> {
            String name = turn.pick(board.months().subList(1, 4));
            int sign = sign(turn, dealer.is(Trait.INFORMED));
            BigDecimal price = board.price(name, 1);
            int wantedLots = (int) (turn.random().nextDouble(0.85, 0.98)
                    * turn.customer().money("available_funds").doubleValue()
                    / number(Board.hedgeCash(turn.customer(), name, sign, price), "cash_now"));
            if (wantedLots > 0 && !dealer.is(Trait.SHORT_OF_CASH)) {
                turn.world().bank().deposit(dealer, turn.customer().money("available_funds"));
            }
            for (int left = Math.min(wantedLots, MAX_ORDERS * Board.MAX_ORDER_LOTS);
                    left > 0;
                    left -= Board.MAX_ORDER_LOTS) {
                int lots = sign * Math.min(left, Board.MAX_ORDER_LOTS);
                Board.against(
                        turn.as(dealer),
                        name,
                        lots,
                        price,
                        () -> Board.order(turn, name, lots, price, Board.IMMEDIATE));
            }
        });
    }

    /** The side of a bet. Before a shock it is the losing one, or few stories would reach a default. */
    int sign(Turn turn, boolean isSureToLose) {
        double move = comingMove(turn, FORESIGHT_DAYS);
        return (isSureToLose || Math.abs(move) > STRESS ? move < 0 : turn.chance(0.5)) ? 1 : -1;
    }

    private void meetCalls(Turn turn) {
        for (Customer customer : turn.world().customers()) {
            if (customer.isPresent() && !isCareless(customer)) {
                JsonNode summary = customer.summary();
                BigDecimal missing = Fields.decimal(summary, "maintenance_margin")
                        .subtract(Fields.decimal(summary, "margin_balance"));
                turn.world().bank().deposit(customer, missing.multiply(BigDecimal.TWO));
            }
        }
    }

    static boolean isCareless(Customer customer) {
        return Stream.of(Trait.SHORT_OF_CASH, Trait.ABSENT, Trait.PROFIT_SEEKING)
                .anyMatch(customer::is);
    }
}
