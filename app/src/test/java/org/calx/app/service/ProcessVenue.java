package org.calx.app.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.calx.api.client.AeronExchangeClient;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.api.client.SigningKey;
import org.calx.api.event.ExchangeEvent;
import org.calx.app.Main;
import org.calx.cluster.ClusterNode;
import org.calx.cluster.ClusterNodeConfig;
import org.calx.cluster.IdleMode;
import org.calx.cluster.MemberAddress;
import org.calx.lab.local.LocalCluster;
import org.calx.margin.ScenarioArray;
import org.calx.model.Currency;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.MarketSpec;
import org.calx.model.ProductClass;
import org.calx.model.ProductParameters;
import org.calx.model.ProductSpec;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;
import org.calx.model.Side;
import org.calx.model.VenueLimits;
import org.calx.report.Ports;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.Running;

/** A node in this JVM with an open market and two accounts, for services that run as processes of their own. */
final class ProcessVenue implements AutoCloseable {
    static final int SERVICE = 2;
    static final int BUYER = 1;
    static final int SELLER = 2;
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final int OPERATOR = 1;
    private static final int DAY = (int) LocalDate.of(2026, 12, 22).toEpochDay();
    private static final int NODE_PORTS = 5;

    final ExchangeClient operator;
    final List<ExchangeEvent> events = new ArrayList<>();
    /** A port that stays free for a service. */
    final int sparePort;
    /** Another free port, for a service's admin endpoint. */
    final int adminPort;

    private final Path folder;
    private final int port = Ports.block(NODE_PORTS + 2);
    private final ClusterNode node;
    private final List<Running> processes = new ArrayList<>();

    /** The buyer has 25,000 USD, which covers 114 lots at 219 USD each. Venue time is noon of the business date. */
    ProcessVenue(Path folder) throws IOException {
        this.folder = folder;
        sparePort = port + NODE_PORTS;
        adminPort = sparePort + 1;
        node = ClusterNode.start(ClusterNodeConfig.single(folder.resolve("node"))
                .withMembers(0, List.of(new MemberAddress("127.0.0.1", port)))
                .withIdle(IdleMode.SPARING));
        SigningKey key = SigningKey.generate();
        operator = AeronExchangeClient.connect(node.endpoint(), OPERATOR, 1, key, 0);
        operator.addReader((_, _, _, event) -> events.add(event));
        done(operator.openVenue(new VenueLimits(16, 16, 4_096, 1_000, 1_000, 4_096, 64)));
        for (int version = 2; version <= ProtocolVersion.newest().number(); version++) {
            done(operator.setProtocolVersion(version));
        }
        done(operator.setOperatorKey(OPERATOR, SenderRole.OPERATOR, key.publicKey()));
        done(operator.setOperatorKey(
                SERVICE,
                SenderRole.SERVICE,
                SigningKey.open(folder.resolve("service.pem")).publicKey()));
        setTime("2026-12-22T12:00:00Z");
        openMarket();
    }

    private void openMarket() {
        done(operator.defineMarket(new MarketSpec(1, "COMPUTE", DAY)));
        done(operator.defineProduct(
                new ProductSpec(1, "H100", ProductClass.COMPUTE, 1, Currency.USD, 10_000, "GPU-hour")));
        done(operator.setProductParameters(
                new ProductParameters(1, 0, 0, 0, 50, 10, 500, 1_000, 0, 10, 10, 3_600_000_000_000L)));
        done(operator.listInstrument(new InstrumentSpec(1, "H100-31DEC26", 1, DAY, DAY + 9, DAY + 9, 730, 2_500_000)));
        done(operator.setRiskArray(1, 1, ScenarioArray.ofFuture(300_000L * 730)));
        done(operator.setMark(1, 2_500_000));
        done(operator.openAccount(BUYER, "buyer"));
        done(operator.openAccount(SELLER, "seller"));
        done(operator.deposit(BUYER, Currency.USD, 25_000_000_000L));
        done(operator.deposit(SELLER, Currency.USD, 1L << 40));
        done(operator.setMarketPhase(1, DAY, MarketPhase.OPEN));
    }

    void setTime(String instant) {
        long logNs = done(operator.heartbeat()).timestampNs();
        done(operator.setVenueClock(
                TimeUnit.SECONDS.toNanos(Instant.parse(instant).getEpochSecond()), logNs, 1, 1));
    }

    /** The buyer buys from the seller at 2.50. */
    void trade(long lots) {
        done(operator.submitOrder(OrderRequest.limit(SELLER, 1, Side.SELL, 250, lots)));
        done(operator.submitOrder(OrderRequest.limit(BUYER, 1, Side.BUY, 250, lots)));
    }

    CommandOutcome done(CompletableFuture<CommandOutcome> command) {
        command.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        while (!command.isDone()) {
            if (operator.poll() == 0) {
                Poll.idle();
            }
        }
        assertThat(command.join().reason()).isEqualTo(RejectReason.NONE);
        return command.join();
    }

    /** Reads events until the condition holds. */
    void await(String what, BooleanSupplier condition) {
        boolean holds = LocalCluster.await(TIMEOUT, () -> {
            while (operator.poll() > 0) {
                // Until nothing is left.
            }
            return condition.getAsBoolean();
        });
        assertThat(holds)
                .as(
                        "%s, with errors %s",
                        what, processes.stream().map(Running::errors).toList())
                .isTrue();
    }

    /** A client of another sender that does not sign, reading from the first event. */
    ExchangeClient client(int senderId, int epoch) {
        return AeronExchangeClient.connect(node.endpoint(), senderId, epoch, 0);
    }

    /** Writes the service's configuration with these further keys. @return the file's path */
    String config(String more) throws IOException {
        String text =
                "members = [\"127.0.0.1:%d\"], host = 127.0.0.1, sender = %d, key = service.pem, idle = sparing\n%s";
        return Files.writeString(folder.resolve("service.conf"), text.formatted(port, SERVICE, more))
                .toString();
    }

    /** Starts the packaged {@code calx}, whose ahead-of-time cache makes a start cheaper. */
    Running startPackaged(String... arguments) {
        Launcher.assumePackaged();
        processes.add(Launcher.start(arguments));
        return processes.getLast();
    }

    /** Starts {@code calx} with the tests' class path. */
    Running start(String... arguments) throws IOException {
        return start(Map.of(), arguments);
    }

    /** The same with additional environment. */
    Running start(Map<String, String> environment, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx200m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        processes.add(new Running(builder.start()));
        return processes.getLast();
    }

    @Override
    public void close() {
        processes.forEach(Running::kill);
        CloseHelper.closeAll(operator, node);
    }
}
