package org.calx.analytics;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalDate;
import org.calx.service.ServiceProvider;
import org.calx.service.method.Caller;
import org.calx.testkit.service.ServiceConformance;
import tools.jackson.databind.JsonNode;

/** Two fixings go into the outlook. */
class AnalyticsConformanceTest extends ServiceConformance {

    @Override
    protected ServiceProvider provider(InstantSource clock) {
        return new AnalyticsProvider();
    }

    @Override
    protected void begin() {
        venue.clocked.publishFixing(LocalDate.of(2027, 1, 13));
        venue.work();
    }

    @Override
    protected void finish() {
        venue.clocked.publishFixing(LocalDate.of(2027, 1, 14));
        venue.pass(Duration.ofMinutes(1));
    }

    @Override
    protected void assertOutcome() {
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
}
