package org.calx.sdk;

import java.nio.ByteBuffer;
import org.calx.sdk.binary.FrameBuffer;
import org.calx.sdk.binary.FrameSink;
import org.calx.sdk.binary.Frames;

/** Copies of the requests that have no answer yet, by number. */
final class UnansweredRequests {
    static final int CAPACITY = 4_096;

    private static final int USUAL_BYTES = 144;

    private final FrameBuffer[] frames = new FrameBuffer[CAPACITY];
    private final long[] sentNs = new long[CAPACITY];
    private long oldest = 1;
    private long next = 1;

    /** The lowest unanswered number, or {@link #next} if there is none. */
    long oldest() {
        return oldest;
    }

    long next() {
        return next;
    }

    boolean isFull() {
        return next - oldest == CAPACITY;
    }

    /** Numbers a frame and keeps a copy. @return its number */
    long add(ByteBuffer frame) {
        int slot = slot(next);
        if (frames[slot] == null) {
            frames[slot] = new FrameBuffer(USUAL_BYTES);
        }
        frames[slot].copy(frame.putLong(Frames.HEADER_LENGTH, next), 0);
        sentNs[slot] = System.nanoTime();
        return next++;
    }

    boolean contains(long request) {
        return request >= oldest && request < next && frames[slot(request)].size() > 0;
    }

    long ageNs(long request) {
        return System.nanoTime() - sentNs[slot(request)];
    }

    void copyTo(FrameSink out, long request) {
        out.copy(frames[slot(request)].buffer(), 0);
    }

    void remove(long request) {
        if (contains(request)) {
            frames[slot(request)].clear();
        }
        while (oldest < next && frames[slot(oldest)].size() == 0) {
            oldest++;
        }
    }

    /** Goes on above a number that an earlier client has used. None may be unanswered. */
    void skipTo(long request) {
        oldest = request;
        next = request;
    }

    private static int slot(long request) {
        return (int) request & CAPACITY - 1;
    }
}
