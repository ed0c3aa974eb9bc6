package org.calx.grid.recovery;

import static org.assertj.core.api.Assertions.assertThat;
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
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.money.LeaseFacts;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.grid.service.GridService;
import org.calx.grid.state.Commission;
import org.calx.service.facts.EstateFacts.RentSale;
import org.calx.service.money.journal.JournalApi.EntryPage;
import org.calx.service.recovery.CashCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The store has lost a whole lease. */
class LostLeasesTest extends LossTestBase {
    @Test
    void paidHoursStandAndEachPartySeesItsLostEntries() throws IOException {
        market.loseCommitsOf(() -> {
            market.rent(ALICE, h100(8, 6, Tier.STANDARD));
            market.pass(HOUR);
            market.act(ALICE, "release", Map.of("lease_id", 1));
        });
        report(cluster, "a", 1);
        assertThat(entries(ALICE))
                .containsExactlyInAnyOrder("rent_hold 114.24 open", "release_fee 19.04 open", "release 76.16 open");

        decide("book");

        assertThat(market.gain(ALICE)).as("a fifth of five hours").isEqualByComparingTo("-19.04");
        assertThat(market.held(ALICE)).isZero();
        assertThat(entries(ALICE)).contains("recovery 19.04 -", "rent_hold 114.24 booked");
        assertThat(entries(SELLER)).containsExactly("release_fee 19.04 booked");
        assertThat(entries(BOB)).isEmpty();
        assertThat(items()).singleElement().asString().contains("8.00 unit-hours", "--correct");
    }

    private List<String> entries(int accountId) {
        return market
                .call(accountId, "get_entries", Map.of("kind", "lease", "number", 1), EntryPage.class)
                .entries()
                .stream()
                .map(entry -> entry.type() + " " + entry.legs().getFirst().amount() + " "
                        + entry.lost().orElse("-"))
                .toList();
    }

    /** The last release stored the lease's terms with its usage, and a choice of payees with each item. */
    @Test
    void anItemOfAnEarlierReleaseGoesOn() {
        market.skip(2 * HOUR);
        String data = "{'id':1,'cluster_id':1,'terms':null,'is_reported':true,'usage':{'b':{'steps':{'%d':8,'%d':0}}}}"
                .formatted(startS, startS + HOUR)
                .replace("'", "\\\"");
        String body = """
        {"id":1,"state":"open","moves":[],"payee_choices":[],"difference":{"kind":"usage","key":"cluster 1 lease 1",
        "deal":"lease 1","description":"","accounts":[3],"book":null,"reverse":"","needs_account":false,"data":"%s"}}""";
        market.grid.store.transact(sql -> sql.update(
                "INSERT INTO calx_open_item VALUES (1, 'usage', 'cluster 1 lease 1', TRUE, TRUE, ?)",
                body.formatted(data)));
        restore();

        report(cluster, "a", 2);

        assertThat(items()).singleElement().asString().contains("24.00 unit-hours");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rentWhoseSaleIsLostIsPaidOnce(boolean isSaleBack) throws IOException {
        market.rent(ALICE, h100(8, 1, Tier.STANDARD));
        market.pass(HOUR);
        market.loseCommitsOf(() -> {
            sellRent(BOB);
            market.settle();
        });
        if (isSaleBack) {
            sellRent(BOB);
        }
        decide("book");
        market.settle();
        rounds();
        assertThat(items()).hasSize(isSaleBack ? 0 : 1);

        market.allow(SELLER, 1_000);
        decide("reverse");
        market.settle();

        assertRentShares(isSaleBack ? "8.564" : "18.564", isSaleBack ? "10" : "0");
    }

    @Test
    void aPaidLeaseIsNotPaidAgainForItsRounding() throws IOException {
        market.loseCommitsOf(() -> {
            market.rent(ALICE, h100(8, 4, Tier.STANDARD));
            for (int i = 0; i < 8; i++) {
                market.pass(HOUR + 7);
            }
        });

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

    private void sellRent(int investorId) {
        GridService service = (GridService) market.grid.service;
        RentSale sale = new RentSale(1, 1, SELLER, investorId, 0, 10_000_000, 0, true, true, List.of());
        service.grid.transact(() -> new LeaseFacts(service.grid, service.bills).sync(List.of(sale)));
    }

    private void assertRentShares(String providers, String investors) {
        assertThat(items()).isEmpty();
        assertThat(market.gain(ALICE)).isEqualByComparingTo("-19.04");
        assertThat(market.gain(SELLER)).isEqualByComparingTo(providers);
        assertThat(market.gain(BOB)).isEqualByComparingTo(investors);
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
        assertThat(items().toString()).contains("8.00 unit-hours");
    }

    @Test
    void unbilledHoursAreListedUnderTheLeaseThatRanAndNotTheNextOne() throws IOException {
        market.rent(ALICE, h100(8, 6, Tier.STANDARD));
        LeaseView next = market.act(
                ALICE,
                "rent",
                Map.of("request_id", "next", "model", "H100", "gpus", 8, "hours", 1, "start_s", startS + 6 * HOUR));
        assertThat(next.notes().toString()).contains("continues the jobs and working folder of lease 1");
        market.loseCommitsOf(() -> {
            market.rent(BOB, h100(1, 1, Tier.STANDARD));
            market.pass(HOUR);
        });

        report(cluster, "n3", 1);

        assertThat(items())
                .filteredOn(item -> item.get("kind").asString().equals("usage"))
                .extracting(item -> item.get("deal").asString())
                .containsExactly("lease 1");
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
