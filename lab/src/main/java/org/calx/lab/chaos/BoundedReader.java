package org.calx.lab.chaos;

import java.time.Duration;
import org.calx.api.client.EventFeed;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.lab.local.LocalCluster;

/**
 * Passes on a node's events up to the end of one command. Nodes are read one after another, and timers add events meanwhile, so their
 * recordings can be compared only up to an agreed end.
 */
final class BoundedReader implements EventReader {
    private final long endSequence;
    private final EventReader reader;
    private long lastSequence;
    private boolean isDone;

    /**
     * Wraps a reader.
     *
     * @param endSequence any event of the last command to read
     */
    BoundedReader(long endSequence, EventReader reader) {
        this.endSequence = endSequence;
        this.reader = reader;
    }

    @Override
    public void onEvent(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        if (!isDone) {
            reader.onEvent(sequence, timestampNs, lastOfCommand, event);
            lastSequence = sequence;
            isDone = lastOfCommand && sequence >= endSequence;
        }
    }

    /** Reads a node's feed, and gives the checker a finding if the feed stalls for the timeout before the end. */
    void read(String node, EventFeed feed, Duration timeout, HistoryChecker checker) {
        boolean isComplete = LocalCluster.await(
                timeout,
                () -> {
                    ChaosRun.readOn(feed, this);
                    return isDone;
                },
                () -> lastSequence);
        if (!isComplete) {
            checker.find(node + " has only " + lastSequence + " of " + endSequence + " events");
        }
    }
}
