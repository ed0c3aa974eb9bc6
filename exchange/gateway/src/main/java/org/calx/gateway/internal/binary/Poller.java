package org.calx.gateway.internal.binary;

import java.io.IOException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.calx.gateway.loop.ExchangeLoop;

/**
 * Finds the sockets that are ready. While clients are busy, the loop polls the selector itself, so a request meets no other thread. When they
 * are quiet, it lends the selector to a thread that blocks in it and wakes the loop.
 */
final class Poller implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Poller.class.getName());
    private static final long POLL_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final Consumer<SelectionKey> MARK = key -> ((Peer) key.attachment()).onSelected();
    private static final Consumer<SelectionKey> IGNORE = _ -> {};
    private static final Runnable NOTHING = () -> {};

    private final ExchangeLoop loop;
    private final Selector selector;
    private final Thread waker;
    private volatile boolean isLent;
    private boolean isBusy;
    private long busyNs = System.nanoTime() - POLL_NS;

    Poller(Selector selector, ExchangeLoop loop) {
        this.selector = selector;
        this.loop = loop;
        waker = Thread.ofPlatform().daemon().name("binary-waker").start(this::wakeLoop);
    }

    void add(Peer peer) throws IOException {
        peer.register(selector);
        onChanged();
    }

    /** Starts a round: marks the connections that are ready. */
    void select() throws IOException {
        if (!isLent) {
            selector.selectNow(MARK);
        }
    }

    /** More work is likely soon, so the loop must not sleep. */
    void keepPolling() {
        isBusy = true;
    }

    /** A socket was added or closed, or waits for something else. */
    void onChanged() {
        if (isLent) {
            selector.wakeup();
        }
    }

    /** Ends a round. */
    void finish() {
        if (!isBusy && isLent) {
            return;
        }
        long nowNs = System.nanoTime();
        busyNs = isBusy ? nowNs : busyNs;
        isBusy = false;
        if (nowNs - busyNs < POLL_NS) {
            loop.stayAwake();
        } else {
            isLent = true;
            LockSupport.unpark(waker);
        }
    }

    private void wakeLoop() {
        try {
            while (selector.isOpen()) {
                if (isLent) {
                    selector.select(IGNORE);
                    isLent = false;
                    loop.post(NOTHING);
                } else {
                    LockSupport.park(this);
                }
            }
        } catch (IOException | ClosedSelectorException e) {
            LOG.log(selector.isOpen() ? System.Logger.Level.ERROR : System.Logger.Level.TRACE, "the selector ended", e);
        }
    }

    @Override
    public void close() throws IOException {
        selector.close();
        LockSupport.unpark(waker);
    }
}
