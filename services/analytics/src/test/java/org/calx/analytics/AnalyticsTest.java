package org.calx.analytics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.calx.analytics.internal.bill.IndexTracking;
import org.calx.analytics.internal.book.Desk;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.SenderRole;
import org.calx.service.Connection;
import org.calx.service.ServiceRuntime;
import org.calx.service.Standby;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.Store;
import org.calx.testkit.venue.ClockedVenue;
import org.calx.view.Detail;
import org.calx.view.ProductView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class AnalyticsTest {
    private static final int SENDER = 9;
    private static final int DAYS = 90;
    private static final String METHOD = "public/analytics.get_outlook";

    /** Utilisation moves the next day's price by 2 %, which the last value cannot know. */
    @Test
    void anOperatorsFactorThatLeadsTheIndexMakesTheForecast(@TempDir Path folder) throws IOException {
        LocalDate today = LocalDate.of(2027, 1, 15);
        ClockedVenue venue = new ClockedVenue(Instant.parse("2027-01-15T12:00:00Z"), today);
        venue.done(venue.operator.registerSender(SENDER, SenderRole.OPERATOR, 0));
        StringBuilder csv = new StringBuilder("date,product,factor,value\n");
        SplittableRandom random = new SplittableRandom(1);
        double price = 2.5;
        for (LocalDate day : today.minusDays(DAYS).datesUntil(today).toList()) {
            venue.done(venue.operator.publishFixing(new Fixing(
                    ClockedVenue.PRODUCT, (int) day.toEpochDay(), Math.round(price * 1e6), 5, FixingStatus.FINAL)));
            boolean isBusy = random.nextBoolean();
            csv.append(day).append(",H100,utilisation,").append(isBusy ? "0.9\n" : "0.5\n");
            price *= isBusy ? 1.02 : 1 / 1.02;
        }
        FactorFile factors = new FactorFile(Files.writeString(folder.resolve("factors.csv"), csv));
        Standby.Timing timing = Standby.Timing.of(Duration.ofMillis(150), Duration.ofMillis(450), false);
        try (Store store = Store.sqlite(folder.resolve("analytics.db"));
                ServiceRuntime runtime = new ServiceRuntime(
                        Connection.of(venue.exchange, venue.exchange::feed), SENDER, null, timing, Detail.LISTINGS)) {
            store.migrate("analytics", new AnalyticsProvider().migrations());
            ServiceApi api = new ServiceApi("analytics");
            JsonNode offers = JsonMapper.shared().readTree("""
                [{"model": "H100", "capacity": 64, "available": 16}, {"model": "H100", "capacity": 0, "available": 8},
                 {"model": "B300", "capacity": 8, "available": 8}]""");
            Utilisation utilisation = new Utilisation((_, _) -> offers, Runnable::run);
            runtime.start(
                    new Analytics(
                            runtime,
                            api,
                            Optional.of(factors),
                            Optional.of(utilisation),
                            new Desk(runtime, api, Optional.empty(), AnalyticsTest::untracked)),
                    store);
            for (long nowNs = 0; nowNs < 10_000_000_000L; nowNs += 50_000_000) {
                runtime.doWork(nowNs);
            }
            ProductView product = runtime.venue().listings().products().stream()
                    .filter(each -> "H100".equals(each.spec.code()))
                    .findFirst()
                    .orElseThrow();
            Map<Integer, Double> shares = runtime.transact(transaction -> Utilisation.byDay(transaction, product));
            assertThat(shares)
                    .as("48 of 64 are booked, and a resale adds none")
                    .isEqualTo(Map.of((int) today.toEpochDay(), 0.75));
            JsonNode outlook = api.call(METHOD, null, JsonMapper.shared().readTree("{\"product\":\"H100\"}"));
            assertThat(outlook.path("fixings")).hasSize(DAYS);
            JsonNode tomorrow = outlook.path("horizons").path(0);
            assertThat(tomorrow.path("uses_factors").asBoolean()).isTrue();
            assertThat(price)
                    .isBetween(
                            tomorrow.path("low").asDouble(),
                            tomorrow.path("high").asDouble());
            assertThat(tomorrow.path("last_value_error").asDouble()).isBetween(1.96, 2.0);
            assertThat(tomorrow.path("factors_error").asDouble()).isLessThan(1.2);
            assertThatThrownBy(() -> api.call(METHOD, null, JsonMapper.shared().readTree("{\"product\":\"X\"}")))
                    .hasMessageContaining("product");
        }
    }

    private static IndexTracking untracked(String product, int accountId) {
        return IndexTracking.of(product, Optional.empty(), Optional.empty(), Optional.empty());
    }
}
