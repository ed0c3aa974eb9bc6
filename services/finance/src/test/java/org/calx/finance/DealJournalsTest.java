package org.calx.finance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.finance.Venue.BORROWER;
import static org.calx.finance.Venue.CUSTOMER;
import static org.calx.finance.Venue.INVESTOR;
import static org.calx.finance.Venue.LENDER;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.calx.finance.credit.Facility;
import org.calx.finance.fx.FxQuote;
import org.calx.finance.holdings.FundOrder;
import org.calx.finance.service.FinanceService;
import org.calx.finance.state.Books;
import org.calx.finance.state.Money;
import org.calx.finance.state.Pot;
import org.calx.model.Currency;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Caller;
import org.calx.service.money.journal.DealId;
import org.calx.service.money.journal.Entry;
import org.calx.service.money.journal.JournalStore;
import org.calx.service.money.journal.Leg;
import org.calx.service.money.journal.Period;
import org.calx.service.money.journal.PostedEntry;
import org.junit.jupiter.api.Test;

/** The entries of deals, their opening at an upgrade, and what the audit does about a difference. */
class DealJournalsTest extends VenueTestBase {
    private static final DealId LOAN = new DealId("loan", 1);

    /** 100,000 at 10 % for 36 months has an instalment of 3,226.72, of which 833.33 is the first month's interest. */
    @Test
    void aLoansJournalHasEachEventWithAllItsLegs() {
        venue.enrol(1);
        long drawnS = venue.nowS;
        venue.lend("'reserve_months': 1");
        venue.months(1);

        assertThat(lines(LOAN))
                .containsExactly(
                        "hold: 100000.00 cash 2 > incoming 2",
                        "deposit: 100000.00 incoming 2 > undrawn 2",
                        "loan_draw: 3226.72 undrawn 2 > reserve 2, 96773.28 undrawn 2 > cash 1",
                        "instalment: 833.33 owed 1 > owed 2, 2393.39 owed 1 > owed 2",
                        "hold: 3226.72 cash 1 > incoming 1",
                        "loan_payment: 833.33 incoming 1 > cash 2, 2393.39 incoming 1 > cash 2");
        assertThat(entries(LOAN).get(3).period())
                .isEqualTo(new Period(drawnS, drawnS + 31 * Books.DAY_S, 100_000 * Currency.MICROS));
    }

    @Test
    void anUpgradeOpensEachDealOnceWhileHoldsAndPaymentsAreInFlight() {
        venue.enrol(1);
        venue.done(venue.operator.deposit(CUSTOMER, Currency.EUR, 1_000 * Currency.MICROS));
        venue.allow(CUSTOMER, 1_000, Currency.EUR);
        venue.act(BORROWER, "request_loan", Venue.terms(""));
        venue.act(LENDER, "fund_loan", "'id': 1");
        venue.act(INVESTOR, "create_units", "'symbol': 'H100-2X', 'amount': 700");
        venue.act(
                CUSTOMER, "quote_currency", "'currency': 'EUR', 'amount': 1000, 'price_currency': 'USD', 'rate': 1.1");
        venue.send(BORROWER, "draw", "'id': 1, 'amount': 40000");
        venue.send(INVESTOR, "buy_currency", "'quote_id': 1, 'amount': 300");
        venue.send(CUSTOMER, "cancel_currency_quote", "'id': 1");
        transact(DealJournalsTest::removeJournals);

        for (int start = 0; start < 2; start++) {
            venue.finance.restart();
            venue.work();
        }

        assertThat(lines(LOAN)).containsExactly("opening: 40000.00 owed 1 > owed 2, 60000.00 cash 2 > undrawn 2");
        assertThat(venue.list(INVESTOR, "get_fund_orders", FundOrder.class))
                .extracting(FundOrder::id)
                .containsExactly(1L);
        assertThat(venue.list(LENDER, "get_fund_orders", FundOrder.class)).isEmpty();
        assertThat(lines(new DealId("fund_order", 1))).containsExactly("opening: 700.00 cash 3 > price 3");
        assertThat(lines(new DealId("currency_quote", 1)))
                .containsExactly("opening: 300.00 cash 4 > offered 4", "currency_exchange: 300.00 offered 4 > cash 3");
        assertThat(venue.gain(BORROWER)).isEqualByComparingTo("40000");
        assertThat(venue.gain(CUSTOMER)).isEqualByComparingTo("330");
    }

    @Test
    void aPotThatChangesWithoutAnEntryFreezesItsLoan() {
        venue.enrol(1);
        venue.act(BORROWER, "request_loan", Venue.terms(""));
        venue.act(LENDER, "fund_loan", "'id': 1");

        changeUndrawn(1);
        assertThat(venue.finance.runtime.recovery().auditAll())
                .singleElement()
                .asString()
                .contains("loan 1", "undrawn");
        assertThatThrownBy(() -> venue.act(BORROWER, "draw", "'id': 1, 'amount': 100"))
                .hasMessageContaining("frozen");

        changeUndrawn(-1);
        audit();
        venue.act(BORROWER, "draw", "'id': 1, 'amount': 100");
        assertThat(venue.gain(BORROWER)).isEqualByComparingTo("100");
    }

    @Test
    void bookingRestoresAPotFromTheJournal() {
        venue.enrol(1);
        venue.act(BORROWER, "request_loan", Venue.terms(""));
        venue.act(LENDER, "fund_loan", "'id': 1");
        List<String> entries = lines(new DealId("loan", 1));
        changeUndrawn(-7);
        assertThat(venue.finance.runtime.recovery().auditAll()).hasSize(1);

        venue.finance.api.call(
                "private/finance.decide_open_item",
                Caller.operator(1, "operator"),
                ApiJson.MAPPER.valueToTree(Map.of("item_id", 1, "decision", "book")));

        assertThat(venue.finance.runtime.recovery().auditAll()).isEmpty();
        assertThat(lines(new DealId("loan", 1))).isNotEmpty().isEqualTo(entries);
    }

    @Test
    void theAuditFindsADebtThatChangesWithoutAnEntry() {
        venue.enrol(1);
        venue.lend("");
        transact(books -> books.get(Facility.class, 1).term.outstanding--);

        assertThat(venue.finance.runtime.recovery().auditAll())
                .singleElement()
                .asString()
                .contains("loan 1", "the debt principal");

        transact(books -> books.get(Facility.class, 1).term.outstanding++);
        audit();
    }

    private void changeUndrawn(long micros) {
        transact(books -> books.get(Facility.class, 1).undrawn.holds.merge(LENDER, micros, Long::sum));
    }

    /** Leaves what a release without journals has stored. */
    private static Void removeJournals(Books books) {
        for (String table : List.of("calx_entry", "calx_leg", "calx_deal_entry", "calx_pocket")) {
            books.sql.update("DELETE FROM " + table + " WHERE TRUE");
        }
        books.get(FxQuote.class, 1).cash = new Pot();
        books.sql.update(
                "UPDATE document SET body = ? WHERE kind = 'Fund'",
                books.sql
                        .first("SELECT body FROM document WHERE kind = 'Fund'", row -> row.getString(1))
                        .orElseThrow()
                        .replaceAll("(?i)(order_?id\":)1", "$10"));
        return null;
    }

    private <T> T transact(Function<Books, T> work) {
        return ((FinanceService) venue.finance.service).transact(work);
    }

    private List<Entry> entries(DealId deal) {
        return transact(books -> new JournalStore(books.sql).of(deal, 0, 100)).stream()
                .map(PostedEntry::entry)
                .toList();
    }

    private List<String> lines(DealId deal) {
        return entries(deal).stream()
                .map(entry -> entry.legs().stream()
                        .map(DealJournalsTest::describe)
                        .collect(Collectors.joining(", ", entry.type() + ": ", "")))
                .toList();
    }

    private static String describe(Leg leg) {
        return "%s %s %d > %s %d"
                .formatted(
                        Money.decimal(leg.micros()),
                        leg.from().name(),
                        leg.from().accountId(),
                        leg.to().name(),
                        leg.to().accountId());
    }
}
