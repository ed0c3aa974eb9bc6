package org.calx.app.compute;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.Paging;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Running.JobPage;
import org.calx.grid.cli.JobCommands;
import org.calx.grid.cli.Terminal;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.DataLink;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.RpcException;
import org.calx.grid.protocol.Enrolment;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.agent.Provider;
import org.calx.provider.agent.RunningAgent;
import org.calx.provider.agent.Site;
import org.calx.provider.engine.local.Machine;
import org.calx.provider.grade.Measurement;
import org.calx.service.method.NoParams;
import org.calx.testkit.process.LocalRegistry;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.InProcessVenue;
import org.calx.testkit.venue.InProcessVenue.Customer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A venue of {@code calx up} with a buyer, and a provider who sells a core of this machine. */
abstract class RentedCoreTestBase {
    private static final BigDecimal PRICE = new BigDecimal("3.60");

    @TempDir
    static Path shared;

    static InProcessVenue venue;
    static LocalRegistry registry;
    private static RunningAgent agent;
    static HttpRpc rpc;
    static BuyerClient buyer;

    @TempDir
    Path home;

    final ByteArrayOutputStream out = new ByteArrayOutputStream();
    final ByteArrayOutputStream err = new ByteArrayOutputStream();
    final AtomicLong uploadedBytes = new AtomicLong();

    @BeforeAll
    static void offerACore() throws IOException {
        assumeTrue(
                Machine.isRoot() && Tools.system().find("bwrap").isPresent(),
                "this machine cannot isolate tenants: it needs root, and: apt-get install bubblewrap");
        registry = new LocalRegistry();
        Path registries = Files.writeString(
                shared.resolve("registries.conf"),
                "[[registry]]\nlocation = \"" + registry.host() + "\"\ninsecure = true\n");
        Provider provider = new Provider(
                Tools.system().with("CONTAINERS_REGISTRIES_CONF", registries.toString()), shared.resolve("agent"));
        for (Check check : provider.scan(Site.local(1))) {
            assumeTrue(check.status() != Check.Status.FAIL, "this machine cannot isolate tenants: " + check.toText());
        }
        venue = InProcessVenue.create(shared.resolve("venue"));
        rpc = account("buyer");
        buyer = new BuyerClient(rpc, Poll::idleSlowly);
        Disk.save(
                Disk.folder(provider.folder(), "rwx------").resolve("grade.json"),
                new Measurement(0.02, 12, null, Instant.now().getEpochSecond()));
        try (HttpRpc seller = account("seller")) {
            Poll.slowlyUntil("the market answers", () -> succeeds(buyer::info));
            String token = new BuyerClient(seller, Poll::idleSlowly)
                    .call("create_join_token", new NoParams(), JsonNode.class)
                    .path("token")
                    .asString();
            provider.join(venue.url(), token, Site.local(1), new Provider.Listing("here", "DE", "none", false));
        }
        provider.setPrice(new Enrolment.Price(Enrolment.CPU, PRICE, false, Optional.empty(), 0));
        agent = provider.start(true);
    }

    static HttpRpc account(String name) {
        Customer customer = venue.openAccount(name, 1_000, "read,trade,provider");
        HttpRpc client = new HttpRpc(venue.url(), customer.clientId(), customer.clientSecret());
        Poll.slowlyUntil(
                "the key works",
                () -> succeeds(() -> client.list("private/calx.get_holds", new NoParams(), JsonNode.class)));
        return client;
    }

    private static boolean succeeds(Runnable call) {
        try {
            call.run();
            return true;
        } catch (RpcException notYet) {
            return false;
        }
    }

    @BeforeEach
    void awaitTheCore() {
        Poll.slowlyUntil(
                "the core is free",
                () -> succeeds(() -> buyer.quote(Demand.of(Enrolment.CPU, 1, BigDecimal.ONE, Tier.SPOT))));
    }

    @AfterAll
    static void close() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {agent, rpc, venue, registry}) {
            if (each != null) {
                each.close();
            }
        }
    }

    int run(String file, Map<String, String> environment, String... env) throws IOException {
        out.reset();
        return commands()
                .run(
                        Files.writeString(home.resolve("job.yaml"), file),
                        new JobCommands.Options(Optional.empty(), Optional.empty(), List.of(env), environment, false));
    }

    JobCommands commands() {
        DataLink counting = (path, ticket, body) -> {
            uploadedBytes.addAndGet(body == null ? 0 : body.length);
            return rpc.exchange(path, ticket, body);
        };
        return new JobCommands(
                rpc,
                counting,
                Poll::idleSlowly,
                new Terminal(new PrintStream(out), new PrintStream(err), InputStream.nullInputStream(), false, true));
    }

    static long lastJob() {
        return buyer.call("get_jobs", new Paging(1, Optional.empty()), JobPage.class)
                .jobs()
                .getFirst()
                .jobId();
    }

    static String log(long job) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        buyer.logs(job, false, log::writeBytes);
        return log.toString(UTF_8);
    }
}
