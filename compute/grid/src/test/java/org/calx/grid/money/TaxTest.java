package org.calx.grid.money;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.grid.Market.ALICE;
import static org.calx.grid.Market.BOB;
import static org.calx.grid.Market.HOUR;
import static org.calx.grid.Market.RIVAL;
import static org.calx.grid.Market.SELLER;
import static org.calx.grid.Market.h100;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.internal.Quoted;
import org.calx.grid.api.internal.WholePrice;
import org.calx.grid.api.internal.WholePrice.Taxation;
import org.calx.grid.methods.PaperMethods;
import org.calx.grid.protocol.Usage.Complete;
import org.calx.grid.protocol.Usage.Interval;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.ProductParameters;
import org.calx.model.Side;
import org.calx.records.internal.books.BookExport;
import org.calx.records.internal.books.BookShapes.MonthBooks;
import org.calx.service.Invoice;
import org.calx.service.facts.TaxFacts.Document;
import org.calx.service.internal.tax.DistanceSales;
import org.calx.service.internal.tax.PaperApi;
import org.calx.service.internal.tax.PaperTax;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Caller;
import org.calx.testkit.venue.ClockedVenue;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Quotes, invoices, cash and books agree on tax. The amounts are worked out in docs/operating/tax.md and in the comments. */
class TaxTest extends TaxTestBase {
    private static final String GERMAN = "DE 111 111 111";
    private static final String FRENCH = "FR32123456789";

    private WholePrice quote(int account) {
        return market.call(account, "get_own_quote", h100(8, 10, Tier.STANDARD), Quoted.Quote.class)
                .wholePrice()
                .orElseThrow();
    }

    /** Three buyers use two hours at each rate, and pay a fifth of the other six: 32 + 32 + 19.20 net. */
    private void rentAcrossTheChange() throws IOException {
        open("principal");
        register(ALICE, "DE", GERMAN);
        register(BOB, "FR", FRENCH);
        register(RIVAL, "US", null);
        register(SELLER, "DE", "DE222222222");
        cards.pay(ALICE, "200", false);
        passUntil("2027-01-15T22:00:00Z");
        assertThat(quote(ALICE).text())
                .as("32 * 0.19 + 128 * 0.25")
                .contains("198.08 USD, including 38.08 USD of VAT at 19 %, then 25 %", "release fee of 40.00 USD");
        assertThat(quote(BOB).taxation()).isEqualTo(Taxation.REVERSE_CHARGE);
        assertThat(quote(RIVAL).taxation()).isEqualTo(Taxation.NOT_CHARGED);
        Map<Integer, Long> leases = new TreeMap<>();
        List.of(ALICE, BOB, RIVAL)
                .forEach(buyer -> leases.put(
                        buyer, market.rent(buyer, h100(8, 10, Tier.STANDARD)).leaseId()));
        market.pass(4 * HOUR);
        assertThat(market.lease(ALICE, leases.get(ALICE)).releaseFee()).isEqualByComparingTo("24");
        assertThat(market.lease(BOB, leases.get(BOB)).releaseFee()).isEqualByComparingTo("19.20");
        leases.forEach((buyer, id) -> market.act(buyer, "release", Map.of("lease_id", id)));
        market.settle();
        market.settle();
        assertThat(market.call(
                                ALICE,
                                "get_lease_charges",
                                Map.of("lease_id", leases.get(ALICE)),
                                PaperMethods.LeaseCharges.class)
                        .leavingFee())
                .isEqualByComparingTo("24");
    }

    @Test
    void papersAndBooksAgreeAcrossAChangeOfRate() throws IOException {
        rentAcrossTheChange();
        List<Document> leavers = issueNow(BOB);
        beginFebruary();
        MonthBooks books = january("close_books");

        assertThat(cards.credit(ALICE)).isEqualByComparingTo("97.92");
        assertThat(market.gain(BOB)).isEqualByComparingTo("-83.2");
        assertThat(checked(issued(ALICE))).containsExactlyInAnyOrder("RENT 38.08 6.08", "RENT 64.00 12.80");
        assertThat(checked(issued(BOB))).containsExactly("RENT 83.20 0.00");
        assertThat(checked(issued(RIVAL))).containsExactly("RENT 83.20 0.00");
        assertThat(checked(issued(SELLER)))
                .as("the provider gets 102.08 + 2 * 83.20 less 1.952 + 2 * 1.60, and is owed the rest of its VAT")
                .containsExactlyInAnyOrder("PAYOUT 263.33 0.00", "SELFBILL 111.38 17.78", "SELFBILL 189.00 37.80");
        assertThat(leavers.getFirst().html())
                .contains("Reverse charge", FRENCH, "<td>32 GPU-hour</td><td>2.00</td>", "release fee");
        assertThat(balances(books))
                .containsEntry("Liabilities:Tax:Output", -18.88)
                .containsEntry("Liabilities:Tax:Input", 55.58)
                .containsEntry("Income:Rent", -249.6)
                .containsEntry("Expenses:ProviderRent", 244.8)
                .doesNotContainKeys("Income:Commissions", "Assets:UnsettledRent");
        assertThat(En16931.failures(leavers.getFirst().ubl().orElseThrow().replace(">64.00<", ">65.00<")))
                .as("the rules notice a wrong sum")
                .isNotEmpty();

        assertThat(market.as(OPERATOR).list("private/grid.get_paper_taxes", Map.of("month", "2027-01"), PaperTax.class))
                .map(row -> String.join(
                        " ",
                        row.side(),
                        row.category(),
                        row.country(),
                        row.taxId(),
                        row.net().setScale(2).toString()))
                .contains(
                        "sale standard DE  32.00",
                        "sale reverse_charge FR FR32123456789 83.20",
                        "sale abroad US  83.20",
                        "purchase standard DE DE222222222 93.60");
        register(RIVAL, "MC", FRENCH);
        assertThat(quote(RIVAL).taxation()).as("Monaco counts as France").isEqualTo(Taxation.REVERSE_CHARGE);

        register(BOB, "IT", null);
        market.rent(BOB, h100(8, 1, Tier.STANDARD));
        market.settle();
        assertThat(issued(BOB)).isEqualTo(leavers);
        assertThat(january("get_books")).isEqualTo(books);
        List<Document> later = issueNow(BOB);
        assertThat(checked(later)).as("16 net at Italy's 22 %").endsWith("RENT 19.52 3.52");
        assertThat(later.getLast().month()).isEqualTo("2027-02");
    }

    @Test
    void hledgerFindsTheTaxOfTheInvoices() throws IOException, InterruptedException {
        rentAcrossTheChange();
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/hledger")), "hledger is not installed");
        beginFebruary();
        Path journal = Files.write(
                folder.resolve("month.journal"), new BookExport(january("close_books"), Map.of()).hledger());

        assertThat(String.join(" ", MonthEndTest.hledgerBalances(journal, "Liabilities:Tax")))
                .contains("-18.88", "55.58");
    }

    /** A German business rents two hours for 38.08, which are 32.00 and 6.08 of tax. */
    private long rentFrom(String role, String country, String taxId) throws IOException {
        open(role);
        register(ALICE, "DE", GERMAN);
        register(SELLER, country, taxId);
        long startS = market.rent(ALICE, h100(8, 2, Tier.STANDARD)).startS();
        market.settle();
        return startS;
    }

    @Test
    void aPrincipalKeepsTheTaxBackAndCannotSweepIt() throws IOException {
        rentFrom("principal", "FR", FRENCH);

        assertThat(market.gain(SELLER)).isEqualByComparingTo("31.20");
        assertThat(checked(issueNow(SELLER))).containsExactly("PAYOUT 31.20 0.00", "SELFBILL 31.20 0.00");
        assertThat(clientMoney().excess()).isEqualByComparingTo("6.88");
        assertThat(clientMoney().sweepable()).isEqualByComparingTo("0.80");

        Files.writeString(
                folder.resolve("bank/2027-01-15.csv"),
                "date,currency,amount,balance,reference\n2027-01-15,USD,-6.08,499993.92,VAT\n");
        askRecords(
                OPERATOR,
                "explain_bank_item",
                Map.of("kind", "tax", "amount", 6.08, "currency", "USD", "date", "2027-01-15", "reference", "VAT"));
        assertThat(clientMoney().suspense()).isZero();
        assertThat(clientMoney().excess()).isEqualByComparingTo("0.80");
        assertThat(clientMoney().sweepable()).isEqualByComparingTo("0.80");

        beginFebruary();
        feed.setActive(false);
        assertThatThrownBy(() -> january("close_books")).hasMessageContaining("not all tax is booked");
    }

    @Test
    void aRefundHasTheTaxOfItsCharge() throws IOException {
        long startS = rentFrom("principal", "DE", null);
        register(ALICE, "US", null);
        cluster.report(
                List.of(new Interval(1, "n1", startS, startS + HOUR, 0, Optional.empty())),
                List.of(new Complete(1, market.nowS)));
        market.work();

        assertThat(checked(issueNow(ALICE))).containsExactly("RENT 38.08 6.08", "RENT-CN -19.04 -3.04");
        assertThat(checked(issueNow(SELLER))).endsWith("SELFBILL 31.20 0.00", "SELFBILL-CN -16.00 0.00");
        assertThat(balances(january("get_books"))).containsEntry("Liabilities:Customers:ProviderTax", -3.04);

        passUntil("2027-01-17T00:00:00Z");
        market.rent(BOB, h100(8, 2, Tier.STANDARD));
        market.settle();
        assertThat(market.gain(SELLER)).as("31.20 - 16, and 32 less 2.5 %").isEqualByComparingTo("46.40");
    }

    @Test
    void anAgentOwesOnlyTheTaxOfItsCommission() throws IOException {
        rentFrom("agent", "DE", "DE222222222");
        beginFebruary();

        assertThat(balances(january("close_books")))
                .containsEntry("Liabilities:Tax:Output", -0.15)
                .containsEntry("Income:Commissions", -0.80);
        assertThat(checked(issued(SELLER)))
                .containsExactly("COMMISSION 0.95 0.15", "PAYOUT 37.13 0.00", "RENT 38.08 6.08");
        assertThat(issued(ALICE).getFirst().html())
                .contains("DE222222222", "on behalf of")
                .doesNotContain("DE123456789");
        assertThatThrownBy(() -> market.call(BOB, "get_own_document", Map.of("number", "RENT-000001"), Document.class))
                .hasMessageContaining("issued paper");
    }

    @Test
    void aPaperWithoutANameIsReplacedOnRequest() throws IOException {
        open("principal");
        market.rent(ALICE, h100(8, 2, Tier.STANDARD));
        market.settle();
        beginFebruary();
        january("close_books");
        assertThatThrownBy(() -> register(ALICE, "FR", GERMAN)).hasMessageContaining("begins with FR");
        assertThatThrownBy(() -> register(ALICE, "UK", null)).hasMessageContaining("ISO 3166");
        register(ALICE, "DE", GERMAN);
        Invoice.Party saved = market.call(ALICE, "get_billing_details", Map.of(), PaperApi.SavedDetails.class)
                .details()
                .orElseThrow()
                .party();
        market.call(ALICE, "issue_papers", new Invoice.Request("2027-01", saved), JsonNode.class);

        assertThat(checked(issued(ALICE)))
                .containsExactly("RENT 38.08 6.08", "RENT 38.08 6.08", "RENT-CN -38.08 -6.08");
    }

    @Test
    void exchangeFeesAreTaxedByTheTradersCountry() throws IOException {
        open("agent");
        register(BOB, "FR", FRENCH);
        market.venue.pass(Duration.ofMinutes(1));
        ExchangeClient operator = market.venue.operator;
        int day = (int) MonthEndTestBase.FIRST.toEpochDay();
        market.venue.done(operator.setProductParameters(new ProductParameters(
                ClockedVenue.PRODUCT, 750_000, 1_190_000, 0, 50, 10, 500, 1_000, 0, 10, 10, 3_600_000_000_000L)));
        market.venue.done(operator.listInstrument(
                new InstrumentSpec(1, "MAR", ClockedVenue.PRODUCT, day + 45, day + 75, day + 75, 1_000, 2_500_000)));
        market.venue.done(operator.setRiskArray(1, 1, new long[16]));
        market.venue.done(operator.setMarketPhase(ClockedVenue.MARKET, day, MarketPhase.OPEN));
        market.venue.done(operator.submitOrder(OrderRequest.limit(BOB, 1, Side.SELL, 250, 100)));
        market.venue.done(operator.submitOrder(OrderRequest.limit(ALICE, 1, Side.BUY, 250, 100)));

        assertThat(checked(Stream.of(ALICE, BOB)
                        .map(trader -> ApiJson.MAPPER.treeToValue(
                                askRecords(Caller.account(trader, "key"), "issue_open_papers", Map.of())
                                        .get(0),
                                Document.class))
                        .toList()))
                .containsExactly("FEES 119.00 19.00", "FEES 75.00 0.00");
        assertThat(balances(january("get_books")))
                .containsEntry("Liabilities:Tax:Output", -19.0)
                .containsEntry("Income:ExchangeFees", -175.0);
    }

    @Test
    void chargesOfAnEarlierReleaseKeepTheirInvoice() throws IOException {
        rentFrom("agent", "DE", "DE222222222");
        market.grid.runtime.transact(sql -> {
            List.of("calx_tax_line", "charge_tax").forEach(table -> sql.update("DELETE FROM " + table));
            return sql.update("INSERT INTO earlier_charges VALUES (1)");
        });
        market.restart();
        market.restart();

        assertThat(issueNow(ALICE).getFirst().html()).contains("<th>32.00</th><th>6.08</th><th>38.08</th>");
        assertThat(market.bill(ALICE)).anyMatch(row -> "VAT at 19 %".equals(row.get("ChargeDescription")));
    }

    /** Two hours cost 38.08, of which 6.08 are tax. */
    @Test
    void rentThatTheStoreHasLostIsChargedAndTaxedOnce() throws IOException {
        open("principal");
        register(ALICE, "DE", GERMAN);
        cards.pay(ALICE, "200", false);
        market.rent(ALICE, h100(8, 2, Tier.STANDARD));
        market.pass(2 * HOUR);
        market.loseCommitsOf(() -> market.skip(2 * HOUR));

        assertThat(market.unlisted("get_open_items", Map.of())).isNotEmpty();
        market.unlisted("get_open_items", Map.of())
                .forEach(item -> market.unlisted(
                        "decide_open_item", Map.of("item_id", item.get("item_id"), "decision", "book")));
        market.settle();
        market.restart();
        beginFebruary();

        assertThat(market.unlisted("get_open_items", Map.of())).isEmpty();
        assertThat(cards.credit(ALICE)).isEqualByComparingTo("161.92");
        assertThat(balances(january("close_books")))
                .containsEntry("Liabilities:Tax:Output", -6.08)
                .containsEntry("Income:Rent", -32.0)
                .doesNotContainKeys("Income:Commissions", "Assets:UnsettledRent");
    }

    /** Each charge returns the VAT that is held of a foreign business. */
    @Test
    void taxThatWasReturnedInALostTimeDoesNotEndTheLease() throws IOException {
        open("principal");
        register(BOB, "FR", FRENCH);
        market.rent(BOB, h100(8, 24, Tier.STANDARD));
        market.pass(60);
        market.loseCommitsOf(() -> IntStream.range(0, 16).forEach(_ -> market.pass(HOUR)));

        assertThat(market.unlisted("get_open_items", Map.of())).isNotEmpty();
        market.unlisted("get_open_items", Map.of())
                .forEach(item -> market.unlisted(
                        "decide_open_item", Map.of("item_id", item.get("item_id"), "decision", "book")));
        market.pass(60);

        assertThat(market.as(Caller.account(BOB, "key")).list("private/grid.get_live_leases", Map.of(), Object.class))
                .hasSize(1);
    }

    /** Each buyer pays 32 net. */
    @Test
    void onlyConsumersInOtherEuStatesCountAsDistanceSales() throws IOException {
        open("principal");
        register(ALICE, "IT", null);
        register(BOB, "FR", FRENCH);
        register(RIVAL, "DE", null);
        cards.pay(ALICE, "200", false);
        List.of(ALICE, BOB, RIVAL).forEach(buyer -> market.rent(buyer, h100(8, 2, Tier.STANDARD)));
        market.pass(3 * HOUR);
        market.settle();
        market.settle();

        assertThat(market.as(OPERATOR).list("private/grid.get_distance_sales", Map.of(), DistanceSales.class))
                .map(row -> row.country() + " " + row.net().doubleValue())
                .containsExactly("IT 32.0");
    }

    @Test
    void anInvoiceNamesTheDetailsThatWereCharged() throws IOException {
        rentFrom("principal", "DE", null);
        register(ALICE, "FR", FRENCH);
        market.rent(ALICE, h100(8, 2, Tier.STANDARD));
        market.settle();
        register(ALICE, "US", null);

        List<Document> papers = issueNow(ALICE);
        assertThat(checked(papers)).containsExactly("RENT 38.08 6.08", "RENT 32.00 0.00");
        assertThat(papers.getFirst().html()).contains("DE111111111").doesNotContain(FRENCH);
        assertThat(papers.getLast().html()).contains(FRENCH);
    }

    /** The buyer pays 32, and the provider charges 31.20 plus 5.928. */
    @Test
    void taxThatNoBuyerPaysReachesItsProviderOnce() throws IOException {
        open("principal");
        register(BOB, "FR", FRENCH);
        register(SELLER, "DE", GERMAN);
        market.rent(BOB, h100(8, 2, Tier.STANDARD));
        market.settle();
        assertThat(market.gain(SELLER)).isEqualByComparingTo("31.20");

        assertThat(payTax("first")).isEqualByComparingTo("0.928");
        assertThat(payTax("first")).isEqualByComparingTo("0.928");
        assertThatThrownBy(() -> payTax("second")).hasMessageContaining("at most 0.928");
        assertThatThrownBy(() -> market.unlisted(
                        "record_provider_tax", Map.of("account_id", SELLER, "amount", 0.12, "reference", "first")))
                .hasMessageContaining("already used");
    }

    private BigDecimal payTax(String reference) {
        return market.unlisted("record_provider_tax", Map.of("account_id", SELLER, "amount", 5, "reference", reference))
                .get("amount")
                .decimalValue();
    }
}
