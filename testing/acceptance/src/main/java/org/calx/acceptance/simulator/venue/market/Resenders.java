package org.calx.acceptance.simulator.venue.market;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.grid.client.RpcException;
import tools.jackson.databind.node.ObjectNode;

/** Customers who lose the answer to an order and follow the manual, also after a flood of their other orders. */
record Resenders(Board board) {
    /** More than the exchange's last ids of an account, and than a gateway's last closed orders. */
    private static final int FLOOD_ORDERS = 2_100;

    /** The default rate limit. */
    private static final int ORDERS_PER_SECOND = 200;

    private static final Duration MAX_FLOOD = Duration.ofMinutes(2);
    private static final Duration IN_FLIGHT = Duration.ofSeconds(10);
    private static final String BUY = "private/buy";
    private static final String ID = "client_order_id";

    List<Action> actions() {
        return List.of(
                board.inSession("market.resend", 0.3, turn -> trade(turn, 0)),
                board.inSession("market.flood", 0.04, turn -> trade(turn, FLOOD_ORDERS)));
    }

    /** The dealer shows two lots, so that a second order for one would trade too. */
    private void trade(Turn turn, int floodOrders) {
        String name = board.nearMonth(turn);
        BigDecimal price = board.price(name, 1);
        BigDecimal lowPrice = board.price(name, 0.97);
        turn.other()
                .ifPresent(dealer -> Board.against(turn.as(dealer), name, 2, price, () -> {
                    Call first = turn.customer()
                            .api()
                            .attempt(
                                    BUY,
                                    Board.NAMED + ", 'amount': 1, 'price': %s, '%s': '%x'" + Board.IMMEDIATE,
                                    name,
                                    price,
                                    ID,
                                    turn.random().nextLong());
                    if (first.isOk() || first.isInDoubt()) {
                        flood(turn, ((ObjectNode) first.params()).deepCopy().put("price", lowPrice), floodOrders);
                        recover(turn, first);
                    }
                }));
    }

    /** These orders stay out of the story, which they would fill. */
    private static void flood(Turn turn, ObjectNode order, int count) {
        World world = turn.world();
        Instant end = world.now().plus(MAX_FLOOD);
        for (int i = 1; i <= count && world.now().isBefore(end); i++) {
            try {
                if (turn.customer()
                                .api()
                                .probe(
                                        BUY,
                                        order.put(
                                                ID,
                                                Long.toHexString(turn.random().nextLong())))
                                .at("/order/filled_amount")
                                .asInt()
                        > 0) {
                    return;
                }
            } catch (RpcException e) {
                if (!e.isTransient()) {
                    return;
                }
            }
            if (i % ORDERS_PER_SECOND == 0) {
                world.venue().runFor(Duration.ofSeconds(1));
            }
        }
    }

    /** The customer acts as if no answer had come. {@link SingleExecutions} judges the repeat in the log. */
    private static void recover(Turn turn, Call first) {
        World world = turn.world();
        world.venue().runFor(IN_FLIGHT);
        Call found = turn.customer()
                .api()
                .attempt(
                        "private/calx.resolve_order",
                        "'%s': %s",
                        ID,
                        first.params().get(ID));
        Call again = turn.customer().api().attempt(BUY, first.params());
        for (Call call : List.of(found, again)) {
            if (first.isOk()
                    && !call.isOk()
                    && "order_not_found".equals(call.error().error())) {
                world.violate(Promise.ANSWER_IS_FINAL, "order-denied", call + " after " + first);
            }
        }
    }
}
