package org.calx.analytics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.Set;
import org.calx.api.client.OrderRequest;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.Side;
import org.calx.service.ServiceProvider;
import org.calx.service.method.Caller;
import org.calx.testkit.service.ServiceConformance;
import org.calx.testkit.service.ServiceVenue;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Two fixings go into the outlook, and value a plan. */
class AnalyticsConformanceTest extends ServiceConformance {

    @Override
    protected ServiceProvider provider(InstantSource clock) {
        return new AnalyticsProvider();
    }

    /** A plan follows from the caller's own parameters and the public index. */
    @Override
    protected Set<String> openToOthers() {
        return Set.of("plan_hedge");
    }

    @Override
    protected void begin() {
        venue.clocked.publishFixing(LocalDate.of(2027, 1, 13));
        venue.work();
        venue.call(
                ServiceVenue.CUSTOMER,
                "private/analytics.add_to_book",
                "{'content': 'product,type,month,quantity,price\\nH100,plan,2027-03,1000,2.60'}");
    }

    @Override
    protected void finish() {
        venue.clocked.publishFixing(LocalDate.of(2027, 1, 14));
        venue.pass(Duration.ofMinutes(1));
    }

    @Override
    protected void assertOutcome() {
        assertThat(venue.call(ServiceVenue.CUSTOMER, "private/analytics.get_book", "{}")
                        .at("/totals/0/value")
                        .decimalValue())
                .isEqualByComparingTo("100");
        JsonNode outlook = venue.call(Caller.ANONYMOUS, "public/analytics.get_outlook", "{'product': 'H100'}");
        assertThat(outlook.path("fixings").findValuesAsString("date")).containsExactly("2027-01-13", "2027-01-14");
        JsonNode indices = venue.call(Caller.ANONYMOUS, "public/analytics.get_indices", "{}");
        assertThat(indices.findValuesAsString("unit")).containsExactly("gpu_hour", "mwh");
        assertThat(indices.at("/0/last/contributors").asInt()).isEqualTo(5);
        assertThat(venue.call(Caller.ANONYMOUS, "public/analytics.get_index_file", "{'product': 'H100'}")
                        .path("content")
                        .asString())
                .isEqualTo(
                        "date,price,currency,contributors,status\n2027-01-13,2.50,USD,5,final\n2027-01-14,2.50,USD,5,final\n");
    }

    @Test
    void aBookJoinsPositionsAndContractsAndChecksItsLimits() {
        begin();
        int march = (int) LocalDate.of(2027, 3, 1).toEpochDay();
        venue.done(venue.clocked.operator.listInstrument(
                new InstrumentSpec(1, "H100-31MAR27", 1, march, march + 30, march + 30, 730, 2_500_000)));
        venue.done(venue.clocked.operator.setMark(1, 2_500_000));
        venue.done(venue.clocked.operator.setRiskArray(1, 1, new long[16]));
        venue.done(venue.clocked.operator.setMarketPhase(
                1, (int) LocalDate.of(2027, 1, 15).toEpochDay(), MarketPhase.OPEN));
        venue.done(venue.gateway.submitOrder(OrderRequest.limit(ServiceVenue.COUNTERPARTY, 1, Side.SELL, 250, 1)));
        venue.done(venue.gateway.submitOrder(OrderRequest.limit(ServiceVenue.CUSTOMER, 1, Side.BUY, 250, 1)));
        add("H100,forward,2027-03,,170,2.40");
        ask("set_book_limits", "{'open_hours': 99}");
        // A start begins a round of valuations.
        venue.hosted().restart();
        venue.pass(Duration.ofMinutes(1));

        JsonNode book = ask("get_book", "{}");
        assertThat(book.path("parts").valueStream().map(part -> part.path("delta")
                        .asInt()))
                .containsExactly(-1_000, 730, 170, -100);
        assertThat(book.at("/totals/0/value").decimalValue()).isEqualByComparingTo("117");
        assertThat(book.at("/totals/0/stress_loss").decimalValue())
                .as("100 hours rise by 1.00")
                .isEqualByComparingTo("100");
        assertThat(book.at("/months/0/net_cost").decimalValue()).isEqualByComparingTo("2483");
        assertThat(book.path("history")).hasSize(1);
        assertThat(book.at("/history/0/alerts/0").asString()).isEqualTo("open_hours");
        assertThat(venue.call(ServiceVenue.STRANGER, "private/analytics.get_book", "{}")
                        .path("entries"))
                .isEmpty();
    }

    @Test
    void theReportSetsGainsAgainstThePriceVariance() {
        long[] indexMicros = {2_600_000, 3_000_000, 2_300_000};
        for (LocalDate date :
                LocalDate.of(2027, 1, 16).datesUntil(LocalDate.of(2027, 5, 2)).toList()) {
            int day = (int) date.toEpochDay();
            venue.done(venue.clocked.operator.setMarketPhase(1, day, MarketPhase.CLOSED));
            if (date.getDayOfMonth() == 5) {
                venue.done(venue.clocked.operator.publishFixing(
                        new Fixing(1, day, indexMicros[date.getMonthValue() - 2], 5, FixingStatus.FINAL)));
            }
        }
        add("H100,plan,2027-02,2027-04,1000,3.00\\nH100,swap,2027-02,2027-04,900,2.50");
        // The lab pays the index plus 0.50.
        String usage = "{'model': 'H100', 'currency': 'USD', 'month': '2027-0%d', 'hours': 1000, 'cost': %d}";
        String bills =
                "{'source': 'a', 'bills': [{'first_day': '2027-02-01', 'last_day': '2027-04-30', 'notes': [], 'usage': [%s, %s, %s]}]}"
                        .formatted(usage.formatted(2, 3_100), usage.formatted(3, 3_500), usage.formatted(4, 2_800));
        ask("add_bills_to_book", bills);
        ask("add_bills_to_book", bills);

        JsonNode report = ask("get_hedge_report", "{'month': '2027-04'}");
        assertThat(report.path("lines").valueStream().map(line -> line.path("net_cost")
                        .asInt()))
                .containsExactly(3_010, 3_050, 2_980);
        JsonNode test = report.at("/effectiveness/0");
        assertThat(test.path("offset").decimalValue()).isEqualByComparingTo("0.9");
        assertThat(test.path("slope").decimalValue()).isEqualByComparingTo("0.9");
        assertThat(test.path("over_hedge").decimalValue()).isZero();
        assertThat(test.path("passes_regression").asBoolean()).isTrue();
    }

    @Test
    void aKeptPlanCarriesTheBillsGpusForwardAtTheirMeanPrice() {
        begin();
        // December has 744 hours: 6 GPUs at 3.00, 2 of a variant at 5.00, and some in euros.
        String usage = "{'model': '%s', 'currency': '%s', 'month': '2026-12', 'hours': %d, 'cost': %d}";
        String plan =
                "{'months': 2, 'bills': [{'first_day': '2026-12-01', 'last_day': '2026-12-31', 'notes': [], 'usage': [%s]}]}";
        String euros = usage.formatted("H100", "EUR", 744, 9_000);
        String all = String.join(
                ",",
                usage.formatted("H100", "USD", 4_464, 13_392),
                usage.formatted("H100NVL", "USD", 1_488, 7_440),
                euros);
        ask("add_plan_to_book", plan.formatted(all));
        ask("add_plan_to_book", plan.formatted(all));

        assertThat(ask("get_book", "{}")
                        .path("entries")
                        .valueStream()
                        .filter(entry -> entry.path("reference").asString().startsWith("bill-"))
                        .map(entry -> entry.path("month").asString() + " "
                                + entry.path("quantity").asInt() + " "
                                + entry.path("price").asDouble()))
                .containsExactly("2027-02 5376 3.5", "2027-03 5952 3.5");
        assertThatThrownBy(() -> ask("add_plan_to_book", plan.formatted(euros))).hasMessageContaining("their currency");
    }

    private void add(String rows) {
        ask("add_to_book", "{'content': 'product,type,month,last_month,quantity,price\\n" + rows + "'}");
    }

    private JsonNode ask(String method, String params) {
        return venue.call(ServiceVenue.CUSTOMER, "private/analytics." + method, params);
    }

    private void addBill(String firstDay, String lastDay, int februaryCost) {
        String usage = "{'model': 'H100', 'currency': 'USD', 'month': '2027-02', 'hours': 100, 'cost': %d}";
        String bills = "{'source': 'a', 'bills': [{'first_day': '%s', 'last_day': '%s', 'notes': [], 'usage': [%s]}]}";
        ask("add_bills_to_book", bills.formatted(firstDay, lastDay, usage.formatted(februaryCost)));
    }

    private int februaryCost() {
        return ask("get_hedge_report", "{'month': '2027-02'}")
                .at("/lines/0/net_cost")
                .asInt();
    }

    @Test
    void billingPeriodsThatShareAMonthAddUp() {
        begin();
        addBill("2027-01-15", "2027-02-14", 300);
        addBill("2027-02-15", "2027-03-14", 250);
        assertThat(februaryCost()).isEqualTo(550);

        addBill("2027-02-15", "2027-03-14", 260);
        assertThatThrownBy(() -> addBill("2027-02-10", "2027-03-09", 1))
                .hasMessageContaining("only part of the stored bill of 2027-02-01 to 2027-02-14");
        assertThat(februaryCost())
                .as("a newer export replaces only its own days")
                .isEqualTo(560);

        addBill("2027-02-01", "2027-02-28", 570);
        assertThat(februaryCost()).isEqualTo(570);
    }
}
