package org.calx.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.event.ExchangeEvent;
import org.calx.app.config.ConfigFile;
import org.calx.model.Currency;
import org.calx.model.SenderRole;
import org.calx.records.home.HomeProvider;
import org.calx.service.ServiceHost;
import org.calx.service.ServiceRuntime;
import org.calx.service.Standby;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Caller;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.Store;
import org.calx.support.Money;
import org.calx.testkit.process.Poll;
import org.calx.view.Detail;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** In a random market with holds, payments and withdrawals, Home and the activity list must add up to the core's own ledger. */
class LedgerTotalsTest {
    private static final int ACCOUNTS = 5;
    private static final int HOME = 11;
    private static final int GATEWAY = 12;
    private static final int GRID = 31;
    private static final int FINANCE = 32;
    private static final int OTHER = 33;
    /** The ledger accounts of the bank, fees, capital and interest. */
    private static final List<Integer> HOUSE = List.of(-1, -3, -5, -7);

    private static final long STEP_NS = 20_000_000;

    private final Random random = new Random(RecordedVenue.SEED);
    private final Map<Integer, ExchangeClient> clients = new HashMap<>();
    private RecordedVenue venue;
    private ServiceRuntime home;
    private ServiceApi api;
    private long nowNs;

    @ParameterizedTest
    @EnumSource
    void everyPartAddsUp(Engine engine, @TempDir Path folder) throws IOException {
        try (RecordedVenue opened = new RecordedVenue(engine, folder);
                Store store = engine == Engine.SQLITE
                        ? Store.sqlite(folder.resolve("home.db"))
                        : engine.open(folder.resolve("home"))) {
            venue = opened;
            venue.restart();
            register(GATEWAY, SenderRole.GATEWAY);
            List.of(GRID, FINANCE, OTHER).forEach(agent -> register(agent, SenderRole.SERVICE));
            venue.must(operator -> operator.registerSender(HOME, SenderRole.SERVICE, 0));
            home = new ServiceRuntime(
                    venue,
                    HOME,
                    null,
                    Standby.Timing.of(Duration.ofMillis(200), Duration.ofMillis(600), false),
                    Detail.ACCOUNTS);
            Path config = Files.writeString(folder.resolve("home.conf"), "grid-sender = 31, finance-sender = 32");
            api = ServiceHost.start(new HomeProvider(), home, store, ConfigFile.readWithAnyKeys(config));
            for (int round = 0; round < 6; round++) {
                for (int step = 0; step < 40; step++) {
                    venue.trade(3);
                    moveCash();
                }
                check();
                venue.market.nextDay();
            }
            assertThat(activity(1, Map.of()).stream()
                            .map(item -> item.path("kind").asString()))
                    .contains("deposit", "trade", "hold");
            assertThat(venue.number("SELECT COUNT(DISTINCT kind) FROM hold_moves"))
                    .isEqualTo(4);
            assertThatThrownBy(() -> activity(1, Map.of("continuation", "x"))).hasMessageContaining("continuation");
        }
    }

    private void register(int sender, SenderRole role) {
        venue.must(operator -> operator.registerSender(sender, role, 0));
        clients.put(sender, venue.client(sender, null, venue.recentEvent()));
    }

    /** The exchange rejects some of these, which must leave no trace. */
    private void moveCash() {
        int account = 1 + random.nextInt(ACCOUNTS);
        int agent = GRID + random.nextInt(3);
        long micros = 1 + random.nextLong(1_000_000_000);
        send(GATEWAY, gateway -> gateway.setAllowance(account, agent, micros, Currency.USD));
        send(agent, service -> service.holdFunds(account, micros, Currency.USD, 7));
        switch (random.nextInt(4)) {
            case 0 ->
                send(agent, service -> service.releaseFunds(account, 1 + random.nextLong(2 * micros), Currency.USD, 7));
            case 1 -> send(GATEWAY, gateway -> gateway.requestWithdrawal(account, Currency.USD, 10_000_000, "bank"));
            default ->
                send(
                        agent,
                        service -> service.payFunds(
                                account, 1 + random.nextInt(ACCOUNTS), 1 + random.nextLong(micros), Currency.USD, 7));
        }
    }

    private void send(int sender, Function<ExchangeClient, CompletableFuture<CommandOutcome>> command) {
        CompletableFuture<CommandOutcome> outcome = command.apply(clients.get(sender));
        while (!outcome.isDone()) {
            clients.get(sender).poll();
        }
    }

    private void check() {
        venue.catchUp();
        long last = venue.exchange.events();
        Poll.until("home has read all events", () -> {
            home.doWork(nowNs += STEP_NS);
            return home.isWorking() && home.venue().lastSequence() >= last;
        });
        List<ExchangeEvent> state = venue.exchange.presentState();
        Map<Integer, Long> ledger = new HashMap<>();
        state.forEach(row -> {
            if (row instanceof ExchangeEvent.ImageBalance(int id, Currency currency, long micros)
                    && currency == Currency.USD) {
                ledger.put(id, micros);
            }
        });
        long totals = 0;
        for (int account = 1; account <= ACCOUNTS; account++) {
            JsonNode usd = summary(account).at("/balances/0");
            assertThat(micros(usd, "cash")).isEqualTo(ledger.get(account));
            assertThat(List.of(
                            micros(usd, "held_for_compute"),
                            micros(usd, "held_for_finance"),
                            micros(usd, "held_for_other")))
                    .containsExactly(
                            held(state, account, GRID), held(state, account, FINANCE), held(state, account, OTHER));
            assertThat(micros(usd, "equity"))
                    .isEqualTo(micros(usd, "cash", "unsettled"))
                    .isEqualTo(micros(usd, "free", "margin"));
            assertThat(micros(usd, "total"))
                    .isEqualTo(micros(usd, "equity", "held", "options", "set_aside"))
                    .isEqualTo(micros(usd.path("history").valueStream().toList().getLast(), "total"));
            checkActivity(account, usd);
            totals += micros(usd, "total");
        }
        // Gains and options cancel out among the customers, so they own what the bank holds, less the house's part.
        long house = HOUSE.stream().mapToLong(id -> ledger.getOrDefault(id, 0L)).sum();
        assertThat(totals).isEqualTo(-house);
    }

    private void checkActivity(int account, JsonNode balance) {
        List<JsonNode> all = activity(account, Map.of());
        assertThat(all.stream().map(item -> item.path("id").asLong()))
                .doesNotHaveDuplicates()
                .isSortedAccordingTo(Comparator.reverseOrder());
        assertThat(all.stream().mapToLong(item -> micros(item, "amount")).sum())
                .isEqualTo(micros(balance, "cash", "held"));
        assertThat(all.stream().mapToLong(item -> micros(item, "held")).sum()).isEqualTo(micros(balance, "held"));
        assertThat(Stream.of("trading", "cash", "services")
                        .mapToInt(group ->
                                activity(account, Map.of("group", group)).size())
                        .sum())
                .isEqualTo(all.size());
    }

    private static long held(List<ExchangeEvent> state, int account, int agent) {
        return state.stream()
                .mapToLong(row -> row instanceof ExchangeEvent.HoldChanged hold
                                && hold.accountId() == account
                                && hold.agentSenderId() == agent
                        ? hold.heldMicros()
                        : 0)
                .sum();
    }

    private JsonNode summary(int account) {
        CompletableFuture<JsonNode> answer = CompletableFuture.supplyAsync(
                () -> api.call(
                        "private/home.get_summary", Caller.account(account, "key"), ApiJson.MAPPER.createObjectNode()),
                Thread::startVirtualThread);
        Poll.until("home answers", () -> {
            home.doWork(nowNs);
            return answer.isDone();
        });
        return answer.join();
    }

    private List<JsonNode> activity(int account, Map<String, String> params) {
        ObjectNode query = ApiJson.MAPPER.valueToTree(params);
        query.put("count", 20 + random.nextInt(100));
        List<JsonNode> items = new ArrayList<>();
        while (true) {
            JsonNode page = venue.api.call("private/records.get_activity", Caller.account(account, "key"), query);
            page.path("items").forEach(items::add);
            if (!page.has("continuation")) {
                return items;
            }
            query.set("continuation", page.get("continuation"));
        }
    }

    private static long micros(JsonNode json, String... fields) {
        return Stream.of(fields)
                .mapToLong(field -> Money.exact(json.get(field).decimalValue()).micros())
                .sum();
    }
}
