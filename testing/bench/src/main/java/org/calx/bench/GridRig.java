package org.calx.bench;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.app.config.ConfigFile;
import org.calx.cluster.InProcessExchange;
import org.calx.gateway.GatewayConfig;
import org.calx.gateway.GatewayServer;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.gateway.forward.ServiceEndpoint;
import org.calx.grid.GridProvider;
import org.calx.grid.client.HttpRpc;
import org.calx.model.ApiKey;
import org.calx.model.Currency;
import org.calx.model.KeyKind;
import org.calx.model.ProtocolVersion;
import org.calx.model.PublicKey;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;
import org.calx.model.VenueLimits;
import org.calx.service.Connection;
import org.calx.service.ServiceConfig;
import org.calx.service.ServiceHost;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.ApiServer;
import org.calx.service.store.Store;
import org.calx.service.supervisor.FreePorts;

/** An exchange, the grid service with its store, and a gateway in this process, with a funded buyer and a seller. */
final class GridRig implements AutoCloseable {
    private static final int GATEWAY = 2;
    private static final int GRID = 3;
    private static final long IDLE_NS = 1_000_000;

    final String url;
    final HttpRpc buyer;
    final HttpRpc seller;

    private final InProcessExchange exchange = new InProcessExchange();
    private final ExchangeClient operator = exchange.client(1, 1);
    private final List<AutoCloseable> open;
    private final CompletableFuture<Void> service;
    private volatile boolean stopping;

    GridRig(Path folder) throws IOException {
        openVenue();
        String secret = UUID.randomUUID().toString();
        GridProvider provider = new GridProvider();
        Store store = Store.sqlite(folder.resolve("grid.db"));
        ConfigFile config = ConfigFile.read(Files.writeString(folder.resolve("grid.conf"), ""), provider.configKeys());
        ServiceRuntime runtime = new ServiceRuntime(
                Connection.of(exchange, exchange::feed), GRID, null, ServiceConfig.DEFAULT_TIMING, provider.detail());
        int port = FreePorts.find(1);
        ApiServer api = ApiServer.start(
                ServiceHost.start(provider, runtime, store, config),
                new InetSocketAddress("127.0.0.1", port),
                secret,
                runtime::isWorking);
        service = CompletableFuture.runAsync(
                () -> {
                    while (!stopping) {
                        if (runtime.doWork(System.nanoTime()) == 0) {
                            LockSupport.parkNanos(IDLE_NS);
                        }
                    }
                },
                Thread.ofPlatform().daemon()::start);
        GatewayServer gateway = GatewayServer.start(
                GatewayConfig.local(0, new MemoryKeyStore().put("buyer", secret).put("seller", secret))
                        .withServices(List.of(
                                new ServiceEndpoint("grid", List.of(URI.create("http://127.0.0.1:" + port)), secret))),
                exchange.client(GATEWAY, 1));
        url = "http://127.0.0.1:" + gateway.port();
        buyer = new HttpRpc(url, "buyer", secret);
        seller = new HttpRpc(url, "seller", secret);
        open = List.of(buyer, seller, gateway, api, runtime, store);
    }

    private void openVenue() {
        done(operator.openVenue(new VenueLimits(16, 16, 4_096, 1_000, 1_000, 4_096, 64)));
        for (int version = 2; version <= ProtocolVersion.newest().number(); version++) {
            done(operator.setProtocolVersion(version));
        }
        done(operator.registerSender(GATEWAY, SenderRole.GATEWAY, 0));
        done(operator.registerSender(GRID, SenderRole.SERVICE, 0));
        done(operator.openAccount(1, "buyer"));
        done(operator.openAccount(2, "seller"));
        done(operator.deposit(1, Currency.USD, 1_000_000 * Currency.MICROS));
        done(operator.registerApiKey(new ApiKey("buyer", 1, ApiKey.READ | ApiKey.TRADE)));
        done(operator.createApiKey(2, ApiKey.READ | ApiKey.PROVIDER, KeyKind.HMAC, PublicKey.NONE, 0, 0, "seller", ""));
    }

    private void done(CompletableFuture<CommandOutcome> command) {
        while (!command.isDone()) {
            operator.poll();
        }
        if (command.join().reason() != RejectReason.NONE) {
            throw new IllegalStateException(
                    "the exchange rejected the set-up: " + command.join().reason());
        }
    }

    @Override
    public void close() {
        stopping = true;
        service.join();
        CloseHelper.quietCloseAll(open);
    }
}
