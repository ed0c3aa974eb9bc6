package org.calx.acceptance.sdk;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.calx.app.config.ConfigFile;
import org.calx.cluster.InProcessExchange;
import org.calx.gateway.forward.ServiceEndpoint;
import org.calx.service.Connection;
import org.calx.service.ServiceHost;
import org.calx.service.ServiceProvider;
import org.calx.service.ServiceRuntime;
import org.calx.service.Standby;
import org.calx.service.method.ApiServer;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.Store;
import org.calx.testkit.process.Poll;

/** A real service on a thread of its own, where a gateway can reach it. */
final class ServedService implements AutoCloseable {
    private static final String TOKEN = "0123456789abcdef";
    /** It has no rival, so it takes over at once. */
    private static final Standby.Timing TIMING =
            Standby.Timing.of(Duration.ofMillis(150), Duration.ofMillis(450), false);

    final ServiceApi api;
    final ServiceEndpoint endpoint;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Store store;
    private final ServiceRuntime runtime;
    private final ApiServer server;

    ServedService(ServiceProvider provider, InProcessExchange exchange, int senderId, Path folder) throws IOException {
        Path home = Files.createTempDirectory(folder, provider.name());
        store = Store.sqlite(home.resolve("store.db"));
        runtime =
                new ServiceRuntime(Connection.of(exchange, exchange::feed), senderId, null, TIMING, provider.detail());
        ConfigFile config = ConfigFile.readWithAnyKeys(Files.writeString(home.resolve("service.conf"), ""));
        api = ServiceHost.start(provider, runtime, store, config);
        server = ApiServer.start(
                api, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), TOKEN, runtime::isWorking);
        endpoint =
                new ServiceEndpoint(provider.name(), List.of(URI.create("http://127.0.0.1:" + server.port())), TOKEN);
        thread.scheduleWithFixedDelay(() -> runtime.doWork(System.nanoTime()), 0, 2, TimeUnit.MILLISECONDS);
        Poll.until(provider.name() + " works", runtime::isWorking);
    }

    @Override
    public void close() {
        server.close();
        thread.close();
        runtime.close();
        store.close();
    }
}
