package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.number;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Turn;
import tools.jackson.databind.JsonNode;

/** Customers' calls of the finance service. */
public final class Finance {
    private static final String PREFIX = "private/finance.";
    private static final BigDecimal ALLOWANCE = BigDecimal.valueOf(50_000_000);

    /** A command that takes cash returns before the exchange has answered. */
    private static final Duration ANSWER = Duration.ofMillis(50);

    /** An action that calls these methods of the service. */
    static Action action(String name, double perDay, Consumer<Turn> body, String... methods) {
        return Action.of(
                "finance." + name,
                perDay,
                body,
                Stream.of(methods).map(PREFIX::concat).toArray(String[]::new));
    }

    /** Registers the customer's machines, and returns its titles to a model. */
    public static List<JsonNode> titles(Customer customer, String model) {
        return Borrowers.titles(customer, model);
    }

    /** Returns the result of a query without parameters. */
    public static JsonNode read(Customer customer, String method) {
        return customer.api().read(PREFIX + method, "");
    }

    /** Grants an allowance if there is none, sends a command and lets its cash move. Some commands are sent twice. */
    public JsonNode command(Turn turn, String method, String fields, Object... values) {

        if (number(read(turn.customer(), "get_account"), "allowance") < ALLOWANCE.doubleValue() / 2) {
            turn.customer().allow("finance", ALLOWANCE);
        }
        String request = "'request_id': '%x', ".formatted(turn.random().nextLong()) + fields;
        JsonNode result = turn.call(PREFIX + method, request, values);
        turn.world().venue().runFor(ANSWER);
        if (turn.chance(0.1)) {
            turn.call(PREFIX + method, request, values);
        }
        return result;
    }

    /** A command that names only its deal. */
    public JsonNode act(Turn turn, String method, JsonNode deal) {
        return command(turn, method, "'id': %s", deal.get("id"));
    }

    /** Mostly another customer takes an offer; else its owner cancels it, or it stays. */
    void answer(Turn owner, JsonNode offer, String cancelMethod, Consumer<Turn> taker) {
        if (owner.chance(0.75)) {
            owner.other().map(owner::as).ifPresent(taker);
        } else if (owner.chance(0.7)) {
            act(owner, cancelMethod, offer);
        }
    }

    /** Continues a step as the first present customer who has something to act on, and passes one such thing. */
    static void withAny(Turn turn, Function<Customer, List<JsonNode>> things, BiConsumer<Turn, JsonNode> body) {
        for (Customer customer : Borrowers.inTurn(turn)) {
            List<JsonNode> own = things.apply(customer);
            if (!own.isEmpty()) {
                body.accept(turn.as(customer), turn.pick(own));
                return;
            }
        }
    }
}
