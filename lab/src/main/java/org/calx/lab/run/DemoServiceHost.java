package org.calx.lab.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.calx.api.client.AeronEndpoint;
import org.calx.api.client.SigningKey;
import org.calx.app.config.ConfigFile;
import org.calx.gateway.forward.ServiceEndpoint;
import org.calx.lab.demo.DemoParticipant;
import org.calx.lab.demo.KeyFile;
import org.calx.model.ApiKey;
import org.calx.service.ClusterConnection;
import org.calx.service.ServiceConfig;
import org.calx.service.ServiceHost;
import org.calx.service.ServiceProvider;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.ApiServer;
import org.calx.service.store.Store;
import org.calx.service.supervisor.FreePorts;

/** Runs one {@link DemoService} on a thread of the demo. It starts after the market has opened, so it does not delay that. */
final class DemoServiceHost implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final DemoService service;
    private final DemoSettings settings;
    private final Path folder;
    private final SigningKey key;
    private final Map<String, String> secrets;
    private final int port = FreePorts.find(1);
    private final String token = UUID.randomUUID().toString();
    private Thread thread;
    private volatile CompletableFuture<AutoCloseable> participants;
    private volatile boolean ending;
    private volatile boolean stopping;

    DemoServiceHost(DemoService service, DemoSettings settings) {
        this.service = service;
        this.settings = settings;
        folder = settings.folder().resolve("services").resolve(service.name());
        try {
            Files.createDirectories(folder);
            key = SigningKey.open(folder.resolve("key.pem"));
            Files.writeString(configPath(), service.config());
            for (Map.Entry<String, String> file : service.files().entrySet()) {
                Files.writeString(folder.resolve(file.getKey()), file.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to " + folder, e);
        }
        List<String> keyIds = Stream.concat(
                        service.participants().stream().map(DemoParticipant::name),
                        service.staff().stream().map(ApiKey::keyId))
                .toList();
        secrets = KeyFile.open(folder.resolve("keys.properties"), keyIds);
    }

    DemoService service() {
        return service;
    }

    SigningKey key() {
        return key;
    }

    /** The API secrets of its participants, by client id. */
    Map<String, String> secrets() {
        return secrets;
    }

    ServiceEndpoint endpoint() {
        return new ServiceEndpoint(service.name(), List.of(URI.create("http://" + HOST + ":" + port)), token);
    }

    /** Starts the thread. A service that fails is reported, and the market goes on without it. */
    void start(AeronEndpoint node, String url, BooleanSupplier isMarketOpen, Consumer<String> notices) {
        thread = Thread.ofPlatform().name("calx-" + service.name()).start(() -> {
            while (!stopping && !isMarketOpen.getAsBoolean()) {
                LockSupport.parkNanos(IDLE_NS);
            }
            AutoCloseable prepared = null;
            try {
                if (!stopping && !service.isRegistered()) {
                    participants = ending ? null : startParticipants(url, notices);
                } else if (!stopping) {
                    prepared = service.prepare(new DemoService.Context(url, folder, secrets, settings));
                    Files.writeString(configPath(), service.config());
                    run(node, url, notices);
                }
            } catch (CancellationException e) {
                // The demo ended while the service was connecting.
            } catch (IOException | RuntimeException e) {
                notices.accept("the service " + service.name() + " has stopped: " + e);
            } finally {
                CloseHelper.quietClose(prepared);
            }
        });
    }

    @SuppressWarnings("try")
    private void run(AeronEndpoint node, String url, Consumer<String> notices) throws IOException {
        ServiceProvider provider = ServiceProvider.named(service.name()).orElseThrow();
        ConfigFile config = ConfigFile.read(configPath(), provider.configKeys());
        try (Store store = provider.migrations().isEmpty() ? null : Store.open(config, "store", provider.name());
                ServiceRuntime runtime = new ServiceRuntime(
                        new ClusterConnection(node, () -> {}, () -> stopping),
                        service.senderId(),
                        key,
                        ServiceConfig.DEFAULT_TIMING,
                        provider.detail());
                ApiServer server = ApiServer.start(
                        ServiceHost.start(provider, runtime, store, config),
                        new InetSocketAddress(HOST, port),
                        token,
                        runtime::isWorking)) {
            while (!stopping) {
                if (runtime.doWork(System.nanoTime()) == 0) {
                    LockSupport.parkNanos(IDLE_NS);
                }
                if (participants == null && !ending && runtime.isWorking()) {
                    participants = startParticipants(url, notices);
                }
            }
        }
    }

    /** On another thread, because participants call the service. */
    private CompletableFuture<AutoCloseable> startParticipants(String url, Consumer<String> notices) {
        DemoService.Context context = new DemoService.Context(url, folder, secrets, settings);
        return CompletableFuture.supplyAsync(() -> service.startParticipants(context), Thread::startVirtualThread)
                .exceptionally(problem -> {
                    if (!ending) {
                        notices.accept(
                                "the participants of " + service.name() + " did not start: " + problem.getCause());
                    }
                    return () -> {};
                });
    }

    private Path configPath() {
        return folder.resolve("service.conf");
    }

    /** Stops the simulated participants, while they can still reach the gateway. The service goes on. */
    void stopParticipants() {
        ending = true;
        if (participants != null && participants.isDone()) {
            CloseHelper.quietClose(participants.join());
            participants = CompletableFuture.completedFuture(null);
        }
    }

    @Override
    public void close() {
        stopping = true;
        AllInOne.join(thread);
        if (participants != null) {
            participants.thenAccept(CloseHelper::quietClose);
        }
    }
}
