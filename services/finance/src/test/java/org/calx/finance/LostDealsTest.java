package org.calx.finance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.finance.Venue.BORROWER;
import static org.calx.finance.Venue.INVESTOR;
import static org.calx.finance.Venue.LENDER;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import org.calx.consortium.Hash;
import org.calx.consortium.Member;
import org.calx.consortium.MemberKey;
import org.calx.consortium.internal.node.InProcessLedger;
import org.calx.finance.api.Investing.Holding;
import org.calx.finance.api.Lending.LoanState;
import org.calx.finance.api.Lending.LoanView;
import org.calx.model.Currency;
import org.calx.model.GapKind;
import org.calx.model.MarketPhase;
import org.calx.model.Side;
import org.calx.service.history.Losses;
import org.calx.service.method.ApiException;
import org.calx.service.store.Store;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The store goes back, while the log or the consortium's ledger remembers. Loans are of 100,000. */
class LostDealsTest extends VenueTestBase {
    @Test
    void aForgottenDrawFreezesItsLoanUntilItIsBooked() throws IOException {
        venue.enrol(2);
        long id = funded("'reserve_months': 2");
        long other = funded("");
        backUp();
        draw(id);
        LoanView before = venue.loan(id);
        BigDecimal cash = venue.cash(BORROWER);
        venue.pass(Duration.ofHours(6));
        turnBack();

        assertThat(venue.finance.runtime.problems().toString()).contains("loan " + id, "(draw)");
        assertThatThrownBy(() -> venue.act(BORROWER, "cancel_loan", "'id': " + id))
                .hasMessageContaining("frozen");
        venue.act(BORROWER, "cancel_loan", "'id': " + other);
        decideAll("book");

        assertThat(venue.loan(id))
                .usingRecursiveComparison()
                .comparingOnlyFields("state", "undrawn", "reserve", "instalment")
                .isEqualTo(before);
        assertThat(venue.loan(id).undrawn()).isEqualByComparingTo("80000");
        assertThat(venue.cash(BORROWER)).isEqualByComparingTo(cash);
    }

    @Test
    void theReturnOfASecondFundingIsNoCancellation() throws IOException {
        venue.enrol(1);
        long id = venue.act(BORROWER, "request_loan", Venue.terms(""));
        backUp();
        venue.send(LENDER, "fund_loan", "'id': " + id);
        venue.send(LENDER, "fund_loan", "'id': " + id);
        venue.work();
        turnBack();
        assertThat(items().toString()).contains("100000.00 USD returned");

        decideAll("book");

        assertThat(venue.loan(id).undrawn()).isEqualByComparingTo("100000");
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aForgottenDrawOnTheHedgeLineIsStillOwed(boolean hasDefaulted) throws IOException {
        venue.enrol(1);
        long id = venue.lend("'hedge_lots': 20, 'hedge_line': 50000, 'covenants': [{'ratio': 'hedge', 'limit': 1}]");
        venue.order(Venue.MAKER, Venue.MARCH, Side.BUY, 250, 20);
        venue.order(BORROWER, Venue.MARCH, Side.SELL, 250, 20);
        venue.drain(BORROWER, 4_380);
        backUp();
        venue.done(venue.operator.setMark(Venue.MARCH, 2_800_000));
        venue.minute();
        venue.minute();
        if (hasDefaulted) {
            venue.done(venue.operator.declareDefault(BORROWER, false));
            // The borrower now lacks margin, so its loan does not stand.
            venue.done(venue.operator.setMark(Venue.MARCH, 3_200_000));
        }
        turnBack();
        assertThat(venue.loan(id).state()).as("a frozen loan").isEqualTo(LoanState.ACTIVE);

        decideAll("book");
        for (int round = 0; round < 4; round++) {
            venue.minute();
        }

        assertThat(venue.loan(id).line().drawn())
                .as("20 lots of 730 hours at 0.30")
                .isEqualByComparingTo("4380");
        assertThat(venue.loan(id).state()).isEqualTo(hasDefaulted ? LoanState.DEFAULTED : LoanState.ACTIVE);
    }

    @Test
    void aDefaultWhoseEndIsForgottenTakesNoNewDeposit() throws IOException {
        venue.enrol(1);
        venue.lend("");
        venue.drain(BORROWER, 0);
        declareDefault(false);
        backUp();
        declareDefault(true);
        venue.pass(Duration.ofHours(2));
        venue.minute();
        assertThat(venue.mirror.obligations().hasDeclaredDefault(BORROWER)).isFalse();
        venue.done(venue.operator.deposit(BORROWER, Currency.USD, 10_000 * Currency.MICROS));
        venue.allow(BORROWER, 10_000);

        turnBack();

        assertThat(venue.cash(BORROWER)).isEqualByComparingTo("10000");
    }

    private void declareDefault(boolean finish) {
        venue.done(venue.operator.declareDefault(BORROWER, finish));
        for (int minute = 0; minute < 8; minute++) {
            venue.minute();
        }
    }

    @Test
    void aReversedDrawIsUndrawnAgain() throws IOException {
        venue.enrol(1);
        long id = funded("");
        backUp();
        draw(id);
        turnBack();
        decideAll("reverse");

        assertThat(venue.gain(BORROWER)).isZero();
        assertThat(venue.heldMicros(LENDER)).isEqualTo(100_000 * Currency.MICROS);
    }

    @Test
    void aWholeLoanIsRebuiltFromTheLogWithItsTitleAndRepayment() throws IOException {
        backUp();
        venue.enrol(1);
        long id = funded("'reserve_months': 0");
        draw(id);
        venue.act(BORROWER, "repay", "'id': " + id + ", 'amount': 5000");
        turnBack();

        assertThat(items().findValuesAsString("deal")).containsExactly("title 1", "loan 1");
        decideAll("book");

        assertThat(venue.gain(BORROWER)).isEqualByComparingTo("15000");
        assertThat(venue.gain(LENDER)).isEqualByComparingTo("-95000");
        venue.act(BORROWER, "prepay", "'id': " + id);
        assertThat(venue.gain(BORROWER)).isNotPositive();
    }

    @ParameterizedTest
    @CsvSource({"book, false", "book, true", "reverse, false"})
    void aSoldTitleIsNotTransferredBackWithoutADecision(String decision, boolean isInLog) throws IOException {
        MemberKey key = MemberKey.generate();
        InProcessLedger ledger = new InProcessLedger(
                "test",
                List.of(new Member(
                        "north",
                        Member.Role.VENUE,
                        key.publicKey(),
                        MemberKey.generate().publicKey())));
        venue.joinConsortium(ledger, key);
        venue.enrol(1);
        venue.minute();
        backUp();
        transfer(BORROWER, INVESTOR);
        try (Store backup = Store.sqlite(venue.folder.resolve("backup.db"))) {
            backup.transact(sql -> {
                Losses.note(new FinanceProvider(), sql, GapKind.RESTORE);
                return sql.update("UPDATE calx_failover SET first_event = ?", isInLog ? 0 : Long.MAX_VALUE);
            });
        }
        turnBack();

        assertThat(ownerOn(ledger)).isEqualTo(key.opaque("title 1 of account " + INVESTOR));
        assertThat(items().toString()).contains("title 1", "belong to account " + INVESTOR);
        assertThatThrownBy(() -> transfer(BORROWER, LENDER)).isInstanceOf(ApiException.class);
        decideAll(decision);

        int owner = "book".equals(decision) ? INVESTOR : BORROWER;
        assertThat(ownerOn(ledger)).isEqualTo(key.opaque("title 1 of account " + owner));
        transfer(owner, LENDER);
        assertThat(ownerOn(ledger)).isEqualTo(key.opaque("title 1 of account " + LENDER));
        assertThat(items()).isEmpty();
    }

    @Test
    void aForgottenRedemptionIsNotPaidWhileItsUnitsStay() throws IOException {
        backUp();
        // Two units at 25.025, which are too few for a lot of futures.
        venue.act(INVESTOR, "create_units", "'symbol': 'H100-2X', 'amount': 50.05");
        FundsTest.settle(venue, 250);
        venue.minute();
        venue.pass(Duration.ofDays(1));
        venue.phase(MarketPhase.OPEN);
        venue.act(INVESTOR, "redeem_units", "'symbol': 'H100-2X', 'units': 1");
        FundsTest.settle(venue, 250);
        venue.minute();
        venue.minute();
        assertThat(venue.gain(INVESTOR)).isBetween(new BigDecimal("-25.10"), new BigDecimal("-25"));
        turnBack();

        decide("book");
        venue.minute();
        venue.minute();
        decide("book");
        venue.minute();

        assertThat(venue.list(INVESTOR, "get_holdings", Holding.class))
                .extracting(Holding::units)
                .containsExactly(1L);
        assertThat(venue.gain(INVESTOR)).isBetween(new BigDecimal("-25.10"), new BigDecimal("-25"));
    }

    @Test
    void theCashOfAForgottenCreationIsNoGainOfTheFund() throws IOException {
        venue.act(INVESTOR, "create_units", "'symbol': 'H100-2X', 'amount': 182700");
        backUp();
        FundsTest.settle(venue, 250);
        venue.minute();
        turnBack();

        operate(
                "decide_open_item",
                "{'item_id': %s, 'decision': 'book'}".formatted(items().get(0).get("item_id")));
        venue.minute();
        venue.minute();
        // Items are otherwise looked at once a real second.
        decideAll("book");

        assertThat(venue.gain(INVESTOR)).isEqualByComparingTo("-182682.50"); // 7,300 units at 25.025
        assertThat(venue.cash(Venue.MANAGER)).as("it gets what no unit owns").isZero();
    }

    @Test
    void aFundDealsWhileADismissedItemLeavesOnePayerShort() throws IOException {
        venue.act(INVESTOR, "create_units", "'symbol': 'H100-2X', 'amount': 2502.50");
        backUp();
        FundsTest.settle(venue, 250);
        venue.minute();
        turnBack();
        operate(
                "decide_open_item",
                "{'item_id': %s, 'decision': 'dismiss', 'reason': 'settled by hand'}"
                        .formatted(items().get(0).get("item_id")));
        venue.minute();
        venue.minute();
        venue.finance.restart();
        venue.pass(Duration.ofDays(1));
        assertThat(items().findValuesAsString("deal")).containsExactly("fund 1");

        venue.act(LENDER, "create_units", "'symbol': 'H100-2X', 'amount': 260");
        FundsTest.settle(venue, 250);
        venue.minute();
        assertThat(venue.list(LENDER, "get_holdings", Holding.class))
                .extracting(Holding::units)
                .containsExactly(10L);

        decideAll("book");
        venue.minute();
    }

    private static Hash ownerOn(InProcessLedger ledger) throws IOException {
        Hash gpu = Hash.ofGpu("SIM-1-n1-0");
        return ledger.titles(List.of(gpu)).get(gpu).owner();
    }

    private void transfer(int from, int to) {
        venue.call(
                from, "transfer_title", Venue.json("{'title_id': 1, 'reference': 'sale', 'to_account': " + to + "}"));
        venue.minute();
    }

    private long funded(String terms) {
        long id = venue.act(BORROWER, "request_loan", Venue.terms(terms));
        return venue.act(LENDER, "fund_loan", "'id': " + id);
    }

    private void draw(long id) {
        venue.act(BORROWER, "draw", "'id': " + id + ", 'amount': 20000");
    }
}
