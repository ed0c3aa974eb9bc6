package org.calx.acceptance.simulator.venue.fairness;

import static org.calx.acceptance.simulator.venue.market.Fields.micros;
import static org.calx.acceptance.simulator.venue.market.Fields.money;
import static org.calx.acceptance.simulator.venue.market.Fields.rows;
import static org.calx.acceptance.simulator.venue.market.Fields.text;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.calx.acceptance.simulator.venue.machines.Machines;
import org.calx.acceptance.simulator.venue.market.Fields;
import org.calx.acceptance.simulator.venue.market.Finance;
import org.calx.acceptance.simulator.venue.rent.GridStore;
import org.calx.acceptance.simulator.venue.rent.Hours;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Placement;
import tools.jackson.databind.JsonNode;

/**
 * No borrower gives its collateral away. Pledged GPUs that could earn their loan must stay able to, if they are never idle, cost nothing
 * and fetch the highest list price so far for every hour that is not let for less.
 */
final class CollateralCheck implements Check {
    private static final String CHECK = "collateral-given-away";
    private static final long MONTH_S = Duration.ofHours(730).toSeconds();

    private final World world;
    private final Machines machines;
    private final HonestCustomers honest;

    /** The loans that a loss of data has left uncovered, because one service forgot what the other had agreed. */
    private final Set<Long> uncoveredIds = new HashSet<>();

    CollateralCheck(World world, Machines machines, HonestCustomers honest) {
        this.honest = honest;
        this.world = world;
        this.machines = machines;
    }

    @Override
    public void afterRepair(Incident incident) {
        if (incident.losesData()) {
            shortfallsMicros().keySet().stream().filter(uncoveredIds::add).forEach(_ -> world.tally()
                    .excused(CHECK));
        }
    }

    @Override
    public void daily() {
        shortfallsMicros().forEach((loanId, micros) -> {
            if (uncoveredIds.add(loanId)) {
                world.violate(
                        Promise.MISBEHAVING_DOES_NOT_PAY,
                        CHECK,
                        "the GPUs of loan %d are let so cheaply that they lack at least %s of its cover"
                                .formatted(loanId, money(micros)));
            }
        });
    }

    private Map<Long, Long> shortfallsMicros() {
        Map<Long, Long> shortfalls = new TreeMap<>();
        for (Customer provider : machines.providers()) {
            JsonNode titles = Finance.read(provider, "get_titles");
            for (JsonNode loan : rows(
                    rows(Finance.read(provider, "get_loans"), "borrower", provider.accountId()), "state", "active")) {
                long neededMicros = neededMicros(loan);
                long lifeS = loan.at("/terms/life_months").asLong() * MONTH_S;
                long maxRentMicros =
                        Hours.costMicros(maxPriceMicros(), loan.get("gpus").asLong() * lifeS);
                long discountMicros = rows(titles, "loan_id", loan.get("id")).stream()
                        .mapToLong(title -> discountMicros(title, lifeS))
                        .sum();
                world.tally().judged(CHECK);
                if (neededMicros <= maxRentMicros && neededMicros > maxRentMicros - discountMicros) {
                    shortfalls.put(loan.get("id").asLong(), neededMicros - maxRentMicros + discountMicros);
                }
            }
        }
        return shortfalls;
    }

    /** Returns the debt, with the margin that the honest lender has agreed. Other lenders also take covenants that fail from the start. */
    private long neededMicros(JsonNode loan) {
        long debtMicros = micros(loan, "loan/outstanding") - micros(loan, "reserve") - micros(loan, "swept");
        boolean hasMargin = honest.find(HonestCustomers.Role.LENDER)
                .filter(lender -> Fields.is(loan, "lender", lender.accountId()))
                .isPresent();
        return hasMargin ? debtMicros * 100 / HonestCustomers.MAX_LOAN_TO_VALUE_PERCENT : debtMicros;
    }

    /** Returns how much less than the list price the booked hours of a title's node earn within its life. */
    private long discountMicros(JsonNode title, long lifeS) {
        GridStore store = machines.store();
        long nowS = world.now().getEpochSecond();
        long micros = 0;
        for (Lease lease : store.leases
                .all()
                .filter(each -> each.isLive() && each.tier != Tier.SPOT && each.origin != Lease.Origin.DISK)
                .toList()) {
            for (Placement booking : lease.placements) {
                long bookedS = Math.min(booking.toS, nowS + lifeS) - Math.max(booking.fromS, nowS);
                if (bookedS > 0
                        && store.nodes.get(booking.nodeId).spec.uuids().stream()
                                .anyMatch(text(title, "uuids/0")::equalsIgnoreCase)) {
                    long priceMicros = Objects.requireNonNullElse(booking.costMicros, lease.priceMicros());
                    micros += Hours.costMicros(Math.max(0, maxPriceMicros() - priceMicros), booking.units * bookedS);
                }
            }
        }
        return micros;
    }

    private long maxPriceMicros() {
        Setup setup = world.setup();
        return setup.firstDate()
                .datesUntil(world.today().plusDays(1))
                .mapToLong(date -> micros(setup.price(setup.models().getFirst(), date)))
                .max()
                .orElseThrow();
    }
}
