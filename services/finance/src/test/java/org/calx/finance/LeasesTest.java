package org.calx.finance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;
import static org.calx.finance.Venue.BORROWER;
import static org.calx.finance.Venue.CUSTOMER;
import static org.calx.finance.Venue.INVESTOR;
import static org.calx.finance.Venue.LENDER;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import org.calx.finance.api.Covering.DealState;
import org.calx.finance.api.Leasing.LeaseReceivableView;
import org.calx.finance.api.Leasing.SwapView;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.grid.service.GridService;
import org.calx.grid.state.Grid;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.testkit.venue.ClockedVenue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The borrower rents a node of eight GPUs to the customer, for 20 an hour. It is noon on 15 January. */
class LeasesTest extends VenueTestBase {
    private static final String SWAP =
            "'terms': {'model': 'H100', 'first_day': '2027-01-16', 'last_day': '2027-01-16', 'price': 2.50, 'cap': 1, %s}";

    @BeforeEach
    void enrol() {
        venue.enrol(1);
    }

    private void rent(int hours) {
        venue.grid(
                CUSTOMER,
                "rent",
                "{'request_id': 'a', 'model': 'H100', 'gpus': 8, 'hours': " + hours + ", 'tier': 'standard'}");
        venue.work();
    }

    private void run(int hours) {
        for (int hour = 0; hour < hours; hour++) {
            venue.cluster.tick();
            venue.pass(Duration.ofHours(1));
            venue.cluster.tick();
        }
        venue.minute();
        venue.minute();
    }

    /** The statement's own quotes are escaped, and it has no apostrophe. */
    private String signed(long leaseId) {
        return "'lease': " + venue.grid(BORROWER, "get_lease_statement", "{'lease_id': " + leaseId + "}");
    }

    private void offer(long leaseId, String face) {
        venue.act(
                BORROWER,
                "offer_lease_receivable",
                "'terms': {" + signed(leaseId) + ", 'face': " + face + "}, 'price': 190");
    }

    private void sell() {
        offer(1, "200");
        venue.act(INVESTOR, "buy_lease_receivable", "'id': 1");
    }

    private LeaseReceivableView sold() {
        return venue.list(INVESTOR, "get_lease_receivables", LeaseReceivableView.class)
                .getFirst();
    }

    @Test
    void onlyTheProviderSellsRentOnceAndOnAGenuineRecentStatement() {
        rent(10);
        assertThatThrownBy(() -> venue.grid(CUSTOMER, "get_lease_statement", "{'lease_id': 1}"))
                .hasMessageContaining("not the provider");
        assertThatThrownBy(() -> offer(1, "200.01")).hasMessageContaining("at most 200.00");
        String terms = "'terms': {" + signed(1) + ", 'face': 50}";
        assertThatThrownBy(() -> venue.act(BORROWER, "offer_lease_receivable", terms.replace("H100", "B200")))
                .hasMessageContaining("signature");
        assertThatThrownBy(() -> venue.act(LENDER, "offer_lease_receivable", terms))
                .hasMessageContaining("of this account");
        venue.act(BORROWER, "offer_lease_receivable", terms);
        assertThatThrownBy(() -> offer(1, "50")).hasMessageContaining("already offered");
        assertThatThrownBy(() -> venue.act(INVESTOR, "buy_receivable", "'id': 1"))
                .hasMessageContaining("you have no");

        venue.isGridReachable = false;
        venue.pass(Duration.ofMinutes(3));

        assertThatThrownBy(() -> venue.act(INVESTOR, "buy_lease_receivable", "'id': 1"))
                .hasMessageContaining("not confirmed");
        venue.act(BORROWER, "cancel_lease_receivable", "'id': 1");
        assertThatThrownBy(() -> venue.act(BORROWER, "offer_lease_receivable", terms))
                .hasMessageContaining("two minutes");
        assertThat(venue.gain(INVESTOR)).isZero();
    }

    @Test
    void aResaleAndASoldTitleTakeNothingFromTheInvestor() {
        rent(10);
        sell();
        long laterS = venue.nowS + 4 * 3_600;
        venue.grid(CUSTOMER, "resell", "{'lease_id': 1, 'price': 3, 'from_s': " + laterS + "}");
        venue.allowGrid(LENDER);
        venue.grid(
                LENDER,
                "rent",
                "{'request_id': 'b', 'model': 'H100', 'gpus': 8, 'hours': 3, 'tier': 'standard', 'start_s': " + laterS
                        + "}");
        venue.work();
        assertThatThrownBy(() -> offer(2, "10"))
                .as("the resold part is the same contract")
                .hasMessageContaining("already offered");
        run(5);
        venue.finance.restart();
        venue.call(BORROWER, "transfer_title", Venue.json("{'title_id': 1, 'to_account': 5, 'reference': ''}"));
        run(9);

        assertThat(sold().state()).isEqualTo(DealState.ENDED);
        assertThat(venue.gain(INVESTOR)).isEqualByComparingTo("10");
        assertThat(venue.gain(Venue.MAKER))
                .as("the title came with its rent sold")
                .isZero();
        assertThat(venue.gain(BORROWER).add(venue.gain(Venue.MAKER)).doubleValue())
                .isCloseTo(190, within(0.0001));
    }

    @Test
    void rentIsSoldNetOfTheCommissionAndLeavesNoArrears() throws IOException {
        venue.configureGrid("commission.percent = 2.5");
        rent(10);
        assertThatThrownBy(this::sell).hasMessageContaining("at most 195.00");
        offer(1, "195");
        venue.act(INVESTOR, "buy_lease_receivable", "'id': 1");
        venue.drain(BORROWER, 0);

        run(5);
        assertThat(sold().collected()).isPositive();
        assertThat(sold().arrears()).isZero();
        run(9);

        assertThat(venue.gain(INVESTOR)).isEqualByComparingTo("5");
        assertThat(venue.cash(BORROWER).doubleValue())
                .as("each commission is rounded down")
                .isCloseTo(0, within(0.0001));
    }

    @Test
    void theProviderPaysTheCommissionOnTheSoldRentOfAnEarlierReleasesLease() throws IOException {
        venue.configureGrid("commission.percent = 2.5");
        rent(10);
        Grid grid = ((GridService) venue.grid.service).grid;
        grid.transact(() -> grid.leases.get(1).taxBps = null);
        sell();
        run(14);

        assertThat(venue.gain(INVESTOR)).isEqualByComparingTo("10");
        assertThat(venue.gain(BORROWER).doubleValue())
                .as("190 less 2.5 % of 200")
                .isCloseTo(185, within(0.0001));
    }

    @Test
    void anEarlyReleaseLeavesTheInvestorTheUsedHoursAndTheFee() {
        rent(10);
        sell();
        venue.cluster.tick();
        venue.pass(Duration.ofHours(3));
        venue.cluster.tick();
        venue.grid(CUSTOMER, "release", "{'lease_id': 1}");
        run(3);

        assertThat(sold().collected()).as("3 hours, and 20 % of 7").isEqualByComparingTo("88");
        assertThat(sold().writtenOff()).isEqualByComparingTo("112");
        assertThat(venue.gain(BORROWER)).isEqualByComparingTo("190");
    }

    @Test
    void anInvestorHasRecourseWhenTheMachinesFailAndTheBuyerLeaves() {
        rent(10);
        sell();
        run(2);
        venue.cluster.set("n1", NodeState.FAILED);
        run(3);
        venue.grid(CUSTOMER, "release", "{'lease_id': 1}");
        run(3);

        assertThat(sold().writtenOff()).isZero();
        assertThat(venue.gain(INVESTOR)).isEqualByComparingTo("10");
        assertThat(venue.gain(BORROWER))
                .as("two hours' rent, less the discount")
                .isEqualByComparingTo("30");
    }

    @Test
    void pledgedRentIsSweptInFullAndIsFreeAgainAfterTheLoan() {
        long loan = venue.lend("'sweep_share': 0.25");
        rent(30);
        venue.act(BORROWER, "pledge_lease", "'id': " + loan + ", " + signed(1));
        assertThatThrownBy(() -> offer(1, "50")).hasMessageContaining("pledged for loan 1");
        run(5);

        JsonNode pledged = venue.call(LENDER, "get_pledged_leases", Venue.json("{'id': 1}"))
                .get(0);
        assertThat(pledged.get("earned").decimalValue())
                .isPositive()
                .isEqualByComparingTo(venue.loan(loan).swept());
        assertThatThrownBy(() -> venue.call(INVESTOR, "get_pledged_leases", Venue.json("{'id': 1}")))
                .hasMessageContaining("you have no");
        venue.act(BORROWER, "prepay", "'id': " + loan);
        venue.minute();
        offer(1, "50");
        assertThat(sold().state()).isEqualTo(DealState.OFFERED);
    }

    /** Signs 8 GPUs for 24 months at 2.50, and sells rent of it for 5,000 less than its face value. */
    private void sellFirmRent(long face) {
        venue.allowGrid(BORROWER);
        String terms = "{'model': 'H100', 'gpus': 8, 'months': 24, 'start_s': " + (venue.nowS + 1_800) + "}";
        venue.grid(CUSTOMER, "post_tender", "{'request_id': 'a', 'terms': " + terms + "}");
        venue.grid(BORROWER, "answer_tender", "{'tender_id': 1, 'price': 2.50}");
        venue.grid(CUSTOMER, "accept_answer", "{'tender_id': 1, 'answer_id': 1}");
        venue.work();
        venue.act(
                BORROWER,
                "offer_lease_receivable",
                "'terms': {%s, 'face': %d}, 'price': %d".formatted(signed(1), face, face - 5_000));
        venue.act(INVESTOR, "buy_lease_receivable", "'id': 1");
    }

    /** Eight days end the contract, and its deposit then waits three more for a replacement tender. */
    private void stopDelivering() {
        venue.cluster.set("n1", NodeState.FAILED);
        for (int halfDay = 0; halfDay < 22; halfDay++) {
            venue.cluster.tick();
            venue.pass(Duration.ofHours(12));
        }
        run(1);
        venue.finance.restart();
        run(1);
    }

    @Test
    void aLenderOfAFirmContractHasRecourseWhenTheProviderStops() {
        sellFirmRent(300_000);
        stopDelivering();

        assertThat(sold().state()).isEqualTo(DealState.ENDED);
        assertThat(venue.gain(INVESTOR)).isEqualByComparingTo("5000");
        assertThat(venue.gain(BORROWER).add(venue.gain(CUSTOMER))).isEqualByComparingTo("-5000");
    }

    @Test
    void aProviderThatKeepsItsCashAwayLosesItsWholeDepositToTheBuyerAndTheLender() {
        venue.done(venue.operator.publishFixing(
                new Fixing(ClockedVenue.PRODUCT, venue.today(), 2_500_000, 5, FixingStatus.FINAL)));
        sellFirmRent(300_000);
        venue.allow(BORROWER, 0);
        stopDelivering();

        BigDecimal deposit = venue.grid(CUSTOMER, "get_contract", "{'contract_id': 1}")
                .get("months")
                .valueStream()
                .map(month -> month.get("rent").decimalValue().multiply(new BigDecimal("0.30")))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        assertThat(sold().collected()).isEqualByComparingTo(deposit.subtract(venue.gain(CUSTOMER)));
        assertThat(sold().collected().add(sold().arrears())).isEqualByComparingTo("300000");
        assertThat(venue.gain(INVESTOR)).isEqualByComparingTo(sold().collected().subtract(sold().price()));
        assertThat(venue.gain(BORROWER)).isEqualByComparingTo(sold().price().subtract(deposit));
    }

    @Test
    void aDepositPaysTheLendersArrearsAndTheRestReturns() {
        venue.done(venue.operator.publishFixing(
                new Fixing(ClockedVenue.PRODUCT, venue.today(), 2_500_000, 5, FixingStatus.FINAL)));
        sellFirmRent(50_000);
        venue.allow(BORROWER, 0);
        stopDelivering();

        assertThat(sold().state()).isEqualTo(DealState.ENDED);
        assertThat(venue.gain(INVESTOR)).isEqualByComparingTo("5000");
        assertThat(venue.gain(BORROWER).add(venue.gain(CUSTOMER))).isEqualByComparingTo("-5000");
    }

    @Test
    void unpaidInstalmentsAreQuotedAtThePartiesRating() {
        sellFirmRent(300_000);
        assertThat(sold().quote().buyerRating())
                .as("the operator has rated neither")
                .isEqualTo("D");
    }

    @Test
    void aWonDisputeOfAContractsHoursCostsTheLenderNothing() {
        long startS = venue.nowS + 1_800;
        sellFirmRent(300_000);
        run(1);
        dispute("dispute", "'lease_id': 2, 'from_s': " + startS + ", 'to_s': " + (startS + 1_800));
        run(2);
        assertThat(sold().collected()).isZero();
        venue.grid(BORROWER, "concede", "{'lease_id': 2}");
        run(2);

        // The buyer saves 10 of rent, and gets a credit of 1.
        assertThat(sold().collected()).isGreaterThan(BigDecimal.TEN);
        JsonNode lease = venue.grid(CUSTOMER, "get_lease", "{'lease_id': 2}");
        assertThat(sold().collected())
                .isEqualByComparingTo(lease.get("billed").decimalValue().add(new BigDecimal("11")));
    }

    private void dispute(String method, String fields) {
        venue.grid(CUSTOMER, method, "{'reason': 'no login works', " + fields + "}");
    }

    @Test
    void anInvestorWaitsForADisputeOfTheFeeAndThenGetsAllTheRent() {
        venue.allowGrid(BORROWER);
        venue.grid(
                CUSTOMER,
                "rent",
                "{'request_id': 'a', 'model': 'H100', 'gpus': 8, 'hours': 10, 'tier': 'standard', 'start_s': %d}"
                        .formatted(venue.nowS + 7_200));
        venue.work();
        sell();
        assertThat(sold().quote().buyerRating()).as("the rent is in escrow").isEqualTo("A");
        venue.grid(CUSTOMER, "release", "{'lease_id': 1}");
        venue.minute();
        venue.minute();
        dispute("dispute_fee", "'lease_id': 1");
        venue.grid(BORROWER, "concede", "{'lease_id': 1}");
        run(1);

        assertThat(sold().collected()).isEqualByComparingTo("200");
        assertThat(venue.gain(CUSTOMER)).isZero();
    }

    private void swap(int holder, String fields) {
        venue.act(INVESTOR, "accept_swap", "'id': " + venue.act(holder, "request_swap", SWAP.formatted(fields)));
    }

    @Test
    void swapsSettleOnTheHoursBilledInTheirPeriodWithinTheirLimits() {
        rent(17);
        swap(CUSTOMER, "'side': 'buy', 'min_gpu_hours': 0, 'max_gpu_hours': 100");
        swap(BORROWER, "'side': 'sell', 'min_gpu_hours': 0, 'max_gpu_hours': 30");
        swap(LENDER, "'side': 'buy', 'min_gpu_hours': 10, 'max_gpu_hours': 100, 'cap': 0.5");
        venue.act(LENDER, "request_swap", SWAP.formatted("'side': 'buy', 'min_gpu_hours': 0, 'max_gpu_hours': 9"));
        run(20);
        assertThatThrownBy(() -> venue.act(INVESTOR, "accept_swap", "'id': 4")).hasMessageContaining("not offered");
        int day = venue.today();
        venue.pass(Duration.ofDays(1));
        venue.minute();
        assertThat(venue.list(INVESTOR, "get_swaps", SwapView.class))
                .as("no fixing is final")
                .allMatch(swap -> swap.state() == DealState.ACTIVE);

        venue.done(
                venue.operator.publishFixing(new Fixing(ClockedVenue.PRODUCT, day, 3_250_000, 5, FixingStatus.FINAL)));
        venue.minute();

        assertThat(venue.list(INVESTOR, "get_swaps", SwapView.class).reversed())
                .as("5 hours after midnight on 8 GPUs, and an index 0.75 higher")
                .extracting(swap -> swap.gpuHours().orElseThrow().doubleValue(), swap -> swap.paid()
                        .doubleValue())
                .containsExactly(tuple(40.0, 30.0), tuple(40.0, -22.5), tuple(0.0, 5.0));
        assertThat(venue.gain(INVESTOR)).isEqualByComparingTo("-12.50");
        assertThat(venue.gain(LENDER)).isEqualByComparingTo("5");
    }
}
