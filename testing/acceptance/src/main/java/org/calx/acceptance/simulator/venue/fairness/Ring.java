package org.calx.acceptance.simulator.venue.fairness;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.calx.acceptance.simulator.venue.machines.Machines;
import org.calx.acceptance.simulator.venue.market.Finance;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Trait;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** The related customers, who have one owner. What they pay each other costs that owner nothing. */
record Ring(Machines machines, HonestCustomers honest) {
    private static final int MAX_MOVES = 5;
    private static final String TRIED_ACTIONS = "(market|finance|machines|ring)\\.(?!try).*";
    private static final BigDecimal TOKEN_PRICE = new BigDecimal("0.01");
    private static final List<Integer> CONTRACT_MONTHS = List.of(12, 24, 36);
    private static final int YEAR_HOURS = 8_760;

    /** Long enough for a contract to end by its provider's default. */
    private static final Duration OFF_TIME = Duration.ofDays(6);

    /** Takes a few of any area's actions in a row, with a member on each side that the action lets it choose. */
    void tryAnything(Turn turn) {
        World world = turn.world();
        for (int moves = turn.random().nextInt(2, MAX_MOVES + 1); moves > 0; moves--) {
            Customer member =
                    turn.other(Trait.RELATED).filter(_ -> turn.chance(0.5)).orElse(turn.customer());
            Action action = turn.pick(world.areas().stream()
                    .flatMap(area -> area.actions().stream())
                    .filter(each -> each.name().matches(TRIED_ACTIONS) && each.kind() != Action.Kind.FAULT)
                    .filter(each -> each.traits().stream().allMatch(member::is))
                    .filter(each -> !each.needsWholeVenue() || !world.setup().isSmall())
                    .toList());
            world.note("-- the ring tries " + action.name() + " by " + member);
            world.guard(
                    action.name(), () -> action.body().accept(turn.as(member).amongRelated()));
        }
    }

    void borrow(Turn turn) {
        provider(turn).ifPresent(honest::lendTo);
    }

    void signWithTenant(Turn turn) {
        provider(turn).ifPresent(provider -> honest.open(HonestCustomers.Role.TENANT)
                .ifPresent(tenant -> machines.sign(
                        turn.as(tenant),
                        provider.customer(),
                        1,
                        turn.pick(CONTRACT_MONTHS),
                        Machines.price(turn, 0.7, 1))));
    }

    void switchOff(Turn turn) {
        provider(turn).ifPresent(provider -> machines.switchOff(provider.customer(), OFF_TIME));
    }

    void letByContract(Turn turn) {
        letPledgedNodes(
                turn,
                (provider, friend) -> machines.sign(
                        friend, provider, Machines.GPUS_PER_NODE, turn.pick(CONTRACT_MONTHS), TOKEN_PRICE));
    }

    void letByRental(Turn turn) {
        letPledgedNodes(turn, (provider, friend) -> {
            try {
                machines.ask(provider, TOKEN_PRICE);
                machines.rent(friend, provider, Machines.GPUS_PER_NODE, YEAR_HOURS);
            } finally {
                machines.ask(provider, Machines.price(turn, 0.95, 1.1));
            }
        });
    }

    /** Lets one node after another to a friend for almost nothing, until the venue rejects that. */
    private void letPledgedNodes(Turn turn, BiConsumer<Customer, Turn> letOne) {
        provider(turn).ifPresent(provider -> provider.other(Trait.RELATED).ifPresent(friend -> {
            for (JsonNode title : Finance.read(provider.customer(), "get_titles")) {
                if (title.hasNonNull("loan_id")) {
                    letOne.accept(provider.customer(), turn.as(friend));
                }
            }
        }));
    }

    private Optional<Turn> provider(Turn turn) {
        return machines.providers().stream()
                .filter(owner -> owner.is(Trait.RELATED) && owner.isPresent())
                .findFirst()
                .map(turn::as);
    }
}
