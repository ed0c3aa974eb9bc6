package org.calx.gateway.client;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.calx.app.config.HostPort;
import org.calx.app.ops.OpsServer;
import org.calx.gateway.GatewayConfig;
import org.calx.gateway.GatewayExtension;
import org.calx.gateway.auth.MasterKey;
import org.calx.gateway.auth.Peers;
import org.calx.gateway.rpc.Dispatcher;
import org.calx.gateway.rpc.RpcContext;
import org.calx.model.ProtocolVersion;
import org.calx.testkit.client.Endpoint;

/** Two gateways of one venue, which ask each other at their admin endpoints over a network that a test can break. */
final class GatewayPair implements AutoCloseable {
    final GatewayVenue first;
    final Endpoint second;
    final OpsServer firstAdmin = admin();
    final OpsServer secondAdmin = admin();
    final HttpClient http = HttpClient.newHttpClient();

    /** The questions that either has begun to send. */
    final AtomicInteger questions = new AtomicInteger();

    /** The questions that have got an answer. */
    final AtomicInteger answered = new AtomicInteger();

    volatile boolean isCut;

    /** Questions wait for it. */
    volatile CountDownLatch release = new CountDownLatch(0);

    /** What the network makes of an answer. */
    volatile UnaryOperator<String> answers = UnaryOperator.identity();

    private final LateGateway late;

    GatewayPair(Path folder, UnaryOperator<GatewayConfig> changeFirst, UnaryOperator<GatewayConfig> changeSecond) {
        MasterKey master = MasterKey.readOrCreate(folder.resolve("master.key"));
        first = new GatewayVenue(ProtocolVersion.newest(), changeFirst, peers(2, master, firstAdmin, secondAdmin));
        late = first.lateGateway(changeSecond, peers(3, master, secondAdmin, firstAdmin));
        second = late::url;
    }

    private static OpsServer admin() {
        return OpsServer.start(new HostPort("127.0.0.1", 0), () -> true, Map::of);
    }

    private GatewayExtension peers(int senderId, MasterKey master, OpsServer own, OpsServer other) {
        Peers peers = new Peers(senderId, master, List.of("127.0.0.1:" + other.port()), this::post);
        own.order(Peers.PATH, peers::answer);
        return new GatewayExtension() {
            @Override
            public void attach(RpcContext context, Dispatcher dispatcher, BooleanSupplier isReady) {
                peers.share(context.authenticator());
            }
        };
    }

    Optional<String> post(String endpoint, String path) {
        questions.incrementAndGet();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + endpoint + path))
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            release.await();
            if (isCut) {
                return Optional.empty();
            }
            String answer = http.send(request, BodyHandlers.ofString()).body();
            answered.incrementAndGet();
            return Optional.of(answers.apply(answer));
        } catch (IOException | InterruptedException _) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        release.countDown();
        late.close();
        first.close();
        firstAdmin.close();
        secondAdmin.close();
        http.shutdownNow();
    }
}
