package org.calx.finance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.calx.finance.Venue.BORROWER;
import static org.calx.finance.Venue.CUSTOMER;
import static org.calx.finance.Venue.FEBRUARY;
import static org.calx.finance.Venue.INVESTOR;
import static org.calx.finance.Venue.LENDER;
import static org.calx.finance.Venue.MAKER;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import org.calx.finance.api.Lending.LoanState;
import org.calx.finance.api.Lending.LoanView;
import org.calx.finance.api.Lending.TitleView;
import org.calx.finance.claims.standing.ClaimsApi.DefaultStage;
import org.calx.finance.claims.standing.ClaimsApi.DefaultView;
import org.calx.finance.credit.Facility;
import org.calx.finance.credit.Servicing;
import org.calx.finance.service.FinanceService;
import org.calx.model.Currency;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.Side;
import org.calx.service.method.Caller;
import org.calx.testkit.venue.ClockedVenue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A provider has four nodes of 8 GPUs, and the index is 2.50. */
class ProportionateDefaultTest extends VenueTestBase {
    private int fixings;

    @BeforeEach
    void enrol() {
        venue.enrol(4);
        fix(250);
    }

    private void fix(long cents) {
        venue.done(venue.operator.publishFixing(
                new Fixing(ClockedVenue.PRODUCT, venue.today() + fixings++, cents * 10_000, 5, FixingStatus.FINAL)));
        venue.mark(cents);
        minutes(2);
    }

    private void minutes(int count) {
        for (int minute = 0; minute < count; minute++) {
            venue.minute();
        }
    }

    private void letTwoNodes() {
        venue.allowGrid(BORROWER);
        venue.grid(
                CUSTOMER,
                "post_tender",
                "{'request_id': 'a', 'terms': {'model': 'H100', 'gpus': 16, 'months': 12, 'start_s': %d}}"
                        .formatted(venue.nowS + 1_800));
        venue.grid(BORROWER, "answer_tender", "{'tender_id': 1, 'price': 2.50}");
        venue.grid(CUSTOMER, "accept_answer", "{'tender_id': 1, 'answer_id': 1}");
        minutes(1);
    }

    /** A rise of 40 % costs 730 a lot, which leaves the account at -13,860. */
    private void loseOnTheHedge(long pendingWithdrawal) {
        venue.order(MAKER, FEBRUARY, Side.BUY, 250, 82);
        venue.order(BORROWER, FEBRUARY, Side.SELL, 250, 82);
        venue.drain(BORROWER, 46_000 + pendingWithdrawal);
        if (pendingWithdrawal > 0) {
            long micros = pendingWithdrawal * Currency.MICROS;
            Venue.done(venue.gateway, venue.gateway.requestWithdrawal(BORROWER, Currency.USD, micros, "bank"));
        }
        fix(350);
        venue.done(venue.operator.tearUp(BORROWER, FEBRUARY));
        venue.work();
        assertThat(equity()).isEqualTo(-13_860);
    }

    private long equity() {
        return venue.mirror.accounts().get(BORROWER).equityMicros(Currency.USD) / Currency.MICROS;
    }

    private void declare() {
        venue.done(venue.operator.declareDefault(BORROWER, false));
        minutes(8);
    }

    private DefaultStage stage() {
        return venue.list(BORROWER, "get_defaults", DefaultView.class)
                .getFirst()
                .stage();
    }

    private List<TitleView> titles(int account) {
        return venue.list(account, "get_titles", TitleView.class);
    }

    private JsonNode contract() {
        return venue.grid(CUSTOMER, "get_contract", "{'contract_id': 1}");
    }

    private JsonNode preview(String service, long costMicros) {
        return ("grid".equals(service) ? venue.grid.api : venue.finance.api)
                .call(
                        "private/" + service + ".calx_preview_default",
                        Caller.operator(1, "operator"),
                        Venue.json("{'account_id': %d, 'cost_micros': %d}".formatted(BORROWER, costMicros)));
    }

    @Test
    void aHedgedProviderWhoseCashPaysItsDebtKeepsItsGpusItsLoanAndItsContract() {
        letTwoNodes();
        venue.lend("'gpus': 32, 'commitment': 400000");
        loseOnTheHedge(400_000);
        for (String service : List.of("grid", "finance")) {
            assertThat(preview(service, 0).get("closes_out").asBoolean()).isFalse();
        }
        assertThat(preview("finance", 0).get("steps")).isEmpty();

        declare();

        assertThat(stage()).isEqualTo(DefaultStage.ENDED);
        assertThat(equity()).isNotNegative();
        assertThat(titles(BORROWER)).hasSize(4);
        assertThat(venue.loan(1).state()).isEqualTo(LoanState.ACTIVE);
        assertThat(contract().get("state").asString()).isEqualTo("active");
        assertThat(contract().get("damages").decimalValue()).isZero();
        assertThat(contract().at("/months/11/price").decimalValue()).isEqualByComparingTo("2.50");
    }

    @Test
    void withoutCashTheOperatorIsShownTheCloseOutThatFollows() {
        letTwoNodes();
        venue.lend("'gpus': 32, 'commitment': 200000");
        loseOnTheHedge(0);
        JsonNode grid = preview("grid", 0);
        assertThat(grid.get("closes_out").asBoolean()).isTrue();
        assertThat(grid.get("steps").toString()).contains("end the fixed price of contract 1");
        JsonNode finance = preview("finance", grid.get("cost_micros").asLong());
        assertThat(venue.loan(1).state()).isEqualTo(LoanState.ACTIVE);

        declare();

        assertThat(contract().at("/months/11/price").decimalValue()).isEqualByComparingTo("3.50");
        assertThat(venue.loan(1).gpus()).isLessThan(32);
        assertThat(finance.get("steps").toString())
                .contains(
                        "make loan 1 due",
                        "up to %d of its 32 GPUs".formatted(venue.loan(1).gpus()));
    }

    @Test
    void aLoanStandsWhileOneUnpledgedNodeIsSoldForTheClearingHouse() {
        venue.lend("'gpus': 16, 'commitment': 200000");
        loseOnTheHedge(0);
        declare();
        LoanView sale = venue.loan(2);
        assertThat(sale.gpus()).isEqualTo(8);

        venue.act(
                INVESTOR,
                "bid",
                "'id': 2, 'amount': " + sale.auction().orElseThrow().minBid());
        venue.pass(Duration.ofDays(7));
        minutes(4);

        assertThat(stage()).isEqualTo(DefaultStage.ENDED);
        assertThat(titles(BORROWER)).hasSize(3);
        assertThat(venue.loan(1).state()).isEqualTo(LoanState.ACTIVE);
    }

    @Test
    void aLoanFallsDueOnceNobodyHasBidForTheUnpledgedNode() {
        venue.lend("'gpus': 16, 'commitment': 200000");
        loseOnTheHedge(0);
        declare();
        venue.pass(Duration.ofDays(7));
        minutes(4);

        assertThat(venue.loan(1).state()).isEqualTo(LoanState.DEFAULTED);
    }

    @Test
    void aLoanThatBreachesACovenantDoesNotStandAndCashRepaysIt() {
        venue.lend("'rate': 0, 'covenants': [{'ratio': 'ltv', 'limit': 0.01, 'first_month': 0, 'cure_days': 30}]");
        venue.lend("'rate': 0");
        declare();

        assertThat(venue.loan(1).state()).isEqualTo(LoanState.REPAID);
        assertThat(venue.loan(2).state()).isEqualTo(LoanState.ACTIVE);
        assertThat(titles(BORROWER)).hasSize(4);
    }

    /** Release 5d0826ff stored no such term. */
    private void signUnderTheLastRelease(long loanId) {
        ((FinanceService) venue.finance.service).transact(books -> books.get(Facility.class, loanId).mayStand = false);
    }

    @Test
    void aLoanOfTheLastReleaseStillFallsDueAndTakesOnlyWhatCashLeavesUnpaid() {
        signUnderTheLastRelease(venue.lend("'gpus': 32, 'commitment': 400000, 'rate': 0"));
        loseOnTheHedge(400_000);
        assertThat(preview("finance", 0).get("steps").toString()).contains("make loan 1 due");

        declare();

        assertThat(venue.gain(LENDER)).isBetween(BigDecimal.valueOf(-13_860), BigDecimal.ZERO);
        assertThat(venue.loan(1).state()).isEqualTo(LoanState.DEFAULTED);

        venue.act(
                INVESTOR,
                "bid",
                "'id': 1, 'amount': " + venue.loan(1).auction().orElseThrow().minBid());
        venue.pass(Duration.ofDays(7));

        assertThat(venue.gain(LENDER)).isZero();
        assertThat(titles(BORROWER)).hasSize(3);
    }

    @Test
    void itsLenderCanLetItStand() {
        signUnderTheLastRelease(venue.lend("'gpus': 32, 'commitment': 400000"));
        loseOnTheHedge(400_000);
        minutes(1);
        venue.act(LENDER, "waive", "'id': 1");
        assertThat(preview("finance", 0).get("steps")).isEmpty();

        declare();

        assertThat(stage()).isEqualTo(DefaultStage.ENDED);
        assertThat(venue.loan(1).state()).isEqualTo(LoanState.ACTIVE);
    }

    @Test
    void thePreviewShowsThatADueLoanTakesTheCashForAContractsCall() {
        letTwoNodes();
        signUnderTheLastRelease(venue.lend("'gpus': 32, 'commitment': 400000"));
        loseOnTheHedge(400_000);
        JsonNode grid = preview("grid", preview("finance", 0).get("cost_micros").asLong());

        declare();

        assertThat(contract().at("/months/11/price").decimalValue()).isEqualByComparingTo("3.50");
        assertThat(grid.get("closes_out").asBoolean()).isTrue();
    }

    @Test
    void thePreviewShowsTheCloseOutThatADueLoansShortfallCauses() {
        signUnderTheLastRelease(venue.lend("'gpus': 8, 'commitment': 200000"));
        venue.lend("'gpus': 24, 'commitment': 100000");
        venue.drain(BORROWER, 0);
        JsonNode preview = preview("finance", 0);

        declare();

        assertThat(venue.loan(2).state()).isEqualTo(LoanState.DEFAULTED);
        assertThat(preview.get("closes_out").asBoolean()).isTrue();
        assertThat(preview.get("steps").toString()).contains("make loan 2 due");
    }

    @Test
    void aBidThatIsHeldAfterItsRoundDoesNotBuyTheNextSmallerLot() {
        venue.lend("'gpus': 32, 'commitment': 200000, 'rate': 0, 'grace_days': 0, 'reserve_months': 0");
        venue.drain(BORROWER, 0);
        venue.months(1);
        venue.done(venue.operator.deposit(BORROWER, Currency.USD, 190_000 * Currency.MICROS));
        minutes(2);
        assertThat(venue.loan(1).gpus()).isEqualTo(16);

        venue.send(INVESTOR, "bid", "'id': 1, 'amount': 300000");
        venue.skip(Duration.ofDays(7));
        ((FinanceService) venue.finance.service).transact(books -> {
            new Servicing(books).advance();
            return null;
        });
        venue.work();

        assertThat(venue.loan(1).gpus()).isEqualTo(8);
        assertThat(venue.loan(1).auction().orElseThrow().bestBid()).isEmpty();
        assertThat(venue.gain(INVESTOR)).isZero();
    }

    @Test
    void nodesAreSoldOneByOneUntilTheDebtIsPaid() {
        venue.lend("'gpus': 32, 'commitment': 200000, 'rate': 0, 'grace_days': 0, 'reserve_months': 0");
        venue.drain(BORROWER, 0);
        venue.months(1);
        LoanView lot = venue.loan(1);
        assertThat(lot.gpus())
                .as("half a node's value is between 100,000 and 200,000")
                .isEqualTo(16);
        assertThat(lot.auction().orElseThrow().minBid().doubleValue())
                .isCloseTo(lot.collateralValue().orElseThrow().doubleValue() / 2, within(1.0));

        venue.act(INVESTOR, "bid", "'id': 1, 'amount': 420000");
        venue.finance.restart();
        venue.pass(Duration.ofDays(7));

        assertThat(titles(INVESTOR)).hasSize(1);
        assertThat(titles(BORROWER)).hasSize(3).allMatch(title -> title.loanId().isEmpty());
        assertThat(venue.gain(INVESTOR)).isEqualByComparingTo("-210000");
        assertThat(venue.gain(LENDER)).isZero();
        assertThat(venue.cash(BORROWER)).isEqualByComparingTo(BigDecimal.valueOf(10_000));
    }
}
