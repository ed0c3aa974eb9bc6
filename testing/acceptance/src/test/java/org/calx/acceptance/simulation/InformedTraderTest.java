package org.calx.acceptance.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import org.calx.acceptance.simulator.venue.Client;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A trader knows each of two moves of 4.4 % before the venue does. Against one flat quote, that earned 61,383. */
class InformedTraderTest extends HouseStory {
    private static final String VERIFY = "private/verify_block_trade";
    private static final int CASH = 3_000_000;

    @Test
    void twoRisesEnteredByHandGiveAwayLittle() throws IOException {
        fixingsEnteredByHandGiveAwayLittle(2.61, 2.725);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"2.39, 2.285", "2.61, 2.495", "2.39, 2.495"})
    void fixingsEnteredByHandGiveAwayLittle(double first, double second) throws IOException {
        open();
        List<Client> traders = List.of(customer(CASH), customer(CASH));
        take(traders, first / 2.5);
        fix(first, "09-29");
        take(traders, second / first);
        fix(second, "09-30");
        checkGain(traders);
        checkHedger(first > 2.5 ? "buy" : "sell", 6, 0.03, () -> fix(second, "10-01"));
    }

    @Test
    void aHouseThatAlwaysWaitsGivesLittleToAReaderOfTomorrowsPrices() throws IOException {
        open(2.61, 2.725);
        Files.writeString(
                venue.folder().resolve("venue.conf"),
                "\nservices.maker.large-orders = waiting\n",
                StandardOpenOption.APPEND);
        venue.operate("apply").orThrow();
        venue.settle();
        List<Client> traders = List.of(customer(CASH), customer(CASH));
        take(traders, 1.044);
        advanceTo("09-29");
        take(traders, 1.09);
        advanceTo("10-01");
        checkGain(traders);
        checkHedger("buy", 6, 0.03, () -> advanceTo("10-02"));
    }

    @Test
    void aYearTradesAtTheNextFixing() throws IOException {
        open();
        Client provider = customer(300_000);
        JsonNode trade = provider.call(PREPARE, need("sell", 64, 12)).get("trade");
        ObjectNode atOnce =
                ((ObjectNode) trade.deepCopy()).put("nonce", "house").put("counterparty_signature", "house");
        assertThatThrownBy(() -> provider.call(EXECUTE, atOnce)).hasMessageContaining("nothing was traded");
        checkHedger("buy", 12, 0.04, () -> fix(2.5, "09-29"));
        provider.call(VERIFY, provider.call(PREPARE, need("sell", 64, 12)).get("trade"));
        assertThatThrownBy(() -> provider.call(PREPARE, need("sell", 64, 12))).hasMessageContaining("still waits");
        assertThat(heldMonths(provider)).isZero();
        fix(2.5, "09-30");
        assertThat(heldMonths(provider)).isEqualTo(12);
    }

    @Test
    void afterTodaysFixingByHandNoHedgerWaits() throws IOException {
        open();
        venue.operate("fixing", "--product", "H100", "--price", 2.5, "--final").orThrow();
        venue.settle();
        Client lab = customer(CASH);
        for (String month : months(lab, 6)) {
            assertThat(buy(lab, month, 64, 1.035).get("filled_amount").asInt())
                    .as(month)
                    .isEqualTo(64);
        }
        cap("buy", 64, 12);
    }

    /** Each account takes all that gains from the move, and leaves orders and a capped hedge waiting. */
    private void take(List<Client> traders, double factor) {
        String side = factor > 1 ? "buy" : "sell";
        for (Client trader : traders) {
            withdraw(trader);
        }
        for (Client trader : traders) {
            trader.call(VERIFY, trader.call(PREPARE, need(side, 64, 12)).get("trade"));
            for (String month : months(trader, 12)) {
                double value = trader.call("public/ticker", "'instrument_name': '" + month + "'")
                        .at("/mark_evidence/reference_price")
                        .asDouble();
                trader.call(
                        "private/" + side,
                        String.format(
                                Locale.ROOT,
                                "'instrument_name': '%s', 'amount': 80, 'price': %.2f",
                                month,
                                value * factor));
            }
            venue.settle();
        }
    }

    private static void withdraw(Client trader) {
        trader.call("private/cancel_all", "");
        for (JsonNode offer : trader.call("private/risk.get_capped_exits", "").get("waiting")) {
            trader.call("private/invalidate_block_trade_signature", "'signature': " + offer.get("signature"));
        }
    }

    private void checkGain(List<Client> traders) {
        traders.forEach(InformedTraderTest::withdraw);
        double gain = traders.stream()
                .mapToDouble(trader -> money(trader, "equity") - CASH)
                .sum();
        System.out.println("the trader gains " + Math.round(gain));
        assertThat(gain).isBetween(0.0, 61_383 / 5.0);
    }

    /** A hedger of 64 GPUs finds a price at once, and gets every lot by leaving the orders that Hedge names. */
    private void checkHedger(String side, int months, double maxCost, Runnable nextPrices) {
        Client hedger = customer(CASH);
        JsonNode all = compare(hedger, side, 64, months);
        JsonNode way = all.get("ways").get(CONTRACT + 1);
        double cost =
                Math.abs(way.get("price").asDouble() / all.get("curve_price").asDouble() - 1);
        System.out.println("the hedger pays " + cost + " for " + months + " months");
        assertThat(cost).isLessThan(maxCost);
        for (JsonNode order : way.get("orders")) {
            JsonNode ticker = hedger.call("public/ticker", "'instrument_name': " + order.get("instrument_name"));
            assertThat(ticker.get("best_ask_amount").asInt()).isPositive();
            assertThat(ticker.get("best_bid_amount").asInt()).isPositive();
            hedger.call("private/" + side, order);
        }
        nextPrices.run();
        assertThat(hedger.call("private/get_positions", ""))
                .extracting(position -> Math.abs(position.get("size").asInt()))
                .hasSize(months)
                .containsOnly(64);
    }

    /** Fixes today after an hour, in which resting orders move the marks. */
    private void fix(double price, String nextDay) {
        venue.advanceTo(venue.now().plusSeconds(3_600));
        venue.operate("fixing", "--product", "H100", "--price", price, "--final")
                .orThrow();
        venue.settle();
        advanceTo(nextDay);
    }
}
