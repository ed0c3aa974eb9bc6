package org.calx.service;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.calx.api.client.ExchangeClient;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.RejectReason;

/**
 * Finds the stretches of the stream that hold only other senders' heartbeats, or commands that were as empty. They move the log's time
 * and nothing else, so a store may collect them instead of syncing each.
 */
final class Lull {
    static final long MAX_COMMIT_DELAY_NS = TimeUnit.SECONDS.toNanos(5);

    private final int senderId;
    private final AtomicInteger waiters = new AtomicInteger();
    private boolean isFirstOfCommand = true;
    private long lastActivitySequence;
    private long knownCursor;
    private long committedNs;

    /** @param client has not been polled; the results of its own sender are never empty, since it waits for them */
    Lull(ExchangeClient client) {
        senderId = client.senderId();
        client.addReader((sequence, _, lastOfCommand, event) -> onEvent(sequence, lastOfCommand, event));
    }

    private void onEvent(long sequence, boolean lastOfCommand, ExchangeEvent event) {
        boolean isEmpty = isFirstOfCommand
                && lastOfCommand
                && event instanceof ExchangeEvent.CommandResult result
                && result.senderId() != senderId
                && result.reason() == RejectReason.NONE;
        isFirstOfCommand = lastOfCommand;
        if (!isEmpty) {
            lastActivitySequence = sequence;
        }
    }

    /** Lets no lull count while a caller waits. Any thread may call it. @return what the wait returns */
    boolean suspendDuring(Runnable wakeLoop, BooleanSupplier wait) {
        waiters.incrementAndGet();
        try {
            wakeLoop.run();
            return wait.getAsBoolean();
        } finally {
            waiters.decrementAndGet();
        }
    }

    /** Whether all events that were read after this one are empty, and no caller waits for them. */
    boolean isAfter(long sequence) {
        return lastActivitySequence <= sequence && waiters.get() == 0;
    }

    /** Whether a store's cursor has moved within the max delay. @param nowNs a monotonic clock; call in each cycle */
    boolean isRecent(long cursor, long nowNs) {
        if (cursor != knownCursor) {
            knownCursor = cursor;
            committedNs = nowNs;
        }
        return nowNs - committedNs < MAX_COMMIT_DELAY_NS;
    }
}
