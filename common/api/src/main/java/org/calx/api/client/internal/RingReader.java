package org.calx.api.client.internal;

import java.lang.invoke.VarHandle;
import org.agrona.BitUtil;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.broadcast.BroadcastBufferDescriptor;
import org.agrona.concurrent.broadcast.RecordDescriptor;

/**
 * Reads the records of a {@code BroadcastTransmitter}, and goes on with the newest when it is overtaken. Agrona's own receiver checks a
 * record before it reads the length. If the record is overwritten in between, it takes other bytes for that, and can wait for gigabytes.
 */
final class RingReader {
    private final AtomicBuffer ring;
    private final int capacity;
    private long position;
    private long nextPosition;
    private int length;
    private int typeId;

    /** Begins with the newest record. */
    RingReader(AtomicBuffer ring) {
        this.ring = ring;
        capacity = ring.capacity() - BroadcastBufferDescriptor.TRAILER_LENGTH;
        nextPosition = counter(BroadcastBufferDescriptor.LATEST_COUNTER_OFFSET);
    }

    /** Moves to the next record, if there is one. */
    boolean next() {
        while (nextPosition < counter(BroadcastBufferDescriptor.TAIL_COUNTER_OFFSET)) {
            position = nextPosition;
            length = ring.getInt(RecordDescriptor.lengthOffset(offset()));
            typeId = ring.getInt(RecordDescriptor.typeOffset(offset()));
            if (!isIntact()) {
                nextPosition = counter(BroadcastBufferDescriptor.LATEST_COUNTER_OFFSET);
                continue;
            }
            nextPosition = position + BitUtil.align(length, RecordDescriptor.RECORD_ALIGNMENT);
            if (typeId != RecordDescriptor.PADDING_MSG_TYPE_ID) {
                return true;
            }
        }
        return false;
    }

    int typeId() {
        return typeId;
    }

    /**
     * Copies the record's message to offset 0.
     *
     * @return its length in bytes; 0 if it has been overwritten
     */
    int copyTo(MutableDirectBuffer target) {
        int bytes = length - RecordDescriptor.HEADER_LENGTH;
        target.putBytes(0, ring, RecordDescriptor.msgOffset(offset()), bytes);
        return isIntact() ? bytes : 0;
    }

    private int offset() {
        return (int) position & (capacity - 1);
    }

    private boolean isIntact() {
        VarHandle.acquireFence();
        return position + capacity > counter(BroadcastBufferDescriptor.TAIL_INTENT_COUNTER_OFFSET);
    }

    private long counter(int trailerOffset) {
        return ring.getLongVolatile(capacity + trailerOffset);
    }
}
