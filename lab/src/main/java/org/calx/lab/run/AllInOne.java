package org.calx.lab.run;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.calx.api.client.AeronExchangeClient;
import org.calx.api.client.EventFeed;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.ExchangeConnection;
import org.calx.api.client.SigningKey;
import org.calx.cluster.ClusterNode;
import org.calx.cluster.ClusterNodeConfig;
import org.calx.cluster.IdleMode;
import org.calx.cluster.MemberStatus;
import org.calx.cluster.NodeState;
import org.calx.fix.FixAcceptor;
import org.calx.fix.FixSettings;
import org.calx.gateway.GatewayConfig;
import org.calx.gateway.GatewayExtension;
import org.calx.gateway.GatewayServer;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.gateway.shape.ProcessState;
import org.calx.gateway.shape.VenueNotes;
import org.calx.lab.demo.DemoGuests;
import org.calx.lab.demo.DemoKeys;
import org.calx.lab.demo.DemoMarket;
import org.calx.lab.demo.DemoPace;
import org.calx.lab.demo.DemoParticipant;
import org.calx.lab.demo.DemoRoster;
import org.calx.maker.page.TraderDesk;
import org.calx.model.ApiKey;
import org.calx.model.Privilege;
import org.calx.service.ServiceProvider;

/**
 * The exchange node, its gateway and the demo market in this process: started in this order, ended in the other.
 *
 * <p>The parts know each other by commands and events alone, as they would in processes of their own.
 */
final class AllInOne implements DemoVenue {
    private static final String NOTICE = "Demo market with play money. Nothing here can be paid out.";

    private static final Map<String, String> TRANSLATIONS = Map.of("zh", "演示市场，使用虚拟资金，不能提现。");

    /** Histories up to this many events are read whole by the gateway; of longer ones it knows the present state alone. */
    private static final long LONGEST_HISTORY = 3_000_000;

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final ShownMaker maker = new ShownMaker();
    private final ClusterNode node;
    private final long firstSequence;
    private final DemoPace pace;
    private final List<DemoServiceHost> services = new ArrayList<>();
    private ExchangeClient gatewayClient;
    private GatewayServer gateway;
    private ExchangeConnection marketConnection;
    private DemoMarket market;
    private Thread marketThread;

    private AllInOne(Path folder, DemoPace pace) {
        this.pace = pace;
        node = ClusterNode.start(
                ClusterNodeConfig.single(folder).withIdle(IdleMode.SPARING).withOnFailure(failure::complete));
        firstSequence = node.state().lastEventSequence();
    }

    /**
     * Starts everything; the market sets itself up afterwards, see {@link #isReady}.
     *
     * @param secrets secrets by key id, of the guests' keys
     * @param notices told what people should know
     */
    static AllInOne start(
            DemoSettings settings, Map<String, String> secrets, List<DemoService> services, Consumer<String> notices) {
        AllInOne all =
                new AllInOne(settings.folder(), new DemoPace(settings.market().dayNs()));
        try {
            services.forEach(service -> all.services.add(new DemoServiceHost(service, settings)));
            all.openGateway(settings, secrets);
            all.openMarket(settings, notices);
            all.services.forEach(host -> host.start(all.node.endpoint(), all.url(), all.market::isReady, notices));
            return all;
        } catch (RuntimeException e) {
            all.close();
            throw e;
        }
    }

    private void openGateway(DemoSettings settings, Map<String, String> secrets) {
        MemoryKeyStore keys = new MemoryKeyStore();
        secrets.forEach(keys::put);
        services.forEach(host -> host.secrets().forEach(keys::put));
        VenueNotes notes = new VenueNotes(
                NOTICE,
                TRANSLATIONS,
                settings.prices().get().attributions(),
                Optional.of(pace),
                Optional.of(maker),
                List.of());
        GatewayConfig config = GatewayConfig.local(settings.port(), keys)
                .withNotes(() -> notes)
                .withServices(services.stream()
                        .filter(host -> host.service().isRegistered())
                        .map(DemoServiceHost::endpoint)
                        .toList())
                .withOthers(() -> List.of(member()));
        if (settings.webPage().isPresent()) {
            config = config.withTerminal(settings.webPage().get());
        }
        long after = firstSequence <= LONGEST_HISTORY ? 0 : firstSequence;
        GatewayExtension extension = GatewayExtension.NONE;
        if (settings.fixPort().isPresent()) {
            FixAcceptor fix = FixAcceptor.open(FixSettings.local(
                    settings.fixPort().getAsInt(), settings.folder().resolve("fix")));
            after = Math.min(after, fix.resumeAfter());
            extension = fix;
        }
        int epoch = AeronExchangeClient.nextEpoch(node.endpoint(), DemoRoster.GATEWAY_SENDER, firstSequence, PATIENCE)
                .orElseThrow(() -> new IllegalStateException("the exchange does not answer"));
        gatewayClient = AeronExchangeClient.connect(node.endpoint(), DemoRoster.GATEWAY_SENDER, epoch, after);
        gateway = GatewayServer.start(config, gatewayClient, 0, extension);
        gateway.failure()
                .thenAccept(why -> failure.complete(new IllegalStateException("the gateway cannot go on: " + why)));
    }

    private ProcessState member() {
        MemberStatus status = node.status();
        return ProcessState.member(
                String.valueOf(status.memberId()),
                new ProcessState.Report(
                        status.ready(),
                        status.leads(),
                        status.commitPosition(),
                        status.behindBytes(),
                        status.lastEventSequence(),
                        0));
    }

    private void openMarket(DemoSettings settings, Consumer<String> notices) {
        marketConnection = ExchangeConnection.open(node.endpoint(), firstSequence);
        market = new DemoMarket(
                marketConnection::client, settings.prices().get(), roster(settings), settings.market(), pace, notices);
        maker.show(market.makerDesk());
        marketThread = new Thread(this::runMarket, "calx-market");
        marketThread.start();
    }

    private DemoRoster roster(DemoSettings settings) {
        List<DemoParticipant> participants = new ArrayList<>(DemoGuests.participants());
        List<ApiKey> apiKeys = new ArrayList<>(DemoGuests.keys());
        Map<Integer, SigningKey> serviceKeys = new TreeMap<>();
        Map<Integer, Set<Privilege>> privileges = new TreeMap<>();
        for (DemoServiceHost host : services) {
            if (host.service().isRegistered()) {
                serviceKeys.put(host.service().senderId(), host.key());
                privileges.put(
                        host.service().senderId(),
                        ServiceProvider.named(host.service().name())
                                .orElseThrow()
                                .privileges());
            }
            apiKeys.addAll(host.service().staff());
            for (DemoParticipant participant : host.service().participants()) {
                participants.add(participant);
                apiKeys.add(new ApiKey(
                        participant.name(), participant.accountId(), ApiKey.READ | ApiKey.TRADE | ApiKey.PROVIDER));
            }
        }
        return new DemoRoster(participants, apiKeys, DemoKeys.open(settings.folder()), serviceKeys, privileges);
    }

    private void runMarket() {
        try {
            market.run(System::nanoTime);
        } catch (RuntimeException | Error e) {
            failure.complete(e);
        }
    }

    @Override
    public boolean isReady() {
        return market.isReady()
                && gatewayClient.lastEventSequence() >= node.state().lastEventSequence();
    }

    @Override
    public CompletableFuture<Throwable> failure() {
        return failure;
    }

    @Override
    public String url() {
        return "http://127.0.0.1:" + gateway.port();
    }

    @Override
    public TraderDesk makerDesk() {
        return market.makerDesk();
    }

    @Override
    public EventFeed events() {
        return AeronExchangeClient.feed(node.endpoint(), firstSequence);
    }

    @Override
    public void endTrading() {
        services.forEach(DemoServiceHost::stopParticipants);
        if (market != null) {
            market.stop();
            join(marketThread);
            market.close();
        }
        CloseHelper.quietCloseAll(marketConnection, gateway, gatewayClient);
        // After the gateway, which would report them as lost.
        CloseHelper.quietCloseAll(services);
        services.clear();
    }

    @Override
    public NodeState state() {
        return node.state();
    }

    @Override
    public void close() {
        endTrading();
        node.close();
    }

    /** Waits for a thread's end, if there is one. */
    static void join(Thread thread) {
        try {
            if (thread != null) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
