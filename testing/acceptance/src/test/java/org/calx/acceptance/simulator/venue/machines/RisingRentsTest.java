package org.calx.acceptance.simulator.venue.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.InstanceOfAssertFactories.DOUBLE;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Journal;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.analytics.internal.bill.BillAnswers;
import org.calx.analytics.internal.bill.BillReader;
import org.calx.analytics.internal.bill.HedgePlan;
import org.calx.analytics.internal.bill.Planner;
import org.calx.app.CsvText;
import org.calx.grid.money.Focus;
import org.calx.index.input.ObservationCsv;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * A venue of {@code calx init} with simulated prices and machines. Six clouds list 2.50 throughout, and a seventh keeps raising its price
 * and relisting. Four providers ask 2.50 in August and 3.75 from September. Each renter has four GPUs, and the first hedges September.
 */
class RisingRentsTest {
    private static final LocalDate FIRST = LocalDate.of(2026, 8, 31);
    private static final String FUTURE = "'instrument_name': 'H100-30SEP26'";

    private static final String RENT_FUTURE = "'instrument_name': 'H100RENT-30SEP26'";

    /** Ten renters' first 32 hours, spread over a week, support a position of one lot. */
    private static final String RENT_PRODUCT = """
            products.H100RENT = ${products.H100} { benchmark = H100-RENT }
            markets.COMPUTE.months.H100RENT { count = 3, units = 730 }
            services.index.review.min-position-lots = 1
            """;

    /** One GPU for 720 hours at 1.25 more. */
    private static final double EXTRA_RENT = 900;

    @TempDir
    Path folder;

    private World world;
    private Clusters clusters;
    private List<Customer> renters;
    private int requests;
    private boolean approves = true;

    @AfterEach
    void stop() {
        world.venue().close();
    }

    @Test
    void twentyRentersCarryTheIndexAndOneMoreCannotMoveIt() {
        hedge(20, RENT_PRODUCT);
        assertThat(tracking("H100RENT").has("warning")).isFalse();
        assertThat(tracking().get("fitting_product").asString()).isEqualTo("H100RENT");
        // 80 GPUs ran for 8 hours, and there are 128.
        assertThat(world.staff()
                        .read("public/analytics.get_barometer", "")
                        .valueStream()
                        .filter(row -> "utilisation H100/DE"
                                .equals(row.get("measure").asString() + " "
                                        + row.get("scope").asString()))
                        .map(row -> row.get("value").asDouble()))
                .singleElement(DOUBLE)
                .isCloseTo(640.0 / (128 * 24), within(0.001));
        raiseRents(72);
        moveTo(1, 17);
        assertThat(index("H100RENT").get("index_price").asDouble()).isEqualTo(2.5);
        assertThat(index("H100RENT").get("indicative_index_price").asDouble()).isEqualTo(3.75);
        assertThat(renters.getLast()
                        .api()
                        .attempt("private/buy", RENT_FUTURE + ", 'amount': 2, 'price': 2.40")
                        .error())
                .hasMessage("POSITION_LIMIT");

        clusters.all().forEach(cluster -> ask(cluster, 9));
        rent(customer("pusher"), 32, 24);
        moveTo(1, 21);
        assertThat(index("H100RENT").get("index_price").asDouble()).isEqualTo(3.75);
        assertThat(tracking("H100RENT").at("/own/recovered").asDouble()).isEqualTo(1);
        moveTo(2, 21);
        assertThat(index("H100RENT").get("index_price").asDouble()).isEqualTo(3.75);
        assertThat(index().get("index_price").asDouble()).isEqualTo(2.5);
        assertThat(world.staff()
                        .read("public/ticker", RENT_FUTURE)
                        .get("mark_price")
                        .asDouble())
                .isGreaterThan(2.5 + 0.8 * 1.25);
        world.venue()
                .calx("index", "verify", world.venue().folder().resolve("index/out"))
                .orThrow();
    }

    @Test
    @Tag("long")
    void theSettledHedgeRecoversTheRise() {
        Customer dealer = hedge(20, RENT_PRODUCT);
        moveTo(1, 9);
        dealer.api().call("private/sell", RENT_FUTURE + ", 'amount': 1, 'price': 2.50");
        renters.getFirst().api().call("private/buy", RENT_FUTURE + ", 'amount': 1, 'price': 2.50");
        double before = dealer.money("equity").doubleValue();
        raiseRents(15 * 24);
        moveTo(16, 10);
        renters.forEach(renter -> rent(renter, 4, 15 * 24));
        moveTo(32, 21);
        assertThat(world.staff()
                        .read("public/get_last_settlements_by_instrument", RENT_FUTURE + ", 'type': 'delivery'")
                        .get("settlements"))
                .isNotEmpty();
        double recovered = (before - dealer.money("equity").doubleValue()) / EXTRA_RENT;
        System.out.println("share of the extra rent that the hedge has paid: " + recovered);
        assertThat(recovered).isBetween(0.8, 1.05);
    }

    @Test
    void statusAsksForApprovalsAndThenNobodyGainsByRentingOrRelisting() {
        approves = false;
        Customer dealer = hedge(20, RENT_PRODUCT + "services.index.review.min-position-lots = 200");
        assertThat(tracking().get("warning").asString()).isEqualTo("list_prices");
        assertThat(world.venue().status().out())
                .contains("H100-RENT leaves out rentals", "compliance has not approved");

        // It also owns the cloud that relists, and buys all that the limit allows.
        Customer pusher = customer("pusher");
        world.allCustomers().forEach(this::approve);
        moveTo(1, 9);
        dealer.api().call("private/sell", FUTURE + ", 'amount': 196, 'price': 2.50");
        pusher.api().call("private/buy", FUTURE + ", 'amount': 196, 'price': 2.50");
        BigDecimal before = pusher.money("equity");
        renters.subList(0, 10).forEach(renter -> rent(renter, 4, 8));
        clusters.all().forEach(cluster -> ask(cluster, 3));
        renters.subList(10, 20).forEach(renter -> rent(renter, 4, 8));
        rent(pusher, 4, 8);
        moveTo(1, 22);

        assertThat(world.venue().status().out())
                .doesNotContain("leaves out rentals")
                .contains("H100-RENT is not listed yet");
        assertThat(tracking().has("fitting_product")).isFalse();
        assertThat(renters.getFirst()
                        .api()
                        .attempt("public/ticker", RENT_FUTURE)
                        .error())
                .isNotNull();
        assertThat(index().get("index_price").asDouble()).isEqualTo(2.5);
        // It has paid for 32 hours at 3.00. As the deciding vote, it would have gained 71,540.
        assertThat(pusher.money("equity").subtract(before).doubleValue()).isCloseTo(-96, within(1.0));
    }

    @Test
    void aPlanReadsTheVenuesOwnBill() {
        hedge(4, "");
        Customer committed = customer("committed");
        rent(committed, 8, 12 * 24);
        // The bill has hours once they are paid.
        moveTo(2, 21);
        HedgePlan.PlanAssumption open = plan(renters.getFirst()).assumptions().getFirst();
        assertThat(open.model() + " " + open.currency()).isEqualTo("H100 USD");
        assertThat(open.price().orElseThrow()).isEqualByComparingTo("2.50");
        assertThat(open.committedGpus()).isZero();
        assertThat(plan(renters.getFirst()).usage().getFirst().hours())
                .as("four GPUs for eight hours")
                .isEqualByComparingTo("32");
        assertThat(plan(committed).assumptions().getFirst().committedUntil()).contains(FIRST.plusDays(12));
    }

    private HedgePlan plan(Customer customer) {
        List<String> lines = new ArrayList<>(List.of(CsvText.line(Focus.COLUMNS)));
        for (JsonNode row : customer.api().readAll("private/grid.get_bill", "rows", "'month': '2026-08'")) {
            lines.add(CsvText.line(Focus.COLUMNS.stream()
                    .map(column -> row.get(column).asString())
                    .toList()));
        }
        return new Planner(List.of(), YearMonth.of(2026, 10), 1, 100)
                .plan(BillReader.read(world.setup().write("own.csv", String.join("\n", lines))), BillAnswers.NONE);
    }

    @Test
    void aThinVenueWarnsBeforeTheRise() {
        hedge(4, "");
        assertThat(tracking().get("warning").asString()).isEqualTo("list_prices");
        assertThat(tracking().get("advice").asString()).contains("firm contract");
        raiseRents(8);
        moveTo(2, 21);
        assertThat(index().get("index_price").asDouble()).isEqualTo(2.5);
        assertThat(tracking().get("warning").asString()).isEqualTo("own_rents");
        assertThat(tracking().at("/venue/rent_change").asDouble()).isEqualTo(0.5);
        Path bill = world.setup().write("bill.csv", """
                ChargePeriodStart,ChargePeriodEnd,ChargeCategory,BillingCurrency,BilledCost,EffectiveCost,ConsumedQuantity,ConsumedUnit,PricingQuantity,PricingUnit,ChargeDescription
                2026-07-01T00:00:00Z,2026-08-01T00:00:00Z,Usage,USD,14880,14880,744,Hours,744,Hours,p5.48xlarge
                """);
        assertThat(world.venue()
                        .calx(
                                "hedge",
                                "plan",
                                bill,
                                "--from",
                                "2026-10",
                                "--venue",
                                world.venue().url())
                        .orThrow())
                .contains("TRACKING ERROR", "has not followed this venue's rents");
    }

    @Test
    void anEarlierMethodologyHoldsWhatRelistingHasLifted() {
        open("services.index.methodology = calx-3");
        moveTo(3, 21);
        assertThat(world.venue().status().out()).contains("H100 for 2026-09-03", "outside the range of its inputs");
    }

    private void open(String setting) {
        Setup setup = new Setup(1, 35, new Setup.Choices(false, false, FIRST, "short", false), folder);
        StringBuilder csv = new StringBuilder(ObservationCsv.HEADER + "\n");
        for (int day = -3; day < setup.days(); day++) {
            for (int cloud = 0; cloud < 7; cloud++) {
                int step = cloud == 0 ? Math.max(0, day) : 0;
                csv.append("%s,list,c%d,,US,H100,%d,on-demand,USD,gpu-hour,%s,,direct,0\n"
                        .formatted(
                                FIRST.plusDays(day),
                                cloud,
                                1 + step / 3,
                                List.of(2.5, 2.8, 3.14).get(step % 3)));
            }
        }
        setup.setPrices((_, _) -> new BigDecimal("2.50"));
        setup.addInitOptions("--prices", setup.write("prices.csv", csv.toString()));
        setup.addSetting(setting);
        world = new World(setup, setup.create(), new Journal(_ -> {}), List.of());
    }

    /** Plays the last day of August, and returns the seller of the hedge. */
    private Customer hedge(int renterCount, String setting) {
        open(setting);
        clusters = new Clusters(world);
        world.watch(List.of(clusters));
        IntStream.range(0, 4)
                .forEach(each -> clusters.join(
                        new Turn(
                                world,
                                customer("provider" + each),
                                world.setup().random("rack" + each)),
                        4));
        renters = IntStream.range(0, renterCount)
                .mapToObj(each -> customer("renter" + each))
                .toList();
        Customer dealer = customer("dealer");
        moveTo(0, 9);
        clusters.all().forEach(cluster -> ask(cluster, 2.5));
        renters.forEach(renter -> rent(renter, 4, 8));
        dealer.api().call("private/sell", FUTURE + ", 'amount': 4, 'price': 2.50");
        renters.getFirst().api().call("private/buy", FUTURE + ", 'amount': 4, 'price': 2.50");
        moveTo(0, 21);
        return dealer;
    }

    private void raiseRents(int hours) {
        moveTo(1, 9);
        clusters.all().forEach(cluster -> ask(cluster, 3.75));
        renters.forEach(renter -> rent(renter, 4, hours));
    }

    private Customer customer(String name) {
        Customer customer = world.openAccount(name, Set.of());
        world.bank().deposit(customer, BigDecimal.valueOf(200_000));
        customer.allow("grid", BigDecimal.valueOf(100_000));
        return approves ? approve(customer) : customer;
    }

    private Customer approve(Customer customer) {
        customer.api()
                .call(
                        "private/supervision.submit_application",
                        """
                'application': {'name': '%s Simulated', 'company': false, 'country': 'DE', 'birth_date': '1980-01-01',
                'identifier': 'P%d', 'owners': [], 'bank_accounts': ['%s'], 'risk_disclosure_accepted': true,
                'experience_years': 5, 'can_bear_losses': true}""",
                        customer,
                        customer.accountId(),
                        customer.bankAccount());
        customer.api()
                .call(
                        "private/supervision.add_document",
                        "'kind': 'identity', 'content': '%s'",
                        Base64.getEncoder().encodeToString("%PDF-1.4 simulated".getBytes(StandardCharsets.UTF_8)));
        world.staff()
                .call(
                        "private/supervision.decide_application",
                        "'account_id': %d, 'revision': %s, 'state': 'approved', 'reason': 'reviewed'",
                        customer.accountId(),
                        customer.api()
                                .call("private/supervision.complete_application", "")
                                .get("revision"));
        return customer;
    }

    private static void ask(Cluster cluster, double price) {
        cluster.owner
                .api()
                .call(
                        "private/grid.set_price",
                        "'cluster_id': %s, 'price': {'model': 'H100', 'price': %s, 'dynamic': false, 'spare_nodes': 0}",
                        cluster.id(),
                        price);
    }

    private void rent(Customer renter, int gpus, int hours) {
        renter.api()
                .call(
                        "private/grid.rent",
                        "'model': 'H100', 'gpus': %d, 'hours': %d, 'request_id': 'r%d', 'max_price': 10",
                        gpus,
                        hours,
                        ++requests);
    }

    private void moveTo(int day, int hour) {
        world.advanceTo(FIRST.plusDays(day).atTime(hour, 0).toInstant(ZoneOffset.UTC));
    }

    private JsonNode index() {
        return index("H100");
    }

    private JsonNode index(String product) {
        return world.staff().read("public/get_index_price", "'index_name': '" + product + "'");
    }

    private JsonNode tracking() {
        return tracking("H100");
    }

    private JsonNode tracking(String product) {
        return renters.getFirst().api().read("private/analytics.get_own_tracking", "'product': '" + product + "'");
    }
}
