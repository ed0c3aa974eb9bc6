package org.calx.acceptance.simulator.venue.fairness;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.calx.acceptance.simulator.venue.machines.Machines;
import org.calx.acceptance.simulator.venue.money.TaxArea;
import org.calx.acceptance.simulator.venue.people.Officers;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;

/** Approvals, listings and changes of VAT. None is a price, so each happens under the {@link NetValueCheck}. */
record AdministrativeActs(World world, Machines machines, NetValueCheck values) {
    /** The other steps of the round have had their effect by then. */
    private static final Duration AFTER_ROUND = Duration.ofMinutes(2);

    private static final Duration BEFORE_NEW_RATE = Duration.ofSeconds(5);

    /** Together with the hours, enough for a renter's full vote in an index. */
    private static final int RENTED_GPUS = 2;

    private static final int RENTED_HOURS = 14;
    private static final int OPTION_MONTH = 2;

    /** All customers rent well below the list price, and are then approved. Without supervision, they are only admitted and rated. */
    void approveRenters(Turn turn) {
        List<Customer> providers = new ArrayList<>(machines.providers());
        providers.removeIf(provider -> !provider.isPresent());
        providers.forEach(provider -> machines.ask(provider, Machines.price(turn, 0.7, 0.8)));
        for (Customer renter : present()) {
            Collections.rotate(providers, 1);
            providers.stream()
                    .filter(provider -> provider != renter)
                    .findFirst()
                    .ifPresent(provider -> world.guard(
                            "renting", () -> machines.rent(turn.as(renter), provider, RENTED_GPUS, RENTED_HOURS)));
        }
        perform("an approval", () -> present().forEach(customer -> approve(turn.as(customer))));
    }

    private void approve(Turn turn) {
        int accountId = turn.customer().accountId();
        world.staff().attempt("private/grid.rate_account", "'account_id': %d, 'rating': 'a'", accountId);
        if (!machines.providers().contains(turn.customer())) {
            world.staff().attempt("private/grid.admit_provider", "'account_id': %d, 'admitted': true", accountId);
        }
        if (!world.setup().isSmall()) {
            world.guard("approving", () -> Officers.apply(turn, "approved"));
        }
    }

    /** Lists options or a forward on one of the coming months. */
    void list(Turn turn) {
        perform(
                "a listing",
                () -> values.months().skip(OPTION_MONTH).findFirst().ifPresent(future -> {
                    LocalDate lastDate = world.today()
                            .plusWeeks(1)
                            .with(DayOfWeek.of(turn.random().nextInt(1, 6)));
                    if (turn.chance(0.5)) {
                        world.operate(
                                "list-options",
                                "--future",
                                future,
                                "--last-trading",
                                lastDate,
                                "--strike",
                                Machines.price(turn, 0.8, 1.2),
                                "--style",
                                "EUROPEAN");
                    } else {
                        world.operate("delivery", "forward", "--future", future, "--last-trading", lastDate);
                    }
                }));
    }

    /** Every customer states a new country or tax number, which changes the VAT on its open deals. */
    void changeTaxStatus(Turn turn) {
        perform("a change of tax status", () -> present().forEach(customer -> TaxArea.setDetails(turn.as(customer))));
    }

    /** Watches the second in which the venue's announced rate takes effect. */
    void awaitNewRate(long changeS) {
        Duration delay =
                Duration.between(world.now(), Instant.ofEpochSecond(changeS)).minus(BEFORE_NEW_RATE);
        if (delay.isPositive()) {
            world.later(
                    delay,
                    "a new rate",
                    () -> values.compareAround(
                            "a new rate of VAT", () -> world.venue().runFor(BEFORE_NEW_RATE)));
        }
    }

    private void perform(String name, Runnable act) {
        world.later(AFTER_ROUND, name, () -> values.compareAround(name, act));
    }

    private List<Customer> present() {
        return world.customers().stream().filter(Customer::isPresent).toList();
    }
}
