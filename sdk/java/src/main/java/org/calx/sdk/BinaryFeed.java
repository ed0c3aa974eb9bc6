package org.calx.sdk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ProtocolException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.calx.sdk.binary.FrameSink;
import org.calx.sdk.binary.Frames;
import org.calx.sdk.binary.Heartbeat;
import org.calx.sdk.binary.Instrument;
import org.calx.sdk.binary.Logout;
import org.calx.sdk.binary.LogoutReason;
import org.calx.sdk.binary.MessageReader;
import org.calx.sdk.binary.SnapshotBegin;
import org.calx.sdk.binary.SnapshotEnd;
import org.calx.sdk.binary.Subscribe;
import org.calx.sdk.binary.Unsubscribe;

/**
 * The order-by-order feed. Its listener, such as {@link BinaryBooks}, gets a snapshot and then every message once and in order, through lost
 * datagrams and changes of gateway. If no gateway has the missed messages, it gets a new snapshot. One thread polls it.
 */
public final class BinaryFeed implements AutoCloseable {
    private static final int HEARTBEAT_SECONDS = 2;
    private static final long MULTICAST_SILENCE_NS = TimeUnit.SECONDS.toNanos(3);
    private static final int RECEIVE_BUFFER_BYTES = 4 << 20;
    private static final int DATAGRAMS_PER_POLL = 64;

    private final int instrumentId;
    private final BinaryListener listener;
    private final BinaryLink link;
    private final MessageReader reader = new MessageReader();
    private final ByteBuffer datagram = Frames.allocate(Frames.MAX_LENGTH);
    private DatagramChannel multicast;
    private long sequence;
    private long highestMulticast;
    private long multicastHeardNs;
    private long gaps;
    private boolean isSubscribed;
    private boolean isInSnapshot;

    /** Connects at the first {@link #poll}. @param instrumentId 0 for all */
    public BinaryFeed(BinaryEndpoint endpoint, int instrumentId, BinaryListener listener) {
        this.instrumentId = instrumentId;
        this.listener = listener;
        link = new BinaryLink(endpoint, HEARTBEAT_SECONDS, new Connection());
    }

    /** Takes the feed from a multicast group too. TCP then carries only snapshots and what the group loses. */
    public BinaryFeed join(InetSocketAddress group, NetworkInterface network) throws IOException {
        if (instrumentId != 0 || multicast != null) {
            throw new IllegalStateException("a feed of all instruments can join one group");
        }
        boolean isVersion6 = group.getAddress() instanceof Inet6Address;
        multicast = DatagramChannel.open(isVersion6 ? StandardProtocolFamily.INET6 : StandardProtocolFamily.INET);
        multicast
                .setOption(StandardSocketOptions.SO_REUSEADDR, true)
                .setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER_BYTES)
                // Bound to any address, it would also get other groups that use this port. Windows allows nothing else.
                .bind(
                        System.getProperty("os.name").startsWith("Windows")
                                ? new InetSocketAddress(group.getPort())
                                : group)
                .join(group.getAddress(), network);
        multicast.configureBlocking(false).register(link.selector(), SelectionKey.OP_READ);
        return this;
    }

    /** Connects and hands what has arrived to the listener, without waiting. @return messages and datagrams read */
    public int poll() {
        int work = link.poll();
        return multicast == null || !multicast.isOpen() ? work : work + pollMulticast();
    }

    /** The same, but waits up to this long for a message. It may return earlier without one. */
    public int poll(Duration timeout) {
        int work = poll();
        if (work > 0 || !link.selector().isOpen()) {
            return work;
        }
        link.await(timeout);
        return poll();
    }

    /** The feed is complete up to here; 0 until a snapshot has ended. */
    public long sequence() {
        return sequence;
    }

    /** How often multicast lost messages or fell silent, so that TCP had to take over. */
    public long gaps() {
        return gaps;
    }

    /** Whether multicast alone carries the feed at present. */
    public boolean isOnMulticast() {
        return !isSubscribed && sequence != 0 && link.out() != null;
    }

    private int pollMulticast() {
        int datagrams = 0;
        try {
            while (datagrams < DATAGRAMS_PER_POLL && multicast.receive(datagram.clear()) != null) {
                datagrams++;
                readDatagram();
            }
        } catch (ProtocolException foreign) {
            // Anybody on the network can send to a group. If it was ours, the next datagram shows the gap.
            return datagrams;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        boolean isEnough = sequence != 0
                && highestMulticast != 0
                && sequence >= highestMulticast
                && System.nanoTime() - multicastHeardNs < MULTICAST_SILENCE_NS;
        if (link.out() != null && isEnough && isSubscribed && datagrams > 0) {
            isSubscribed = false;
            new Unsubscribe().append(link.out());
        } else if (link.out() != null && !isEnough && !isSubscribed && !isInSnapshot) {
            gaps++;
            subscribe(link.out());
        }
        return datagrams;
    }

    private void readDatagram() throws ProtocolException {
        int frame = 0;
        while (Frames.check(datagram, frame, datagram.position()) > 0) {
            int template = Frames.templateId(datagram, frame);
            boolean isUpdate = template >= Instrument.TEMPLATE_ID;
            if (isUpdate || template == Heartbeat.TEMPLATE_ID) {
                highestMulticast = Math.max(highestMulticast, Frames.number(datagram, frame));
                multicastHeardNs = System.nanoTime();
            }
            int previousAt = frame + Frames.HEADER_LENGTH + Instrument.PREVIOUS_SEQUENCE_AT;
            if (isUpdate && sequence != 0 && datagram.getLong(previousAt) <= sequence) {
                deliver(datagram, frame);
            }
            frame += Frames.length(datagram, frame);
        }
    }

    private void subscribe(FrameSink out) {
        isSubscribed = true;
        new Subscribe().append(out).afterSequence(sequence).instrumentId(instrumentId);
    }

    /** Hands over a message that follows without a gap, unless the other line has brought it already. */
    private void deliver(ByteBuffer buffer, int frame) {
        if (Frames.number(buffer, frame) > sequence) {
            sequence = Frames.number(buffer, frame);
            reader.read(buffer, frame, listener);
        }
    }

    /** Drops the connection and starts again from a snapshot, as after a wrong digest. */
    public void restart(String reason) {
        sequence = 0;
        link.lose(reason);
    }

    @Override
    public void close() {
        link.close();
        try {
            if (multicast != null) {
                multicast.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class Connection implements BinaryLink.Owner {
        @Override
        public void onConnected(FrameSink out) {
            subscribe(out);
        }

        @Override
        public void onFrame(ByteBuffer buffer, int frame) {
            int template = Frames.templateId(buffer, frame);
            if (template == Logout.TEMPLATE_ID) {
                onLogout(new Logout().wrap(buffer, frame));
                return;
            }
            link.onEstablished();
            if (template == SnapshotBegin.TEMPLATE_ID) {
                isInSnapshot = true;
                sequence = 0;
                highestMulticast = 0;
            } else if (template == SnapshotEnd.TEMPLATE_ID) {
                isInSnapshot = false;
                sequence = Frames.number(buffer, frame);
            } else if (template == Heartbeat.TEMPLATE_ID) {
                sequence = sequence == 0 ? 0 : Math.max(sequence, Frames.number(buffer, frame));
            } else if (template >= Instrument.TEMPLATE_ID && !isInSnapshot) {
                deliver(buffer, frame);
                return;
            }
            reader.read(buffer, frame, listener);
        }

        private void onLogout(Logout logout) {
            if (logout.reason() == LogoutReason.REJECTED || logout.reason() == LogoutReason.PROTOCOL_ERROR) {
                close();
                throw new CalxException(logout.reason() + ": " + logout.text(), null);
            }
            link.lose(logout.text());
        }

        @Override
        public void onLost(String reason) {
            isSubscribed = false;
            isInSnapshot = false;
            listener.onDisconnected(reason);
        }
    }
}
