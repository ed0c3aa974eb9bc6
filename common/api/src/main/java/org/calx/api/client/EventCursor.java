package org.calx.api.client;

import java.util.List;
import org.agrona.DirectBuffer;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.wire.EventDecoder;

/** A reader's place in the event stream. Events come once each and in order, from whatever member and position. */
public final class EventCursor {
    private final EventDecoder decoder = new EventDecoder();
    private long lastSequence;

    /** Goes on with the event after this one. */
    public EventCursor(long afterSequence) {
        lastSequence = afterSequence;
    }

    /** Number of the last event read. */
    public long lastSequence() {
        return lastSequence;
    }

    /**
     * Hands over those events of a batch that have not been read.
     *
     * @throws IllegalStateException if events before the batch are missing, or it is none
     */
    public void onBatch(DirectBuffer buffer, int offset, int length, EventReader reader) {
        requireNoGap(decoder.firstSequence(buffer, offset, length));
        lastSequence = Math.max(lastSequence, decoder.decode(buffer, offset, length, lastSequence, reader));
    }

    /**
     * The same for a batch that is decoded already.
     *
     * @param first number of the first event; the others follow without a gap
     * @param endsCommand whether the last event is the last of its command
     */
    public void onEvents(
            long first, long timestampNs, boolean endsCommand, List<ExchangeEvent> events, EventReader reader) {
        requireNoGap(first);
        long last = first + events.size() - 1;
        for (long sequence = lastSequence + 1; sequence <= last; sequence++) {
            reader.onEvent(
                    sequence, timestampNs, endsCommand && sequence == last, events.get((int) (sequence - first)));
        }
        lastSequence = Math.max(lastSequence, last);
    }

    private void requireNoGap(long first) {
        if (first > lastSequence + 1) {
            throw new IllegalStateException(
                    "event stream: " + first + " follows " + lastSequence + ", events are missing");
        }
    }
}
