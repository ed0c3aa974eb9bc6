package org.calx.api.client;

import io.aeron.Aeron;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.calx.api.client.internal.LiveEvents;
import org.calx.api.client.internal.RecordedPositions;
import org.calx.api.client.internal.Wakeups;
import org.calx.cluster.MemberAddress;

/**
 * The only node of a venue, running in the same process as its clients. They share the node's media driver, one connection to that and
 * one session of the log. It outlives restarts of the node, after which the clients connect again by themselves.
 */
public final class HostedNode implements AutoCloseable {
    private static final String SCHEME = "in-process:";
    private static final long CONDUCTOR_POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final Map<String, HostedNode> BY_NAME = new ConcurrentHashMap<>();

    private final String name;
    private final Wakeups wakeups = new Wakeups();
    private final LiveEvents events = new LiveEvents(wakeups, LiveEvents.DEFAULT_BYTES);
    private final RecordedPositions positions = new RecordedPositions();
    private final SharedCommandLog log;
    private volatile long lastRecordedAtStart;
    private volatile Driver driver;

    private HostedNode(String name) {
        this.name = name;
        log = new SharedCommandLog(new AeronLink(endpoint(), this), wakeups);
    }

    /**
     * Declares that the node of this address runs in this process, until the result is closed.
     *
     * @throws IllegalStateException if that is declared already
     */
    public static HostedNode declare(MemberAddress address) {
        HostedNode node = new HostedNode(nameOf(address));
        if (BY_NAME.putIfAbsent(node.name, node) != null) {
            throw new IllegalStateException("this process already runs the node at " + address);
        }
        return node;
    }

    /** The declared node, if it is the only one of these. */
    public static Optional<HostedNode> of(List<MemberAddress> members) {
        return members.size() == 1 ? Optional.ofNullable(BY_NAME.get(nameOf(members.get(0)))) : Optional.empty();
    }

    /** @return null if the endpoint is not that of a declared node */
    static HostedNode at(AeronEndpoint endpoint) {
        return BY_NAME.get(endpoint.aeronDirectory());
    }

    private static String nameOf(MemberAddress address) {
        return SCHEME + address.host() + ":" + address.basePort();
    }

    /** How clients in this process reach it. */
    public AeronEndpoint endpoint() {
        return AeronEndpoint.local(name);
    }

    /** What its threads and its clients wake each other with. */
    public Wakeups wakeups() {
        return wakeups;
    }

    /** Where the node puts its events before they are recorded. */
    public LiveEvents events() {
        return events;
    }

    /** Where the node notes the places of its events in the recording. */
    public RecordedPositions positions() {
        return positions;
    }

    /** Number of the last event; 0 if the node is down or has not opened its recording. */
    long lastEvent() {
        long live = events.lastSequence();
        return driver == null ? 0 : live > 0 ? live : lastRecordedAtStart;
    }

    /** The node has started, with a media driver in this directory. */
    public synchronized void onStarted(String aeronDirectory) {
        driver = new Driver(aeronDirectory);
        wakeups.keepAwake();
    }

    /** The node has found the last whole command of its recording, which ends with this event. */
    public void onRecordingOpened(long lastSequence) {
        lastRecordedAtStart = lastSequence;
    }

    /** The node is about to close its media driver. */
    public synchronized void onStopping() {
        Driver stopping = driver;
        driver = null;
        positions.clear();
        lastRecordedAtStart = 0;
        if (stopping != null) {
            stopping.release();
        }
        wakeups.keepAwake();
    }

    /** The shared session, as one client's log. */
    CommandLog log() {
        return log;
    }

    /** The connection to the media driver, which the caller releases. @throws IllegalStateException if the node is down */
    synchronized Driver acquire() {
        if (driver == null) {
            wakeups.keepAwake();
            throw new IllegalStateException("the node is not running");
        }
        driver.users++;
        return driver;
    }

    @Override
    public void close() {
        BY_NAME.remove(name, this);
        onStopping();
        log.disconnect();
    }

    /** One run of the node. Its buffers stay mapped until the last client has let go of them. */
    final class Driver implements IdleStrategy {
        private final Aeron aeron;
        private int users = 1;

        private Driver(String aeronDirectory) {
            IdleStrategy polling = new SleepingIdleStrategy(CONDUCTOR_POLL_NS);
            Aeron.Context context = AeronLink.context(aeronDirectory, true)
                    .idleStrategy(wakeups.idle(Wakeups.Role.CONDUCTOR, polling, true))
                    .idleSleepDurationNs(CONDUCTOR_POLL_NS)
                    .awaitingIdleStrategy(this);
            aeron = Aeron.connect(context.epochClock(SteadyClock.INSTANCE));
        }

        Aeron aeron() {
            return aeron;
        }

        boolean isCurrent() {
            return driver == this;
        }

        void release() {
            synchronized (HostedNode.this) {
                if (--users == 0) {
                    CloseHelper.quietClose(aeron);
                }
            }
        }

        /** Waits for the media driver or the archive. @throws IllegalStateException if they have stopped */
        @Override
        public void idle() {
            if (aeron != null && !isCurrent()) {
                throw new IllegalStateException("the node has stopped");
            }
            wakeups.awaitPeer();
        }

        @Override
        public void idle(int workCount) {
            if (workCount == 0) {
                idle();
            }
        }

        @Override
        public void reset() {}
    }
}
