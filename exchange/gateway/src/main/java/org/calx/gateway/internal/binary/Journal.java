package org.calx.gateway.internal.binary;

import java.nio.ByteBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.calx.sdk.binary.FrameSink;
import org.calx.sdk.binary.Frames;

/** The latest frames of a sequenced stream, in segments that are used again. Each frame has a key, by which a {@link Cursor} selects. */
final class Journal implements FrameSink {
    /** A cursor with this key takes all frames, and a frame with this session is for all sessions. */
    static final int ALL = 0;

    static final int KEY_AT = Long.BYTES;
    static final int SESSION_AT = KEY_AT + Integer.BYTES;
    static final int FRAME_AT = SESSION_AT + Integer.BYTES;

    private static final int SEGMENT_BYTES = 128 * 1024;
    private static final int BUCKETS = 4_096;

    private final ByteBuffer[] segments;
    private final Long2LongHashMap evictedByKey = new Long2LongHashMap(0);
    private final long[] lastByBucket = new long[BUCKETS];
    private ByteBuffer current = Frames.allocate(SEGMENT_BYTES);
    private long currentIndex;
    private long start = Long.MAX_VALUE;
    private long last;
    private int key;
    private int session;

    Journal(long bytes) {
        segments = new ByteBuffer[Math.max(2, Math.toIntExact(bytes / SEGMENT_BYTES))];
        segments[0] = current;
    }

    /** It has everything after this sequence from now on. */
    void start(long sequence) {
        start = sequence;
        last = sequence;
    }

    boolean isStarted() {
        return start != Long.MAX_VALUE;
    }

    /** The stream is complete up to here. */
    long last() {
        return last;
    }

    void advance(long sequence) {
        last = sequence;
    }

    /** Prepares for one frame, whose sequence is above all before. */
    Journal entry(long sequence, int newKey, int newSession) {
        last = sequence;
        key = newKey;
        session = newSession;
        lastByBucket[key & BUCKETS - 1] = sequence;
        return this;
    }

    @Override
    public int claim(int length) {
        if (current.remaining() < FRAME_AT + length) {
            nextSegment();
        }
        int at = current.putLong(last).putInt(key).putInt(session).position();
        current.position(at + length);
        return at;
    }

    @Override
    public ByteBuffer buffer() {
        return current;
    }

    private void nextSegment() {
        int slot = (int) (++currentIndex % segments.length);
        if (segments[slot] == null) {
            segments[slot] = Frames.allocate(SEGMENT_BYTES);
        }
        current = segments[slot];
        long evicted = 0;
        for (int at = 0; at < current.position(); at += FRAME_AT + Frames.length(current, at + FRAME_AT)) {
            evicted = current.getLong(at);
            evictedByKey.put(current.getInt(at + KEY_AT), evicted);
        }
        if (evicted != 0) {
            evictedByKey.put(ALL, evicted);
        }
        current.clear();
    }

    /** Whether it has all frames of a key after a sequence. Busy keys do not cost a quiet one its place. */
    boolean reaches(int ofKey, long after) {
        return after >= start && after <= last && after >= evictedByKey.get(ofKey);
    }

    /** False only if there is no frame of a key after a sequence. */
    boolean mayHave(int ofKey, long after) {
        return (ofKey == ALL ? last : lastByBucket[ofKey & BUCKETS - 1]) > after;
    }

    long firstIndex() {
        return Math.max(0, currentIndex - segments.length + 1);
    }

    long lastIndex() {
        return currentIndex;
    }

    ByteBuffer segment(long index) {
        return segments[(int) (index % segments.length)];
    }
}
