package org.calx.acceptance.simulator.venue.market;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.service.method.ApiJson;
import tools.jackson.databind.JsonNode;

/** Members that guarantee another's stress, and the house's lines. Their holders trade as far as the guarantee lets them. */
record Guarantors(Board board) {
    private static final String SET = "private/calx.set_guarantee";
    private static final String TERMS = "'beneficiary': %d, 'currency': '%s', 'amount': %s";

    /** A little above the margin, and well below the stress. */
    private static final double CASH_SHARE = 0.22;

    List<Action> actions() {
        return List.of(
                board.inSession("market.guarantee.member", 0.2, this::guarantee, SET),
                board.inSession("market.guarantee.line", 0.1, this::grantLine),
                Action.of("market.guarantee.end", 0.1, turn -> end(turn.customer())));
    }

    private void guarantee(Turn turn) {
        turn.other().ifPresent(holder -> {
            set(turn, holder, turn.amount(1_000, 50_000));
            use(turn.as(holder));
        });
    }

    static void set(Turn guarantor, Customer holder, BigDecimal amount) {
        guarantor.call(SET, TERMS, holder.accountId(), guarantor.world().setup().currency(), amount);
    }

    private void grantLine(Turn turn) {
        World world = turn.world();
        String currency = world.setup().currency();
        BigDecimal amount = turn.amount(1_000, 50_000);
        if (turn.chance(0.7)) {
            world.operate(
                    "default",
                    "capital",
                    "--currency",
                    currency,
                    "--amount",
                    capital(world).add(amount));
        }
        world.operate(
                "collateral",
                "guarantee",
                "--account",
                turn.customer().accountId(),
                "--currency",
                currency,
                "--amount",
                amount);
        checkLines(world);
        use(turn);
    }

    private void use(Turn turn) {
        String name = board.nearMonth(turn);
        BigDecimal price = board.price(name, 1);
        JsonNode summary = turn.customer().summary();
        double funds = Math.min(
                Fields.number(summary, "available_funds"),
                summary.path("guaranteed").asDouble(0));
        int lots =
                (int) Math.min(Board.MAX_ORDER_LOTS, funds / (CASH_SHARE * price.doubleValue() * Board.HOURS_PER_LOT));
        if (lots > 0) {
            Board.cross(turn, name, new Speculators(board).sign(turn, false) * lots, price);
        }
    }

    /** Ends those of a customer's guarantees that are not in use. */
    static void end(Customer guarantor) {
        for (JsonNode each : guarantees(guarantor)) {
            if (Fields.whole(each, "guarantor") == guarantor.accountId()) {
                guarantor
                        .api()
                        .attempt(SET, TERMS, Fields.whole(each, "beneficiary"), Fields.text(each, "currency"), 0);
            }
        }
    }

    /** Notes the guarantors' money before a default is closed, and returns the check that none has paid more than it promised. */
    static Runnable watch(World world, Customer defaulter) {
        Map<Customer, BigDecimal> floors = new LinkedHashMap<>();
        for (JsonNode each : guarantees(defaulter)) {
            world.customer(Fields.whole(each, "guarantor"))
                    .filter(guarantor -> guarantor != defaulter)
                    .ifPresent(guarantor ->
                            floors.put(guarantor, guarantor.money("balance").subtract(Fields.decimal(each, "amount"))));
        }
        return () -> floors.forEach((guarantor, floor) -> {
            if (guarantor.money("balance").compareTo(floor) < 0) {
                world.violate(
                        Promise.NOBODY_PAYS_FOR_ANOTHER,
                        "guarantee-exceeded",
                        guarantor + " paid more than it guaranteed for " + defaulter);
            }
        });
    }

    static void checkLines(World world) {
        if (lines(world).compareTo(capital(world).add(new BigDecimal("0.01"))) > 0) {
            world.violate(
                    Promise.NOBODY_PAYS_FOR_ANOTHER,
                    "lines-above-capital",
                    "lines of " + lines(world) + " exceed the capital");
        }
    }

    /** The capital that is set aside for lines, in cents. A closed account's key cannot list its line. */
    static BigDecimal lines(World world) {
        return ApiJson.MAPPER
                .readTree(world.venue().operate("collateral", "list", "--json").out())
                .path("guarantees")
                .valueStream()
                .filter(each -> Fields.is(each, "kind", "line"))
                .map(each -> new BigDecimal(Fields.text(each, "amount")))
                .reduce(BigDecimal.ZERO, BigDecimal::add)
                .setScale(2, RoundingMode.UP);
    }

    private static BigDecimal capital(World world) {
        JsonNode currencies =
                world.staff().read("private/risk.get_resources", "").get("currencies");
        return Fields.sum(Fields.rows(currencies, "currency", world.setup().currency()), "house_capital");
    }

    private static JsonNode guarantees(Customer customer) {
        return customer.api().read("private/calx.get_guarantees", "");
    }
}
