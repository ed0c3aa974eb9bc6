package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.cents;
import static org.calx.acceptance.simulator.venue.market.Fields.is;
import static org.calx.acceptance.simulator.venue.market.Fields.rows;
import static org.calx.acceptance.simulator.venue.market.Fields.text;
import static org.calx.acceptance.simulator.venue.market.Fields.whole;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** What customers arrange with each other or with the operator: blocks, give-ups, corrections and special listings. */
record PrivateDeals(Board board) {
    static final int MIN_BLOCK_LOTS = 5;
    private static final int MAX_LOTS = 25;
    private static final Duration FIRST_MARK = Duration.ofSeconds(2);

    List<Action> actions() {
        return List.of(
                board.inSession(
                        "market.block",
                        0.3,
                        this::block,
                        "private/verify_block_trade",
                        "private/execute_block_trade",
                        "private/invalidate_block_trade_signature"),
                Action.of("market.give-up", 0.15, this::giveUp, "private/calx.give_up", "private/calx.take_up"),
                board.inSession("market.mistake", 0.07, this::correctMistake),
                board.inSession(
                        "market.american",
                        0.12,
                        this::buyAmericanOption,
                        "private/calx.exercise",
                        "private/calx.instruct_exercise"),
                board.inSession("market.forward", 0.12, this::tradeForward));
    }

    private void block(Turn turn) {
        String name = board.nearMonth(turn);
        String terms = ("'trades': [{" + Board.NAMED
                        + ", 'direction': '%s', 'amount': %s, 'price': %s}], 'nonce': '%x'%s")
                .formatted(
                        name,
                        turn.pick(List.of("buy", "sell")),
                        turn.random().nextInt(MIN_BLOCK_LOTS, MAX_LOTS),
                        board.price(name, turn.random().nextDouble(0.97, 1.03)),
                        turn.random().nextInt(),
                        turn.pick(List.of("", "", ", 'swap_months': 3", ", 'exchange_for_physical': true")));
        JsonNode signature = turn.call("private/verify_block_trade", "'role': 'maker', " + terms)
                .get("signature");
        turn.other()
                .filter(_ -> turn.chance(0.75))
                .ifPresentOrElse(
                        other -> other.api()
                                .call(
                                        "private/execute_block_trade",
                                        "'role': 'taker', 'counterparty_signature': %s, %s",
                                        signature,
                                        terms),
                        () -> turn.call("private/invalidate_block_trade_signature", "'signature': %s", signature));
    }

    private void giveUp(Turn turn) {
        turn.any(Board.positions(turn.customer()))
                .ifPresent(position -> turn.other().ifPresent(taker -> {
                    JsonNode offer = turn.call(
                            "private/calx.give_up",
                            Board.NAMED + ", 'amount': %d, 'destination': %d",
                            text(position, Board.NAME),
                            1 + turn.random().nextInt(Math.abs(whole(position, "size"))),
                            taker.accountId());
                    taker.api()
                            .call(
                                    "private/calx.take_up",
                                    "'give_up_id': %s, 'accepted': %s",
                                    offer.get("give_up_id"),
                                    turn.chance(0.8));
                }));
    }

    /** A customer sells too cheaply, and the operator busts the trade or adjusts its price. */
    private void correctMistake(Turn turn) {
        String name = board.nearMonth(turn);
        BigDecimal fair = board.price(name, 1);
        BigDecimal wrong = board.price(name, 0.92);
        turn.other()
                .ifPresent(dealer -> Board.against(turn.as(dealer), name, -1, wrong, () -> {
                    for (JsonNode trade :
                            Board.order(turn, name, -1, wrong, Board.IMMEDIATE).get("trades")) {
                        if (turn.chance(0.5)) {
                            turn.world().operate("correct", "--trade", text(trade, "trade_id"));
                        } else {
                            turn.world().operate("correct", "--trade", text(trade, "trade_id"), "--price", fair);
                        }
                    }
                }));
    }

    private void buyAmericanOption(Turn turn) {
        String future = board.months().get(2);
        listed(
                        turn,
                        each -> is(each, "exercise_style", "american"),
                        "list-options",
                        "--future",
                        future,
                        "--last-trading",
                        soon(turn),
                        "--strike",
                        board.price(future, 0.95),
                        "--style",
                        "AMERICAN")
                .ifPresent(name -> {
                    int lots = turn.random().nextInt(2, MAX_LOTS);
                    Board.cross(turn, name, lots, board.price(name, 1));
                    turn.call(
                            turn.pick(List.of("private/calx.exercise", "private/calx.instruct_exercise")),
                            Board.NAMED + ", 'amount': %d",
                            name,
                            lots / 2);
                });
    }

    /** One side gives its deliveries up some days after the expiry. */
    private void tradeForward(Turn turn) {
        listed(
                        turn,
                        each -> each.hasNonNull("delivery"),
                        "delivery",
                        "forward",
                        "--future",
                        board.months().get(1),
                        "--last-trading",
                        turn.world().today())
                .ifPresent(name -> {
                    Board.cross(turn, name, Board.anyLots(turn, 2), cents(board.index()));
                    turn.world()
                            .later(
                                    Duration.ofDays(turn.random().nextInt(8, 20)),
                                    "market.forward",
                                    () -> endDeliveries(turn.world(), turn.customer()));
                });
    }

    /** Has the operator end a customer's deliveries at that customer's cost. */
    static void endDeliveries(World world, Customer customer) {
        deliveries(customer)
                .forEach(delivery -> world.operate(
                        "delivery",
                        "end",
                        "--delivery",
                        text(delivery, "delivery_id"),
                        "--account",
                        customer.accountId()));
    }

    static List<JsonNode> deliveries(Customer customer) {
        return rows(customer.api().read("private/calx.get_deliveries", ""), "state", "running");
    }

    /** An instrument of a kind. If there is none, the operator lists one with this command. */
    private Optional<String> listed(Turn turn, Predicate<JsonNode> kind, Object... command) {
        if (board.names(kind).isEmpty()) {
            turn.world().operate(command);
            turn.world().venue().runFor(FIRST_MARK);
            board.onListing();
        }
        return turn.any(board.names(kind));
    }

    private static LocalDate soon(Turn turn) {
        return turn.world()
                .today()
                .with(TemporalAdjusters.next(DayOfWeek.MONDAY.plus(turn.random().nextInt(5))));
    }
}
