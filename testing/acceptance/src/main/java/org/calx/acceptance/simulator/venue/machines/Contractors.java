package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.BiConsumer;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Trait;
import org.calx.acceptance.simulator.venue.story.Turn;
import tools.jackson.databind.JsonNode;

/** Buyers and providers of firm contracts, their guarantors, and those who stop paying. */
final class Contractors {
    private static final String CONTRACT = "'contract_id': %s";
    static final long MAX_MONTH_S = 31 * Draws.DAY_S;

    /** More would leave no machines for other deals. */
    private static final int MAX_CONTRACTS = 2;

    private Contractors() {}

    static List<Action> actions(Actions actions) {
        return List.of(
                actions.of(
                        "contract-sign",
                        0.25,
                        Contractors::tender,
                        "post_tender",
                        "answer_tender",
                        "accept_answer",
                        "cancel_tender",
                        "rate_account"),
                actions.of(
                        "contract-care",
                        0.2,
                        (scene, turn) -> withContract(scene, turn, (party, contract) -> care(scene, party, contract)),
                        "pay_contract",
                        "terminate_contract",
                        "guarantee_contract"),
                actions.of("contract-replace", 0.3, Contractors::replace, "test_damages"),
                actions.of(
                        "contract-neglect",
                        0.02,
                        (scene, turn) -> withContract(scene, turn, (party, _) -> scene.stopPaying(party.customer()))));
    }

    private static List<JsonNode> active(Turn turn) {
        return turn.read(GRID + "get_contracts", "")
                .get("contracts")
                .valueStream()
                .filter(contract -> "active".equals(contract.get("state").asString()))
                .toList();
    }

    private static void withContract(Scene scene, Turn turn, BiConsumer<Turn, JsonNode> action) {
        scene.withFirst(turn, each -> each.any(active(each)), action);
    }

    private static void tender(Scene scene, Turn turn) {
        List<Turn> providers = scene.clusters.listed().stream()
                .map(cluster -> cluster.owner)
                .distinct()
                .filter(Customer::isPresent)
                .map(turn::as)
                .toList();
        boolean isWanted = turn.chance(0.9)
                && providers.stream()
                                .flatMap(provider -> active(provider).stream())
                                .map(contract -> contract.get("contract_id"))
                                .distinct()
                                .count()
                        < MAX_CONTRACTS;
        boolean isFixed = turn.chance(0.65);
        int gpus = Draws.gpus(turn);
        int months = turn.pick(List.of(1, 2, 2, 3, 12, 24, 36));
        if (turn.chance(0.3)) {
            scene.world
                    .staff()
                    .attempt(
                            GRID + "rate_account",
                            "'account_id': %s, 'rating': '%s'",
                            turn.customer().accountId(),
                            turn.pick(List.of("a", "b", "c")));
        }
        JsonNode id = post(scene, turn, gpus, Draws.laterS(turn, 72), months, isFixed);
        BigDecimal maxRent = Money.value(Draws.price(turn, 1.5, 2), gpus * months * MAX_MONTH_S);
        for (Turn provider : providers) {
            if (isWanted && provider.customer() != turn.customer()) {
                scene.allow(provider, maxRent);
                provider.customer()
                        .api()
                        .attempt(
                                GRID + "answer_tender",
                                "'tender_id': %s, 'price': %s",
                                id,
                                isFixed ? Draws.price(turn, 0.85, 1.1) : Draws.price(turn, 0.01, 0.1));
            }
        }
        turn.any(
                        turn.read(GRID + "get_tenders", "").get("tenders"),
                        tender -> tender.get("tender_id").equals(id)
                                && !tender.get("answers").isEmpty())
                .ifPresentOrElse(
                        tender -> {
                            scene.allow(turn, maxRent);
                            sign(scene, turn, id, tender.at("/answers/0"));
                        },
                        () -> turn.call(GRID + "cancel_tender", "'tender_id': %s", id));
    }

    /** Returns the number of the new tender. */
    static JsonNode post(Scene scene, Turn turn, int gpus, long startS, int months, boolean isFixed) {
        return turn.call(
                        GRID + "post_tender",
                        "'request_id': '%s', 'terms': {'model': '%s', 'gpus': %s, 'start_s': %s, 'months': %s, 'pricing': '%s'}",
                        Draws.id(turn),
                        Draws.model(scene.world),
                        gpus,
                        startS,
                        months,
                        isFixed ? "fixed" : "index")
                .get("tender_id");
    }

    /** Returns the number of the contract. */
    static JsonNode sign(Scene scene, Turn turn, JsonNode tenderId, JsonNode answer) {
        payIn(
                turn,
                answer.get("first_instalment")
                        .decimalValue()
                        .add(answer.get("buyer_deposit").decimalValue()));
        scene.clusters
                .named(answer.get("provider").asString())
                .ifPresent(cluster -> payIn(
                        turn.as(cluster.owner), answer.get("provider_deposit").decimalValue()));
        JsonNode signed = turn.call(
                GRID + "accept_answer", "'tender_id': %s, 'answer_id': %s", tenderId, answer.get("answer_id"));
        scene.awaitHolds();
        JsonNode contract = turn.read(GRID + "get_contract", CONTRACT, signed.get("contract_id"));
        new ContractWatch(scene).onSigned(answer, contract);
        if (contract.at("/months/0").hasNonNull("lease_id")
                && "buyer".equals(contract.get("side").asString())
                && turn.chance(0.7)) {
            JobUsers.runOn(
                    scene,
                    turn,
                    scene.deals.read(
                            turn.customer(), contract.at("/months/0/lease_id").asLong()));
        }
        return signed.get("contract_id");
    }

    /** Takes each test of damages one step further: asking for it, answering, or signing. */
    private static void replace(Scene scene, Turn turn) {
        for (Customer customer :
                scene.world.customers().stream().filter(Customer::isPresent).toList()) {
            Turn party = turn.as(customer);
            for (JsonNode contract : party.read(GRID + "get_contracts", "").get("contracts")) {
                if (contract.hasNonNull("replacement")
                        && !contract.get("replacement").hasNonNull("tender_id")) {
                    customer.api().attempt(GRID + "test_damages", CONTRACT, contract.get("contract_id"));
                }
            }
            party.any(party.read(GRID + "get_tenders", "").get("tenders"), tender -> tender.hasNonNull("answers_end_s"))
                    .ifPresent(tender -> answerOrSign(scene, party, tender));
        }
    }

    private static void answerOrSign(Scene scene, Turn party, JsonNode tender) {
        boolean isOwn = tender.get("own").asBoolean();
        if (isOwn != scene.nowS() >= tender.get("answers_end_s").asLong() || party.chance(0.5)) {
            return;
        }
        JsonNode terms = tender.get("terms");
        scene.allow(
                party,
                Money.value(
                        Draws.price(party, 1.5, 2),
                        terms.get("gpus").asLong() * terms.get("months").asLong() * MAX_MONTH_S));
        if (!isOwn) {
            party.customer()
                    .api()
                    .attempt(
                            GRID + "answer_tender",
                            "'tender_id': %s, 'price': %s, 'buys': %s",
                            tender.get("tender_id"),
                            "fixed".equals(terms.get("pricing").asString())
                                    ? Draws.price(party, 0.7, 1.3)
                                    : Draws.price(party, 0.01, 0.1),
                            tender.hasNonNull("sale"));
        } else if (!tender.get("answers").isEmpty()) {
            sign(scene, party, tender.get("tender_id"), tender.at("/answers/0"));
        }
    }

    /** A party that is short of cash usually brings what signing needs. */
    private static void payIn(Turn party, BigDecimal amount) {
        if (party.customer().is(Trait.SHORT_OF_CASH) && party.chance(0.8)) {
            party.world().bank().deposit(party.customer(), amount);
        }
    }

    private static void care(Scene scene, Turn party, JsonNode contract) {
        String side = contract.get("side").asString();
        JsonNode id = contract.get("contract_id");
        if (contract.get("buyer".equals(side) ? "provider_security" : "buyer_security")
                .hasNonNull("call_due_s")) {
            party.call(GRID + "terminate_contract", CONTRACT, id);
        } else if (party.chance(0.5)) {
            scene.allow(party, BigDecimal.ZERO);
            party.call(GRID + "pay_contract", CONTRACT, id);
        } else {
            party.other().map(party::as).ifPresent(guarantor -> {
                BigDecimal amount = party.amount(200, 5_000);
                scene.allow(guarantor, amount);
                guarantor.call(
                        GRID + "guarantee_contract", CONTRACT + ", 'side': '%s', 'amount': %s", id, side, amount);
            });
        }
    }
}
