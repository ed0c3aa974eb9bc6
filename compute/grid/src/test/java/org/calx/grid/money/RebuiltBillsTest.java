package org.calx.grid.money;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.grid.Market.ALICE;
import static org.calx.grid.Market.BOB;
import static org.calx.grid.Market.HOUR;
import static org.calx.grid.Market.SELLER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.calx.grid.CardMarket;
import org.calx.grid.Market;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.service.GridService;
import org.calx.grid.state.Schema;
import org.calx.report.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Bills, earnings and a deal's figures are copies of the journal. A GPU-hour costs 2.00 and 19 % of VAT, and the commission is 10 %. */
class RebuiltBillsTest {
    private static final String TAX_AND_COMMISSION = """

        vat { role = principal, country = DE, rate = 0.19 }
        vat.seller { name = Rechenwerk GmbH, address = Berlin, tax-id = DE123456789 }
        commission.percent = 10
        """;

    private CardMarket cards;
    private Market market;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        cards = new CardMarket(folder, 10_000);
        market = cards.market;
        Files.writeString(folder.resolve("grid.conf"), TAX_AND_COMMISSION, StandardOpenOption.APPEND);
        market.restart();
        market.cluster(SELLER, 4, "2.38", 0);
    }

    @AfterEach
    void close() {
        cards.close();
    }

    @Test
    void aMonthsErasedBillsAreRebuiltFromEntries() {
        Random random = Seeds.random();
        cards.pay(BOB, "500.00", false);
        long gpuHours = 0;
        for (int day = 0; day < 31; day++) {
            for (int buyer : List.of(ALICE, BOB, ALICE, BOB)) {
                int gpus = 1 + random.nextInt(8);
                market.rent(buyer, Market.h100(gpus, 1, Tier.STANDARD));
                gpuHours += gpus;
            }
            market.settle();
            market.pass(20 * HOUR);
        }
        List<Map<String, String>> bill = market.bill(ALICE);
        List<String> before = copies();
        assertThat(number("SELECT COUNT(*) FROM bill_terms"))
                .as("more than one step")
                .isGreaterThan(101);

        List.of("charge", "charge_tax", "earning").forEach(table -> update("DELETE FROM " + table + " WHERE TRUE"));
        assertThat(market.bill(ALICE)).isEmpty();
        assertThat(market.grid.audit()).hasSize(1);
        decide("book");
        market.restart();

        assertThat(market.grid.audit()).isEmpty();
        assertThat(copies()).isEqualTo(before);
        assertThat(market.bill(ALICE)).isEqualTo(bill);
        assertThat(number("SELECT SUM(micros) FROM charge")).isEqualTo(gpuHours * 2_380_000);
        assertThat(number("SELECT SUM(micros) FROM charge_tax")).isEqualTo(gpuHours * 380_000);
        assertThat(number("SELECT SUM(micros) FROM earning"))
                .isEqualTo(market.gain(SELLER).movePointRight(6).longValueExact());
    }

    @Test
    void eachEditFailsTheStatusUntilItIsBooked() {
        rentAnHour();
        List<String> before = copies();
        for (String edit : List.of(
                "UPDATE charge SET micros = micros - 1",
                "UPDATE charge SET account = " + BOB,
                "UPDATE charge SET billed_s = 0",
                "UPDATE charge SET id = id + 5",
                "UPDATE charge_tax SET bps = 700",
                "DELETE FROM charge WHERE TRUE",
                "DELETE FROM charge_tax WHERE TRUE",
                "UPDATE earning SET micros = micros + 1",
                "INSERT INTO earning VALUES (1, '2020-01', 5)")) {
            update(edit);
            market.restart();
            assertThat(market.grid.runtime.problems().toString()).as(edit).contains("the bills", "calx venue recover");

            decide("book");

            assertThat(market.grid.runtime.problems().toString()).doesNotContain("the bills");
            assertThat(copies()).as(edit).isEqualTo(before);
        }
    }

    @Test
    void aNewChargeDoesNotTakeTheIdOfAnErasedOne() {
        rentAnHour();
        update("DELETE FROM charge WHERE TRUE");
        rentAnHour();
        assertThat(market.grid.audit()).hasSize(1);

        decide("book");

        assertThat(market.billed(ALICE)).isEqualByComparingTo("38.08");
    }

    @Test
    void billsFromBeforeTheUpgradeStayAsTheyAre() {
        rentAnHour();
        update("DROP TABLE bill_terms");
        update("DROP TABLE opening_earning");
        Schema.MIGRATIONS.stream()
                .filter(migration -> migration.contains("CREATE TABLE bill_terms"))
                .flatMap(migration -> Stream.of(migration.strip().split(";")))
                .forEach(this::update);
        rentAnHour();
        assertThat(market.grid.audit()).isEmpty();
        List<String> before = copies();

        update("DELETE FROM charge WHERE id = (SELECT MAX(id) FROM charge)");
        update("DELETE FROM earning WHERE TRUE");
        assertThat(market.grid.audit()).hasSize(1);
        decide("book");

        assertThat(copies()).isEqualTo(before);
    }

    @Test
    void aDamagedEntryCannotBeBookedIntoTheBills() {
        rentAnHour();
        update("DELETE FROM calx_leg WHERE entry = (SELECT MAX(entry) FROM bill_terms)");

        assertThat(market.grid.audit()).singleElement().asString().contains("damaged");
        assertThat(item().hasNonNull("book")).isFalse();
        decide("dismiss");
        assertThat(market.billed(ALICE)).isEqualByComparingTo("19.04");
    }

    @Test
    void bookingRestoresALeasesHeldCashAndLeavesTheJournalAlone() {
        cards.pay(BOB, "50.00", false);
        long leaseId = market.rent(BOB, Market.h100(8, 1, Tier.STANDARD)).leaseId();
        long entries = number("SELECT COUNT(*) FROM calx_entry");
        update("UPDATE lease SET body = replace(body, '\"held_micros\":19040000', '\"held_micros\":5')");
        market.restart();
        assertThat(market.grid.audit()).hasSize(1);
        assertThat(item().path("book").asString()).contains("the journal stands");

        decide("book");
        market.restart();

        assertThat(((GridService) market.grid.service).grid.leases.get(leaseId).heldMicros)
                .isEqualTo(19_040_000);
        assertThat(number("SELECT COUNT(*) FROM calx_entry")).isEqualTo(entries);
    }

    @Test
    void cashThatTheJournalHoldsForAnEndedLeaseGoesBackToItsOwner() {
        market.rent(ALICE, Market.h100(8, 1, Tier.STANDARD));
        update(
                "UPDATE lease SET is_open = FALSE, body = replace(body, '\"held_micros\":19040000', '\"held_micros\":0')");
        update("UPDATE lease SET body = replace(body, '\"state\":\"running\"', '\"state\":\"settled\"')");
        market.restart();
        assertThat(market.grid.audit()).hasSize(1);
        assertThat(item().path("book").asString()).contains("adjustment");

        decide("book");
        market.grid.audit();
        decide("book");

        assertThat(market.grid.audit()).isEmpty();
        assertThat(market.gain(ALICE)).isZero();
    }

    private void rentAnHour() {
        market.rent(ALICE, Market.h100(8, 1, Tier.STANDARD));
        market.settle();
    }

    private JsonNode item() {
        return market.unlisted("get_open_items", Map.of()).get(0);
    }

    private void decide(String decision) {
        market.unlisted(
                "decide_open_item",
                Map.of("item_id", item().path("item_id").asLong(), "decision", decision, "reason", "test"));
        market.work();
    }

    private List<String> copies() {
        return List.of("charge", "charge_tax", "earning").stream()
                .flatMap(table -> rows("SELECT * FROM " + table + " WHERE micros <> 0 ORDER BY 1, 2").stream())
                .toList();
    }

    private List<String> rows(String query) {
        return market.grid.store.transact(sql -> sql.query(query, row -> {
            StringBuilder text = new StringBuilder();
            for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
                text.append(row.getString(column)).append(' ');
            }
            return text.toString();
        }));
    }

    private long number(String query) {
        return market.grid.store.transact(sql -> sql.number(query));
    }

    private void update(String statement) {
        market.grid.store.transact(sql -> sql.update(statement));
    }
}
