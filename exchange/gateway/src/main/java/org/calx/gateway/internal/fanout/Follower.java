package org.calx.gateway.internal.fanout;

import io.helidon.websocket.WsOpCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.calx.gateway.channel.Frame;
import org.calx.gateway.internal.fanout.Packet.Kind;
import org.calx.gateway.internal.io.Feed;
import org.calx.gateway.internal.io.Receiver;
import org.calx.gateway.internal.io.SocketLoop;
import org.calx.gateway.session.Connection;
import org.calx.gateway.session.ConnectionCount;
import org.calx.gateway.session.GatewayLimits;
import org.calx.gateway.session.Shares;
import org.calx.model.SessionEnd;

/** Serves one relay that follows this gateway or relay. */
public final class Follower implements Receiver {
    /** How many connections of its followers' clients a process takes: one for each 32 KiB of its heap. */
    public static final int MAX_CLIENTS = (int) (Runtime.getRuntime().maxMemory() / (32 << 10));

    private static final long MAX_QUEUED_BYTES = 64 << 20;

    private final Connection link;
    private final Source source;
    private final Map<Long, Feed.Tap> channels = new HashMap<>();
    private final Map<Long, RemoteLink> clients = new HashMap<>();

    /**
     * What a gateway or a relay offers to its followers.
     *
     * @param loop serves the connections
     * @param feed its public channels
     * @param clients makes the connection of a follower's client
     * @param isReady whether it follows the exchange
     */
    public record Source(SocketLoop loop, Feed feed, Supplier<Connection> clients, BooleanSupplier isReady) {
        /** A new follower's connection, which shares no limit with the clients. */
        public Connection connect(Consumer<Connection> onEnd) {
            GatewayLimits limits = GatewayLimits.defaults().withQueue(Integer.MAX_VALUE, MAX_QUEUED_BYTES);
            Shares waiting = new Shares(2 * MAX_QUEUED_BYTES);
            return new Connection(
                    loop, limits, new ConnectionCount(1), waiting, link -> new Follower(link, this), onEnd);
        }
    }

    private Follower(Connection link, Source source) {
        this.link = link;
        this.source = source;
        link.watch();
    }

    /** Behind a rush of new clients, its probe would time out, and it would close all of its own. */
    @Override
    public boolean isPreferred() {
        return true;
    }

    @Override
    public boolean takeBinary(byte[] message) {
        Packet packet = Packet.decode(message);
        long stream = packet.stream();
        if (clients.containsKey(stream)) {
            clients.get(stream).take(packet);
            return true;
        }
        switch (packet.kind()) {
            case PROBE -> {
                if (source.isReady.getAsBoolean()) {
                    send(packet);
                }
            }
            case CHANNEL -> openChannel(stream, packet.text());
            case CLIENT -> openClient(stream, packet.text());
            case SNAPSHOT ->
                channels.get(stream).snapshot().get().thenAccept(frames -> {
                    frames.forEach(frame -> send(new Packet(Kind.PART, stream, frame)));
                    send(packet);
                });
            case END ->
                Optional.ofNullable(channels.remove(stream))
                        .ifPresent(tap -> tap.close().run());
            default -> {}
        }
        return true;
    }

    private void openChannel(long stream, String name) {
        Feed.Tap tap = source.feed.open(name, frame -> send(new Packet(Kind.FRAME, stream, frame)));
        channels.put(stream, tap);
        tap.content().thenAccept(content -> send(Packet.of(Kind.CHANNEL, stream, content)));
    }

    private void openClient(long stream, String address) {
        Connection connection = source.clients.get();
        clients.put(stream, new RemoteLink(this, stream, connection));
        if (!connection.serve(address, clients.get(stream))) {
            endClient(stream);
        }
    }

    void endClient(long stream) {
        clients.remove(stream);
        send(Packet.of(Kind.END, stream, ""));
    }

    void send(Packet packet) {
        link.sendFrame(Frame.of(WsOpCode.BINARY, packet.encode()).bytes(), true);
    }

    boolean isCongested() {
        return link.queuedBytes() > Packet.CONGESTED_BYTES;
    }

    @Override
    public void onEnd(SessionEnd how) {
        channels.values().forEach(tap -> tap.close().run());
        channels.clear();
        // The clients have not closed their connections, even if the relay has closed its own.
        List.copyOf(clients.values())
                .forEach(client -> client.end(how == SessionEnd.CLOSED ? SessionEnd.DROPPED : how));
    }
}
