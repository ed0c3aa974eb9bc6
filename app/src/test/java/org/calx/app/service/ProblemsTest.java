package org.calx.app.service;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.calx.app.config.ConfigFile;
import org.calx.service.store.Store;
import org.calx.testkit.client.Api;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.Calx;
import org.calx.testkit.venue.InProcessVenue;
import org.calx.testkit.venue.InProcessVenue.Customer;
import org.calx.venue.ServiceClient;
import org.calx.venue.VenueFolder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A venue of {@code calx up} with the bridge and the sample that takes money. */
class ProblemsTest {
    private static final String STUCK = "payment 2 of 90.00 USD from account";
    private static final String HALTED = "the issuer has lost its peg";

    private Path folder;
    private HttpServer silentChain;

    @BeforeEach
    void create(@TempDir Path temp) throws IOException {
        silentChain = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        silentChain.start();
        folder = temp.resolve("venue");
        Calx.output("init", folder, "--trial", "--hours", "always", "--http", 0, "--with", "options");
        Path key = Files.writeString(temp.resolve("relayer.key"), "0x" + "11".repeat(32));
        Files.writeString(
                folder.resolve("venue.conf"),
                """
            services.rewards {}
            services.bridge { account = 900, chain-id = 1, portal = "0x%s", rpc = ["http://127.0.0.1:%d"], relayer-key = "%s" }
            """.formatted("12".repeat(20), silentChain.getAddress().getPort(), key),
                StandardOpenOption.APPEND);
    }

    @AfterEach
    void stop() {
        silentChain.stop(0);
    }

    @Test
    void aStuckPaymentAndAHaltedBridgeFailTheStatusAndRaiseTheMetricAlsoAfterARestart() {
        try (InProcessVenue venue = InProcessVenue.open(folder)) {
            Poll.slowlyUntil("a healthy venue", () -> Calx.run("status", folder).exitCode() == 0);
            payMoreThanIsHeld(venue);
            awaitProblem("rewards", STUCK);
            ServiceClient.of(new VenueFolder(folder), "bridge", 1).orElseThrow().call("halt", Map.of("reason", HALTED));
            awaitProblem("bridge", HALTED);
        }
        try (InProcessVenue _ = InProcessVenue.open(folder)) {
            awaitProblem("rewards", STUCK);
            awaitProblem("bridge", HALTED);
        }
    }

    /** The store comes to disagree with the exchange about a reward. */
    private void payMoreThanIsHeld(InProcessVenue venue) {
        Customer patron = venue.openAccount("patron", 100, "read,trade,withdraw");
        String login = "patron " + patron.clientId() + " " + patron.clientSecret();
        try (Api api = new Api(venue.url(), login);
                Store store = Store.open(config("rewards"), "store", "rewards")) {
            String allow = "private/calx.set_allowance?currency=USD&amount=100&agent_id="
                    + config("rewards").text("sender");
            api.result(allow);
            Poll.slowlyUntil("the reward is held", () -> "open"
                    .equals(api.call("private/rewards.offer?request_id=a&amount=25")
                            .at("/result/state")
                            .asString("")));
            store.transact(sql -> sql.update("UPDATE reward SET body = REPLACE(body, '25', '90')"));
            api.result("private/rewards.award?id=1&to_account=" + patron.accountId());
        }
    }

    private void awaitProblem(String service, String text) {
        Poll.slowlyUntil(text, () -> {
            Calx.Result status = Calx.run("status", folder);
            return status.out().contains(text) && status.exitCode() != 0;
        });
        URI metrics = URI.create("http://" + config(service).text("ops") + "/metrics");
        Poll.slowlyUntil("the metric of " + service, () -> read(metrics).contains("calx_service_problems 1.0"));
    }

    private static String read(URI page) {
        try (var body = page.toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ConfigFile config(String service) {
        return ConfigFile.readWithAnyKeys(new VenueFolder(folder).runConfig("service-" + service));
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text);
    }
}
