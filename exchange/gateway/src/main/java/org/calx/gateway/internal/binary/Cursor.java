package org.calx.gateway.internal.binary;

import java.nio.ByteBuffer;
import org.calx.sdk.binary.Frames;

/** A reader's place in a {@link Journal}. A slow reader costs no memory: it falls behind, and at last it is lost. */
final class Cursor {
    static final int NONE = -1;

    private final Journal journal;
    private final int key;
    private final int session;
    private long after;
    private long index;
    private ByteBuffer segment;
    private int offset;

    /** @param after a sequence that the journal reaches */
    Cursor(Journal journal, int key, int session, long after) {
        this.journal = journal;
        this.key = key;
        this.session = session;
        this.after = after;
        index = journal.lastIndex();
        while (index > journal.firstIndex() && journal.segment(index).getLong(0) > after) {
            index--;
        }
        segment = journal.segment(index);
    }

    /** All of its frames up to here have been taken. */
    long sequence() {
        return after;
    }

    /** Whether frames were overwritten before it took them. */
    boolean isLost() {
        return index < journal.firstIndex() && !journal.reaches(key, after);
    }

    /** The buffer that {@link #peek} points into. */
    ByteBuffer buffer() {
        return segment;
    }

    /** Where its next frame starts, or {@link #NONE}. It must not be lost. */
    int peek() {
        if (!journal.mayHave(key, after)) {
            moveTo(journal.lastIndex());
            offset = segment.position();
        } else if (index < journal.firstIndex()) {
            moveTo(journal.firstIndex());
        }
        while (offset < segment.position() || index < journal.lastIndex()) {
            if (offset == segment.position()) {
                moveTo(index + 1);
            } else if (isOwn()) {
                return offset + Journal.FRAME_AT;
            } else {
                skip();
            }
        }
        after = journal.last();
        return NONE;
    }

    /** Passes the frame that {@link #peek} found. */
    void skip() {
        after = Math.max(after, segment.getLong(offset));
        offset += Journal.FRAME_AT + Frames.length(segment, offset + Journal.FRAME_AT);
    }

    /** The key of the frame that {@link #peek} found. */
    int key() {
        return segment.getInt(offset + Journal.KEY_AT);
    }

    private boolean isOwn() {
        int ofSession = segment.getInt(offset + Journal.SESSION_AT);
        return (key == Journal.ALL || key() == key)
                && (ofSession == Journal.ALL || ofSession == session)
                && segment.getLong(offset) > after;
    }

    private void moveTo(long newIndex) {
        index = newIndex;
        segment = journal.segment(index);
        offset = 0;
    }
}
