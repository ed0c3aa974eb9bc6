package org.calx.provider.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.app.config.ConfigFile;
import org.calx.grid.GridProvider;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Rent;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.api.Running.Submit;
import org.calx.grid.client.AgentClient;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.DataLink;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;
import org.calx.grid.protocol.Enrolment;
import org.calx.model.Currency;
import org.calx.model.SenderRole;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.engine.local.Machine;
import org.calx.provider.grade.Measurement;
import org.calx.service.Connection;
import org.calx.service.ServiceRuntime;
import org.calx.service.Standby;
import org.calx.service.method.Caller;
import org.calx.service.method.DataHandler;
import org.calx.service.method.NoParams;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.Store;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.ClockedVenue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The agent between the real grid service and the real sandbox, on one thread and a virtual clock. */
abstract class AgentTestBase {
    static final int GRID = 20;
    static final int GATEWAY = 21;
    static final int BUYER = 1;
    static final int SELLER = 2;
    static final int HEARTBEAT_S = 10;
    static final String SECRET = "s".repeat(32);

    @TempDir
    Path folder;

    volatile Instant now = Instant.now();
    boolean venueAnswers = true;
    long agentAheadS;
    volatile ServiceApi api;
    /** Stands for the service's thread. */
    final Object serviceLock = new Object();

    ClockedVenue venue;
    Store store;
    ServiceRuntime runtime;
    long cycleNs;
    Engine engine;
    Link link;
    Agent agent;
    BuyerClient buyer;
    LeaseView lease;

    @BeforeEach
    void rentACore() throws IOException {
        engine = engine(Tools.system());
        for (Check check : engine.checks()) {
            assumeTrue(check.status() != Check.Status.FAIL, "this machine cannot isolate tenants: " + check.toText());
        }
        startService();
        Disk.save(
                Disk.folder(folder.resolve("local"), "rwx------").resolve("grade.json"),
                new Measurement(0.02, 12, null, now.getEpochSecond()));
        AgentClient agents = new AgentClient(as(Caller.ANONYMOUS));
        String token = as(Caller.account(SELLER, "key"))
                .call("private/grid.create_join_token", new NoParams(), JsonNode.class)
                .path("token")
                .asString();
        Enrolment.Joined joined = agents.join(new Enrolment.Join(
                token, SECRET, Membership.key(folder).publicKey().hex(), "test", "DE", "local", "none", false));
        link = new Link(as(Caller.ANONYMOUS), this::exchange, SECRET, joined.clusterId(), Membership.key(folder));
        restartAgent();
        cycle();
        agents.setPrice(new Enrolment.SetPrice(
                SECRET, new Enrolment.Price(model(), new BigDecimal("3.60"), false, Optional.empty(), 0)));
        buyer = new BuyerClient(as(Caller.account(BUYER, "key")), this::work);
        lease = buyer.call(
                "rent", new Rent("rent", Demand.of(model(), 1, BigDecimal.ONE, Tier.STANDARD)), LeaseView.class);
        cycle();
        assertThat(engine.held()).containsExactly(lease.leaseId());
    }

    String model() {
        return Enrolment.CPU;
    }

    Probe probe() {
        return new FolderProbe(folder);
    }

    String gridConfig() {
        return "dispute-window = 0s, silence-timeout = 1d";
    }

    Engine engine(Tools tools) {
        return new LocalEngine(
                tools, folder.resolve("leases"), new Machine(Machine.detect(1).cores(), List.of(), 128, 100));
    }

    @AfterEach
    void vacate() {
        if (agent != null) {
            Poll.until("the agent has left", () -> {
                agent.vacate();
                return agent.isIdle();
            });
            store.close();
        }
    }

    private void startService() throws IOException {
        venue = new ClockedVenue(now, LocalDate.ofInstant(now, ZoneOffset.UTC));
        venue.done(venue.operator.registerSender(GRID, SenderRole.SERVICE, 0));
        venue.done(venue.operator.registerSender(GATEWAY, SenderRole.GATEWAY, 0));
        venue.done(venue.operator.openAccount(BUYER, "buyer"));
        venue.done(venue.operator.openAccount(SELLER, "seller"));
        venue.done(venue.operator.deposit(BUYER, Currency.USD, 100 * Currency.MICROS));
        ExchangeClient gateway = venue.exchange.client(GATEWAY, 1);
        CompletableFuture<CommandOutcome> allowed =
                gateway.setAllowance(BUYER, GRID, 100 * Currency.MICROS, Currency.USD);
        while (!allowed.isDone()) {
            gateway.poll();
        }
        startGrid();
    }

    void startGrid() throws IOException {
        api = new ServiceApi("grid");
        GridProvider grid = new GridProvider(() -> now);
        store = Store.sqlite(folder.resolve("grid.db"));
        store.migrate("grid", grid.migrations());
        Path config = Files.writeString(folder.resolve("grid.conf"), gridConfig());
        Standby.Timing timing = Standby.Timing.of(Duration.ofMillis(150), Duration.ofMillis(450), false);
        runtime = new ServiceRuntime(
                Connection.of(venue.exchange, venue.exchange::feed), GRID, null, timing, grid.detail());
        runtime.start(grid.create(runtime, api, ConfigFile.read(config, grid.configKeys())), store);
        Poll.until("the service works", () -> {
            cycleNs += 50_000_000;
            return runtime.doWork(cycleNs) >= 0 && runtime.isWorking();
        });
    }

    DataLink.Answer exchange(String path, String ticket, byte[] body) {
        try {
            DataHandler.Reply reply = api.data()
                    .handle(
                            body == null ? "GET" : "PUT",
                            path,
                            ticket,
                            new ByteArrayInputStream(body == null ? new byte[0] : body));
            try (InputStream content = reply.body()) {
                return new DataLink.Answer(reply.status(), content.readAllBytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Rpc as(Caller caller) {
        return (method, params) -> {
            if (!venueAnswers) {
                throw new RpcException(RpcException.NO_ANSWER, "no answer");
            }
            // The agent's transfers call from threads of their own.
            synchronized (serviceLock) {
                return api.call(method, caller, params);
            }
        };
    }

    void restartAgent() {
        agent = new Agent(engine, probe(), link, folder, HEARTBEAT_S, () -> now.plusSeconds(agentAheadS));
    }

    void work() {
        for (int idle = 0; idle < 2; ) {
            synchronized (serviceLock) {
                idle = runtime.doWork(cycleNs) == 0 ? idle + 1 : 0;
            }
        }
    }

    void cycle() {
        work();
        agent.cycle();
        work();
    }

    void pass(int seconds) {
        for (int passed = 0; passed < seconds; passed += HEARTBEAT_S) {
            now = now.plusSeconds(HEARTBEAT_S);
            cycle();
        }
    }

    void await(BooleanSupplier condition) {
        Poll.until("the agent gets there", () -> {
            cycle();
            return condition.getAsBoolean();
        });
    }

    JobView submit(String command, Optional<String> folderSha256) {
        return submit(command, folderSha256, Optional.empty());
    }

    JobView submit(String command, Optional<String> folderSha256, Optional<Long> timeLimitS) {
        return buyer.call(
                "submit_job",
                new Submit(
                        UUID.randomUUID().toString(),
                        Optional.of(lease.leaseId()),
                        Optional.empty(),
                        "job",
                        Optional.empty(),
                        command,
                        Optional.of(Map.of()),
                        folderSha256,
                        timeLimitS),
                JobView.class);
    }

    JobView view(JobView job) {
        return buyer.logs(job.jobId(), false, _ -> {});
    }

    byte[] log(JobView job) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        buyer.logs(job.jobId(), false, log::writeBytes);
        return log.toByteArray();
    }
}
