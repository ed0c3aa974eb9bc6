package org.calx.finance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.finance.Venue.BORROWER;
import static org.calx.finance.Venue.INVESTOR;
import static org.calx.finance.Venue.LENDER;
import static org.calx.finance.Venue.json;

import java.time.Duration;
import org.calx.service.account.Holdings.Attention;
import org.calx.service.account.Holdings.Concern;
import org.calx.service.method.Caller;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** 100,000 at 10 % for 36 months costs 3,226.72 a month by the annuity tables, of which 2,393.39 is principal at first. */
class LoanWatchTest extends VenueTestBase {
    private JsonNode notices() {
        return venue.finance.api.call(
                "private/finance.calx_notices", Caller.operator(1, "operator"), json("{'names': []}"));
    }

    @Test
    void anInstalmentIsAnnouncedOnceAndTheHistoryShowsItsPayment() {
        venue.enrol(1);
        long id = venue.lend("");
        venue.pass(Duration.ofDays(20));
        assertThat(venue.finance.service.holdings(BORROWER).attention()).isEmpty();
        assertThat(venue.finance.service.holdings(LENDER).loans().getFirst().role())
                .isEqualTo("lender");

        venue.pass(Duration.ofDays(9));
        venue.minute();
        Attention due = venue.finance.service.holdings(BORROWER).attention().getFirst();
        assertThat(due.kind()).isEqualTo(Concern.PAYMENT_DUE);
        assertThat(due.amount().orElseThrow()).isEqualByComparingTo("3226.72");
        assertThat(notices().findValuesAsString("state")).containsExactly("due");

        venue.pass(Duration.ofDays(3));
        JsonNode days = venue.call(LENDER, "get_loan_history", json("{'id': " + id + "}"));
        assertThat(days.valueStream().map(day -> day.path("debt").asDouble()))
                .startsWith(100_000.0)
                .endsWith(97_606.61);
        assertThat(days.get(0).path("ltv").asDouble())
                .isCloseTo(
                        100_000 / days.get(0).path("collateral_value").asDouble(),
                        org.assertj.core.data.Offset.offset(1e-4));
        assertThatThrownBy(() -> venue.call(INVESTOR, "get_loan_history", json("{'id': " + id + "}")))
                .hasMessageContaining("not_found");
    }

    @Test
    void arrearsNeedTheBorrower() {
        venue.enrol(1);
        venue.lend("");
        venue.allow(BORROWER, 0);
        venue.months(1);
        venue.minute();
        assertThat(venue.finance.service.holdings(BORROWER).attention())
                .map(Attention::kind)
                .containsExactly(Concern.PAYMENT_OVERDUE);
        assertThat(notices().findValuesAsString("state")).containsOnlyOnce("overdue");
    }
}
