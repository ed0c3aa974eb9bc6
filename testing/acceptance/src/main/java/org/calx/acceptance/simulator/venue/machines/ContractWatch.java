package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.math.BigDecimal;
import java.util.Map;
import java.util.TreeMap;
import org.calx.acceptance.simulator.venue.rent.GridStore;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.grid.money.journal.GridEntryType;
import org.calx.grid.state.FirmContract;
import tools.jackson.databind.JsonNode;

/** A firm contract is signed as it was answered, and costs a provider nothing whose machines work. */
record ContractWatch(Scene scene) implements Check {
    @Override
    public void daily() {
        scene.history
                .calls("accept_answer")
                .map(Call::customer)
                .distinct()
                .filter(buyer -> !buyer.hasLeft())
                .flatMap(buyer -> buyer.api().readAll(GRID + "get_contracts", "contracts", "").stream())
                .filter(contract -> "buyer".equals(contract.get("side").asString()))
                .forEach(this::check);
    }

    /** Compares a contract that has just been signed with the answer that its buyer accepted. */
    void onSigned(JsonNode answer, JsonNode contract) {
        announceMonths(contract);
        if (!"active".equals(contract.get("state").asString())
                || !scene.judgesIfCalm("contract-differs-from-answer", scene.nowS(), scene.nowS())) {
            return;
        }

        new TreeMap<>(Map.of(
                        "price",
                        "/price",
                        "first_instalment",
                        "/months/0/rent",
                        "buyer_deposit",
                        "/buyer_security/held",
                        "provider_deposit",
                        "/provider_security/held"))
                .forEach((shown, signed) -> {
                    // A curve that is not flat moves some security at once.
                    BigDecimal amount = contract.at(signed).decimalValue();
                    BigDecimal quoted = answer.get(shown).decimalValue();
                    if (shown.endsWith("deposit") ? Money.exceeds(quoted, amount) : Money.differs(quoted, amount)) {
                        scene.violate(
                                Promise.QUOTE_IS_KEPT,
                                "contract-differs-from-answer",
                                "contract " + contract.get("contract_id"),
                                "has a %s of %s instead of %s".formatted(shown, amount, quoted));
                    }
                });
    }

    private void check(JsonNode view) {
        announceMonths(view);
        FirmContract contract =
                scene.store.contracts.get(view.get("contract_id").asLong());
        long startS = contract.months.getFirst().startS;
        long damagesMicros = GridStore.sumMicros(scene.store.entries(GridEntryType.DAMAGES, contract), _ -> true);
        boolean hasDelivered = !scene.wasDown(view.get("provider").asString(), startS, scene.nowS())
                && scene.store
                        .leases
                        .all()
                        .filter(lease -> lease.contract() == contract.id)
                        .allMatch(lease -> scene.deals.of(lease.id).contested.isEmpty());
        if (scene.judgesUnless("blameless-provider-pays", !hasDelivered || contract.defaulter != null)
                && (damagesMicros > 0 || contract.cureDueS != 0)) {
            scene.violate(
                    Promise.NOBODY_PAYS_FOR_ANOTHER,
                    "blameless-provider-pays",
                    "contract " + contract.id,
                    "costs its provider %d micros, whose machines have always worked".formatted(damagesMicros),
                    scene.history.circumstances(startS, scene.nowS()));
        }
    }

    /** A real agent learns of a lease an hour ahead, and then starts it without the venue. */
    private void announceMonths(JsonNode contract) {
        scene.clusters.named(contract.get("provider").asString()).ifPresent(cluster -> contract.get("months")
                .forEach(month -> cluster.agent.expect(month.get("start_s").asLong() - Draws.HOUR_S)));
    }
}
