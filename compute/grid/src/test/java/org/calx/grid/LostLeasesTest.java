package org.calx.grid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.calx.grid.Market.ALICE;
import static org.calx.grid.Market.BOB;
import static org.calx.grid.Market.HOUR;
import static org.calx.grid.Market.RIVAL;
import static org.calx.grid.Market.SELLER;
import static org.calx.grid.Market.h100;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.client.SimulatedCluster;
import org.calx.grid.internal.service.GridService;
import org.calx.grid.internal.state.Commission;
import org.calx.grid.money.LeaseFacts;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.service.internal.facts.EstateFacts.RentSale;
import org.calx.service.internal.recovery.CashCommand;
import org.calx.service.internal.recovery.LostNote;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The store has lost a whole lease. */
class LostLeasesTest extends LossTestBase {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deliveredHoursArePaidAndTaxedOnce(boolean isByCard) throws IOException {
        if (isByCard) {
            cards.pay(ALICE, "200", false);
            startS = market.nowS;
        }
        market.loseCommitsOf(() -> {
            market.rent(ALICE, h100(8, 10, Tier.STANDARD));
            market.settle();
        });
        assertThat(market.gain(SELLER)).isPositive();
        decide("book");
        assertThat(items().toString()).contains("waits for the usage report of cluster 1");

        report(cluster, "a", 4);

        assertThat(items()).isEmpty();
        assertThat(market.gain(SELLER)).as("76.16 less 2.5 %").isEqualByComparingTo("74.256");
        assertThat(market.gain(ALICE)).isEqualByComparingTo(isByCard ? "0" : "-76.16");
        assertThat(cards.credit(ALICE)).isEqualByComparingTo(isByCard ? "123.84" : "0");
        assertThat(market.held(ALICE)).isZero();
        assertThat(market.billed(ALICE)).isEqualByComparingTo("76.16");
        assertThat(market.lease(ALICE, 1).leaseId()).isEqualTo(1);
        beginFebruary();
        assertThat(balances(january("close_books")))
                .containsEntry("Liabilities:Tax:Output", -12.16)
                .doesNotContainKey("Assets:UnsettledRent");
    }

    @Test
    void anAgentGetsNoMoreThanTheLogAllows() throws IOException {
        SimulatedCluster stranger = market.cluster(RIVAL, 1, "9", 0);
        market.loseCommitsOf(() -> {
            market.rent(ALICE, h100(8, 10, Tier.STANDARD));
            market.skip(HOUR);
        });
        market.skip(2 * HOUR);
        report(cluster, "a", 3);
        report(cluster, "b", 3);
        report(stranger, "a", 3);
        decide("book");

        assertThat(market.gain(ALICE)).isEqualByComparingTo("-19.04");
        assertThat(market.gain(RIVAL)).isZero();
    }

    /** One hour, and a fifth of the other five. */
    @Test
    void aLostReleaseFeeDoesNotPassForPaidHours() throws IOException {
        market.loseCommitsOf(() -> {
            market.rent(ALICE, h100(8, 6, Tier.STANDARD));
            market.pass(HOUR);
            market.act(ALICE, "release", Map.of("lease_id", 1));
        });
        report(cluster, "a", 1);
        decide("book");

        assertThat(items()).isEmpty();
        assertThat(market.gain(ALICE)).isEqualByComparingTo("-38.08");
        assertThat(market.gain(SELLER)).as("19.04 + 18.564").isEqualByComparingTo("37.604");
    }

    @Test
    void anEqualPaymentOfAnotherLeaseIsNoSoldRent() {
        market.rent(ALICE, h100(8, 1, Tier.STANDARD));
        restore(LostNote.of(0, "sold_rent", SELLER, 1, BOB, 10_000_000, SELLER, 2), archived(BOB, 10_000_000));

        assertThat(items().toString()).contains("to account " + BOB);
    }

    @Test
    void aPaidLeaseIsNotPaidAgainForItsRounding() throws IOException {
        market.loseCommitsOf(() -> {
            market.rent(ALICE, h100(8, 4, Tier.STANDARD));
            for (int i = 0; i < 8; i++) {
                market.pass(HOUR + 7);
            }
        });
        report(cluster, "a", 4);
        decide("book");
        market.settle();

        assertThat(items()).isEmpty();
        assertThat(market.gain(ALICE)).isEqualByComparingTo("-76.16");
        assertThat(market.grid.runtime.problems()).isEmpty();
    }

    /** The lost payments have emptied the hold, and their repeat gives the venue one micro more. */
    @Test
    void aCommissionThatRoundsDifferentlyIsNotPaidTwice() {
        market.rent(ALICE, h100(8, 1, Tier.STANDARD));
        restore(archived(SELLER, 18_564_001), archived(Commission.PAYEE_ID, 475_999));
        decide("book");
        market.settle();
        for (int retry = 0; retry < 3; retry++) {
            rounds();
            market.skip(HOUR);
        }

        assertThat(items()).isEmpty();
        assertThat(market.gain(ALICE)).isEqualByComparingTo("-19.040001");
        assertThat(market.held(ALICE)).isZero();
    }

    @Test
    void theRentGoesBackIfTheAgentHasNothingToReport() throws IOException {
        market.loseCommitsOf(() -> {
            market.rent(ALICE, h100(8, 4, Tier.STANDARD));
            market.skip(HOUR);
        });
        decide("book");
        cluster.heartbeat();
        rounds();
        market.skip(60);
        rounds();

        assertThat(items()).isEmpty();
        assertThat(market.gain(ALICE)).isZero();
    }

    @Test
    void theNewAccountOfALostBuyerPaysWhatWasPaid() {
        int lostId = 99;
        restore(archived(lostId, CashCommand.HELD, 38_080_000), archived(lostId, SELLER, 10_000_000));

        market.unlisted(
                "decide_open_item",
                Map.of("item_id", items().getFirst().get("item_id"), "decision", "book", "account_id", ALICE));
        rounds();

        assertThat(items()).isEmpty();
        assertThat(market.gain(ALICE)).isEqualByComparingTo("-10");
        assertThat(market.gain(SELLER)).isEqualByComparingTo("10");
    }

    @Test
    void theArchiveIsAWitnessToo() {
        market.skip(2 * HOUR);
        restore(
                archived(CashCommand.HELD, 38_080_000),
                LostNote.of(0, "rent 1 1 38080000", startS, "2380000 1 3 8", startS + 2 * HOUR, "STANDARD A H100"));
        report(cluster, "a", 1);
        decide("book");

        assertThat(items()).isEmpty();
        assertThat(market.gain(ALICE)).isEqualByComparingTo("-19.04");
        assertThat(market.gain(SELLER)).isEqualByComparingTo("18.564");
    }

    @Test
    void rentWhoseSaleARestoreHasUndoneIsPaidToItsProvider() {
        market.skip(2 * HOUR);
        restore(
                archived(CashCommand.HELD, 38_080_000),
                LostNote.of(0, "rent 1 1 38080000", startS, "2380000 1 3 8", startS + 2 * HOUR, "STANDARD A H100"),
                LostNote.of(0, "sold_rent", SELLER, 1, BOB, 10_000_000, SELLER),
                archived(BOB, 10_000_000));
        report(cluster, "a", 1);
        decide("book");

        assertThat(items()).isEmpty();
        assertThat(market.gain(ALICE)).isEqualByComparingTo("-19.04");
        assertThat(market.gain(SELLER)).isEqualByComparingTo("18.564");
        assertThat(market.gain(BOB)).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rentWhoseSaleAFailoverHasTakenIsPaidOnce(boolean isLeaseLost) throws IOException {
        loseSale(isLeaseLost);
        meterAndBook();
        assertThat(items()).singleElement().asString().contains("lease 1", "account 2 has received 10.00");

        decide("reverse");
        assertRentShares("18.564", "0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anInvestorKeepsTheRentOfALostSaleThatComesBack(boolean isLeaseLost) throws IOException {
        loseSale(isLeaseLost);
        sellRent();
        meterAndBook();

        assertRentShares("8.564", "10");
    }

    @Test
    void rentIsPaidOnceIfItsSaleComesBackAfterARestore() {
        market.rent(ALICE, h100(8, 1, Tier.STANDARD));
        restore(LostNote.of(0, "sold_rent", SELLER, 1, BOB, 10_000_000, SELLER), archived(BOB, 10_000_000));
        sellRent();
        market.settle();
        meterAndBook();

        decide("reverse");
        assertRentShares("8.564", "10");
    }

    @Test
    void anInvestorRepaysOnceIfTheStoreGoesBackTwice() throws IOException {
        market.loseCommitsOf(() -> {
            assertThatNoException().isThrownBy(() -> loseSale(true));
            meterAndBook();
            decide("reverse");
        });
        report(cluster, "a", 1);
        meterAndBook();

        assertRentShares("18.564", "0");
    }

    private void loseSale(boolean isLeaseLost) throws IOException {
        if (!isLeaseLost) {
            market.rent(ALICE, h100(8, 1, Tier.STANDARD));
            market.pass(HOUR);
        }
        market.loseCommitsOf(() -> {
            if (isLeaseLost) {
                market.rent(ALICE, h100(8, 1, Tier.STANDARD));
            }
            sellRent();
            market.settle();
        });
        assertThat(market.gain(BOB)).isEqualByComparingTo("10");
        if (isLeaseLost) {
            report(cluster, "a", 1);
        }
    }

    /** Bob has bought the first 10 of the rent, as the finance service would report it. */
    private void sellRent() {
        sellRent(BOB);
    }

    private void sellRent(int investorId) {
        GridService service = (GridService) market.grid.service;
        RentSale sale = new RentSale(1, 1, SELLER, investorId, 0, 10_000_000, 0, true, true, List.of());
        service.grid.transact(() -> new LeaseFacts(service.grid, service.bills).sync(List.of(sale)));
    }

    private void meterAndBook() {
        decide("book");
        market.settle();
        rounds();
        assertThat(market.gain(ALICE)).isEqualByComparingTo("-19.04");
    }

    private void assertRentShares(String providers, String investors) {
        assertThat(items()).isEmpty();
        assertThat(market.gain(ALICE)).isEqualByComparingTo("-19.04");
        assertThat(market.gain(SELLER)).isEqualByComparingTo(providers);
        assertThat(market.gain(BOB)).isEqualByComparingTo(investors);
        assertThat(market.grid.runtime.problems()).isEmpty();
    }

    @Test
    void aLostLeaseIsBilledInFullIfItsBuyerHadBoughtItsRent() throws IOException {
        market.loseCommitsOf(() -> {
            market.rent(ALICE, h100(8, 1, Tier.STANDARD));
            sellRent(ALICE);
            market.settle();
        });
        report(cluster, "a", 1);

        meterAndBook();

        assertThat(market.billed(ALICE)).isEqualByComparingTo("19.04");
        assertThat(market.held(ALICE)).isZero();
        assertThat(items()).isEmpty();
        assertThat(market.grid.runtime.problems()).isEmpty();
    }

    @Test
    void aLostLeaseThatWasBoughtInKeepsItsPaymentsAndStaysAnItem() throws IOException {
        market.cluster(RIVAL, 1, "2.70", 0);
        market.allow(SELLER, 1_000);
        market.call(SELLER, "set_bond", Map.of("amount", 50), JsonNode.class);
        market.work();
        market.loseCommitsOf(() -> {
            market.rent(ALICE, h100(8, 2, Tier.GUARANTEED));
            market.pass(HOUR);
            List.of("n1", "n2", "n3").forEach(node -> cluster.set(node, NodeState.FAILED));
            cluster.heartbeat();
            market.skip(1);
            market.pass(HOUR);
            market.settle();
        });
        assertThat(market.gain(RIVAL)).isPositive();
        BigDecimal buyersGain = market.gain(ALICE);
        report(cluster, "n1", 1);

        decide("book");

        assertThat(market.gain(ALICE)).isEqualTo(buyersGain);
        assertThat(market.billed(ALICE)).isZero();
        assertThat(items().toString()).contains("settle it by hand");
    }

    @Test
    void usageThatOnlyAnAgentRemembersIsListedAfterALoss() {
        market.skip(2 * HOUR);
        report(cluster, "a", 2);
        assertThat(items()).isEmpty();

        restore();
        report(cluster, "a", 1);
        report(cluster, "a", 2);
        assertThat(items()).singleElement().asString().contains("lease 1", "16.00 unit-hours");

        decide("reverse");
        report(cluster, "a", 2);
        assertThat(items()).isEmpty();
        assertThat(market.gain(SELLER)).isZero();
    }
}
