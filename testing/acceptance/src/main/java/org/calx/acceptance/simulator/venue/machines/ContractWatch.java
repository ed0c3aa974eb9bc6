package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.grid.api.Renting.LeaseView;
import tools.jackson.databind.JsonNode;

/** A firm contract keeps its price, costs a provider nothing who delivers, and compensates a buyer who gets nothing. */
record ContractWatch(Scene scene) implements Check {
    static final String BLAMELESS = "blameless-provider-pays";

    /** The circumstance of a month, or a resold part, that began during a fault of the venue. */
    static final String MISSED_START = "missed-start";

    /** Lost hours are settled well within this time. */
    private static final long SETTLING_S = 2 * Draws.DAY_S;

    private static final Pattern CLOSE_OUT = Pattern.compile("closed out in the provider's default, for ([\\d.]+) ");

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
        if (!"active".equals(contract.get("state").asString()) || !scene.history.wasCalm(scene.nowS(), scene.nowS())) {
            return;
        }
        scene.deals.of(contract.at("/months/0/lease_id").asLong(0)).isOfContract = true;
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

    private void check(JsonNode contract) {
        String name = "contract " + contract.get("contract_id");
        announceMonths(contract);
        List<Deal> months = new ArrayList<>();
        for (JsonNode month : contract.get("months")) {
            Deal deal = scene.deals.of(month.path("lease_id").asLong(0));
            if (deal.view != null) {
                deal.quoted(
                        ("fixed".equals(contract.get("pricing").asString()) ? contract : month)
                                .get("price")
                                .decimalValue(),
                        null);
                deal.isOfContract = true;
                months.add(deal);
            }
        }
        long startS = contract.at("/months/0/start_s").asLong();
        BigDecimal damages = contract.get("damages").decimalValue();
        boolean hasDelivered = !scene.wasDown(contract.get("provider").asString(), startS, scene.nowS())
                && scene.deals
                        .all()
                        .noneMatch(deal -> deal.noted("upheld")
                                && deal.view
                                        .provider()
                                        .equals(contract.get("provider").asString()));
        if (hasDelivered
                && !contract.hasNonNull("defaulter")
                && (damages.compareTo(closeOutValue(contract)) > 0 || contract.hasNonNull("cure_due_s"))) {
            scene.violate(
                    Promise.NOBODY_PAYS_FOR_ANOTHER,
                    BLAMELESS,
                    name,
                    "costs its provider %s, whose machines have always worked".formatted(damages),
                    causes(startS, contract.get("provider").asString()));
        }
        // A converted lease has its contract's number, and is credited only a rise of the price.
        boolean isConverted = contract.get("contract_id").equals(contract.at("/months/0/lease_id"));
        if (damages.signum() == 0 && !isConverted && months.stream().anyMatch(this::hasLostHours)) {
            scene.violate(
                    Promise.MISBEHAVING_DOES_NOT_PAY,
                    "outage-is-free",
                    name,
                    "has lost hours, for which its provider pays nothing");
        }
        if (damages.signum() > 0
                && months.stream().noneMatch(deal -> deal.hasLostHistory)
                && scene.history.wasCalm(scene.nowS(), scene.nowS())) {
            checkDamages(name, contract, damages);
        }
    }

    /** What the contract was settled for, if its provider has really been in default; otherwise 0. */
    private BigDecimal closeOutValue(JsonNode contract) {
        Matcher stated = CLOSE_OUT.matcher(contract.path("reason").asString(""));
        Customer provider =
                scene.clusters.named(contract.get("provider").asString()).orElseThrow().owner;
        return stated.find() && (provider.hasLeft() || hasDefaulted(provider))
                ? new BigDecimal(stated.group(1))
                : BigDecimal.ZERO;
    }

    private static boolean hasDefaulted(Customer customer) {
        return customer.api()
                .read("private/finance.get_defaults", "")
                .valueStream()
                .anyMatch(each -> each.get("account_id").asInt() == customer.accountId());
    }

    /** A real agent learns of a lease an hour ahead, and then starts it without the venue. */
    private void announceMonths(JsonNode contract) {
        scene.clusters.named(contract.get("provider").asString()).ifPresent(cluster -> contract.get("months")
                .forEach(month -> cluster.agent.expect(month.get("start_s").asLong() - Draws.HOUR_S)));
    }

    private String[] causes(long startS, String provider) {
        boolean hasMissedStart = scene.deals
                .all()
                .filter(deal -> deal.view.provider().equals(provider)
                        && deal.view.startS() >= startS
                        && deal.isOfMachines()
                        && !scene.isOfJob(deal.view))
                .anyMatch(deal -> !scene.history.wasCalm(deal.view.startS(), deal.view.startS()));
        return Stream.concat(
                        Stream.of(scene.history.circumstances(startS, scene.nowS())),
                        Stream.of(MISSED_START).filter(_ -> hasMissedStart))
                .toArray(String[]::new);
    }

    private boolean hasLostHours(Deal deal) {
        LeaseView lease = deal.view;
        long toS = Math.min(lease.endS(), scene.nowS() - SETTLING_S);
        // Hours that the venue could not begin earn no credit.
        long fromS = scene.history.heardS(lease.startS(), toS);
        long deliveredS = scene.clusters
                .truths()
                .mapToLong(truth -> truth.deliveredUnitS(deal.place(), fromS, toS))
                .sum();
        return deal.isOfMachines()
                && !deal.noted("disputed")
                && !deal.hasLostHistory
                && scene.history.wasCalm(toS, scene.nowS())
                && deliveredS < lease.gpus() * (toS - fromS - Draws.HOUR_S);
    }

    /** What the security has covered has been paid in cash. */
    private void checkDamages(String name, JsonNode contract, BigDecimal damages) {
        // A contract that was closed out before its first month may have paid before a loss of data.
        BigDecimal paid = CashFlows.read(scene, 0)
                .getOrDefault(contract.get("contract_id").asLong(), CashFlows.NONE)
                .paidBy(_ -> true);
        boolean hasOtherCover = scene.world.allCustomers().stream().anyMatch(scene.history::hasTitles)
                || scene.history.calls("guarantee_contract").findAny().isPresent();
        // These are paid under the contract's number too, and may wait for their payer's cash.
        BigDecimal corrections = Money.sum(contract.path("adjustments")
                        .valueStream()
                        .filter(each -> each.get("paid").asBoolean())
                        .map(each -> each.get("amount").decimalValue().abs()))
                .add(contract.at("/replacement/correction")
                        .asDecimal(BigDecimal.ZERO)
                        .abs());
        if (Money.exceeds(paid, damages.add(corrections))
                || !hasOtherCover
                        && Money.exceeds(
                                damages.subtract(contract.get("claimed").decimalValue()), paid)) {
            scene.violate(
                    Promise.MONEY_IS_EXPLAINED,
                    "damages-differ-from-payments",
                    name,
                    "shows damages of %s, and %s was paid".formatted(damages, paid));
        }
    }
}
