package org.calx.grid.internal.relay;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Divides the relay between accounts. An account gets another stream only while it has fewer than are free, so it never has more than
 * half. The accounts that moved much in the last second share the bandwidth equally. Thread-safe.
 */
final class Shares {
    /** Small requests cost processor time too, so each counts as this many bytes. */
    private static final int STREAM_COST_BYTES = 64 << 10;

    private static final long BUSY_BYTES = 1 << 20;
    private static final long BURST_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Map<Integer, Share> shares = new HashMap<>();
    private final long bytesPerS;
    private int freeStreams;
    private volatile long busyAccounts = 1;

    Shares(int maxStreams, long bytesPerS) {
        freeStreams = maxStreams;
        this.bytesPerS = bytesPerS;
    }

    /** One account's use. */
    final class Share {
        private int streams;
        private long movedBytes;
        private long paidUntilNs = System.nanoTime() - BURST_NS;

        /** Waits until the account may have moved these bytes. */
        void pace(int bytes) {
            long waitNs = charge(bytes, System.nanoTime());
            if (waitNs > 0) {
                LockSupport.parkNanos(waitNs);
            }
        }

        /** Returns how long the account must wait, in nanoseconds. */
        synchronized long charge(int bytes, long nowNs) {
            movedBytes += bytes;
            paidUntilNs = Math.max(paidUntilNs, nowNs - BURST_NS)
                    + TimeUnit.SECONDS.toNanos(bytes) / Math.max(1, bytesPerS / busyAccounts);
            return paidUntilNs - nowNs;
        }

        private synchronized long takeMovedBytes() {
            long bytes = movedBytes;
            movedBytes = 0;
            return bytes;
        }

        void leave() {
            synchronized (Shares.this) {
                streams--;
                freeStreams++;
            }
        }
    }

    /**
     * Takes a place for a request or a stream, until {@link Share#leave}.
     *
     * @throws Refusal if the account has its share
     */
    Share enter(int accountId) throws Refusal {
        Share share;
        synchronized (this) {
            share = shares.computeIfAbsent(accountId, _ -> new Share());
            if (share.streams >= freeStreams) {
                throw new Refusal(
                        Refusal.TOO_MANY_REQUESTS,
                        "the account has " + share.streams + " open requests, which is its share of the relay");
            }
            share.streams++;
            freeStreams--;
        }
        share.pace(STREAM_COST_BYTES);
        return share;
    }

    /** Call it every second. */
    synchronized void rebalance() {
        long busy = 0;
        for (Share share : shares.values()) {
            busy += share.takeMovedBytes() >= Math.min(BUSY_BYTES, bytesPerS / busyAccounts / 2) ? 1 : 0;
        }
        busyAccounts = Math.max(1, busy);
        shares.values().removeIf(share -> share.streams == 0);
    }
}
