package org.calx.gateway.session;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataReader;
import io.helidon.common.concurrency.limits.Limit;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.websocket.WsCloseCodes;
import java.time.Duration;
import org.calx.gateway.internal.io.AcceptedSocket;
import org.calx.gateway.internal.io.Link;
import org.calx.gateway.internal.io.StreamLink;

/** Hands an agreed WebSocket to the gateway's loop. The web server's virtual thread then sleeps until the connection ends. */
public final class FrameReader implements ServerConnection {
    private static final System.Logger LOG = System.getLogger(FrameReader.class.getName());

    private static final Duration LONGEST_SILENCE = Duration.ofDays(1);

    private final ConnectionContext context;
    private final Connection connection;
    private final String address;
    private final int maxCharacters;
    private volatile Thread thread;
    private volatile boolean isStopping;

    /** @param maxCharacters longest message */
    public FrameReader(ConnectionContext context, Connection connection, int maxCharacters) {
        this(context, connection, maxCharacters, context.remotePeer().host());
    }

    /** @param address the client's, which a proxy may have named */
    public FrameReader(ConnectionContext context, Connection connection, int maxCharacters, String address) {
        this.address = address;
        this.context = context;
        this.connection = connection;
        this.maxCharacters = maxCharacters;
    }

    @Override
    public void handle(Limit unlimited) throws InterruptedException {
        thread = Thread.currentThread();
        if (!connection.enter(address)) {
            context.dataWriter()
                    .writeNow(BufferData.create(Frames.close(WsCloseCodes.TRY_AGAIN_LATER, "too many connections")));
            return;
        }
        DataReader reader = context.dataReader();
        byte[] early = reader.available() == 0 ? new byte[0] : reader.readBytes(reader.available());
        Link link = context instanceof AcceptedSocket socket
                ? socket.takeOver()
                : new StreamLink(reader, context.dataWriter());
        connection.open(link, maxCharacters, early);
        if (connection.requests() == null && context instanceof AcceptedSocket socket) {
            // The sleeping thread would take most of the memory of a relay's connection.
            socket.detach();
            return;
        }
        try {
            if (isStopping) {
                thread.interrupt();
            }
            link.awaitClosed();
        } catch (InterruptedException e) {
            LOG.log(System.Logger.Level.TRACE, "a connection was cut off", e);
        } finally {
            connection.abandon();
        }
    }

    /** Somebody who only listens is not idle, but for one of whom nothing at all has come for a day. */
    @Override
    public Duration idleTime() {
        Duration silence = connection.life().silence();
        return silence.compareTo(LONGEST_SILENCE) > 0 ? silence : Duration.ZERO;
    }

    @Override
    public void close(boolean interrupt) {
        isStopping = true;
        if (thread != null) {
            thread.interrupt();
        }
    }
}
