package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.calx.gateway.contract.Contract;
import org.calx.gateway.contract.Declarations;
import org.calx.gateway.internal.demo.DemoTour;
import org.calx.gateway.json.Json;
import org.calx.gateway.rate.Rate;
import org.calx.gateway.shape.DayPace;
import org.calx.gateway.shape.DemoMaker;
import org.calx.gateway.shape.VenueNotes;
import org.calx.model.MakerDuty;
import org.calx.model.Side;
import org.calx.service.method.ChannelDeclaration;
import org.calx.service.method.MethodDeclaration;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The published contract against a real venue. After adding a method, call it in {@link ExampleDay} and run this test with
 * {@code -Dgolden.regenerate=true}, which records its example. Delete an example from the
 * file to have it recorded again.
 */
class ContractTest {
    private static final boolean REGENERATE = Boolean.getBoolean("golden.regenerate");
    private static final String HINT = "run ContractTest with -Dgolden.regenerate=true";
    private static final Path EXAMPLES = Path.of("src/main/resources/org/calx/gateway/contract/examples.json");
    private static final Rate UNLIMITED = new Rate(1_000_000, 1_000_000);

    /** A demo's at the start, so that the gateway has the demo's methods too. */
    private final AtomicReference<VenueNotes> notes = new AtomicReference<>(
            new VenueNotes("", Map.of(), List.of(), Optional.of(new Demo()), Optional.of(new Demo()), List.of()));

    private final GatewayVenue venue = new GatewayVenue(config ->
            config.withNotes(notes::get).withLimits(config.limits().withRates(UNLIMITED, UNLIMITED, UNLIMITED)));
    private final TestClient client = new TestClient(venue);
    private final ExampleCalls api = new ExampleCalls(venue, client);

    @AfterEach
    void close() {
        client.close();
        venue.close();
    }

    private static Contract contract() {
        return Contract.of(Declarations.names(), List.of());
    }

    @Test
    void everyMethodsExampleRunsAndItsAnswerFitsTheDeclaration() throws IOException {
        VenueNotes demo = notes.getAndSet(VenueNotes.NONE);
        new ExampleDay(venue, api).run();
        notes.set(demo);
        api.call("private/calx.set_demo_clock", "'day_ms':10000");
        api.call("private/calx.set_demo_maker", "'parameters':{'lots':5}");
        api.call("private/calx.start_demo_scene", "'scene':'index_jump'");
        api.call("private/calx.call_demo_broker", "'method':'GET','path':'strategies'");
        api.each("public/calx.get_demo_tour", "private/calx.get_demo_roles");
        api.each("public/calx.get_demo_maker", "public/calx.get_venue", "private/logout");

        assertThat(api.examples.keySet()).containsExactlyInAnyOrderElementsOf(Declarations.names());
        if (REGENERATE) {
            record(api.examples);
        }
        // Ids, times and signatures differ from run to run.
        JsonNode published = Json.parse(Files.readString(EXAMPLES));
        api.examples.forEach((method, example) -> assertThat(
                        published.path(method).path("params").propertyNames())
                .as("the published example of %s; %s", method, HINT)
                .containsExactlyElementsOf(example.get("params").propertyNames()));
    }

    private static void record(Map<String, ObjectNode> examples) throws IOException {
        JsonNode before = Json.parse(Files.readString(EXAMPLES));
        Files.writeString(
                EXAMPLES,
                examples.keySet().stream()
                        .map(method -> "\"" + method + "\": "
                                + Json.write(before.has(method) ? before.get(method) : examples.get(method)))
                        .collect(Collectors.joining(",\n", "{\n", "\n}\n")));
    }

    @Test
    void everyChannelsMessagesFitItsDeclaration() {
        venue.done(venue.operator.setMakerDuty(
                new MakerDuty(GatewayVenue.TRADER_ACCOUNT, 1, false, 1, 0, 0, 1, 10, 0, 6_000, 0, 1, 0, 0, 0, 0, 0)));
        client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
        List<ChannelDeclaration> channels = contract().channels();
        for (ChannelDeclaration channel : channels) {
            assertThat(api.call("private/subscribe", "'channels':['%s']", address(channel)))
                    .hasSize(1);
        }
        api.call("private/buy", "'instrument_name':'%s','amount':1,'type':'market'", GatewayVenue.SYMBOL);
        api.call("private/calx.request_quote", "'instrument_name':'%s'", GatewayVenue.SYMBOL);
        api.call("private/set_mmp_config", "'index_name':'H100','interval':60,'frozen_time':0,'quantity_limit':1");
        api.call("private/buy", "'instrument_name':'%s','amount':1,'price':2.50,'mmp':true", GatewayVenue.SYMBOL);
        venue.makerOrder(Side.SELL, 250, 1);
        venue.listOptions();
        venue.fix(2_500_000);
        for (ChannelDeclaration channel : channels) {
            do {
                ExampleCalls.check(channel.name(), channel.message(), client.next(address(channel)));
            } while (client.hasUnread(address(channel)));
        }
    }

    private static String address(ChannelDeclaration channel) {
        Map<String, String> values = Map.of(
                "instrument_name", GatewayVenue.SYMBOL,
                "selection", "any.any",
                "interval", "100ms",
                "kind", "any",
                "group", "none",
                "depth", "5",
                "resolution", "1",
                "index_name", "H100",
                "currency", "USD");
        String address = channel.name();
        for (String variable : channel.variables()) {
            address = address.replace("{" + variable + "}", values.get(variable));
        }
        return address;
    }

    @Test
    void noValueOfAnyParameterMakesTheGatewayFail() {
        JsonNode values =
                Json.parse("[null, -1, 0, 9223372036854775807, -9223372036854775808, 1e30, \"\", [{}], {\"a\": []}]");
        Set<String> failures = new HashSet<>();
        client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
        for (MethodDeclaration method : contract().methods()) {
            for (String name : method.params().get("properties").propertyNames()) {
                for (JsonNode value : values) {
                    String params = Json.write(
                            ((ObjectNode) method.exampleParams()).deepCopy().set(name, value));
                    if ("internal_server_error"
                            .equals(client.call(method.name(), params)
                                    .at("/error/message")
                                    .asString(""))) {
                        failures.add(method.name() + " " + params);
                    }
                }
            }
        }
        assertThat(failures).isEmpty();
        assertThat(venue.gateway.isRunning()).isTrue();
    }

    /** What a demo gives its gateway. */
    private static final class Demo implements DayPace, DemoMaker, DemoTour {
        private long dayMs = 60_000;

        @Override
        public long dayMs() {
            return dayMs;
        }

        @Override
        public boolean isPaused() {
            return false;
        }

        @Override
        public boolean isSkipping() {
            return false;
        }

        @Override
        public void setDayMs(long newDayMs) {
            dayMs = newDayMs;
        }

        @Override
        public void setPaused(boolean paused) {}

        @Override
        public void skipToExpiry() {}

        @Override
        public JsonNode desks() {
            return Json.array();
        }

        @Override
        public void change(String parameters) {}

        @Override
        public Optional<DemoTour> tour() {
            return Optional.of(this);
        }

        @Override
        public TourState state() {
            SceneRun run =
                    new SceneRun("index_jump", SceneState.RUNNING, List.of(), Optional.of("fixing"), Optional.empty());
            return new TourState(Map.of("index", new BigDecimal("2.51")), List.of(run));
        }

        @Override
        public void start(String scene) {}

        @Override
        public List<DemoRole> roles() {
            return List.of(new DemoRole("trader", "trader-1", "secret", Optional.empty()));
        }

        @Override
        public CompletionStage<BrokerAnswer> callBroker(BrokerCall call) {
            return CompletableFuture.completedFuture(new BrokerAnswer(200, Json.array()));
        }
    }
}
