package org.calx.acceptance.simulator.venue.people;

import static org.calx.acceptance.simulator.venue.story.Rows.where;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** Customers who leave, as all try to at the end. One who has nothing but cash gets it, and can close the account. */
record Leaving(World world, People people, Officers officers, AuthorityCheck authority) implements Check {
    private static final int MIN_STAYING = 3;

    private static final Duration NEXT_ATTEMPT = Duration.ofDays(2);
    private static final Duration LAST_REPORTS = Duration.ofSeconds(70);

    void start(Turn turn) {
        if (world.customers().stream().filter(Customer::isPresent).count() > MIN_STAYING) {
            turn.customer().standAside();
            proceed(turn);
        }
    }

    private void proceed(Turn turn) {
        if (!turn.customer().hasLeft()) {
            world.later(NEXT_ATTEMPT, "leaving", () -> proceed(turn));
            if (world.incidents().isHealthy()) {
                endDeals(turn);
                close(turn);
            }
        }
    }

    @Override
    public void atEnd() {
        RandomGenerator random = world.setup().random("leaving");
        List<Turn> turns = world.customers().stream()
                .map(customer -> new Turn(world, customer, random))
                .toList();
        // A provider can leave only once its buyers' leases are reported and paid.
        turns.forEach(this::endDeals);
        world.venue().runFor(LAST_REPORTS);
        for (Turn turn : turns) {
            endDeals(turn);
            close(turn);
        }
    }

    private void endDeals(Turn turn) {
        world.areas().forEach(area -> world.guard("leaving", () -> area.leave(turn)));
        turn.customer().api().readAll("private/grid.get_leases", "leases", "").stream()
                .filter(where("state", "ended"))
                .forEach(lease -> turn.customer()
                        .api()
                        .attempt("private/grid.accept_usage", "'lease_id': %s", lease.get("lease_id")));
    }

    private void close(Turn turn) {
        Customer customer = turn.customer();
        // Signing in is slow, so those who know of a deal do not ask.
        if (!turn.read("private/get_positions", "").valueStream().allMatch(where("size", 0))
                || !turn.read("private/grid.get_fleet", "").get("clusters").isEmpty()) {
            return;
        }
        Person admin = people.admin(turn);

        JsonNode open = admin.session().read("private/identity.get_closing", "").get("obligations");
        world.note(customer + " wants to close, and has " + open);
        List<JsonNode> left = open.valueStream()
                .filter(where("kind", "withdrawal", "cash").negate())
                .toList();
        if (!left.isEmpty()
                && left.stream().allMatch(where("kind", "held_cash"))
                && turn.read("private/finance.get_holdings", "").isEmpty()) {
            world.violate(Promise.WAY_OUT, "held-without-deal", customer + " has no deal left, but " + open);
        }
        JsonNode summary = customer.summary();
        // What closed positions have gained or lost becomes cash at the next settlement.
        if (!left.isEmpty()
                || isOverdrawn(customer)
                || summary.get("session_upl").decimalValue().signum() != 0) {
            return;
        }
        customer.api().attempt("private/cancel_all", "");
        officers.finishApplication(turn);
        withdrawAll(customer);
        Call closing = admin.session().attempt("private/identity.close_account", admin.proof());
        if (closing.isOk()) {
            onClosed(customer);
        } else {
            world.violate(
                    Promise.WAY_OUT,
                    "cannot-close",
                    customer + " owes nothing and has withdrawn all, but: "
                            + closing.error().getMessage());
        }
    }

    private static boolean isOverdrawn(Customer customer) {
        return customer.api()
                .read("private/get_account_summaries", "")
                .get("summaries")
                .valueStream()
                .anyMatch(summary -> summary.get("balance").decimalValue().signum() < 0);
    }

    private void withdrawAll(Customer customer) {
        world.bank().payWithdrawals();
        List<JsonNode> foreign = new ArrayList<>();
        for (JsonNode balance :
                customer.api().read("private/home.get_money", "").get("balances")) {
            if (balance.get("withdrawable").decimalValue().signum() > 0) {
                clearCases();
                Call withdrawal = withdraw(customer, balance);
                if (hasLostBankAccount(withdrawal)) {
                    customer.registerBankAccount();
                    world.venue().runFor(Duration.ofSeconds(2));
                    withdrawal = withdraw(customer, balance);
                }
                if (withdrawal.isOk()
                        && !where("currency", world.setup().currency()).test(balance)) {
                    foreign.add(withdrawal.result().get("id"));
                }
            }
        }
        clearCases();
        world.bank().payWithdrawals();
        // The simulated bank has only the main currency.
        foreign.forEach(id -> world.operate("withdrawals", "--paid", id));
    }

    private static Call withdraw(Customer customer, JsonNode balance) {
        return customer.api()
                .attempt(
                        "private/withdraw",
                        "'currency': %s, 'amount': %s, 'address': '%s'",
                        balance.get("currency"),
                        balance.get("withdrawable"),
                        customer.bankAccount());
    }

    /** A store that is turned back loses the bank accounts that were registered since. */
    private boolean hasLostBankAccount(Call withdrawal) {
        return !withdrawal.isOk()
                && "bank_account_not_registered".equals(withdrawal.error().error())
                && world.incidents().since(Instant.EPOCH, Incident.Kind.STORE_TURNED_BACK).stream()
                        .anyMatch(loss -> "service-identity".equals(loss.target()));
    }

    /** Taking all out may open a case, which holds that payment and the next currency's. */
    private void clearCases() {
        world.venue().runFor(Duration.ofSeconds(2));
        officers.clearDesk();
        world.venue().runFor(Duration.ofSeconds(2));
    }

    private void onClosed(Customer customer) {
        customer.leave();
        people.forgetAll(customer);
        authority.mustReject("the key of a closed account works", customer.api(), "private/get_positions", "");
        world.staff().call("private/identity.erase", "'account_id': %d", customer.accountId());
        world.staff().call("private/supervision.erase_customer", "'account_id': %d", customer.accountId());
    }
}
