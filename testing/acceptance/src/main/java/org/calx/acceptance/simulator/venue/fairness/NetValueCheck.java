package org.calx.acceptance.simulator.venue.fairness;

import static org.calx.acceptance.simulator.venue.market.Fields.micros;
import static org.calx.acceptance.simulator.venue.market.Fields.money;
import static org.calx.acceptance.simulator.venue.market.Fields.rows;
import static org.calx.acceptance.simulator.venue.market.Fields.text;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.machines.Machines;
import org.calx.acceptance.simulator.venue.market.Finance;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Quiet;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.grid.state.Lease;
import tools.jackson.databind.JsonNode;

/** An approval, a listing or a change of VAT changes no net value of an open deal, at once or through a later fixing. */
record NetValueCheck(World world, Machines machines) implements Check {
    private static final String ACT = "act-changes-value";
    private static final String FIXING = "fixing-moves-alone";

    /** The services exchange their facts within this time. */
    private static final Duration EFFECT_TIME = Duration.ofSeconds(6);

    /** More than the passing of those seconds takes from the value of a deal that has a day left. */
    private static final long DRIFT_ONE_IN = 1_000;

    private static final long DRIFT_MICROS = 1_000_000;

    /** The index may wait this long before it takes a price that has doubled or halved. */
    private static final int FOLLOWING_DAYS = 4;

    private static final int WATCHED_MONTHS = 6;
    private static final int HOURS_PER_LOT = 730;

    /** Performs an act unless a fault is open, and compares the open deals' values before and after it. */
    void compareAround(String name, Runnable act) {
        if (!world.incidents().isHealthy()) {
            return;
        }
        boolean isRecovering = world.incidents().since(world.now().minus(Quiet.RECOVERY)).stream()
                .anyMatch(fault -> !world.incidents().endOf(fault).equals(Instant.MAX));
        YearMonth month = YearMonth.from(world.today());
        Map<String, Long> beforeMicros = valuesMicros();
        act.run();
        world.venue().runFor(EFFECT_TIME);
        // Values also change while the venue catches up after a repair, and when its curve moves on by a month.
        if (!world.tally().judgesUnless(ACT, isRecovering || !month.equals(YearMonth.from(world.today())))) {
            return;
        }
        valuesMicros().forEach((subject, micros) -> {
            long oldMicros = beforeMicros.getOrDefault(subject, micros);
            if (Math.abs(micros - oldMicros) > DRIFT_MICROS + Math.abs(oldMicros) / DRIFT_ONE_IN) {
                world.violate(
                        Promise.QUOTE_IS_KEPT,
                        ACT,
                        "%s changes %s from %s to %s".formatted(name, subject, money(oldMicros), money(micros)));
            }
        });
    }

    /** Returns values by a name that includes the deal's stage, so that a payment, a default or a breakdown in between is not compared. */
    private Map<String, Long> valuesMicros() {
        Map<String, Long> values = new TreeMap<>();
        months().limit(WATCHED_MONTHS).forEach(future -> {
            JsonNode evidence = world.staff()
                    .read("public/ticker", "'instrument_name': '%s'", future)
                    .path("mark_evidence");
            if (evidence.hasNonNull("reference_price")) {
                values.put("a lot of " + future + " on the curve", micros(evidence, "reference_price") * HOURS_PER_LOT);
            }
        });
        for (Customer provider : machines.providers()) {
            addContracts(values, provider);
            for (JsonNode loan : rows(Finance.read(provider, "get_loans"), "state", "active")) {
                if (loan.hasNonNull("collateral_value")) {
                    values.put(
                            "the collateral of loan %s with %d working GPUs after %d entries"
                                    .formatted(
                                            loan.get("id"),
                                            workingGpus(provider, loan),
                                            world.entries().of(JournalFeed.GRID).size()),
                            micros(loan, "collateral_value"));
                }
            }
        }
        return values;
    }

    private static int workingGpus(Customer party, JsonNode loan) {
        return party.api()
                .read("private/finance.get_machines", "'loan_id': %s", loan.get("id"))
                .valueStream()
                .mapToInt(title -> title.get("working_gpus").asInt())
                .sum();
    }

    private void addContracts(Map<String, Long> values, Customer party) {
        // A new tax can let a waiting bid meet an offer of a contract's hours.
        long resales = machines.store()
                .leases
                .all()
                .filter(lease -> lease.origin == Lease.Origin.RESALE)
                .count();
        for (JsonNode contract :
                rows(party.api().read("private/grid.get_contracts", "").get("contracts"), "state", "active")) {
            String name = "contract %s with %d paid months after %d resales"
                    .formatted(
                            contract.get("contract_id"),
                            contract.get("months").findValues("lease_id").size(),
                            resales);
            values.put("the buyer's security under " + name, micros(contract, "buyer_security/required"));
            values.put("the provider's security under " + name, micros(contract, "provider_security/required"));
        }
    }

    /** Returns the names of the month futures, nearest first. */
    Stream<String> months() {
        return world.staff()
                .read("public/get_instruments", "'currency': '%s', 'kind': 'future'", model())
                .valueStream()
                .sorted(Comparator.comparingLong(
                        future -> future.get("expiration_timestamp").asLong()))
                .map(future -> text(future, "instrument_name"))
                .filter(name -> name.matches("[A-Z0-9]+-\\d{1,2}[A-Z]{3}\\d\\d"));
    }

    /** Every deal settles on the fixings, so nothing that happens at the venue may move them by a micro. */
    @Override
    public void daily() {
        TreeMap<LocalDate, Long> fixingsMicros = new TreeMap<>();
        world.staff()
                .read("public/calx.get_index_history", "'index_name': '%s', 'count': 1000", model())
                .forEach(fixing -> fixingsMicros.put(LocalDate.parse(text(fixing, "date")), micros(fixing, "price")));
        fixingsMicros.tailMap(world.setup().firstDate()).forEach((date, micros) -> {
            Map.Entry<LocalDate, Long> earlier = fixingsMicros.lowerEntry(date);
            if (earlier != null && standsStill(world.setup(), earlier.getKey().minusDays(FOLLOWING_DAYS), date)) {
                world.tally().judged(FIXING);
                if (!micros.equals(earlier.getValue())) {
                    world.violate(
                            Promise.QUOTE_IS_KEPT,
                            FIXING,
                            "no list price has changed, but the index goes from %s to %s on %s"
                                    .formatted(money(earlier.getValue()), money(micros), date));
                }
            }
        });
    }

    /** Returns whether the list prices are the same on all days from the first to the last. */
    static boolean standsStill(Setup setup, LocalDate first, LocalDate last) {
        return first.datesUntil(last.plusDays(1))
                        .map(date -> setup.price(setup.models().getFirst(), date))
                        .distinct()
                        .count()
                == 1;
    }

    private String model() {
        return world.setup().models().getFirst();
    }
}
