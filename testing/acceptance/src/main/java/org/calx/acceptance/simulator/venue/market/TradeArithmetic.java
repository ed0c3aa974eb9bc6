package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.decimal;
import static org.calx.acceptance.simulator.venue.market.Fields.is;
import static org.calx.acceptance.simulator.venue.market.Fields.micros;
import static org.calx.acceptance.simulator.venue.market.Fields.money;
import static org.calx.acceptance.simulator.venue.market.Fields.rows;
import static org.calx.acceptance.simulator.venue.market.Fields.sum;
import static org.calx.acceptance.simulator.venue.market.Fields.text;
import static org.calx.acceptance.simulator.venue.market.Fields.whole;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** Each customer recomputes fills, fees, premiums and settlements from prices and lots. */
final class TradeArithmetic implements Check {
    private static final int DAYS_BETWEEN_AUDITS = 10;
    private static final long PRICE_ROUNDING_MICROS = 100;

    /** A position, and the value at which it was last traded or paid. */
    private static final class Holding {
        private int lots;
        private BigDecimal value = BigDecimal.ZERO;
        private boolean isRestated;
    }

    private final World world;
    private final Board board;
    private final Map<String, JsonNode> instruments = new TreeMap<>();
    private final Map<String, String> namesByOrder = new TreeMap<>();
    private int days;

    TradeArithmetic(World world, Board board) {
        this.world = world;
        this.board = board;
    }

    @Override
    public void onCall(Call call) {
        if (call.did("private/buy", "private/sell") && call.params().has("price")) {
            namesByOrder.put(text(call.result(), "order/order_id"), text(call.params(), Board.NAME));
            int sign = call.did("private/buy") ? 1 : -1;
            List<JsonNode> fills = rows(call.result().get("trades"), Board.NAME, text(call.params(), Board.NAME));
            if (fills.stream()
                            .anyMatch(fill ->
                                    sign * decimal(fill, "price").compareTo(decimal(call.params(), "price")) > 0)
                    || whole(call.result(), "order/filled_amount") > whole(call.params(), "amount")) {
                world.violate(Promise.QUOTE_IS_KEPT, "fill-beyond-order", call.toString());
            }
        }
    }

    @Override
    public void daily() {
        if (++days % DAYS_BETWEEN_AUDITS == 0) {
            atEnd();
        }
    }

    @Override
    public void atEnd() {
        world.customers().forEach(this::audit);
    }

    private void audit(Customer customer) {
        Map<String, Holding> holdings = new TreeMap<>();
        for (JsonNode row : log(customer)) {
            if (row.hasNonNull(Board.NAME)) {
                Holding holding = holdings.computeIfAbsent(text(row, Board.NAME), _ -> new Holding());
                book(customer, row, holding);
            }
        }
        List<JsonNode> positions = Board.positions(customer);
        positions.forEach(position -> holdings.putIfAbsent(text(position, Board.NAME), new Holding()));
        holdings.forEach((name, holding) -> expect(
                customer,
                "lots of " + name,
                sum(rows(positions, Board.NAME, name), "size"),
                BigDecimal.valueOf(holding.lots)));
    }

    private void book(Customer customer, JsonNode row, Holding holding) {
        String name = text(row, Board.NAME);
        String type = text(row, "type");
        JsonNode terms = instruments.computeIfAbsent(name, board::terms);
        BigDecimal lotValue = decimal(row, "price").multiply(decimal(terms, "contract_size"));
        int change =
                switch (type) {
                    case "trade" -> whole(row, "amount") * (text(row, "side").endsWith("buy") ? 1 : -1);
                    case "settlement" -> 0;
                    default -> whole(row, "position") - holding.lots;
                };
        holding.lots += change;
        holding.isRestated |= "correction".equals(type);
        BigDecimal cost = lotValue.multiply(BigDecimal.valueOf(change));
        holding.value = holding.value.add(cost);
        String what = "%s of %s lots of %s at %s on %s"
                .formatted(type, row.get("amount"), name, row.get("price"), text(row, "info/business_date"));
        if (is(terms, "kind", "option", "payoff")) {
            if (is(row, "type", "trade", "delivery")) {
                expect(customer, "the " + what, decimal(row, "cashflow"), cost.negate());
            }
        } else if (is(row, "type", "settlement", "delivery")) {
            BigDecimal value = lotValue.multiply(BigDecimal.valueOf(holding.lots));
            if (!holding.isRestated) {
                expect(customer, "the " + what, decimal(row, "cashflow"), value.subtract(holding.value));
            }
            holding.value = value;
            holding.isRestated = false;
        }
        if ("trade".equals(type)) {
            // A spread order that has rested pays the maker's fee, also in the leg in which it meets another resting
            // order.
            boolean isMaker = is(row, "user_role", "maker")
                    || micros(row, "commission") < micros(terms, "taker_fee_per_lot") * whole(row, "amount")
                            && !name.equals(orderedName(customer, text(row, "order_id")));
            expect(
                    customer,
                    "the fee for the " + what,
                    decimal(row, "commission"),
                    decimal(terms, isMaker ? "maker_fee_per_lot" : "taker_fee_per_lot")
                            .multiply(decimal(row, "amount")));
        } else if ("delivery".equals(type) && is(terms, "price_index", board.model())) {
            checkFinalPrice(name, terms, micros(row, "price"));
        }
    }

    /** An order whose answer was lost is looked up. */
    private String orderedName(Customer customer, String orderId) {
        return namesByOrder.computeIfAbsent(
                orderId,
                id -> text(customer.api().read("private/get_order_state", "'order_id': '%s'", id), Board.NAME));
    }

    /** A month ends at the mean of its fixings, and its options at what that is beyond their strike. */
    private void checkFinalPrice(String name, JsonNode terms, long price) {
        if (Board.isMonth(name.replaceFirst("-\\w+-[CP]$", ""))) {
            long mean = board.meanFixingMicros(board.expiryMonth(name));
            long expected = Board.isMonth(name)
                    ? mean
                    : Math.max(0, (mean - micros(terms, "strike")) * (is(terms, "option_type", "call") ? 1 : -1));
            if (Math.abs(price - expected) > PRICE_ROUNDING_MICROS) {
                world.violate(
                        Promise.QUOTE_IS_KEPT,
                        "final-price",
                        "%s expired at %s, and its month's mean fixing is %s"
                                .formatted(name, money(price), money(mean)));
            }
        }
    }

    private void expect(Customer customer, String what, BigDecimal actual, BigDecimal expected) {
        if (actual.compareTo(expected) != 0) {
            world.violate(
                    Promise.MONEY_IS_EXPLAINED,
                    "trade-arithmetic",
                    "%s computes %s for %s, and the venue %s"
                            .formatted(customer, expected.toPlainString(), what, actual.toPlainString()));
        }
    }

    /** Oldest first. */
    private List<JsonNode> log(Customer customer) {
        List<JsonNode> all = new ArrayList<>();
        String continuation = "";
        do {
            JsonNode page = customer.api()
                    .read(
                            "private/get_transaction_log",
                            "'currency': '%s', 'start_timestamp': 0, 'count': 1000%s",
                            world.setup().currency(),
                            continuation);
            page.get("logs").forEach(all::add);
            continuation = page.hasNonNull("continuation") ? ", 'continuation': " + page.get("continuation") : "";
        } while (!continuation.isEmpty());
        return all.reversed();
    }
}
