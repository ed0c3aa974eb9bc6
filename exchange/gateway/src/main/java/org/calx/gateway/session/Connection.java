package org.calx.gateway.session;

import io.helidon.websocket.WsCloseCodes;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.gateway.channel.Frame;
import org.calx.gateway.channel.Subscriber;
import org.calx.gateway.guard.Guards;
import org.calx.gateway.internal.io.Link;
import org.calx.gateway.internal.io.Sockets;
import org.calx.gateway.loop.ExchangeLoop;
import org.calx.gateway.rpc.Dispatcher;
import org.calx.model.SessionEnd;

/**
 * One WebSocket. Requests begin in the order they come and are answered as they are done; a client tells answers by their
 * id. Questions are answered before the next request is read, commands go on beside it. The gateway's loop reads and writes it; any thread may call
 * the public methods.
 */
public final class Connection implements Subscriber {
    /** How long a closing connection has to read what is queued and to answer the close. */
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long LIFE_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Dispatcher dispatcher;
    private final GatewayLimits limits;
    private final ConnectionCount count;
    private final Shares waiting;
    private final Guards guards;
    private final Consumer<Connection> onEnd;
    private final ExchangeLoop loop;
    private final LifeSigns life;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Runnable stopTask = this::stopWithLoop;
    private ConnectionCount.Place place;
    private Session session;
    private Link link;
    private Inbound inbound;
    private Outbound outbound;

    /** Null until it is open. It is set last, and so publishes the fields above. */
    private volatile Requests requests;

    private volatile boolean isClosing;
    private volatile long goneByNs;
    private boolean isInputOver;
    private boolean isAttached;
    private boolean isCut;
    private boolean checksLife;

    /**
     * @param waiting characters that may wait for all readers together
     * @param onEnd told once when the connection is over, on any thread
     */
    public Connection(
            Dispatcher dispatcher,
            GatewayLimits limits,
            ConnectionCount count,
            Shares waiting,
            Guards guards,
            Consumer<Connection> onEnd) {
        this.dispatcher = dispatcher;
        this.limits = limits;
        this.count = count;
        this.waiting = waiting;
        this.guards = guards;
        this.onEnd = onEnd;
        loop = dispatcher.loop();
        life = new LifeSigns(limits.guardedSilence(), Environment::nanoTime);
    }

    /**
     * Takes a place among the gateway's connections.
     *
     * @param address network address of the other end
     * @return false if there is none, which ends it
     */
    boolean enter(String address) {
        place = count.enter(address);
        if (place == null) {
            onEnd.accept(this);
            return false;
        }
        session = new Session(address, this, place);
        return true;
    }

    /**
     * Hands it to the loop.
     *
     * @param early what came with the request for the WebSocket
     */
    void open(Link newLink, int maxCharacters, byte[] early) {
        Sockets sockets = loop.sockets();
        link = newLink;
        inbound = new Inbound(sockets, link, this, maxCharacters, early);
        outbound = new Outbound(
                sockets, link, new Backlog(limits, waiting, session.address(), sockets.buffers()), new Ending());
        requests = new Requests(dispatcher, limits, session, inbound, outbound);
        if (sockets.addStopTask(stopTask)) {
            loop.post(this::attach);
        } else {
            cut();
        }
    }

    /** A close that overtakes the hand-over calls this too, since the link blocks until then. */
    private void attach() {
        if (isAttached) {
            return;
        }
        isAttached = true;
        try {
            link.attach(loop.sockets(), () -> {
                inbound.onReady();
                outbound.onReady();
            });
            inbound.onReady();
        } catch (IOException _) {
            cut();
        }
    }

    Requests requests() {
        return requests;
    }

    Outbound outbound() {
        return outbound;
    }

    boolean isSignedIn() {
        return session.identity() != null;
    }

    LifeSigns life() {
        return life;
    }

    /** The other end has sent its close frame. */
    void closedWith(int status) {
        boolean isWanted = status == WsCloseCodes.NORMAL_CLOSE || status == WsCloseCodes.GOING_AWAY;
        endGuards(isWanted ? SessionEnd.CLOSED : SessionEnd.DROPPED);
        endInput(WsCloseCodes.NORMAL_CLOSE, "normal");
    }

    /** Reads nothing more, and closes the socket once the close frame is written. */
    void endInput(int code, String reason) {
        isInputOver = true;
        inbound.stop();
        outbound.close(code, reason);
        if (ended.getCount() == 0) {
            cut();
        }
    }

    /** Closes the socket at once. */
    void cut() {
        if (!isCut) {
            isCut = true;
            isClosing = true;
            inbound.stop();
            outbound.release();
            requests.interrupt();
            end();
            link.close();
            loop.sockets().removeStopTask(stopTask);
        }
    }

    /** The same from another thread. */
    void abandon() {
        loop.post(this::cut);
    }

    private void stopWithLoop() {
        goAway();
        outbound.write();
        cut();
    }

    private void end() {
        if (ended.getCount() > 0) {
            endGuards(SessionEnd.DROPPED);
            place.leave();
            onEnd.accept(this);
            ended.countDown();
        }
    }

    /** The first report of the end counts. */
    private void endGuards(SessionEnd how) {
        guards.end(session.guards(), how);
    }

    @Override
    public void send(Frame message) {
        if (!loop.isCurrentThread()) {
            loop.post(() -> send(message));
        } else if (!requests.isEnding()) {
            requests.sendNotification(message);
        }
    }

    @Override
    public void holdUpdates() {
        requests.holdUpdates();
    }

    @Override
    public void setHeartbeat(int seconds) {
        life.setHeartbeat(seconds);
        loop.post(this::scheduleLifeCheck);
    }

    @Override
    public void watch() {
        life.watch();
        loop.post(this::scheduleLifeCheck);
    }

    private void scheduleLifeCheck() {
        if (!checksLife && !isClosing && life.isTimed()) {
            checksLife = true;
            // All connections are due together, so that they wake an idle loop once.
            loop.sockets().schedule(LIFE_CHECK_NS - Math.floorMod(Environment.nanoTime(), LIFE_CHECK_NS), () -> {
                checksLife = false;
                life.check(outbound);
                scheduleLifeCheck();
            });
        }
    }

    @Override
    public void close(String reason) {
        close(WsCloseCodes.NORMAL_CLOSE, reason);
    }

    private void close(int code, String reason) {
        isClosing = true;
        if (loop.isCurrentThread()) {
            attach();
            outbound.close(code, reason);
        } else {
            loop.post(() -> close(code, reason));
        }
    }

    @Override
    public void closeWhenAnswered(String reason) {
        requests.closeWhenAnswered(reason);
    }

    @Override
    public int maxConnections() {
        return limits.maxConnections();
    }

    @Override
    public boolean isOpen() {
        return !isClosing;
    }

    /** Closes the connection because the gateway ends. */
    public void goAway() {
        if (requests != null) {
            // First, so that no further order is read without its guard.
            isClosing = true;
            goneByNs = Environment.nanoTime() + GRACE_NS;
            endGuards(SessionEnd.GATEWAY_STOPPED);
            close(WsCloseCodes.GOING_AWAY, "the gateway stops");
        }
    }

    /** Waits until the other end has been told so, for a bounded time. */
    public void awaitGone() {
        try {
            Waits.await(ended, Math.clamp(goneByNs - Environment.nanoTime(), 1, GRACE_NS), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Ending implements Outbound.Listener {
        @Override
        public void onClosing() {
            isClosing = true;
            loop.sockets().schedule(GRACE_NS, Connection.this::cut);
        }

        /** Closing a socket with unread input resets it, which could destroy the close frame. */
        @Override
        public void onCloseWritten() {
            end();
            if (isInputOver) {
                cut();
            }
        }

        @Override
        public void onBroken() {
            cut();
        }
    }
}
