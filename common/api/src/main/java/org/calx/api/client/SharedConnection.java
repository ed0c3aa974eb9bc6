package org.calx.api.client;

import java.io.Closeable;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.calx.api.client.internal.Wakeups;
import org.calx.api.event.EventReader;
import org.calx.api.internal.env.Waits;
import org.calx.api.wire.EventDecoder;

/**
 * One session of the log and one copy of the event stream for all clients of an endpoint in this process. It keeps the newest events in
 * memory and wakes their readers, so a dozen services cost the nodes and the network as much as one. A reader that wants older events gets
 * them from the nodes. It adds some milliseconds to each answer, so it is not for orders.
 */
final class SharedConnection implements Closeable {
    private static final Map<AeronEndpoint, SharedConnection> BY_ENDPOINT = new ConcurrentHashMap<>();

    /** What the heap needs for a batch besides its bytes. */
    private static final int BATCH_OVERHEAD_BYTES = 100;

    private static final int BATCHES_PER_POLL = 1_024;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(4);
    private static final Duration ATTEMPT = Duration.ofSeconds(1);

    private record Batch(long lastSequence, byte[] bytes) {}

    private final AeronEndpoint endpoint;
    private final int maxBytes;
    private final Wakeups wakeups = new Wakeups();
    private final SharedCommandLog log;
    private final ConcurrentNavigableMap<Long, Batch> byFirstSequence = new ConcurrentSkipListMap<>();
    private final EventDecoder decoder = new EventDecoder();
    private final Thread thread = new Thread(this::run, "calx-shared-events");
    private long keptBytes;

    /** The last event that a node had recorded when reading began; -1 until then. */
    private volatile long startSequence = -1;

    private volatile long lastSequence;
    private volatile boolean isClosed;

    private SharedConnection(AeronEndpoint endpoint, int maxBytes) {
        this.endpoint = endpoint;
        this.maxBytes = maxBytes;
        log = new SharedCommandLog(new AeronLink(endpoint), wakeups);
    }

    /** @throws IllegalStateException if the endpoint is shared already */
    static SharedConnection open(AeronEndpoint endpoint, int maxBytes) {
        SharedConnection connection = new SharedConnection(endpoint, maxBytes);
        if (BY_ENDPOINT.putIfAbsent(endpoint, connection) != null) {
            throw new IllegalStateException("this process already shares a connection to " + endpoint.archives());
        }
        connection.thread.setDaemon(true);
        connection.thread.start();
        return connection;
    }

    /** @return null unless the endpoint is shared */
    static SharedConnection at(AeronEndpoint endpoint) {
        return BY_ENDPOINT.get(endpoint);
    }

    CommandLog log() {
        return log;
    }

    /** The events after this number. The feed closes the link. */
    EventFeed feed(AeronLink link, long afterSequence) {
        return new Feed(link, afterSequence);
    }

    /**
     * The number of the last event that a node is known to have recorded.
     *
     * @throws IllegalStateException if none answers in time
     */
    long lastEvent(Duration timeout) {
        if (!Waits.until(() -> startSequence >= 0, timeout, POLL_NS)) {
            throw new IllegalStateException("no cluster node answers at " + endpoint.archives());
        }
        return Math.max(startSequence, lastSequence);
    }

    /** After a failure it goes on in the present. Readers fetch the gap themselves, and so meet the cause if it lasts. */
    private void run() {
        while (!isClosed) {
            try {
                startSequence = AeronExchangeClient.askForLastEvent(endpoint, ATTEMPT);
                follow();
            } catch (RuntimeException e) {
                System.getLogger("org.calx.api.client")
                        .log(System.Logger.Level.DEBUG, "shared event stream lost, trying again", e);
                LockSupport.parkNanos(POLL_NS);
            }
        }
    }

    private void follow() {
        try (ReplicatedEventFeed source = new ReplicatedEventFeed(new AeronLink(endpoint), startSequence)) {
            while (!isClosed) {
                long before = lastSequence;
                int taken = source.pollBatches(
                        (buffer, offset, length, header) -> keep(buffer, offset, length), BATCHES_PER_POLL);
                if (lastSequence > before) {
                    wakeups.wakeReaders(true);
                }
                if (taken < BATCHES_PER_POLL) {
                    LockSupport.parkNanos(POLL_NS);
                }
            }
        }
    }

    /** A node's copy begins up to a term early. Those events are kept too, for services that resume from their stores. */
    private void keep(DirectBuffer buffer, int offset, int length) {
        long first = decoder.firstSequence(buffer, offset, length);
        long last = decoder.lastSequence(buffer, offset, length);
        if (!byFirstSequence.containsKey(first)) {
            byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            byFirstSequence.put(first, new Batch(last, bytes));
            keptBytes += length + BATCH_OVERHEAD_BYTES;
        }
        while (keptBytes > maxBytes) {
            keptBytes -= byFirstSequence.pollFirstEntry().getValue().bytes().length + BATCH_OVERHEAD_BYTES;
        }
        lastSequence = Math.max(lastSequence, last);
    }

    @Override
    public void close() {
        BY_ENDPOINT.remove(endpoint, this);
        isClosed = true;
        if (startSequence < 0) {
            // It waits ten seconds for each node that is gone.
            thread.interrupt();
        }
        Waits.untilInterrupted(thread::join);
        log.disconnect();
    }

    private final class Feed implements EventFeed {
        private final Wakeups.Reader wakeup = wakeups.addReader();
        private final UnsafeBuffer view = new UnsafeBuffer();
        private final AeronLink link;
        private final EventCursor cursor;
        private ReplicatedEventFeed history;

        Feed(AeronLink link, long afterSequence) {
            this.link = link;
            cursor = new EventCursor(afterSequence);
        }

        @Override
        public int poll(EventReader reader, int limit) {
            wakeup.onPoll();
            int taken = 0;
            for (; taken < limit && cursor.lastSequence() < lastSequence; taken++) {
                Map.Entry<Long, Batch> next = byFirstSequence.floorEntry(cursor.lastSequence() + 1);
                if (next == null || next.getValue().lastSequence() <= cursor.lastSequence()) {
                    return taken + pollHistory(reader, limit - taken);
                }
                closeHistory();
                view.wrap(next.getValue().bytes());
                cursor.onBatch(view, 0, view.capacity(), reader);
            }
            return taken;
        }

        /** Only shared events wake a reader, so all poll meanwhile. */
        private int pollHistory(EventReader reader, int limit) {
            wakeups.keepAwake();
            if (history == null) {
                history = new ReplicatedEventFeed(new AeronLink(endpoint), cursor.lastSequence());
            }
            return history.pollBatches(
                    (buffer, offset, length, header) -> cursor.onBatch(buffer, offset, length, reader), limit);
        }

        private void closeHistory() {
            CloseHelper.quietClose(history);
            history = null;
        }

        @Override
        public void close() {
            closeHistory();
            wakeup.close();
            link.close();
        }
    }
}
