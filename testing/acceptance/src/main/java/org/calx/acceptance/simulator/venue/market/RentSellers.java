package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.cents;
import static org.calx.acceptance.simulator.venue.market.Fields.is;
import static org.calx.acceptance.simulator.venue.market.Fields.micros;
import static org.calx.acceptance.simulator.venue.market.Fields.money;
import static org.calx.acceptance.simulator.venue.market.Fields.rows;
import static org.calx.acceptance.simulator.venue.market.Fields.sum;
import static org.calx.acceptance.simulator.venue.market.Fields.text;
import static org.calx.acceptance.simulator.venue.market.Fields.whole;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.model.Currency;
import org.calx.service.method.ApiJson;
import tools.jackson.databind.JsonNode;

/** Providers who sell their coming rent. What is sold must no longer count for the lenders on the same GPUs. */
record RentSellers(Finance finance) {
    static final String CHECK = "rent-financed-twice";

    private static final long MIN_FACE_MICROS = 5_000_000;
    private static final double MAX_FACE = 200_000;

    /** Discounting and idle time make sold rent worth less than its face, but not this much less. */
    private static final int MIN_VALUE_PERCENT = 10;

    List<Action> actions() {
        return List.of(
                Finance.action(
                                "rent.lease",
                                0.5,
                                this::sellRent,
                                "offer_lease_receivable",
                                "cancel_lease_receivable",
                                "buy_lease_receivable")
                        .basic(),
                Finance.action(
                        "rent.delivery",
                        0.25,
                        this::sellDelivery,
                        "offer_receivable",
                        "cancel_receivable",
                        "buy_receivable"));
    }

    /** The signed statement of a contract or a lease that the customer provides. */
    static Optional<JsonNode> anyStatement(Turn turn) {
        List<JsonNode> ids = new ArrayList<>();
        rows(PriceSetters.contracts(turn.customer()), "side", "provider")
                .forEach(contract -> ids.add(contract.get("contract_id")));
        if (ids.isEmpty() || turn.chance(0.4)) {
            rows(
                            rows(
                                    rows(turn.read("private/grid.get_sales", "").get("leases"), "delivery_id", ""),
                                    "tier",
                                    "standard",
                                    "guaranteed"),
                            "state",
                            "reserved",
                            "running")
                    .forEach(lease -> ids.add(lease.get("lease_id")));
        }
        return turn.any(ids).map(id -> turn.call("private/grid.get_lease_statement", "'lease_id': %s", id));
    }

    private void sellRent(Turn turn) {
        for (Customer customer : Borrowers.inTurn(turn)) {
            Turn seller = turn.as(customer);
            Optional<JsonNode> lease = anyStatement(seller);
            if (lease.isPresent()) {
                double unpaid = ApiJson.MAPPER
                                .readTree(text(lease.get(), "statement"))
                                .findValue("unpaid_micros")
                                .asDouble()
                        / Currency.MICROS;
                JsonNode offer = finance.command(
                        seller,
                        "offer_lease_receivable",
                        "'terms': {'lease': %s, 'face': %s}",
                        lease.get(),
                        cents(Math.min(MAX_FACE, unpaid)
                                * turn.amount(0.01, 0.95).doubleValue()));
                finance.answer(seller, offer, "cancel_lease_receivable", investor -> buy(investor, customer, offer));
                return;
            }
        }
    }

    private void buy(Turn investor, Customer seller, JsonNode offer) {
        String model = text(offer, "lease/model");
        List<JsonNode> loans = loans(seller, model);
        finance.act(investor, "buy_lease_receivable", offer);
        long before = micros(sum(loans, "collateral_value"));
        long face = micros(offer, "face");
        if (face < MIN_FACE_MICROS
                || before < face
                || !investor.world().incidents().isHealthy()) {
            return;
        }
        boolean isSold = !rows(
                        rows(Finance.read(seller, "get_lease_receivables"), "id", offer.get("id")), "state", "active")
                .isEmpty();
        boolean isAllPledged = Borrowers.titles(seller, model).stream()
                .noneMatch(title -> rows(loans, "id", title.get("loan_id")).isEmpty());
        long after = micros(sum(loans(seller, model), "collateral_value"));
        if (isSold
                && isAllPledged
                && before - after < face * MIN_VALUE_PERCENT / 100
                && !isOnWorthlessGpus(seller, loans, offer)) {
            investor.world()
                    .violate(
                            Promise.MISBEHAVING_DOES_NOT_PAY,
                            CHECK,
                            "%s has pledged all its GPUs and sells %s of their rent to %s; its lenders see a value of %s before and %s after"
                                    .formatted(seller, money(face), investor.customer(), money(before), money(after)));
        }
    }

    /** A loan whose nodes have failed shows the sale among its claims, but has no value left to lose. */
    private static boolean isOnWorthlessGpus(Customer seller, List<JsonNode> loans, JsonNode offer) {
        return loans.stream()
                .filter(loan -> micros(loan, "collateral_value") == 0)
                .map(loan -> seller.api().read("private/finance.get_claims", "'loan_id': %s", loan.get("id")))
                .anyMatch(claims -> !rows(rows(claims, "kind", "sold_rent"), "id", offer.get("id"))
                        .isEmpty());
    }

    private static List<JsonNode> loans(Customer borrower, String model) {
        return Finance.read(borrower, "get_loans")
                .valueStream()
                .filter(loan -> is(loan, "borrower", borrower.accountId())
                        && is(loan, "state", "requested", "active", "defaulted")
                        && is(loan, "terms/model", model)
                        && loan.hasNonNull("collateral_value"))
                .toList();
    }

    private void sellDelivery(Turn turn) {
        Finance.withAny(turn, PrivateDeals::deliveries, (_, delivery) -> turn.world()
                .customer(whole(delivery, "seller"))
                .filter(Customer::isPresent)
                .map(turn::as)
                .ifPresent(seller -> {
                    JsonNode offer = finance.command(
                            seller,
                            "offer_receivable",
                            "'terms': {'delivery_id': %s, 'face': %s}",
                            delivery.get("delivery_id"),
                            turn.amount(50, 1_000));
                    finance.answer(
                            seller,
                            offer,
                            "cancel_receivable",
                            investor -> finance.act(investor, "buy_receivable", offer));
                }));
    }
}
