package org.calx.maker;

import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;

/**
 * Listens for another process that works as the same sender. It is heard by the answers that it gets, which are in the event stream; at work it
 * sends something every {@value #BEAT_NS} ns.
 */
final class OtherLife implements EventReader {
    /** The longest that a maker at work sends nothing. */
    static final long BEAT_NS = 150_000_000;

    /** After so long without an answer to it, another process is taken for dead. */
    private static final long SILENCE_NS = 600_000_000;

    /** After so long without any event the exchange itself may be busy: then silence says less of the other, and counts half. */
    private static final long QUIET_NS = 100_000_000;

    /** The most that counts as silence between two questions: who was asleep himself has heard nothing either. */
    private static final long MOST_STEP_NS = 50_000_000;

    private final int senderId;
    private final long presentSequence;
    private long lastSequence;
    private long answers;
    private long seenAnswers = -1;
    private long seenSequence;
    private long quietNs;
    private long silentNs;
    private long askedNs;

    /** @param presentSequence events up to this one are history, and say nothing of who is there */
    OtherLife(int senderId, long presentSequence) {
        this.senderId = senderId;
        this.presentSequence = presentSequence;
    }

    @Override
    public void onEvent(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        lastSequence = sequence;
        if (event instanceof ExchangeEvent.CommandResult result && result.senderId() == senderId) {
            answers++;
        }
    }

    /** Whether history is read, so that it could take over. */
    boolean isPresent() {
        return lastSequence >= presentSequence;
    }

    /** Whether nothing was heard of it for long. @param nowNs a clock that never goes back; ask often */
    boolean isSilent(long nowNs) {
        long stepNs = Math.min(nowNs - askedNs, MOST_STEP_NS);
        askedNs = nowNs;
        quietNs = lastSequence == seenSequence ? quietNs + stepNs : 0;
        seenSequence = lastSequence;
        if (answers != seenAnswers || !isPresent()) {
            seenAnswers = answers;
            silentNs = 0;
        } else {
            silentNs += quietNs > QUIET_NS ? stepNs / 2 : stepNs;
        }
        return silentNs >= SILENCE_NS;
    }
}
