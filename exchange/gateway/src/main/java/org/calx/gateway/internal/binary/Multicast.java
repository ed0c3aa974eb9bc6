package org.calx.gateway.internal.binary;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.TimeUnit;
import org.calx.app.config.BinaryOptions;
import org.calx.sdk.binary.FrameBuffer;
import org.calx.sdk.binary.Frames;
import org.calx.sdk.binary.Heartbeat;

/** Sends the feed to a group, whole frames in each datagram. Whatever is lost, clients fetch over TCP. */
final class Multicast implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Multicast.class.getName());

    /** Fits an Ethernet frame, also in a tunnel. */
    private static final int DATAGRAM_BYTES = 1_400;

    private static final int DATAGRAMS_PER_ROUND = 256;
    private static final long HEARTBEAT_NS = TimeUnit.SECONDS.toNanos(1);

    private final DatagramChannel channel;
    private final InetSocketAddress group;
    private final FrameBuffer datagram = new FrameBuffer(DATAGRAM_BYTES);
    private final Heartbeat heartbeat = new Heartbeat();
    private Cursor cursor;
    private long sentNs;
    private boolean isFailing;

    Multicast(BinaryOptions.Multicast settings) throws IOException {
        group = settings.group();
        NetworkInterface network = NetworkInterface.getByName(settings.interfaceName());
        if (network == null) {
            throw new IOException(
                    "multicast-interface " + settings.interfaceName() + " is not an interface of this machine");
        }
        boolean isVersion6 = group.getAddress() instanceof Inet6Address;
        channel = DatagramChannel.open(isVersion6 ? StandardProtocolFamily.INET6 : StandardProtocolFamily.INET);
        channel.setOption(StandardSocketOptions.IP_MULTICAST_IF, network)
                .setOption(StandardSocketOptions.IP_MULTICAST_TTL, settings.ttl())
                .configureBlocking(false);
    }

    /** Sends what is new, or a heartbeat, by which clients notice that they lost the last datagram. @return whether more is due */
    boolean publish(Host host) {
        if (cursor == null || cursor.isLost()) {
            cursor = new Cursor(host.feedJournal, Journal.ALL, Journal.ALL, host.feedJournal.last());
            sentNs = host.nowNs - HEARTBEAT_NS;
        }
        int frame = cursor.peek();
        for (int sent = 0; frame != Cursor.NONE && sent < DATAGRAMS_PER_ROUND; sent++) {
            while (frame != Cursor.NONE && datagram.size() + Frames.length(cursor.buffer(), frame) <= DATAGRAM_BYTES) {
                datagram.copy(cursor.buffer(), frame);
                cursor.skip();
                frame = cursor.peek();
            }
            send(host.nowNs);
        }
        if (host.nowNs - sentNs >= HEARTBEAT_NS && host.lease.isValid(host.nowNs)) {
            heartbeat.append(datagram).sequence(cursor.sequence());
            send(host.nowNs);
        }
        return frame != Cursor.NONE;
    }

    private void send(long nowNs) {
        sentNs = nowNs;
        try {
            channel.send(datagram.buffer().flip(), group);
            isFailing = false;
        } catch (IOException e) {
            if (!isFailing) {
                LOG.log(System.Logger.Level.WARNING, "cannot multicast to " + group + ": " + e.getMessage());
            }
            isFailing = true;
        }
        datagram.clear();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
