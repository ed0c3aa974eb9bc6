package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.calx.acceptance.simulator.venue.story.Caller;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Rows;
import tools.jackson.databind.JsonNode;

/** What the exchange holds of a customer for the compute market is what that customer's deals show. */
record HeldCash(Scene scene) implements Check {
    @Override
    public void daily() {
        if (scene.history.faults(0, scene.nowS()).anyMatch(History::isLoss)
                || !scene.history.wasCalm(scene.nowS(), scene.nowS())) {
            return;
        }
        for (Customer customer : scene.world.customers()) {
            BigDecimal held = scene.hold(customer, "held");
            BigDecimal shown = Money.sum(scene.deals
                            .all()
                            .filter(deal -> deal.buyer == customer)
                            .map(deal -> deal.view.held()))
                    .add(otherHolds(customer));
            boolean paysByCard =
                    scene.history.callsOf(customer, "pay_by_card").findAny().isPresent();
            if (Money.exceeds(shown, held) && !paysByCard
                    || Money.exceeds(held, shown) && !mayHaveUnlistedHolds(customer)) {
                scene.violate(
                        Promise.MONEY_IS_EXPLAINED,
                        "hold-differs-from-deals",
                        customer,
                        "has %s held for machines, and deals that show %s".formatted(held, shown));
            }
        }
    }

    private BigDecimal otherHolds(Customer customer) {
        List<JsonNode> holders = new ArrayList<>();
        Caller api = customer.api();
        if (has(customer, "buy", "sell")) {
            api.read(GRID + "get_open_orders", "").forEach(holders::add);
        }
        if (has(customer, "accept_answer", "answer_tender")) {
            customer.api()
                    .readAll(GRID + "get_contracts", "contracts", "")
                    .forEach(contract ->
                            holders.add(contract.get(contract.get("side").asString() + "_security")));
        }
        scene.history
                .callsOf(customer, "guarantee_contract")
                .map(call -> call.params().get("contract_id").asLong())
                .distinct()
                .forEach(id -> holders.add(api.read(GRID + "get_guarantee", "'contract_id': %s", id)));
        BigDecimal bond = has(customer, "set_bond")
                ? api.read(GRID + "get_fleet", "").get("bond").decimalValue()
                : BigDecimal.ZERO;
        return bond.add(Rows.sum(holders.stream(), "held"));
    }

    private boolean has(Customer customer, String... methods) {
        return scene.history.callsOf(customer, methods).findAny().isPresent();
    }

    /** No method of the market shows a conversion's deposit, or a reseller's loss on hours that are still open. */
    private boolean mayHaveUnlistedHolds(Customer customer) {
        return has(customer, "convert", "quote_basis")
                        && scene.history.calls("convert").findAny().isPresent()
                || scene.history
                        .callsOf(customer, "sell", "resell", "set_idle_floor")
                        .filter(call -> call.params().has("lease_id"))
                        .anyMatch(offer -> scene.deals
                                .all()
                                .anyMatch(deal -> deal.isOpen()
                                        && deal.id()
                                                > offer.params().get("lease_id").asLong()
                                        && deal.view.endS()
                                                <= offer.result().path("end_s").asLong(Long.MAX_VALUE)));
    }
}
