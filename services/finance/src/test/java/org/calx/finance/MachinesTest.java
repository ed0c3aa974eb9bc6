package org.calx.finance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.calx.finance.Venue.BORROWER;
import static org.calx.finance.Venue.CUSTOMER;
import static org.calx.finance.Venue.INVESTOR;
import static org.calx.finance.Venue.LENDER;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.calx.finance.api.Collateral.MachineState;
import org.calx.finance.api.Collateral.MachineView;
import org.calx.finance.api.Lending.CovenantState;
import org.calx.finance.api.Lending.TitleView;
import org.calx.finance.credit.Title;
import org.calx.finance.service.FinanceService;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.service.Problem;
import org.junit.jupiter.api.Test;

/** Titles follow the machines, and rent follows the titles. A node of eight GPUs earns 20 an hour. */
class MachinesTest extends VenueTestBase {
    private List<TitleView> titles(int account) {
        return venue.list(account, "get_titles", TitleView.class);
    }

    private MachineView machine(int account) {
        venue.minute();
        return venue.list(account, "get_machines", MachineView.class).getFirst();
    }

    private void report(String node, NodeState state) {
        venue.cluster.set(node, state);
        venue.cluster.heartbeat();
        venue.minute();
    }

    private void remove(String node) {
        venue.grid(BORROWER, "remove", "{'cluster_id': 1, 'node': '" + node + "'}");
        venue.minute();
    }

    private void rent(int hours) {
        venue.cluster.tick();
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
    }

    private void give(int from, int to) {
        venue.call(from, "transfer_title", Venue.json("{'title_id': 1, 'to_account': " + to + ", 'reference': ''}"));
        venue.work();
    }

    private void register() {
        venue.call(BORROWER, "register_titles", venue.grid(BORROWER, "get_title_statement", "{}"));
    }

    @Test
    void failedGpusHaveNoValueUntilTheyWorkAgain() {
        venue.enrol(2);
        venue.lend("'gpus': 16, 'covenants': [{'ratio': 'ltv', 'limit': 0.3}]");
        double whole = venue.loan(1).collateralValue().orElseThrow().doubleValue();
        report("n1", NodeState.FAILED);
        assertThat(venue.loan(1).collateralValue().orElseThrow().doubleValue()).isCloseTo(whole / 2, within(1.0));
        venue.months(1);
        assertThat(venue.loan(1).covenants().getFirst().state()).isEqualTo(CovenantState.BREACHED);

        report("n1", NodeState.HEALTHY);
        venue.minute();
        assertThat(venue.loan(1).covenants().getFirst().state()).isEqualTo(CovenantState.MET);
    }

    @Test
    void rentThatIsPaidAfterAllGpusHaveFailedIsStillSwept() {
        venue.enrol(1);
        venue.lend("'sweep_share': 0.25");
        rent(2);
        run(3);
        report("n1", NodeState.FAILED);
        assertThat(venue.loan(1).swept())
                .as("the last hour is within the dispute window")
                .isLessThan(BigDecimal.TEN);

        run(8);

        assertThat(machine(BORROWER).workingGpus()).isZero();
        assertThat(venue.loan(1).swept()).as("a quarter of two hours").isEqualByComparingTo("10");
    }

    @Test
    void removedGpusAreNeitherFundedNorPledgedAndAnOldStatementDoesNotBringThemBack() {
        venue.enrol(1);
        var statement = venue.grid(BORROWER, "get_title_statement", "{}");
        venue.act(BORROWER, "request_loan", Venue.terms(""));
        remove("n1");
        venue.isGridReachable = false;
        venue.call(BORROWER, "register_titles", statement);

        assertThat(venue.call(LENDER, "get_machines", Venue.json("{'loan_id': 1}"))
                        .at("/0/state")
                        .asString())
                .isEqualTo("missing");
        assertThat(venue.loan(1).collateralValue().orElseThrow()).isZero();
        assertThat(venue.loan(1).grades()).isEmpty();
        assertThatThrownBy(() -> venue.act(LENDER, "fund_loan", "'id': 1"))
                .hasMessageContaining("left the compute market");
        venue.act(BORROWER, "cancel_loan", "'id': 1");
        assertThatThrownBy(() -> venue.lend("")).hasMessageContaining("working node");
    }

    @Test
    void aGradeShowsItsAgeExpiresAndIsRenewedWithoutAStatement() {
        venue.enrol(1);
        long measuredS = venue.nowS;
        venue.pass(Duration.ofDays(90));
        assertThat(machine(BORROWER).state()).isEqualTo(MachineState.UNGRADED);
        assertThat(machine(BORROWER).gradeMeasuredS()).contains(measuredS);

        venue.cluster.replace("n1", titles(BORROWER).getFirst().uuids());
        assertThat(machine(BORROWER).workingGpus()).isEqualTo(8);
    }

    @Test
    void aReplacedGpuTakesThePlaceOfTheBrokenOneInATitleAndItsPledge() {
        venue.enrol(1);
        venue.lend("");
        List<String> uuids = new ArrayList<>(titles(BORROWER).getFirst().uuids());
        uuids.set(3, "spare");
        venue.cluster.replace("n1", uuids);
        assertThat(machine(BORROWER).workingGpus()).isEqualTo(8);
        register();
        assertThat(titles(BORROWER)).singleElement().satisfies(title -> {
            assertThat(title.uuids()).containsExactlyInAnyOrderElementsOf(uuids);
            assertThat(title.loanId()).contains(1L);
        });

        venue.act(BORROWER, "prepay", "'id': 1");
        venue.isGridReachable = false;
        uuids.set(4, "second spare");
        venue.cluster.replace("n1", uuids);
        register();
        assertThat(titles(BORROWER).getFirst().uuids()).contains("second spare");
        assertThat(venue.loan(venue.lend("")).gpus()).isEqualTo(8);
    }

    @Test
    void auctionedGpusPayTheirBuyer() {
        venue.enrol(1);
        venue.lend("'grace_days': 0, 'commitment': 1000");
        venue.drain(BORROWER, 0);
        venue.months(1);
        venue.act(INVESTOR, "bid", "'id': 1, 'amount': 120000");
        venue.pass(Duration.ofDays(7));
        BigDecimal surplus = venue.cash(BORROWER);
        venue.finance.restart();
        rent(10);
        run(13);

        assertThat(venue.gain(INVESTOR)).isEqualByComparingTo("-119800");
        assertThat(venue.cash(BORROWER)).isEqualByComparingTo(surplus);
        assertThatThrownBy(this::register).hasMessageContaining("belong to other accounts");
    }

    @Test
    void aRunningLeasePaysEachOwnerForItsOwnHoursAndACustodianNothing() {
        venue.enrol(1);
        rent(10);
        run(3);
        give(BORROWER, INVESTOR);
        run(2);
        give(INVESTOR, Venue.CUSTODIAN);
        run(4);
        give(Venue.CUSTODIAN, LENDER);
        run(4);

        assertThat(List.of(venue.gain(BORROWER), venue.gain(INVESTOR), venue.gain(LENDER), venue.gain(CUSTOMER)))
                .extracting(BigDecimal::doubleValue)
                .containsExactly(60.0, 120.0, 20.0, -200.0);
    }

    @Test
    void aNodeWithGpusOfTwoOwnersIsNotSold() {
        venue.enrol(2);
        List<String> first = titles(BORROWER).getFirst().uuids();
        List<String> mixed = new ArrayList<>(titles(BORROWER).getLast().uuids());
        give(BORROWER, INVESTOR);
        remove("n1");
        mixed.set(0, first.getFirst());
        venue.cluster.replace("n2", mixed);
        venue.minute();

        assertThatThrownBy(() -> rent(1)).hasMessageContaining("no_capacity");
    }

    @Test
    void theBuyerOfATitleCanMoveItsGpusToItsOwnClusterAndAStrangerCannot() {
        venue.enrol(1);
        List<String> uuids = titles(BORROWER).getFirst().uuids();
        give(BORROWER, INVESTOR);
        assertThat(venue.join(LENDER).replace("n1", uuids).rejected()).hasSize(1);
        assertThat(venue.join(INVESTOR).replace("n1", uuids).rejected()).isEmpty();

        assertThat(venue.grid(BORROWER, "get_fleet", "{}")
                        .at("/clusters/0/nodes")
                        .asInt(-1))
                .isZero();
        assertThat(machine(INVESTOR).state()).as("it has sent no heartbeat yet").isEqualTo(MachineState.DOWN);
    }

    @Test
    void aSilentComputeMarketIsAProblemUntilItAnswers() {
        venue.enrol(1);
        venue.isGridReachable = false;
        venue.minute();
        venue.pass(Duration.ofMinutes(2));
        assertThat(venue.finance.service.problems())
                .extracting(Problem::text)
                .singleElement()
                .asString()
                .contains("grid does not answer");

        venue.isGridReachable = true;
        venue.minute();
        assertThat(venue.finance.service.problems()).isEmpty();
    }

    @Test
    void aTitleThatWasSoldTwiceInAnOlderStoreStillFindsItsMachines() {
        venue.enrol(1);
        give(BORROWER, LENDER);
        give(LENDER, INVESTOR);
        ((FinanceService) venue.finance.service).transact(books -> {
            Title title = books.get(Title.class, 1);
            title.earlierOwners.clear();
            title.earlierOwnersKnown = false;
            return null;
        });

        assertThat(machine(INVESTOR).state()).isEqualTo(MachineState.WORKING);
    }

    @Test
    void aBuyerWhoAsksForLeasedGpusEndsTheirSale() {
        venue.enrol(1);
        List<String> uuids = titles(BORROWER).getFirst().uuids();
        rent(1);
        give(BORROWER, INVESTOR);
        assertThat(venue.join(INVESTOR).replace("n1", uuids).rejected().toString())
                .contains("no new leases");
        run(3);

        assertThatThrownBy(() -> venue.grid(
                        CUSTOMER,
                        "rent",
                        "{'request_id': 'b', 'model': 'H100', 'gpus': 8, 'hours': 1, 'tier': 'standard'}"))
                .hasMessageContaining("no_capacity");
    }
}
