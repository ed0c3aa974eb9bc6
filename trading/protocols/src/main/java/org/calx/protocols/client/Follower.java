package org.calx.protocols.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.calx.broker.client.ClientPort;
import org.calx.broker.client.Execution;

/**
 * Hands a sequenced feed of the broker to a thread that may block. When the reader falls behind, items are dropped and replayed later, so the
 * broker never waits and memory is bounded. One thread reads, and closes it.
 *
 * @param <T> an item of the feed
 */
public final class Follower<T> implements AutoCloseable {
    private static final int CAPACITY = 10_000;

    private final BiFunction<Long, Consumer<T>, ClientPort.Subscription> source;
    private final ToLongFunction<T> sequence;
    private BlockingQueue<T> queue;
    private AtomicBoolean hasOverflowed;
    private ClientPort.Subscription subscription;
    private long last;

    /** @param source subscribes after a sequence number */
    public Follower(
            BiFunction<Long, Consumer<T>, ClientPort.Subscription> source,
            ToLongFunction<T> sequence,
            long afterSequence) {
        this.source = source;
        this.sequence = sequence;
        last = afterSequence;
        subscribe();
    }

    /** Follows the executions of a client, or of {@link ClientPort#ALL_CLIENTS}. */
    public static Follower<Execution> executions(ClientPort broker, String client, long afterSequence) {
        return new Follower<>(
                (after, listener) -> broker.executions(client, after, listener), Execution::sequence, afterSequence);
    }

    private void subscribe() {
        BlockingQueue<T> items = new LinkedBlockingQueue<>(CAPACITY);
        AtomicBoolean overflow = new AtomicBoolean();
        queue = items;
        hasOverflowed = overflow;
        subscription = source.apply(last, item -> overflow.set(overflow.get() || !items.offer(item)));
    }

    /** Returns the next items, or none after a second. */
    public List<T> take() throws InterruptedException {
        if (hasOverflowed.get() && queue.isEmpty()) {
            subscription.close();
            subscribe();
        }
        // An overflow leaves the queue full, but its flag may be set only after that has been drained.
        T first = queue.poll(1, TimeUnit.SECONDS);
        if (first == null) {
            return List.of();
        }
        List<T> items = new ArrayList<>(List.of(first));
        queue.drainTo(items);
        last = sequence.applyAsLong(items.getLast());
        return items;
    }

    @Override
    public void close() {
        subscription.close();
    }
}
