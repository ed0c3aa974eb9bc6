package org.calx.gateway.internal.fanout;

import io.helidon.websocket.WsOpCode;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import org.calx.gateway.internal.fanout.Packet.Kind;
import org.calx.gateway.internal.io.Link;
import org.calx.gateway.internal.io.Sockets;
import org.calx.gateway.session.Connection;
import org.calx.model.SessionEnd;

/** Stands in for the socket of a follower's client, so that every rule of a connection applies to that client too. */
final class RemoteLink implements Link {
    private static final long RETRY_NS = 20_000_000;

    private final Follower follower;
    private final long stream;
    private final Connection connection;
    private final Queue<ByteBuffer> input = new ArrayDeque<>(1);
    private Sockets sockets;
    private Runnable onReady = () -> {};
    private int readBytes;
    private int queuedBytes;
    private boolean isInUnits;
    private boolean isEnded;
    private boolean isWaiting;

    RemoteLink(Follower follower, long stream, Connection connection) {
        this.follower = follower;
        this.stream = stream;
        this.connection = connection;
    }

    void take(Packet packet) {
        if (packet.kind() == Kind.END) {
            end(SessionEnd.valueOf(packet.text()));
        } else if (packet.kind() == Kind.FRAME) {
            input.add(ByteBuffer.wrap(packet.body()));
            queuedBytes += packet.body().length;
            onReady.run();
        }
    }

    /** Ends the input after what has arrived. */
    void end(SessionEnd how) {
        if (how == SessionEnd.GATEWAY_STOPPED) {
            connection.goAway();
        } else if (how == SessionEnd.CLOSED) {
            input.add(ByteBuffer.wrap(RelayClient.clientFrame(WsOpCode.CLOSE, new byte[0])));
        }
        isEnded = true;
        onReady.run();
    }

    @Override
    public void attach(Sockets newSockets, Runnable newOnReady) {
        sockets = newSockets;
        onReady = newOnReady;
    }

    @Override
    public int read(ByteBuffer target) {
        ByteBuffer next = input.peek();
        if (next == null) {
            return isEnded ? -1 : 0;
        }
        int bytes = Math.min(target.remaining(), next.remaining());
        target.put(next.array(), next.position(), bytes);
        if (!next.position(next.position() + bytes).hasRemaining()) {
            input.remove();
        }
        queuedBytes -= bytes;
        readBytes += bytes;
        if (readBytes >= Packet.WINDOW_BYTES / 2) {
            follower.send(Packet.of(Kind.CREDIT, stream, readBytes));
            readBytes = 0;
        }
        return bytes;
    }

    @Override
    public int queuedInputBytes() {
        return queuedBytes;
    }

    @Override
    public boolean hasUnread() {
        return isEnded || !input.isEmpty();
    }

    @Override
    public boolean takesSingleFrames() {
        return true;
    }

    @Override
    public void write(ByteBuffer frame) {
        if (isInUnits != connection.isInUnits()) {
            isInUnits = !isInUnits;
            follower.send(Packet.of(Kind.UNITS, stream, isInUnits));
        }
        follower.send(new Packet(Kind.FRAME, stream, Arrays.copyOf(frame.array(), frame.limit())));
    }

    @Override
    public boolean flush() {
        if (!isWaiting && follower.isCongested()) {
            isWaiting = true;
            sockets.schedule(RETRY_NS, () -> {
                isWaiting = false;
                onReady.run();
            });
        }
        return !isWaiting;
    }

    @Override
    public boolean hasUnwritten() {
        return false;
    }

    @Override
    public void close() {
        follower.endClient(stream);
    }
}
