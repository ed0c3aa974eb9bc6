package org.calx.acceptance.simulator.venue.faults;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.calx.acceptance.simulator.venue.SimulatedVenue;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Rows;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.service.method.ApiJson;
import tools.jackson.databind.JsonNode;

/** The operator's work with {@code calx recover}. Open items must fail {@code calx status}, and each must come to an end. */
final class ItemOperator implements Check {

    private static final int MAX_OPEN_DAYS = 3;
    private static final BigDecimal SUCCESSORS_CASH = BigDecimal.valueOf(100_000);

    private final World world;
    private final Map<String, Integer> openDays = new HashMap<>();

    ItemOperator(World world) {
        this.world = world;
    }

    /** Books what can be booked, except some payments of finance, and reverses the rest. */
    void settle(Turn turn) {
        List<JsonNode> items = list();
        if (!items.isEmpty() && world.venue().status().exitCode() == 0) {
            world.violate(
                    Promise.STATUS_IS_TRUE, "status-hides-item", "calx status passes although " + items.getFirst());
        }
        items.stream()
                .filter(item -> name(item).startsWith("finance") && item.has("reverse") && turn.chance(0.25))
                .forEach(item -> recover("--reverse", name(item)));
        nameSuccessors(items);
        if (!items.isEmpty()) {
            decideAll();
            Repairs.awaitRetries(world);
            decideAll();
        }
        list().stream()
                .filter(Rows.where("kind", "bank", "access", "audit", "history"))
                .forEach(this::dismiss);
        unfreezeLeavers(items);
    }

    /** The owner of each lost account that had rented or let machines signs up again, and pays in. */
    private void nameSuccessors(List<JsonNode> items) {
        for (Customer lost : List.copyOf(world.allCustomers())) {
            items.stream()
                    .filter(Rows.where("kind", "payments").and(Rows.where("needs_account", true)))
                    .filter(item -> name(item).startsWith(JournalFeed.GRID)
                            && absentIds(item).equals(List.of(lost.accountId())))
                    .findFirst()
                    .ifPresent(item -> {
                        Customer successor = world.openAccount(lost.name() + "-again", Set.of());
                        successor.standAside();
                        world.bank().deposit(successor, SUCCESSORS_CASH);
                        world.check(check -> check.onSuccessor(lost.accountId(), successor.accountId()));
                        recover("--book", name(item), "--account", successor.accountId());
                        world.tally().judged("successor");
                    });
        }
    }

    private List<Integer> absentIds(JsonNode item) {
        return item.get("accounts")
                .valueStream()
                .map(JsonNode::asInt)
                .filter(id -> world.customer(id).isEmpty())
                .toList();
    }

    /** Returns to its payer what a booked deal has not repeated. */
    private void giveUp(JsonNode item) {
        if (Rows.where("kind", "payments").and(Rows.where("state", "booking")).test(item)) {
            recover("--reverse", name(item));
        }
        list().stream().filter(Rows.where("item", name(item))).forEach(this::dismiss);
    }

    private void unfreezeLeavers(List<JsonNode> items) {
        items.stream()
                .filter(Rows.where("kind", "closing"))
                .forEach(item -> world.operate(
                        "account",
                        "unfreeze",
                        "--account",
                        item.get("deal").asString().split(" ")[1]));
    }

    private void decideAll() {
        recover("--book", "all");
        recover("--reverse", "all");
    }

    /** Results without an owner are left to those who know the providers. */
    @Override
    public void daily() {
        payOutageHours();
        if (world.incidents().losses().isEmpty() || list().isEmpty()) {
            return;
        }
        decideAll();
        if (world.isLastEvening()) {
            Repairs.awaitRetries(world);
        }
        List<JsonNode> items = list();
        unfreezeLeavers(items);
        items.stream()
                .filter(Rows.where("kind", "job", "files", "disk").negate())
                .filter(item -> openDays.merge(name(item), 1, Integer::sum) >= MAX_OPEN_DAYS || world.isLastEvening())
                .forEach(this::giveUp);
        if (world.isLastEvening()) {
            // A dismissed item may open again, and a rejected payment waits for its next attempt.
            Repairs.awaitRetries(world);
            decideAll();
            Repairs.awaitRetries(world);
        }
    }

    /** An overdue debt for an outage's hours is the only item that may open without a loss of data. */
    private void payOutageHours() {
        if (!world.incidents().since(Instant.EPOCH).isEmpty()) {
            list().stream().filter(Rows.where("kind", "outage_hours")).forEach(this::dismiss);
        }
    }

    private void dismiss(JsonNode item) {
        recover("--dismiss", name(item), "--reason", "settled with the customer");
        if (item.get("deal").asString().startsWith("withdrawal ")) {
            world.bank().sendBack(Long.parseLong(item.get("deal").asString().split(" ")[1]));
        }
    }

    private List<JsonNode> list() {
        List<JsonNode> items = ApiJson.MAPPER
                .readTree(world.venue()
                        .calx("recover", world.venue().folder(), "--json")
                        .out())
                .valueStream()
                .toList();
        // Booking such an item would hide what the service's audit has found between two rounds.
        items.stream()
                .filter(Rows.where("kind", "audit", "held_cash"))
                .filter(item -> JournalFeed.SERVICES.stream().anyMatch(name(item)::startsWith))
                .forEach(item -> world.violate(Promise.MONEY_IS_EXPLAINED, "audit-item", item.toString()));
        return items;
    }

    private void recover(Object... arguments) {
        SimulatedVenue.Result result =
                world.venue().calx("recover", world.venue().folder(), arguments);
        for (String item : (result.out() + result.err()).strip().split("\n(?=\\S)")) {
            world.note("calx venue recover " + List.of(arguments) + " -> " + item.replace('\n', ' '));
        }
    }

    private static String name(JsonNode item) {
        return item.get("item").asString();
    }
}
