package org.calx.protocols.grpc;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.calx.broker.client.ClientPort;
import org.calx.protocols.client.Listener;

/** A running gRPC server. It is apart from its registration, so that a broker without gRPC loads none of the library. */
final class GrpcServer implements AutoCloseable {
    private static final int MAX_MESSAGE_BYTES = 64 << 10;
    private static final int MAX_CALLS_PER_CONNECTION = 256;
    private static final int KEEP_ALIVE_SECONDS = 30;

    private final Server server;

    GrpcServer(ClientPort broker, String name, InetSocketAddress address) {
        // Netty would otherwise call methods of which the JDK warns on standard error.
        System.setProperty("io.grpc.netty.shaded.io.netty.noUnsafe", "true");
        server = NettyServerBuilder.forAddress(address)
                .executor(task -> Thread.ofVirtual().name(name).start(task))
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .maxConcurrentCallsPerConnection(MAX_CALLS_PER_CONNECTION)
                .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addService(new BrokerService(broker).definition())
                .addService(ProtoReflectionServiceV1.newInstance())
                .build();
        try {
            server.start();
        } catch (IOException e) {
            throw Listener.cannotListen(name, address, e);
        }
    }

    int port() {
        return server.getPort();
    }

    @Override
    public void close() {
        try {
            server.shutdownNow().awaitTermination(Listener.GREETING.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
