package org.calx.risk.publish;

import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;

/** What was last heard of the sender that publishes, whichever process sends as it. */
final class SenderActivity implements EventReader {
    private final int senderId;
    private long lastSequence;
    private long results;
    private int highestEpoch;

    SenderActivity(int senderId, long afterSequence) {
        this.senderId = senderId;
        lastSequence = afterSequence;
    }

    @Override
    public void onEvent(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        lastSequence = sequence;
        if (event instanceof ExchangeEvent.CommandResult result && result.senderId() == senderId) {
            results++;
            highestEpoch = Math.max(highestEpoch, result.epoch());
        }
    }

    /** Number of the last event read, of anybody. */
    long lastSequence() {
        return lastSequence;
    }

    /** How many results of the sender were read, of any epoch: it grows while a publisher is at work. */
    long results() {
        return results;
    }

    /** The highest epoch of the sender that was read, 0 for none. */
    int highestEpoch() {
        return highestEpoch;
    }
}
