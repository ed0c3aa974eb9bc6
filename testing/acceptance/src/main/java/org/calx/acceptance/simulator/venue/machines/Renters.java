package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.grid.api.Renting.LeaseView;
import tools.jackson.databind.JsonNode;

/** Customers who rent machines for a period, and change their minds. */
final class Renters {
    private static final String LEASE = "'lease_id': %s";
    private static final int LONG_RENTAL_HOURS = 200;

    private Renters() {}

    static List<Action> actions(Actions actions) {
        return List.of(
                actions.of("rent", 0.5, Renters::rentNow, "rent").basic(),
                actions.of(
                        "rent-guaranteed",
                        0.15,
                        (scene, turn) -> rent(scene, turn, turn.random().nextInt(1, 3), "'tier': 'guaranteed'"),
                        "rent"),
                actions.of("reserve", 0.4, Renters::reserve, "rent"),
                actions.of("rent-on", 0.15, Renters::rentOn, "rent"),
                actions.of("extend", 0.35, Renters::extend, "extend"),
                actions.of(
                        "release",
                        0.3,
                        (scene, turn) ->
                                scene.withLease(turn, _ -> true, (buyer, lease) -> release(scene, buyer, lease)),
                        "release",
                        "accept_usage"),
                actions.of(
                        "adjust-lease",
                        0.5,
                        Renters::adjust,
                        "replace",
                        "set_autostop",
                        "set_renewal",
                        "accept_price",
                        "check_lease",
                        "audit_lease",
                        "transfer_lease",
                        "set_sharing"),
                actions.of("limit", 0.08, Renters::limit, "set_budget", "set_provider_choice"));
    }

    private static void rentNow(Scene scene, Turn turn) {
        String tier = turn.pick(List.of("standard", "standard", "standard", "guaranteed", "spot"));
        rent(scene, turn, turn.chance(0.1) ? 2 * SimulatedGpus.PER_NODE : Draws.gpus(turn), "'tier': '" + tier + "'");
    }

    private static void reserve(Scene scene, Turn turn) {
        rent(scene, turn, Math.max(Draws.gpus(turn), Draws.gpus(turn)), "'start_s': " + Draws.laterS(turn, 100));
    }

    private static void rentOn(Scene scene, Turn turn) {
        scene.withLease(
                turn,
                lease -> !scene.isOfJob(lease),
                (buyer, lease) -> rent(scene, buyer, lease.gpus(), "'start_s': " + lease.endS()));
    }

    private static void rent(Scene scene, Turn turn, int gpus, String terms) {
        BigDecimal hours = turn.chance(0.3) ? turn.amount(0.1, 12) : BigDecimal.valueOf(12L * Draws.hours(turn, 25));
        rent(scene, turn, gpus, hours, terms);
    }

    /** Returns the quoted total. */
    static BigDecimal rent(Scene scene, Turn turn, int gpus, BigDecimal hours, String terms) {
        String demand =
                "'model': '%s', 'gpus': %s, 'hours': %s, %s".formatted(Draws.model(scene.world), gpus, hours, terms);
        JsonNode quote = turn.call(GRID + "get_own_quote", demand);
        scene.allow(turn, quote.get("total").decimalValue());
        JsonNode lease = turn.call(
                GRID + "rent", demand + ", 'request_id': '%s', 'max_price': %s", Draws.id(turn), quote.get("price"));
        scene.deals
                .of(lease.get("lease_id").asLong())
                .quoted(quote.get("price").decimalValue(), quote.get("total").decimalValue());
        return quote.get("total").decimalValue();
    }

    private static void extend(Scene scene, Turn turn) {
        scene.withLease(
                turn,
                lease -> !scene.deals.of(lease.leaseId()).isOfContract(),
                (buyer, lease) -> extend(scene, buyer, lease));
    }

    static void extend(Scene scene, Turn buyer, LeaseView lease) {
        String longer = (LEASE + ", 'end_s': %s")
                .formatted(lease.leaseId(), lease.endS() + 6 * Draws.HOUR_S * Draws.hours(buyer, 50));
        JsonNode quote = buyer.call(GRID + "get_extension_quote", longer);
        scene.allow(buyer, quote.get("total").decimalValue());
        scene.deals
                .of(lease.leaseId())
                .quotedMore(
                        quote.get("price").decimalValue(), quote.get("total").decimalValue());
        buyer.call(GRID + "extend", longer + ", 'max_price': %s", quote.get("price"));
    }

    static void release(Scene scene, Turn turn, LeaseView lease) {
        scene.walkingAway.leave(turn, lease.leaseId(), () -> turn.call(GRID + "release", LEASE, lease.leaseId()));
        if (turn.chance(0.3)) {
            turn.call(GRID + "accept_usage", LEASE, lease.leaseId());
        }
    }

    private static void adjust(Scene scene, Turn turn) {
        scene.withLease(turn, lease -> !scene.isOfJob(lease), (buyer, lease) -> {
            String id = LEASE.formatted(lease.leaseId());
            String request = id + ", 'request_id': '" + Draws.id(turn) + "'";
            turn.<Runnable>pick(List.of(
                            () -> buyer.call(GRID + "replace", id),
                            () -> buyer.call(
                                    GRID + "set_autostop", id + ", 'idle_minutes': %s", 60 * Draws.hours(turn, 48)),
                            () -> renew(scene, buyer, lease),
                            () -> buyer.call(GRID + "check_lease", request),
                            () -> scene.world.staff().call(GRID + "audit_lease", request),
                            () -> buyer.call(
                                    GRID + "set_sharing",
                                    "'kind': 'lease', 'id': '%s', 'shared': true",
                                    lease.leaseId()),
                            () -> buyer.other()
                                    .ifPresent(other -> buyer.call(
                                            GRID + "transfer_lease",
                                            request + ", 'to_account': %s, 'reference': 'a gift'",
                                            other.accountId()))))
                    .run();
        });
    }

    private static void renew(Scene scene, Turn turn, LeaseView lease) {
        BigDecimal budget = Money.value(
                lease.price(), lease.gpus() * (lease.endS() - lease.startS() + Draws.HOUR_S * Draws.hours(turn, 12)));
        Deal deal = scene.deals.of(lease.leaseId());
        scene.allow(turn, budget);
        // Only the answer states the price, and a fault may lose it.
        deal.quoted(null, deal.maxTotal == null ? null : deal.maxTotal.max(budget));
        turn.call(GRID + "set_renewal", LEASE + ", 'budget': %s", lease.leaseId(), budget);
        turn.call(GRID + "accept_price", LEASE + ", 'max_price': %s", lease.leaseId(), Draws.price(turn, 1, 2));
    }

    /** Limits the account's spending or its providers for two days. */
    private static void limit(Scene scene, Turn turn) {
        String choice = "'only': [], 'excluded': [%s]";
        if (turn.chance(0.5)) {
            BigDecimal budget = turn.amount(100, 20_000);
            turn.call(GRID + "set_budget", "'amount': %s", budget);
            scene.world.later(Duration.ofDays(2), "lifting a budget", () -> turn.call(GRID + "set_budget", ""));
            BigDecimal total =
                    rent(scene, turn, Draws.gpus(turn), BigDecimal.valueOf(LONG_RENTAL_HOURS), "'tier': 'standard'");
            if (total.compareTo(budget) > 0) {
                scene.violate(
                        Promise.QUOTE_IS_KEPT,
                        "over-budget",
                        turn.customer(),
                        "rents for " + total + " with a budget of " + budget);
            }
        } else {
            turn.call(
                    GRID + "set_provider_choice",
                    choice,
                    turn.pick(scene.clusters.all()).id());
            scene.world.later(
                    Duration.ofDays(2),
                    "taking all providers",
                    () -> turn.call(GRID + "set_provider_choice", choice, ""));
        }
    }
}
