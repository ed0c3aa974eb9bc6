package org.calx.gateway.internal.binary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Random;
import org.calx.sdk.binary.Frames;
import org.calx.sdk.binary.Heartbeat;

/** Passes datagrams from one multicast group to another on the loopback interface, and loses, repeats and reorders some. */
final class LossyGroup implements AutoCloseable {
    final NetworkInterface network = NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress());
    final InetSocketAddress in;
    final InetSocketAddress out;
    int lost;

    private final DatagramChannel channel = DatagramChannel.open(StandardProtocolFamily.INET);
    private final Random random;
    private ByteBuffer late;

    LossyGroup(Random random) throws IOException {
        this.random = random;
        channel.setOption(StandardSocketOptions.IP_MULTICAST_IF, network)
                .setOption(StandardSocketOptions.IP_MULTICAST_TTL, 0)
                .bind(new InetSocketAddress("239.255.63.1", 0))
                .configureBlocking(false);
        in = new InetSocketAddress("239.255.63.1", channel.socket().getLocalPort());
        out = new InetSocketAddress("239.255.63.2", in.getPort());
        channel.join(in.getAddress(), network);
    }

    void relay() {
        try {
            ByteBuffer datagram = ByteBuffer.allocate(Frames.MAX_LENGTH);
            while (channel.receive(datagram.clear()) != null) {
                boolean isHeartbeat = datagram.position() == Frames.HEADER_LENGTH + Heartbeat.BLOCK_LENGTH;
                if (!isHeartbeat && (lost == 0 || random.nextInt(4) == 0)) {
                    lost++;
                    late = ByteBuffer.allocate(Frames.MAX_LENGTH)
                            .put(datagram.flip())
                            .flip();
                    continue;
                }
                channel.send(datagram.flip(), out);
                if (late != null && random.nextInt(4) == 0) {
                    channel.send(late.duplicate(), out);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
