package org.calx.finance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.finance.Venue.BORROWER;
import static org.calx.finance.Venue.CUSTOMER;
import static org.calx.finance.Venue.LENDER;

import java.math.BigDecimal;
import java.util.Optional;
import org.calx.finance.api.Lending.CovenantState;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Enrolment.Price;
import org.calx.grid.protocol.Health.NodeState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A node of 8 H100 secures a loan whose covenant leaves 10,000 of its value free. The valuation counts on 85 % of 2.50 an hour. */
class PledgedHoursTest extends VenueTestBase {
    private static final String NO_ROOM = "secure a loan";
    private static final long HOUR_S = 3_600;

    private long loanId;
    private long startS;
    private int requests;

    @BeforeEach
    void borrow() {
        venue.enrol(1);
        venue.allowGrid(BORROWER);
        long probeId = venue.act(BORROWER, "request_loan", Venue.terms(""));
        long value = venue.loan(probeId).collateralValue().orElseThrow().longValue();
        venue.act(BORROWER, "cancel_loan", "'id': " + probeId);
        loanId = venue.lend(
                "'commitment': %d, 'covenants': [{'ratio': 'ltv', 'limit': 0.5, 'first_month': 0, 'cure_days': 10, 'consequence': 'default'}]"
                        .formatted((value - 10_000) / 2));
        venue.minute();
        startS = (venue.nowS / HOUR_S + 40 * 24) * HOUR_S;
    }

    private JsonNode grid(int account, String method, String fields, Object... values) {
        JsonNode answer =
                venue.grid(account, method, "{'request_id': 'r" + ++requests + "', " + fields.formatted(values) + "}");
        venue.work();
        return answer;
    }

    private void list(int addedNodes, String price) {
        venue.cluster.offer(
                addedNodes,
                GradeClass.A,
                BigDecimal.ONE,
                new Price("H100", new BigDecimal(price), false, Optional.empty(), 0));
        venue.cluster.tick();
    }

    private void sign(String pricing, String price) {
        JsonNode id = grid(
                        CUSTOMER,
                        "post_tender",
                        "'terms': {'model': 'H100', 'gpus': 8, 'months': 36, 'pricing': '%s', 'start_s': %d}",
                        pricing,
                        startS)
                .get("tender_id");
        venue.grid(BORROWER, "answer_tender", "{'tender_id': %s, 'price': %s}".formatted(id, price));
        venue.grid(CUSTOMER, "accept_answer", "{'tender_id': %s, 'answer_id': 1}".formatted(id));
        venue.minute();
    }

    private JsonNode rent(long fromS, int hours) {
        return grid(CUSTOMER, "rent", "'model': 'H100', 'gpus': 8, 'start_s': %d, 'hours': %d", fromS, hours);
    }

    private String lendersNotices() {
        return venue.finance
                .runtime
                .transact(sql ->
                        sql.query("SELECT * FROM calx_notice WHERE account = ?", row -> row.getString(4), LENDER))
                .toString();
    }

    @Test
    void noWayOfLettingTakesTheValueThatTheLoanNeeds() {
        venue.grid.restart();
        list(0, "0.01");
        String window = "'model': 'H100', 'hours': 700, 'start_s': " + startS;

        assertThatThrownBy(() -> sign("fixed", "0.01")).hasMessageContaining(NO_ROOM);
        assertThatThrownBy(() -> sign("index", "-2.00")).hasMessageContaining(NO_ROOM);
        assertThatThrownBy(() -> grid(BORROWER, "sell", "%s, 'cluster_id': 1, 'gpus': 8, 'price': 0.01", window))
                .hasMessageContaining(NO_ROOM);
        assertThatThrownBy(() -> grid(
                        BORROWER,
                        "create_auction",
                        "%s, 'cluster_id': 1, 'nodes': 1, 'reserve_price': 0.01, 'closes_s': %d",
                        window,
                        startS))
                .hasMessageContaining(NO_ROOM);
        assertThatThrownBy(() -> rent(startS, 700)).hasMessageContaining("no cluster");
        grid(CUSTOMER, "buy", "%s, 'gpus': 8, 'price': 0.01", window);
        venue.minute();
        assertThat(venue.grid(CUSTOMER, "get_live_leases", "{}")).isEmpty();

        JsonNode leaseId = rent(venue.nowS, 24).get("lease_id");
        assertThatThrownBy(() ->
                        venue.grid(CUSTOMER, "extend", "{'lease_id': %s, 'end_s': %d}".formatted(leaseId, startS)))
                .hasMessageContaining(NO_ROOM);
    }

    @Test
    void aFormerOwnerBindsTheNewOneOnlyAtAFairPrice() {
        venue.act(BORROWER, "prepay", "'id': " + loanId);
        venue.call(
                BORROWER,
                "transfer_title",
                Venue.json("{'title_id': 1, 'to_account': %d, 'reference': ''}".formatted(LENDER)));
        venue.minute();
        venue.minute();
        list(0, "0.01");

        assertThatThrownBy(() -> rent(startS, 1)).hasMessageContaining("no cluster");
        assertThatThrownBy(() -> sign("fixed", "2.12")).hasMessageContaining("have a new owner");
        sign("fixed", "2.13");
    }

    @Test
    void discountsAddUpUntilTheLoanIsRepaid() {
        list(0, "0.01");
        // 3,200 GPU-hours lose about 6,700.
        rent(startS, 400);
        assertThatThrownBy(() -> rent(startS + 400 * HOUR_S, 400)).hasMessageContaining("no cluster");

        venue.act(BORROWER, "prepay", "'id': " + loanId);
        venue.minute();
        rent(startS + 400 * HOUR_S, 400);
    }

    @Test
    void aShortRentalAndAFairContractPassWithoutRoomAndTheLenderHearsOfTheBreach() {
        list(0, "0.01");
        // 5,760 GPU-hours lose about 12,200.
        rent(venue.nowS, 720);
        venue.minute();
        assertThat(venue.loan(loanId).covenants().getFirst().state()).isEqualTo(CovenantState.BREACHED);
        assertThat(lendersNotices()).contains("covenant_breached").doesNotContain("new_claim");

        sign("fixed", "2.20");
        assertThat(lendersNotices()).contains("new_claim");
    }

    @Test
    void aLongJobNeedsRoomLikeARental() {
        String job = "'command': 'train', 'resources': {'model': 'H100', 'gpus': 8, 'hours': 1000}";
        list(0, "0.01");
        assertThatThrownBy(() -> grid(CUSTOMER, "submit_job", job)).hasMessageContaining("no cluster");

        list(0, "2.20");
        assertThat(grid(CUSTOMER, "submit_job", job).has("lease_id")).isTrue();
    }

    @Test
    void cheapHoursGoToAFreeNodeAndDoNotMoveBack() {
        list(1, "0.01");
        JsonNode leaseId = rent(venue.nowS, 2_000).get("lease_id");
        venue.cluster.set("n2", NodeState.FAILED);
        venue.cluster.tick();
        venue.minute();
        venue.minute();

        assertThat(venue.call(LENDER, "get_claims", Venue.json("{'loan_id': %d}".formatted(loanId)))
                        .findValuesAsString("kind"))
                .as("lease %s", leaseId)
                .containsExactly("loan");
    }
}
