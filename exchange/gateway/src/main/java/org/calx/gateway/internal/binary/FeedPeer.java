package org.calx.gateway.internal.binary;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.Long2LongHashMap;
import org.calx.gateway.rpc.RpcException;
import org.calx.sdk.binary.Frames;
import org.calx.sdk.binary.LogoutReason;
import org.calx.sdk.binary.SnapshotBegin;
import org.calx.sdk.binary.SnapshotEnd;
import org.calx.sdk.binary.Subscribe;
import org.calx.sdk.binary.Unsubscribe;
import org.calx.sdk.binary.internal.Wire;
import org.calx.view.Listings;

/** A connection to the feed. A snapshot goes out book by book, and ends once the journal has brought all books to the same point. */
final class FeedPeer extends Peer {
    private static final long HEARTBEAT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    /** Snapshots rest for this multiple of their time, so that all of them together take a quarter of the loop. */
    private static final int SNAPSHOT_REST = 3;

    private static final long SNAPSHOT_TURN_NS = TimeUnit.MICROSECONDS.toNanos(200);

    /** How long a subscriber that is ahead of this gateway waits for it. After a restore, the gateway never gets there. */
    private static final long MAX_CATCH_UP_NS = TimeUnit.SECONDS.toNanos(10);

    private final IntArrayList missingBooks = new IntArrayList();

    /** During a snapshot, the sequence at which each book was written; else null. */
    private Long2LongHashMap writtenAt;

    /** A subscription that has not begun; else null. */
    private Pending pending;

    private Cursor cursor;
    private boolean stopsAfterSnapshot;

    private record Pending(int instrumentId, long afterSequence, long deadlineNs) {}

    FeedPeer(Host host, Wire wire, Caller caller) {
        super(host, wire, caller, HEARTBEAT_NS, TIMEOUT_NS);
    }

    @Override
    boolean mayRead() {
        return true;
    }

    @Override
    void onFrame(ByteBuffer in, int frame) throws ProtocolException {
        int template = Frames.templateId(in, frame);
        if (template == Subscribe.TEMPLATE_ID) {
            subscribe(new Subscribe().wrap(in, frame));
        } else if (template != Unsubscribe.TEMPLATE_ID) {
            throw new ProtocolException("template " + template + " is not for a connection to the feed");
        } else if (writtenAt == null) {
            pending = null;
            cursor = null;
        } else {
            stopsAfterSnapshot = true;
        }
    }

    @Override
    void onUnknownFrame(ByteBuffer in, int frame) {}

    private void subscribe(Subscribe request) {
        try {
            host.dispatcher.admit(caller.session, "public/get_order_book");
        } catch (RpcException e) {
            logout(LogoutReason.RETRY, e.symbol());
            return;
        }
        int instrumentId = request.instrumentId();
        Listings listings = host.context.mirror().listings();
        if (instrumentId != Journal.ALL && listings.byId(instrumentId).isEmpty()) {
            logout(LogoutReason.REJECTED, "there is no instrument " + instrumentId);
            return;
        }
        stopsAfterSnapshot = false;
        cursor = null;
        pending = new Pending(instrumentId, request.afterSequence(), host.nowNs + MAX_CATCH_UP_NS);
        beginIfDue();
    }

    /** Multicast or another gateway may have taken the client further than this gateway is yet. */
    private void beginIfDue() {
        int instrumentId = pending.instrumentId();
        long after = pending.afterSequence();
        if (writtenAt == null && after > host.feedJournal.last() && host.nowNs - pending.deadlineNs() < 0) {
            return;
        }
        pending = null;
        if (writtenAt != null || !host.feedJournal.reaches(instrumentId, after)) {
            after = host.feedJournal.last();
            writtenAt = new Long2LongHashMap(0);
            missingBooks.clear();
            host.context.mirror().listings().live().reversed().stream()
                    .mapToInt(instrument -> instrument.spec.instrumentId())
                    .filter(id -> instrumentId == Journal.ALL || id == instrumentId)
                    .forEach(missingBooks::addInt);
            new SnapshotBegin().append(wire.out());
        }
        cursor = new Cursor(host.feedJournal, instrumentId, Journal.ALL, after);
    }

    @Override
    void endFrames() {}

    @Override
    boolean produce() {
        if (pending != null) {
            beginIfDue();
        }
        if (cursor == null) {
            return false;
        }
        if (cursor.isLost()) {
            logout(LogoutReason.RETRY, "the client reads too slowly");
            return false;
        }
        if (!missingBooks.isEmpty()) {
            writeBooks();
            return true;
        }
        int frame = cursor.peek();
        while (frame != Cursor.NONE && wire.unwritten() < FILL_BYTES) {
            if (writtenAt == null || Frames.number(cursor.buffer(), frame) > writtenAt.get(cursor.key())) {
                wire.out().copy(cursor.buffer(), frame);
            }
            cursor.skip();
            frame = cursor.peek();
        }
        if (frame == Cursor.NONE && writtenAt != null) {
            writtenAt = null;
            new SnapshotEnd().append(wire.out()).sequence(cursor.sequence());
            cursor = stopsAfterSnapshot ? null : cursor;
        }
        return false;
    }

    private void writeBooks() {
        long startNs = System.nanoTime();
        if (startNs - host.nextSnapshotNs < 0 || wire.unwritten() >= FILL_BYTES) {
            return;
        }
        do {
            int id = missingBooks.removeAt(missingBooks.size() - 1);
            writtenAt.put(id, host.feedJournal.last());
            host.context
                    .mirror()
                    .listings()
                    .byId(id)
                    .filter(instrument -> !instrument.isExpired())
                    .ifPresent(instrument -> host.feed.writeBook(instrument, wire.out()));
        } while (!missingBooks.isEmpty()
                && wire.unwritten() < FILL_BYTES
                && System.nanoTime() - startNs < SNAPSHOT_TURN_NS);
        long endNs = System.nanoTime();
        host.nextSnapshotNs = endNs + SNAPSHOT_REST * (endNs - startNs);
    }

    @Override
    long sentSequence() {
        return cursor == null || writtenAt != null ? 0 : cursor.sequence();
    }

    @Override
    void onEnd() {}
}
