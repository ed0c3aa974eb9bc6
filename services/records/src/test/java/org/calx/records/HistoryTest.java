package org.calx.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.calx.api.client.EventFeed;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.ErrorTrade;
import org.calx.model.InstrumentSpec;
import org.calx.model.Side;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** The oracle is a gateway that has read the whole log without a break, and answers from memory. */
class HistoryTest {
    private static final List<String> INSTRUMENTS =
            List.of("H100-31DEC26", "H100-31DEC26-2d50-C", "H100-3DAYS", "H100-30JAN27", "H100-31DEC26_30JAN27");
    private static final String ALL_TRADES = "{\"currency\":\"any\",\"count\":1000}";

    @TempDir
    Path folder;

    private final Random random = new Random(RecordedVenue.SEED);

    @ParameterizedTest
    @EnumSource
    void answersAfterCrashesAndPruningAsAGatewayThatSawEverything(Engine engine) throws IOException {
        try (RecordedVenue venue = new RecordedVenue(engine, folder)) {
            venue.config = "tiers = " + (engine == Engine.SQLITE);
            venue.restart();
            for (int round = 0; round < 40; round++) {
                venue.trade(50);
                correctATrade(venue, random, 5);
                for (int cycles = random.nextInt(60); cycles > 0; cycles--) {
                    venue.work();
                }
                if (random.nextInt(3) == 0) {
                    venue.restart();
                }
            }
            venue.market.nextDay();
            TestClient memory = venue.gateway(false);
            venue.catchUp();
            venue.pass(Duration.ofMinutes(2));
            venue.pruneThrough(
                    events(venue, ExchangeEvent.EventsRetained.class).getLast().afterSequence());
            venue.restart();
            venue.serve();
            TestClient records = venue.gateway(true);

            assertThat(venue.firstEvent()).as("the log is pruned").isGreaterThan(1_000);
            assertThat(venue.count(Tables.ORDERS, _ -> true))
                    .isEqualTo(events(venue, ExchangeEvent.OrderAccepted.class).stream()
                            .map(ExchangeEvent.OrderAccepted::orderId)
                            .distinct()
                            .count());
            assertThat(venue.count(Tables.TRADES, _ -> true))
                    .isEqualTo(events(venue, ExchangeEvent.Trade.class).size());
            assertThat(venue.count(Tables.JOURNAL, _ -> true))
                    .isEqualTo(events(venue, ExchangeEvent.Posted.class).size());
            assertThat(venue.count(
                            Tables.TRADES,
                            row -> Tables.TRADES.cell(row, "busted").equals(1L)))
                    .isPositive();
            compareTrades(memory, records);
            compareMoney(memory, records);
            compareOrders(memory, records);
            pageThroughTrades(memory, records);
        }
    }

    @Test
    void servesTheTradesOfAnInstrumentWhoseIdHasGoneToAnother() throws IOException {
        try (RecordedVenue venue = new RecordedVenue(Engine.SQLITE, folder, 400)) {
            List<Long> tradeIds = events(venue, ExchangeEvent.Trade.class).stream()
                    .filter(trade -> trade.instrumentId() == 3)
                    .map(ExchangeEvent.Trade::tradeId)
                    .toList();
            for (int day = 0; day < 3; day++) {
                venue.market.nextDay();
            }
            venue.must(operator -> operator.removeInstrument(3));
            venue.must(operator -> operator.listInstrument(
                    new InstrumentSpec(3, "H100-LATER", 1, 20_900, 20_930, 20_930, 730, 2_500_000)));
            venue.restart();
            venue.serve();
            TestClient user = venue.gateway(true);
            String old = "{\"instrument_name\":\"H100-3DAYS\",\"count\":1000,\"sorting\":\"asc\"}";

            assertThat(user.result("public/get_last_trades_by_instrument", old).findValuesAsString("trade_id").stream()
                            .map(Long::valueOf))
                    .containsExactlyElementsOf(tradeIds);
            assertThat(user.result("public/get_instrument", old)
                            .get("is_active")
                            .asBoolean())
                    .isFalse();
            assertThat(user.result("public/get_last_trades_by_instrument", old.replace("3DAYS", "LATER"))
                            .get("trades"))
                    .isEmpty();

            venue.stopServing();
            RecordedVenue.awaitRecords(user, false);
            assertThat(user.error("public/get_last_trades_by_instrument", old).toString())
                    .contains("history_unavailable");
            assertThat(user.call("public/get_last_trades_by_currency", ALL_TRADES)
                            .has("error"))
                    .isEqualTo(!tradeIds.isEmpty());
        }
    }

    @Test
    void saysSoWhereHistoryIsUnavailable() throws IOException {
        try (RecordedVenue venue = new RecordedVenue(Engine.SQLITE, folder)) {
            venue.trade(500);
            long prunedMs = venue.exchange.nowNs() / 1_000_000;
            venue.pruneThrough(venue.exchange.events());
            venue.restart();
            venue.serve();
            TestClient late = venue.gateway(true);
            TestClient without = venue.gateway(false);
            String recent = "{\"currency\":\"any\",\"start_timestamp\":" + (prunedMs + 3_600_000) + "}";

            for (TestClient user : List.of(late, without)) {
                assertThat(user.error("private/get_user_trades_by_currency", ALL_TRADES)
                                .get("message")
                                .asString())
                        .isEqualTo("history_unavailable");
                assertThat(user.result("private/get_user_trades_by_currency", recent)
                                .get("trades"))
                        .isEmpty();
            }
            assertThat(late.result("public/get_instrument", "{\"instrument_name\":\"H100-3DAYS\"}")
                            .has("tick_size"))
                    .isTrue();

            venue.trade(500);
            assertThat(late.result("private/get_user_trades_by_currency", ALL_TRADES)
                            .get("trades"))
                    .isNotEmpty();
            venue.stopServing();
            RecordedVenue.awaitRecords(late, false);
            assertThat(late.error("private/get_user_trades_by_currency", ALL_TRADES)
                            .toString())
                    .contains("history_unavailable", "records service is not available");
            assertThat(late.error("private/get_order_state", "{\"order_id\":\"999999\"}")
                            .toString())
                    .contains("history_unavailable");
            assertThat(late.result("private/get_user_trades_by_currency", recent)
                            .get("trades"))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void givesAStatementToItsOwnerAloneAndInItsLatestVersion(Engine engine) throws IOException {
        Path day = Files.createDirectories(folder.resolve("statements/2027-01-15"));
        Files.writeString(day.resolve("1.txt"), "preliminary");
        Files.writeString(
                Files.createDirectories(day.resolveSibling("2027-01-14")).resolve("2.txt"), "of another account");
        try (RecordedVenue venue = new RecordedVenue(engine, folder)) {
            venue.restart();
            venue.catchUp();
            venue.pass(Duration.ofMinutes(2));
            Files.writeString(day.resolve("1.txt"), "final 结算单");
            Files.writeString(day.resolve("1.csv"), "a,b");
            venue.pass(Duration.ofMinutes(2));
            Files.delete(day.resolve("1.txt"));
            venue.serve();
            TestClient user = venue.gateway(true);

            assertThat(user.result("private/records.get_statements", "{}").get("dates"))
                    .hasToString("[\"2027-01-15\"]");
            assertThat(user.result("private/records.get_statement", "{\"date\":\"2027-01-15\"}")
                            .get("content")
                            .asString())
                    .isEqualTo("final 结算单");
            assertThat(user.error("private/records.get_statement", "{\"date\":\"2027-01-14\"}")
                            .toString())
                    .contains("not_found");
            assertThat(user.error("public/records.get_history", "{\"subject\":\"orders\"}")
                            .toString())
                    .contains("invalid_params");
        }
    }

    /** Busts or reprices one of the last trades; the exchange rejects some of these. */
    static void correctATrade(RecordedVenue venue, Random random, int lastTrades) {
        List<ErrorTrade> trades = new ArrayList<>();
        int[] day = {0};
        venue.exchange
                .feed(0)
                .poll(
                        (_, timestampNs, _, event) -> {
                            if (event instanceof ExchangeEvent.MarketPhaseChanged phase) {
                                day[0] = phase.businessDay();
                            } else if (event instanceof ExchangeEvent.Trade e) {
                                boolean buys = e.aggressorSide() == Side.BUY;
                                trades.add(new ErrorTrade(
                                        e.tradeId(),
                                        e.instrumentId(),
                                        e.priceTicks(),
                                        e.quantityLots(),
                                        buys ? e.aggressorAccountId() : e.restingAccountId(),
                                        buys ? e.restingAccountId() : e.aggressorAccountId(),
                                        buys ? e.aggressorFeeMicros() : e.restingFeeMicros(),
                                        buys ? e.restingFeeMicros() : e.aggressorFeeMicros(),
                                        day[0],
                                        timestampNs));
                            }
                        },
                        Integer.MAX_VALUE);
        if (!trades.isEmpty()) {
            ErrorTrade trade = trades.get(trades.size() - 1 - random.nextInt(Math.min(lastTrades, trades.size())));
            venue.market.send(operator -> random.nextBoolean()
                    ? operator.bustTrade(trade)
                    : operator.adjustTrade(trade, trade.priceTicks() + 1));
        }
    }

    private void compareTrades(TestClient memory, TestClient records) {
        JsonNode all = same(memory, records, "public/get_last_trades_by_currency", ALL_TRADES)
                .get("trades");
        assertThat(same(memory, records, "private/get_user_trades_by_currency", ALL_TRADES)
                        .get("trades"))
                .isNotEmpty();
        for (int i = 0; i < 40; i++) {
            JsonNode trade = all.get(random.nextInt(all.size()));
            String bound = pick(List.of("start_", "end_"))
                    + pick(List.of(
                            "timestamp\":" + trade.get("timestamp"),
                            "seq\":" + trade.get("trade_seq"),
                            "id\":" + trade.get("trade_id")));
            String page = ",\"%s,\"count\":%d,\"sorting\":\"%s\"}"
                    .formatted(bound, 1 + random.nextInt(20), pick(List.of("asc", "desc", "default")));
            String method = pick(List.of("public/get_last_trades", "private/get_user_trades"));
            same(
                    memory,
                    records,
                    method + "_by_instrument",
                    "{\"instrument_name\":\"" + pick(INSTRUMENTS) + "\"" + page);
            same(
                    memory,
                    records,
                    method + "_by_currency",
                    "{\"currency\":\"%s\",\"kind\":\"%s\"%s"
                            .formatted(
                                    pick(List.of("usd", "H100", "EUR", "%")),
                                    pick(List.of("any", "future", "option", "combo", "spot")),
                                    page));
        }
        for (String name : INSTRUMENTS) {
            for (String resolution : List.of("1", "15", "180", "1D")) {
                String method = "public/get_tradingview_chart_data";
                String query = "{\"instrument_name\":\"%s\",\"resolution\":\"%s\",\"end_timestamp\":%d"
                                .formatted(name, resolution, Long.MAX_VALUE)
                        + ",\"start_timestamp\":";
                JsonNode ticks = same(memory, records, method, query + "0}").get("ticks");
                String afterFirst = query + ticks.path(0).asLong(0) + ",\"exclude_start\":true}";
                assertThat(same(memory, records, method, afterFirst).get("ticks"))
                        .containsExactlyElementsOf(ticks.valueStream().skip(1).toList());
            }
        }
        assertThat(records.error("public/get_last_trades_by_instrument", "{\"instrument_name\":\"X' OR 1=1\"}"))
                .isEqualTo(memory.error("public/get_last_trades_by_instrument", "{\"instrument_name\":\"X' OR 1=1\"}"));
    }

    private void compareMoney(TestClient memory, TestClient records) {
        for (String word :
                List.of("", "trade", "maker", "close", "buy", "option", "h100-3days", "17", "%", "open buy")) {
            String query = "{\"currency\":\"USD\",\"count\":50,\"query\":\"" + word + "\"";
            JsonNode next = same(memory, records, "private/get_transaction_log", query + "}")
                    .get("continuation");
            if (!next.isNull()) {
                same(memory, records, "private/get_transaction_log", query + ",\"continuation\":" + next + "}");
            }
        }
        for (String method :
                List.of("private/get_settlement_history_by_currency", "public/get_last_settlements_by_currency")) {
            String next = "\"" + Long.MAX_VALUE + "\"";
            for (int page = 0; page < 4; page++) {
                next = same(memory, records, method, "{\"currency\":\"any\",\"count\":7,\"continuation\":" + next + "}")
                        .get("continuation")
                        .toString();
            }
            same(memory, records, method, "{\"currency\":\"any\",\"type\":\"delivery\"}");
        }
        assertThat(same(memory, records, "private/get_deposits", "{\"currency\":\"USD\"}")
                        .get("data"))
                .isNotEmpty();
        same(memory, records, "private/get_withdrawals", "{\"currency\":\"USD\"}");
        assertThat(same(memory, records, "public/calx.get_index_history", "{\"index_name\":\"H100\"}"))
                .isNotEmpty();
    }

    private void compareOrders(TestClient memory, TestClient records) {
        for (boolean unfilled : List.of(true, false)) {
            String query = "{\"currency\":\"any\",\"count\":1000,\"include_unfilled\":" + unfilled + "}";
            // Orders that one command closes come by id from the records, and in the order of closing from memory.
            List<JsonNode> expected = byId(memory.result("private/get_order_history_by_currency", query));
            assertThat(byId(records.result("private/get_order_history_by_currency", query)))
                    .isNotEmpty()
                    .containsExactlyElementsOf(expected);
            String first = "{\"order_id\":" + expected.getFirst().get("order_id") + "}";
            same(memory, records, "private/get_order_state", first);
            same(memory, records, "private/get_user_trades_by_order", first);
        }
    }

    private void pageThroughTrades(TestClient memory, TestClient records) {
        List<JsonNode> rows = new ArrayList<>();
        for (String next = ""; next != null; ) {
            JsonNode page =
                    records.result("private/records.get_history", "{\"subject\":\"trades\",\"count\":7" + next + "}");
            page.get("rows").forEach(rows::add);
            next = page.has("continuation") ? ",\"continuation\":" + page.get("continuation") : null;
        }
        assertThat(rows)
                .containsExactlyElementsOf(memory.result("private/get_user_trades_by_currency", ALL_TRADES)
                        .get("trades"));
    }

    private static JsonNode same(TestClient memory, TestClient records, String method, String params) {
        JsonNode expected = memory.result(method, params);
        JsonNode actual = records.result(method, params);
        for (String field : expected.propertyNames()) {
            for (int i = 0; i < expected.get(field).size(); i++) {
                assertThat((Object) actual.path(field).get(i))
                        .as("%s %s: %s[%d]", method, params, field, i)
                        .isEqualTo(expected.get(field).get(i));
            }
        }
        assertThat((Object) actual).as("%s %s", method, params).isEqualTo(expected);
        return expected;
    }

    private static List<JsonNode> byId(JsonNode orders) {
        return orders.valueStream()
                .sorted(Comparator.comparing(order -> order.get("order_id").asLong()))
                .toList();
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    static <T> List<T> events(RecordedVenue venue, Class<T> type) {
        List<T> found = new ArrayList<>();
        synchronized (venue) {
            try (EventFeed feed = venue.exchange.feed(0)) {
                feed.poll(
                        (_, _, _, event) -> {
                            if (type.isInstance(event)) {
                                found.add(type.cast(event));
                            }
                        },
                        Integer.MAX_VALUE);
            }
        }
        return found;
    }
}
