package org.calx.cluster;

import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Batches of events that wait for the recorder. It syncs whatever it finds, so each command would cost a second sync after that of the
 * log. Nothing depends on that one: after a crash the log emits the missing events again.
 */
final class HeldBatches {
    static final long MAX_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(50);
    static final int MAX_BYTES = 256 << 10;

    /** Takes a batch that begins at offset 0. */
    @FunctionalInterface
    interface Recorder {
        void record(DirectBuffer batch, int length);
    }

    private final Recorder recorder;
    private final ExpandableArrayBuffer held = new ExpandableArrayBuffer();
    private final UnsafeBuffer batch = new UnsafeBuffer(0, 0);
    private int end;
    private boolean isReleasing;
    private long releasedNs;

    HeldBatches(Recorder recorder, long nowNs) {
        this.recorder = recorder;
        releasedNs = nowNs - MAX_DELAY_NS;
    }

    void add(DirectBuffer buffer, int length) {
        held.putInt(end, length);
        held.putBytes(end + Integer.BYTES, buffer, 0, length);
        end += Integer.BYTES + length;
    }

    /** The first batch after a quiet time is due at once. */
    boolean isDue(long nowNs) {
        return end >= MAX_BYTES || end > 0 && nowNs - releasedNs >= MAX_DELAY_NS;
    }

    /**
     * Passes all to the recorder. While that waits for room, Aeron calls the service's background work, and thereby this method.
     *
     * @return whether it has passed any
     */
    boolean release(long nowNs) {
        if (end == 0 || isReleasing) {
            return false;
        }
        isReleasing = true;
        for (int offset = 0; offset < end; offset += Integer.BYTES + batch.capacity()) {
            batch.wrap(held, offset + Integer.BYTES, held.getInt(offset));
            recorder.record(batch, batch.capacity());
        }
        // After a failure it stays set, so that no batch is recorded twice.
        isReleasing = false;
        end = 0;
        releasedNs = nowNs;
        return true;
    }
}
