package org.calx.provider.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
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
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.app.config.ConfigFile;
import org.calx.grid.GridProvider;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.LeaseId;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Rent;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.api.Running.Submit;
import org.calx.grid.client.AgentClient;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Work.JobState;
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
import org.calx.service.method.NoParams;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.Store;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.ClockedVenue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The agent between the real grid service and the real sandbox, on one thread and a virtual clock. */
class AgentTest {
    private static final int GRID = 20;
    private static final int GATEWAY = 21;
    private static final int BUYER = 1;
    private static final int SELLER = 2;
    private static final int HEARTBEAT_S = 10;
    private static final String SECRET = "s".repeat(32);

    @TempDir
    private Path folder;

    private Instant now = Instant.now();
    private boolean venueAnswers = true;
    private final ServiceApi api = new ServiceApi("grid");
    private Store store;
    private ServiceRuntime runtime;
    private long cycleNs;
    private Engine engine;
    private Link link;
    private Agent agent;
    private BuyerClient buyer;
    private LeaseView lease;

    @BeforeEach
    void rentACore() throws IOException {
        engine = new LocalEngine(
                Tools.system(),
                folder.resolve("leases"),
                new Machine(Machine.detect(1).cores(), List.of(), 128, 100));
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
        link = new Link(agents, SECRET, joined.clusterId(), Membership.key(folder));
        restartAgent();
        cycle();
        agents.setPrice(new Enrolment.SetPrice(
                SECRET, new Enrolment.Price(Enrolment.CPU, new BigDecimal("3.60"), false, Optional.empty(), 0)));
        buyer = new BuyerClient(as(Caller.account(BUYER, "key")), this::work);
        lease = buyer.call(
                "rent", new Rent("rent", Demand.of(Enrolment.CPU, 1, BigDecimal.ONE, Tier.STANDARD)), LeaseView.class);
        cycle();
        assertThat(engine.held()).containsExactly(lease.leaseId());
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

    @Test
    void jobsRunInOrderWithTheirFolderAndWholeOutputThoughTheAgentRestartsInEveryCycle() throws IOException {
        byte[] data = new byte[1_200_000];
        new Random(1).nextBytes(data);
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(archive)) {
            zip.putNextEntry(new ZipEntry("data"));
            zip.write(data);
        }
        JobView first = submit("echo run >> runs; cat data", Optional.of(buyer.upload(archive.toByteArray())));
        JobView broken = submit("true", Optional.of(buyer.upload("no archive".getBytes(UTF_8))));
        JobView last = submit("cat runs; exit 4", Optional.empty());

        await(() -> {
            restartAgent();
            return List.of(first, broken, last).stream()
                    .allMatch(job -> view(job).state().isFinal());
        });

        assertThat(log(first)).isEqualTo(data);
        assertThat(view(first).state()).isEqualTo(JobState.SUCCEEDED);
        assertThat(view(broken).message()).contains("the folder's archive is damaged");
        assertThat(log(last)).asString().isEqualTo("run\n");
        assertThat(view(last).exitCode()).contains(4);
    }

    @Test
    void aJobWithAShortLimitGoesFirstAndIsStoppedAtItsLimit() {
        JobView unlimited = submit("cat first", Optional.empty());
        JobView limited =
                submit("echo limited > first; echo started; tail -f /dev/null", Optional.empty(), Optional.of(30L));
        await(() -> log(limited).length > 0);
        assertThat(view(unlimited).state()).isEqualTo(JobState.QUEUED);

        pass(30);
        await(() -> view(unlimited).state().isFinal());

        assertThat(view(limited).state()).isEqualTo(JobState.FAILED);
        assertThat(view(limited).message())
                .hasValueSatisfying(text -> assertThat(text).contains("time limit"));
        assertThat(log(unlimited)).asString().isEqualTo("limited\n");
    }

    @Test
    void aFaultStopsTheBillAndDrainsTheNodeUntilItIsResumed() throws IOException {
        pass(100);
        Files.writeString(
                folder.resolve("local/kernel.log"),
                "[9.0] NVRM: Xid (PCI:0000:3b:00): 79, GPU has fallen off the bus.\n");
        pass(50);
        Files.delete(folder.resolve("local/kernel.log"));
        restartAgent();
        pass(50);

        assertThat(engine.nodes().getFirst().reason()).contains("Xid 79");
        assertThat(buyer.lease(lease.leaseId()).usedS()).isEqualTo(100 + HEARTBEAT_S);

        Disk.write(Disk.folder(Nodes.resumeRequests(folder), "rwx------").resolve("local"), "");
        cycle();
        pass(30);
        assertThat(engine.nodes().getFirst().availability()).isEqualTo(Engine.Availability.UP);
        assertThat(buyer.lease(lease.leaseId()).usedS()).isEqualTo(100 + HEARTBEAT_S + 30);
    }

    @Test
    void aLeaseEndsOnTimeWithoutTheVenueAndIsPaidLater() {
        JobView job = submit("echo started; sleep 600", Optional.empty());
        await(() -> log(job).length > 0);
        venueAnswers = false;
        restartAgent();

        for (int minute = 0; minute < 61; minute++) {
            now = now.plusSeconds(60);
            agent.cycle();
        }
        await(() -> engine.held().isEmpty());
        venueAnswers = true;
        restartAgent();
        pass(60);

        assertThat(buyer.lease(lease.leaseId()))
                .returns(LeaseState.SETTLED, LeaseView::state)
                .returns(3_600L, LeaseView::usedS);
        assertThat(buyer.lease(lease.leaseId()).billed()).isEqualByComparingTo("3.60");
    }

    @Test
    void releasingALeaseEndsItsJobAndWipesIt() {
        JobView job = submit("echo started; sleep 600", Optional.empty());
        await(() -> log(job).length > 0);

        buyer.call("release", new LeaseId(lease.leaseId()), LeaseView.class);

        await(() -> engine.held().isEmpty());
        assertThat(view(job).state()).isEqualTo(JobState.CANCELLED);
        assertThat(folder.resolve("leases")).isEmptyDirectory();
    }

    private void startService() throws IOException {
        ClockedVenue venue = new ClockedVenue(now, LocalDate.ofInstant(now, ZoneOffset.UTC));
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
        GridProvider grid = new GridProvider(() -> now);
        store = Store.sqlite(folder.resolve("grid.db"));
        store.migrate("grid", grid.migrations());
        Path config = Files.writeString(folder.resolve("grid.conf"), "dispute-window = 0s, silence-timeout = 1d");
        Standby.Timing timing = Standby.Timing.of(Duration.ofMillis(150), Duration.ofMillis(450), false);
        runtime = new ServiceRuntime(
                Connection.of(venue.exchange, venue.exchange::feed), GRID, null, timing, grid.detail());
        runtime.start(grid.create(runtime, api, ConfigFile.read(config, grid.configKeys())), store);
        Poll.until("the service works", () -> {
            cycleNs += 50_000_000;
            return runtime.doWork(cycleNs) >= 0 && runtime.isWorking();
        });
    }

    private Rpc as(Caller caller) {
        return (method, params) -> {
            if (!venueAnswers) {
                throw new RpcException(RpcException.NO_ANSWER, "no answer");
            }
            return api.call(method, caller, params);
        };
    }

    private void restartAgent() {
        agent = new Agent(engine, new FolderProbe(folder), link, folder, HEARTBEAT_S, () -> now);
    }

    private void work() {
        for (int idle = 0; idle < 2; ) {
            idle = runtime.doWork(cycleNs) == 0 ? idle + 1 : 0;
        }
    }

    private void cycle() {
        work();
        agent.cycle();
        work();
    }

    private void pass(int seconds) {
        for (int passed = 0; passed < seconds; passed += HEARTBEAT_S) {
            now = now.plusSeconds(HEARTBEAT_S);
            cycle();
        }
    }

    private void await(BooleanSupplier condition) {
        Poll.until("the agent gets there", () -> {
            cycle();
            return condition.getAsBoolean();
        });
    }

    private JobView submit(String command, Optional<String> folderSha256) {
        return submit(command, folderSha256, Optional.empty());
    }

    private JobView submit(String command, Optional<String> folderSha256, Optional<Long> timeLimitS) {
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

    private JobView view(JobView job) {
        return buyer.logs(job.jobId(), false, _ -> {});
    }

    private byte[] log(JobView job) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        buyer.logs(job.jobId(), false, log::writeBytes);
        return log.toByteArray();
    }
}
