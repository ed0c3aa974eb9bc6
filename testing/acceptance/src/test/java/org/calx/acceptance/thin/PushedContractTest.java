package org.calx.acceptance.thin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import org.calx.report.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A provider pushes a month's mark up before a lab signs, and down afterwards, on the venue that {@code calx init} writes. */
class PushedContractTest {
    private static final LocalDate DATE = LocalDate.of(2026, 8, 5);

    @Test
    void quotesChangeNeitherTheBasisNorTheSecurity(@TempDir Path temp) throws IOException {
        Plan plan = new Plan(Plan.Kind.BEYOND_STRESS, 0, 0, YearMonth.of(2026, 10), false, false, 0);
        try (ThinVenue venue = new ThinVenue(
                Seeds.get(), temp, plan, new JumpingPrices(plan, JumpingPrices.LAST_REAL_DATE.plusDays(1), 1))) {
            Customer lab = venue.openAccount("lab");
            Provider provider = new Provider(venue, "provider", 8, BigDecimal.TEN);
            for (Customer party : List.of(lab, provider.customer)) {
                party.deposit(BigDecimal.valueOf(2_000_000));
                party.allow("grid", BigDecimal.valueOf(9_000_000));
            }
            BigDecimal high = venue.markTimes(1.09);
            BigDecimal low = venue.markTimes(0.91);
            lab.api.call(
                    "private/grid.post_tender",
                    "'request_id': 'a', 'terms': {'model': 'H100', 'gpus': 64, 'months': 24, 'start_s': %d}"
                            .formatted(Instant.parse("2026-09-01T00:00:00Z").getEpochSecond()));
            JsonNode shown = provider.customer
                    .api
                    .call("private/grid.answer_tender", "'tender_id': 1, 'price': 2.50")
                    .at("/answers/0");

            assertThat(push(venue, provider, 5, high, "10:00")).isEqualByComparingTo(high);
            lab.api.call("private/grid.accept_answer", "'tender_id': 1, 'answer_id': 1");
            venue.awaitDueWork();
            assertThat(push(venue, provider, -5, low, "10:20"))
                    .as("five lots against 64 GPUs")
                    .isGreaterThan(low);
            assertThat(push(venue, provider, -20, low, "10:40")).isEqualByComparingTo(low);

            JsonNode contract = lab.api.call("private/grid.get_contracts", "").at("/contracts/0");
            assertThat(contract.get("confirmation")).isEqualTo(shown.get("confirmation"));
            assertThat(contract.at("/buyer_security/required").decimalValue())
                    .isEqualByComparingTo(shown.get("buyer_deposit").decimalValue())
                    .isEqualByComparingTo(contract.at("/buyer_security/held").decimalValue());
        }
    }

    /** Lets one quote stand until a time, and returns the mark. */
    private static BigDecimal push(ThinVenue venue, Provider provider, int lots, BigDecimal price, String until) {
        provider.customer.cancelAll();
        provider.customer.order(lots, price);
        venue.awaitDueWork();
        venue.setTime(DATE, until);
        provider.report();
        return venue.markTimes(1);
    }
}
