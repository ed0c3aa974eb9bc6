package org.calx.acceptance.simulator.venue.money;

import static org.calx.acceptance.simulator.venue.story.Rows.sum;
import static org.calx.acceptance.simulator.venue.story.Rows.where;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** Every hold and payment belongs to a deal, and what a service says of its deals is what the cash has done. */
record DealCheck(World world, Activity activity, Differences differences) implements Check {

    private static final Predicate<JsonNode> RENT =
            where("purpose", "usage", "correction", "credit", "fee", "cover", "commission", "tax");

    @Override
    public void daily() {
        Map<Customer, JsonNode> fleets = new LinkedHashMap<>();
        world.customers()
                .forEach(customer -> fleets.put(customer, customer.api().read("private/grid.get_fleet", "")));
        // A refund is on the bill before its debtor has the cash.
        boolean isAllPaid = sum(fleets.values().stream(), "owed").signum() == 0;
        fleets.forEach((customer, fleet) -> {
            activity.of(customer)
                    .filter(where("kind", "hold", "release", "paid", "received"))
                    .filter(item -> !item.hasNonNull("purpose"))
                    .reduce((_, older) -> older)
                    .ifPresent(item -> world.violate(
                            Promise.MONEY_IS_EXPLAINED,
                            "payment-without-deal",
                            customer + " is not told what this was for: " + item));
            List<JsonNode> cardLines = customer.api().readAll("private/grid.get_card_activity", "lines", "");
            checkHeldRent(customer, fleet, cardLines);
            if (isAllPaid) {
                checkBills(customer, fleet, cardLines);
            }
            checkFinance(customer);
        });
    }

    private void checkHeldRent(Customer customer, JsonNode fleet, List<JsonNode> cardLines) {
        BigDecimal held = sum(Stream.concat(lines(customer, "grid"), cardLines.stream()), "held");
        BigDecimal needed = customer.api()
                .read("private/grid.get_spending", "")
                .get("held")
                .decimalValue()
                .add(fleet.get("bond").decimalValue());
        // No method shows a seller's cover, so only a shortfall is wrong for those who have given security.
        boolean hasGivenSecurity = lines(customer, "grid")
                        .filter(where("kind", "hold"))
                        .anyMatch(where("purpose", "cover").or(where("subject", "contract")))
                || held.compareTo(needed) > 0 && isSeller(customer);
        differences.compare(
                "rent-hold",
                "what is held for " + customer + "'s leases, bids and bond",
                needed,
                hasGivenSecurity ? held.min(needed) : held,
                world.incidents().exceptions().held("grid", customer.accountId()));
    }

    /** A reseller covers its loss, also once its buyer has sold the hours on. */
    private static boolean isSeller(Customer customer) {
        return customer.api().readAll("private/grid.get_sales", "leases", "").stream()
                        .anyMatch(where("state", "reserved", "running", "ended"))
                || customer.api().readAll("private/grid.get_leases", "leases", "").stream()
                        .anyMatch(lease -> lease.get("notes").toString().contains("resold"));
    }

    private void checkBills(Customer customer, JsonNode fleet, List<JsonNode> cardLines) {
        List<JsonNode> invoices = activity.months()
                .map(month -> customer.api()
                        .read("private/grid.get_invoice", "'month': '%s', 'buyer': {'name': '%s'}", month, customer))
                .toList();
        BigDecimal stated = fleet.get("earned").decimalValue().subtract(sum(invoices.stream(), "gross"));
        List<JsonNode> byCard =
                cardLines.stream().filter(line -> line.hasNonNull("lease_id")).toList();
        BigDecimal moved = sum(lines(customer, "grid").filter(RENT), "amount")
                .add(sum(byCard.stream(), "amount"))
                .add(sum(byCard.stream(), "held"));
        // Each line of an invoice is rounded to cents, and one that rounds to nothing is left out.
        BigDecimal rounding = BigDecimal.valueOf(
                invoices.stream()
                        .mapToInt(invoice -> Math.max(1, invoice.get("lines").size()))
                        .sum(),
                2);
        differences.compare(
                "bill",
                customer + "'s earnings less rent",
                stated,
                moved,
                rounding.add(customer.estateClaims())
                        .add(world.incidents().exceptions().paid("grid", customer.accountId())));
    }

    private void checkFinance(Customer customer) {
        List<JsonNode> movements = new ArrayList<>();
        JsonNode page = customer.api().read("private/finance.get_movements", "");
        while (!page.isEmpty()) {
            page.forEach(movements::add);
            page = customer.api()
                    .read(
                            "private/finance.get_movements",
                            "'before_id': %s",
                            movements.getLast().get("id"));
        }
        movements.removeIf(where("state", "done").negate());
        Predicate<JsonNode> isOwn = where("from_account", customer.accountId());
        differences.compare(
                "finance-payment",
                "what " + customer + " has received",
                sum(
                        movements.stream()
                                .filter(where("to_account", customer.accountId())
                                        .and(isOwn.negate())),
                        "amount"),
                sum(financeLines(customer).filter(where("kind", "received")), "amount"),
                world.incidents().exceptions().paid("finance", customer.accountId()));
        movements.removeIf(isOwn.negate());
        Predicate<JsonNode> isPayment = movement -> movement.hasNonNull("to_account");
        BigDecimal held = sum(financeLines(customer), "held");
        differences.compare(
                "finance-hold",
                customer + "'s held cash",
                sum(movements.stream().filter(isPayment.negate()), "amount")
                        .subtract(sum(movements.stream().filter(isPayment), "amount")),
                held,
                world.incidents().exceptions().held("finance", customer.accountId()));
    }

    /** Exchanges of currencies are not among the service's movements. */
    private Stream<JsonNode> financeLines(Customer customer) {
        return lines(customer, "finance")
                .filter(where("purpose", "currency_exchange", "fx_quote", "fx_deal")
                        .or(where("subject", "currency_quote", "currency_deal"))
                        .negate());
    }

    private Stream<JsonNode> lines(Customer customer, String service) {
        return activity.of(customer).filter(where("service", service));
    }
}
