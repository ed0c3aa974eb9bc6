package org.calx.grid.money;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.grid.Market.ALICE;
import static org.calx.grid.Market.BOB;
import static org.calx.grid.Market.HOUR;
import static org.calx.grid.Market.RIVAL;
import static org.calx.grid.Market.SELLER;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.ContractTestBase;
import org.calx.grid.Market;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.LeaseId;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Trading.OrderTerms;
import org.calx.grid.api.internal.Quoted;
import org.calx.grid.client.SimulatedCluster;
import org.calx.grid.methods.api.ContractApi.AcceptAnswer;
import org.calx.grid.methods.api.ContractApi.AnswerTender;
import org.calx.grid.methods.api.ContractApi.ContractPricing;
import org.calx.grid.methods.api.ContractApi.FirmContractView;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Enrolment.Price;
import org.calx.grid.protocol.Usage;
import org.calx.grid.service.GridService;
import org.calx.grid.state.FirmContract;
import org.calx.service.internal.tax.BillingDetails;
import org.calx.service.method.ApiJson;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A German venue without commission, whose provider has no tax number. A price of 2.38 is 2.00 net. */
class NetPricesTest extends ContractTestBase {
    @Override
    protected String config() {
        return TaxTestBase.GERMAN_VAT;
    }

    @Test
    void aNewRateChangesNoNetValueOfAContract() throws IOException {
        fix("2.00");
        FirmContractView signed = sign(2, ContractPricing.FIXED, "2.38");
        assertThat(signed.buyerSecurity().required())
                .as("a tenth of 8 GPUs for 672 hours at 2.00")
                .isEqualByComparingTo("1075.20");
        assertThat(market.held(ALICE)).as("that, and 744 hours at 2.38").isEqualByComparingTo("15240.96");

        raiseRate();
        assertThat(contract()).isEqualTo(signed);
        assertThat(statement().unpaidMicros()).as("1,416 hours at 2.00").isEqualTo(22_656_000_000L);
        passUntil(() -> gain(SELLER).signum() > 0);
        assertThat(gain(SELLER).doubleValue()).isPositive().isEqualTo(owedToLender());
        assertThat(gain(ALICE)).isEqualByComparingTo(gain(SELLER).multiply(new BigDecimal("-1.25")));
    }

    @Test
    void rentAtTheIndexHasItsTaxOnTop() {
        fix("1.90");
        sign(1, ContractPricing.INDEX, "0.10");
        assertThat(contract().months().getFirst().price()).isEqualByComparingTo("2.38");
    }

    @Test
    void aResellersGainIsNet() {
        register(BOB, "FR", "FR32123456789");
        market.cluster(RIVAL, 1, "2.38", 0);
        OrderTerms first = Market.terms(8, 2, 2, "2.38");
        market.buy(ALICE, first);
        OrderTerms second = Market.terms(8, 2, 2, "2.499");
        market.resell(ALICE, market.liveLeases(ALICE).getFirst().leaseId(), second);
        market.buy(BOB, second);
        market.pass(2 * HOUR);
        market.pass(2 * HOUR);
        market.settle();

        assertThat(gain(BOB)).as("16 hours at 2.10").isEqualByComparingTo("-33.60");
        assertThat(gain(ALICE)).isEqualByComparingTo("1.60");
        assertThat(gain(RIVAL)).isEqualByComparingTo("32");
    }

    @Test
    void aHigherRateIsInTheQuoteAndTheHold() {
        register(ALICE, "IT", null);
        market.cluster(RIVAL, 1, "2.38", 0);
        Demand demand = Market.h100(8, 2, Tier.STANDARD);
        assertThat(market.call(ALICE, "get_own_quote", demand, Quoted.Quote.class)
                        .quote()
                        .total())
                .isEqualByComparingTo("39.04");
        LeaseView lease = market.rent(ALICE, demand);
        assertThat(market.held(ALICE)).isEqualByComparingTo("39.04");
        JsonNode entries =
                market.call(ALICE, "get_entries", Map.of("kind", "lease", "number", lease.leaseId()), JsonNode.class);
        assertThat(entries.at("/entries/0/to_s").asLong())
                .as("the hold names its hours")
                .isEqualTo(lease.endS());

        register(ALICE, "US", null);
        market.settle();
        assertThat(gain(ALICE)).isEqualByComparingTo("-32");
        assertThat(gain(RIVAL)).isEqualByComparingTo("32");
    }

    @Test
    void aDealOfAnEarlierReleaseKeepsItsWholePrice() {
        register(ALICE, "US", null);
        long id = market.rent(ALICE, Market.h100(8, 2, Tier.STANDARD)).leaseId();
        ((GridService) market.grid.service).transact(grid -> grid.leases.get(id).taxBps = null);
        market.restart();
        market.settle();
        assertThat(gain(ALICE)).isEqualByComparingTo("-40");
    }

    @Test
    void outageHoursWithoutACurveAreCappedAndHaveTheProvidersTax() {
        register(RIVAL, "DE", "DE222222222");
        market.grid.watchingGaps(() -> Instant.ofEpochSecond(market.nowS));
        market.restart();
        market.rent(BOB, Market.h100(8, 9, Tier.STANDARD));
        SimulatedCluster dear = market.cluster(RIVAL, 1, "119", 0);
        LeaseView lease = market.rent(ALICE, Market.h100(8, 2, Tier.STANDARD));
        market.act(ALICE, "release", new LeaseId(lease.leaseId()));
        stopFor(3 * HOUR);
        dear.report(
                List.of(new Usage.Interval(lease.leaseId(), "n1", lease.startS(), market.nowS, 8, Optional.empty())),
                List.of());

        assertThat(market.call(RIVAL, "issue_open_papers", Map.of(), JsonNode.class)
                        .toString())
                .as("16 hours at 5")
                .contains("<td>80.00</td><td>15.20</td><td>95.20</td>");
        String facts = market.call(
                        RIVAL, "get_lease_statement", new LeaseId(lease.leaseId()), LeaseFacts.SignedLease.class)
                .statement();
        assertThat(ApiJson.MAPPER.readTree(facts).get("earned_micros").asLong())
                .as("a buyer of the rent is owed them beside the fee of 320")
                .isEqualTo(400_000_000L);
    }

    /** The index rises by 1.00, and so does the price with VAT. */
    @Test
    void aContractOfAnEarlierReleaseIsReplacedAtWholePrices() {
        fix("2.00");
        sign(2, ContractPricing.FIXED, "2.38");
        ((GridService) market.grid.service).transact(grid -> {
            FirmContract stored = grid.contracts.get(contractId);
            stored.taxBps = null;
            stored.basisMicros = 380_000L;
            grid.leases.open().forEach(lease -> lease.includeTax(null));
            return null;
        });
        long tenderId = testDamagesOf(SELLER, "3.00");
        market.cluster(RIVAL, 1, "2.38", 0);
        long answerId = answer(RIVAL, tenderId, "3.38");
        passUntil(market.nowS + 3 * DAY);

        assertThat(replace(ALICE, tenderId, answerId)).isZero();
        assertThat(market.held(RIVAL)).as("only 30 % of 5,376 hours at 3.38").isEqualByComparingTo("5451.264");
    }

    /** An Italian consumer's 1.22 is 1.00 net, and a German's 1.2138 is 1.02. */
    @Test
    void theBestReplacementIsTheBestWithoutTax() {
        register(BOB, "IT", null);
        fix("2.00");
        sign(2, ContractPricing.FIXED, "2.38");
        long tenderId = testDamagesOf(ALICE, "1.00");
        bid(BOB, tenderId, "1.22");
        bid(RIVAL, tenderId, "1.2138");
        passUntil(market.nowS + 3 * DAY);

        assertThatThrownBy(() -> replace(SELLER, tenderId, 1)).hasMessageContaining("only its best answer");
        assertThat(market.call(SELLER, "get_tenders", Map.of(), JsonNode.class).findValuesAsString("answer_id"))
                .containsExactly("2", "1");
        assertThat(replace(SELLER, tenderId, 2)).as("5,376 hours at 0.02").isEqualByComparingTo("-107.52");
    }

    @Test
    void aListedPriceFollowsANewRateUntilItIsChanged() throws IOException {
        listSpot("1.19");
        raiseRate();
        passUntil(START_S);

        assertThat(listSpot("1.19")).as("an agent repeats its prices").isEqualByComparingTo("1.25");
        assertThat(listSpot("1.00")).isEqualByComparingTo("1.00");
    }

    /** Sets the spot price, and returns what a buyer is quoted. */
    private BigDecimal listSpot(String spot) {
        Price price = new Price("H100", new BigDecimal("2.50"), false, Optional.of(new BigDecimal(spot)), 0);
        cluster.offer(0, GradeClass.A, BigDecimal.ONE, price);
        return market.call(ALICE, "get_own_quote", Market.h100(8, 1, Tier.SPOT), Quoted.Quote.class)
                .quote()
                .price();
    }

    /** Lets a party miss the call after a fixing, and returns the number of the replacement tender. */
    private long testDamagesOf(int defaulter, String fixing) {
        market.allow(defaulter, 0);
        fix(fixing);
        passUntil(START_S + 3 * DAY);
        act(defaulter == ALICE ? SELLER : ALICE, "terminate_contract");
        market.allow(defaulter, 5_000_000);
        return act(ALICE, "test_damages").replacement().orElseThrow().tenderId().orElseThrow();
    }

    private void bid(int buyer, long tenderId, String price) {
        market.call(
                buyer,
                "answer_tender",
                new AnswerTender(tenderId, Optional.of(new BigDecimal(price)), true),
                JsonNode.class);
    }

    /** Signs a replacement, and returns the correction of the damages. */
    private BigDecimal replace(int injured, long tenderId, long answerId) {
        market.call(injured, "accept_answer", new AcceptAnswer(tenderId, answerId), JsonNode.class);
        market.work();
        market.pass(60);
        return contract().replacement().orElseThrow().correction().orElseThrow();
    }

    private void raiseRate() throws IOException {
        Files.writeString(
                folder.resolve("grid.conf"), "\nvat.changes { 2027-01-16 = 0.25 }\n", StandardOpenOption.APPEND);
        market.restart();
    }

    private void register(int account, String country, String taxId) {
        market.call(
                account,
                "set_billing_details",
                new BillingDetails("Firm", "Main Street", country, Optional.ofNullable(taxId)),
                BillingDetails.class);
    }
}
