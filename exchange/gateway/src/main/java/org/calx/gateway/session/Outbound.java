package org.calx.gateway.session;

import io.helidon.websocket.WsCloseCodes;
import java.io.IOException;
import org.calx.gateway.channel.Frame;
import org.calx.gateway.internal.io.Link;
import org.calx.gateway.internal.io.Sockets;

/**
 * What goes out over one WebSocket, in one write for a pass of the loop. Nothing is ever left out: when the {@link Backlog} is full, the
 * rest is dropped and the connection is closed with code 1008. For the loop's thread.
 */
final class Outbound {
    private static final System.Logger LOG = System.getLogger(Outbound.class.getName());

    private final Sockets sockets;
    private final Link link;
    private final Backlog backlog;
    private final Listener listener;
    private final Runnable urgentTurn = this::writeUrgent;
    private final Runnable broadcastTurn = this::writeBroadcast;
    private boolean hasUrgentTurn;
    private boolean hasBroadcastTurn;
    private boolean isClosing;
    private boolean isOver;

    /** Hears of the steps by which the output ends. */
    interface Listener {
        /** The close frame is queued. */
        void onClosing();

        /** The close frame is written. */
        void onCloseWritten();

        /** Nothing more can be written. */
        void onBroken();
    }

    Outbound(Sockets sockets, Link link, Backlog backlog, Listener listener) {
        this.sockets = sockets;
        this.link = link;
        this.backlog = backlog;
        this.listener = listener;
    }

    /** @param isUrgent whether it is for this client, rather than market data for many */
    void send(Frame message, boolean isUrgent) {
        send(message.bytes(), isUrgent);
    }

    void send(byte[] frame, boolean isUrgent) {
        if (!isClosing) {
            backlog.add(frame);
            onAdded(isUrgent);
        }
    }

    /** Queues an answer whose text has so many characters. */
    void sendAnswer(Frame answer, int characters) {
        backlog.allowForEncoding(answer.bytes().length - characters);
        send(answer, true);
    }

    /** Queues a copy of an answer. */
    void send(StringBuilder answer) {
        if (!isClosing) {
            backlog.add(answer);
            onAdded(true);
        }
    }

    private void onAdded(boolean isUrgent) {
        if (!backlog.isBlocked() && backlog.isBatchFull()) {
            write();
        } else {
            checkBounds();
            queueTurn(isUrgent);
        }
    }

    /** Whether the address's share has room for this much input besides the output. */
    boolean reserveInput(int bytes) {
        return isOver ? bytes == 0 : backlog.reserveInput(bytes);
    }

    private void checkBounds() {
        if (!backlog.reserve() && !isClosing) {
            backlog.dropUnwritten();
            close(WsCloseCodes.VIOLATED_POLICY, "slow consumer");
            if (!backlog.reserve() && backlog.isBatchFull()) {
                // The rest of a long message would hold memory that no share covers.
                listener.onBroken();
            }
        }
    }

    /** Ends the output after what is queued. Only the first call counts. */
    void close(int code, String reason) {
        if (!isClosing) {
            isClosing = true;
            backlog.add(Frames.close(code, reason));
            queueTurn(true);
            listener.onClosing();
        }
    }

    /** The socket may have room again. */
    void onReady() {
        if (backlog.isBlocked() || link.hasUnwritten()) {
            queueUrgentTurn();
        }
    }

    private void queueUrgentTurn() {
        if (!hasUrgentTurn) {
            hasUrgentTurn = true;
            sockets.queueWrite(urgentTurn, true);
        }
    }

    private void queueTurn(boolean isUrgent) {
        if (backlog.isBlocked()) {
            return;
        }
        if (isUrgent) {
            queueUrgentTurn();
        } else if (!hasBroadcastTurn) {
            hasBroadcastTurn = true;
            sockets.queueWrite(broadcastTurn, false);
        }
    }

    private void writeUrgent() {
        hasUrgentTurn = false;
        write();
    }

    private void writeBroadcast() {
        hasBroadcastTurn = false;
        write();
    }

    /** Writes now what one write takes. A failure ends only this connection. */
    void write() {
        if (isOver) {
            return;
        }
        try {
            backlog.writeTo(link);
        } catch (IOException | RuntimeException e) {
            LOG.log(
                    e instanceof IOException ? System.Logger.Level.DEBUG : System.Logger.Level.ERROR,
                    "a connection could not be written to",
                    e);
            listener.onBroken();
            return;
        }
        checkBounds();
        if (!backlog.isEmpty()) {
            queueTurn(true);
        } else if (isClosing && !isOver) {
            release();
            listener.onCloseWritten();
        }
    }

    /** Writes nothing more, and holds nothing. */
    void release() {
        isClosing = true;
        isOver = true;
        backlog.release();
    }
}
