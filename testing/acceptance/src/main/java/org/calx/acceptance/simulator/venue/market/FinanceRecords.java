package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.is;
import static org.calx.acceptance.simulator.venue.market.Fields.rows;
import static org.calx.acceptance.simulator.venue.market.Fields.sum;
import static org.calx.acceptance.simulator.venue.market.Fields.text;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** What all customers together can read of the finance service at one moment. */
final class FinanceRecords {
    private static final int PAGE = 200;

    private final World world;
    private final Map<String, List<JsonNode>> deals = new TreeMap<>();
    private final NavigableMap<Long, JsonNode> movements = new TreeMap<>();
    private final List<Customer> users = new ArrayList<>();

    /** The movements that an earlier reading has seen done are not read again. */
    FinanceRecords(World world, Collection<JsonNode> earlier) {
        this.world = world;
        earlier.forEach(movement -> movements.put(Fields.id(movement), movement));
        long knownId = earlier.stream()
                .filter(movement ->
                        is(movement, "state", "sent") || isPayment(movement) && !is(movement, "state", "done"))
                .mapToLong(Fields::id)
                .min()
                .orElse(movements.isEmpty() ? 0 : movements.lastKey());
        for (Customer customer : world.customers()) {
            JsonNode page = Finance.read(customer, "get_movements");
            if (!page.isEmpty()) {
                users.add(customer);
            }
            while (!page.isEmpty()) {
                page.forEach(movement -> movements.put(Fields.id(movement), movement));
                long oldestId = Fields.id(page.get(page.size() - 1));
                page = page.size() < PAGE || oldestId <= knownId
                        ? MissingNode.getInstance()
                        : customer.api().read("private/finance.get_movements", "'before_id': %d", oldestId);
            }
        }
    }

    /** The customers whose cash has ever moved. */
    List<Customer> users() {
        return users;
    }

    Collection<JsonNode> movements() {
        return movements.values();
    }

    /** A movement is either a payment or a hold. */
    static boolean isPayment(JsonNode movement) {
        return movement.hasNonNull("to_account");
    }

    /** The deals of one list, such as {@code get_loans}, each once. */
    List<JsonNode> deals(String method) {
        return deals.computeIfAbsent(method, _ -> {
            Map<Long, JsonNode> byId = new TreeMap<>();
            users.forEach(customer -> Finance.read(customer, method).forEach(deal -> byId.put(Fields.id(deal), deal)));
            return List.copyOf(byId.values());
        });
    }

    /** A deal's payments for a purpose. One that the exchange has rejected counts, because it is sent again. */
    List<JsonNode> payments(String purpose, JsonNode deal) {
        return movements.values().stream()
                .filter(each -> isPayment(each)
                        && purpose.equals(each.get("purpose").asString())
                        && each.get("document_id").equals(deal.get("id")))
                .toList();
    }

    /** What the party in a role, such as {@code lender}, has got of those. */
    BigDecimal paid(String purpose, JsonNode deal, String role) {
        return sum(rows(payments(purpose, deal), "to_account", text(deal, role)), "amount");
    }

    void expect(String check, String what, BigDecimal actual, BigDecimal expected) {
        if (actual.compareTo(expected) != 0) {
            world.violate(
                    Promise.MONEY_IS_EXPLAINED,
                    check,
                    "%s is %s instead of %s".formatted(what, actual.toPlainString(), expected.toPlainString()));
        }
    }

    /** Allows for a cent of rounding. */
    void expectBetween(String check, String what, double actual, double min, double max) {
        if (actual < min - 0.01 || actual > max + 0.01) {
            world.violate(
                    Promise.MONEY_IS_EXPLAINED,
                    check,
                    String.format(Locale.ROOT, "%s is %.2f instead of %.2f to %.2f", what, actual, min, max));
        }
    }
}
