package org.calx.bench.binary;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import org.agrona.concurrent.UnsafeBuffer;
import org.calx.bench.roundtrip.EchoService;
import org.calx.cluster.ClusterNode;
import org.calx.cluster.ClusterNodeConfig;
import org.calx.sdk.binary.Applied;
import org.calx.sdk.binary.Frames;
import org.calx.sdk.binary.LogonAccepted;
import org.calx.sdk.binary.NewOrder;
import org.calx.sdk.binary.internal.Wire;

/** The gateway's socket code and the log, without a gateway or an exchange: each frame goes through the log and comes back as {@code Applied}. */
final class LogEcho {
    private LogEcho() {}

    /** Serves one connection. @return its port */
    static int start(ClusterNodeConfig config) throws IOException {
        ClusterNode node = ClusterNode.start(config, new EchoService());
        ServerSocketChannel server = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
        Thread.ofPlatform().daemon().name("echo-loop").start(() -> {
            try (server) {
                serve(node, new Wire(server.accept(), null));
            } catch (EOFException _) {
                Thread.currentThread().interrupt();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return server.socket().getLocalPort();
    }

    private static void serve(ClusterNode node, Wire wire) throws IOException {
        Applied applied = new Applied();
        AeronCluster cluster = AeronCluster.connect(new AeronCluster.Context()
                .aeron(Aeron.connect(
                        new Aeron.Context().aeronDirectoryName(node.endpoint().aeronDirectory())))
                .ingressChannel(node.endpoint().ingressChannel())
                .egressChannel(node.endpoint().egressChannel())
                .egressListener((_, _, buffer, offset, _, _) ->
                        applied.append(wire.out()).request(buffer.getLong(offset + Frames.HEADER_LENGTH))));
        UnsafeBuffer in = new UnsafeBuffer(wire.in().array());
        wire.channel().configureBlocking(false);
        new LogonAccepted().append(wire.out());
        while (true) {
            int work = cluster.pollEgress() + wire.flush() + (wire.peek() == Wire.NONE ? wire.read() : 0);
            for (int frame = wire.peek(); frame != Wire.NONE; frame = wire.peek()) {
                boolean isOrder = Frames.templateId(wire.in(), frame) == NewOrder.TEMPLATE_ID;
                if (isOrder && cluster.offer(in, frame, Frames.length(wire.in(), frame)) < 0) {
                    break;
                }
                wire.skip();
            }
            if (work == 0) {
                Thread.yield();
            }
        }
    }
}
