package org.calx.acceptance.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.calx.acceptance.simulator.venue.Client;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Hedges with the house maker, while list prices arrive each day. */
class HouseHedgesTest extends HouseStory {
    @Test
    void aReaderOfListPricesGainsLittleAndHedgersStillGetTheirMonths() throws IOException {
        open(2.61, 2.725);
        Client reader = customer(2_000_000);
        for (String day : List.of("09-29", "09-30")) {
            advanceTo(day);
            months(reader, 12).forEach(month -> buy(reader, month, 200, 1.044));
        }
        advanceTo("10-01");
        assertThat(money(reader, "equity") - 2_000_000).isLessThan(61_383 / 5.0);

        Client lab = customer(1_000_000);
        for (String month : months(lab, 6)) {
            JsonNode order = buy(lab, month, 64, 1.05);
            assertThat(order.get("filled_amount").asInt()).as(month).isEqualTo(64);
            assertThat(order.get("average_price").asDouble()).as(month).isLessThan(1.03 * mark(lab, month));
        }
    }

    @Test
    void aYearOfFuturesFillsAtTheComparedPriceAndCash() throws IOException {
        open(2.5);
        Client visitor = customer(1);
        JsonNode all = compare(visitor, "buy", 64, 12);
        JsonNode shown = all.get("ways").get(FUTURES);
        customer(50_000);
        venue.newKey(2, "read,trade,withdraw")
                .call("private/calx.set_guarantee", "'beneficiary': 1, 'currency': 'USD', 'amount': 50000");
        assertThat(compare(visitor, "buy", 64, 12).at("/ways/0/cash_at_worst").asDouble())
                .isCloseTo(shown.get("cash_at_worst").asDouble() - 50_000, within(0.01));
        Client lab = customer(shown.get("cash_now").decimalValue());
        double sum = 0;
        for (String month : months(lab, 12)) {
            JsonNode order = buy(lab, month, 64, 1.07);
            assertThat(order.get("filled_amount").asInt()).as(month).isEqualTo(64);
            sum += order.get("average_price").asDouble();
        }
        assertThat(sum / 12).isCloseTo(shown.get("price").asDouble(), within(0.002));
        // An unrated lab pays October's 744 hours, and 30 % of the other 8,016.
        assertThat(all.get("ways").get(CONTRACT).get("cash_now").asDouble())
                .isCloseTo(64 * (744 + 0.3 * 8_016) * all.get("curve_price").asDouble(), within(20.0));
        cap("buy", 64, 12);
    }

    @Test
    void aCappedYearLocksAFifthIsNeverCalledAndCanBeClosed() throws IOException {
        open(3.2, 4);
        List<Client> hedgers = List.of(cap("buy", 64, 12), cap("sell", 64, 12));
        advanceTo("10-02");
        assertThat(hedgers.getFirst().call("private/analytics.get_book", "").toString())
                .doesNotContain("Left out");
        for (Client hedger : hedgers) {
            assertThat(money(hedger, "available_funds")).isNotNegative();
            hedger.call(
                    EXECUTE, hedger.call("private/risk.get_capped_exits", "").at("/exits/0/trade"));
            assertThat(heldMonths(hedger)).isZero();
        }
        // At 60 % above its price, the lab's hedge is worth most of its band of about 0.99 on 560,640 hours.
        assertThat(money(hedgers.getFirst(), "equity")).isBetween(485_000.0, 580_000.0);
        assertThat(money(hedgers.getLast(), "equity")).isBetween(0.0, 50_000.0);
    }

    @Test
    void whatTheHouseOrTheCashDoesNotAllowTradesNoMonth() throws IOException {
        open(2.5);
        Client lab = customer(50_000);
        assertThatThrownBy(() -> lab.call(PREPARE, need("buy", 64, 12))).hasMessageContaining("pay in");
        assertThatThrownBy(() -> lab.call(PREPARE, need("buy", 500, 12))).hasMessageContaining("fewer GPUs");
        assertThatThrownBy(() -> lab.call(PREPARE, need("buy", 1, 24))).hasMessageContaining("13 months");
        JsonNode trade = lab.call(PREPARE, need("buy", 8, 12)).get("trade");
        ObjectNode leg = (ObjectNode) trade.at("/trades/0");
        leg.put("amount", 16);
        assertThatThrownBy(() -> lab.call(EXECUTE, trade)).hasMessageContaining("INSUFFICIENT_MARGIN");
        leg.put("amount", 8).put("price", leg.get("price").decimalValue().subtract(BigDecimal.ONE));
        assertThatThrownBy(() -> lab.call(EXECUTE, trade)).hasMessageContaining("nothing was traded");
        assertThat(heldMonths(lab)).isZero();
        assertThat(lab.call("private/get_pending_block_trades", "")).isEmpty();
    }

    /** The rent falls far below the band. The holder has brought only the stated cash, which has no fees for closing. */
    @Test
    void theExitOfAWorthlessHedgeSaysWhatToPayIn() throws IOException {
        open(2, 1.5, 1.1);
        Client lab = cap("buy", 2, 1);
        advanceTo("10-02");

        JsonNode exit = lab.call("private/risk.get_capped_exits", "").at("/exits/0");
        String obstacle = exit.path("obstacle").asString();
        assertThat(obstacle).as("%s", exit).contains("more in fees");
        assertThatThrownBy(() -> lab.call(EXECUTE, exit.get("trade"))).hasMessageContaining("INSUFFICIENT_MARGIN");

        venue.operate("deposit", "--account", 2, "--amount", obstacle.replaceAll(".*pay in (\\S+) .*", "$1"))
                .orThrow();
        JsonNode paid = lab.call("private/risk.get_capped_exits", "").at("/exits/0");
        assertThat(paid.has("obstacle")).isFalse();
        lab.call(EXECUTE, paid.get("trade"));
        assertThat(heldMonths(lab)).isZero();
    }

    /** The lab's hedge gains about 400,000, which is beyond the house's loss limit. */
    @Test
    void aStoppedHouseStillClosesACappedHedge() throws IOException {
        open(3.2, 4, 5);
        Client lab = cap("buy", 85, 12);
        advanceTo("10-02");
        assertThatThrownBy(() -> lab.call(PREPARE, need("buy", 1, 1))).hasMessageContaining("has stopped");
        JsonNode exit = lab.call("private/risk.get_capped_exits", "").at("/exits/0");
        assertThat(exit.path("obstacle").asString()).isEmpty();
        lab.call(EXECUTE, exit.get("trade"));
        assertThat(heldMonths(lab)).isZero();
    }

    /** October's mean is 2.70, so each side ends with the difference from its price on 7,300 hours, less 19 in fees. */
    @Test
    @Tag("long")
    void aCappedMonthPaysAtExpiry() throws IOException {
        open(2.7);
        Map<Client, Double> expected = new LinkedHashMap<>();
        for (String side : List.of("buy", "sell")) {
            Client hedger = customer(10_000);
            JsonNode offer = hedger.call(PREPARE, need(side, 10, 1));
            hedger.call(EXECUTE, offer.get("trade"));
            expected.put(
                    hedger,
                    10_000
                            - 19
                            + ("buy".equals(side) ? 7_300 : -7_300)
                                    * (2.7 - offer.get("price").asDouble()));
        }
        advanceTo("11-04");
        expected.forEach((hedger, funds) -> {
            assertThat(heldMonths(hedger)).isZero();
            assertThat(money(hedger, "available_funds")).isCloseTo(funds, within(10.0));
        });
    }
}
