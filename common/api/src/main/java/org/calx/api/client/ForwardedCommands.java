package org.calx.api.client;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Commands of others that wait for their answers. Each is offered until then, for {@value #TRIES} times the wait at most: a message that the
 * exchange passes over has no answer, and must not stay for ever. Not thread-safe.
 */
final class ForwardedCommands {
    /** Most that wait. */
    static final int MOST = 64;

    private static final int TRIES = 10;

    private final Map<SignedCommand.Id, Waiting> waiting = new HashMap<>();
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private final BoundsWriter writer;
    private final long resendAfterNs;

    /** Read without the lock: most events are answers to others. */
    private volatile int count;

    ForwardedCommands(long resendAfterNs, BoundsWriter writer) {
        this.writer = writer;
        this.resendAfterNs = resendAfterNs;
    }

    /** Holds a command; one that waits already has one answer. */
    CompletableFuture<CommandOutcome> add(SignedCommand command, Bounds bounds, long nowNs) {
        Waiting known = waiting.get(command.id());
        if (known != null && Arrays.equals(known.command.bytes(), command.bytes())) {
            return known.future;
        }
        if (known != null || waiting.size() >= MOST) {
            throw new IllegalStateException("commands of others wait for their answers");
        }
        Waiting added = new Waiting(command, bounds, nowNs - resendAfterNs);
        waiting.put(command.id(), added);
        count = waiting.size();
        return added.future;
    }

    /** Takes out an answered command. @return its future, or null if it is not waiting */
    CompletableFuture<CommandOutcome> remove(SignedCommand.Id id) {
        Waiting answered = waiting.remove(id);
        count = waiting.size();
        return answered == null ? null : answered.future;
    }

    /** Whether none waits; may be asked by any thread. */
    boolean isEmpty() {
        return count == 0;
    }

    /** Offers what has not been offered for a while, and gives up what has been offered too often. */
    int send(CommandLog log, long nowNs) {
        int sent = 0;
        for (Iterator<Waiting> each = waiting.values().iterator(); each.hasNext(); ) {
            Waiting next = each.next();
            if (nowNs - next.offeredNs < resendAfterNs) {
                continue;
            }
            if (next.tries == TRIES) {
                each.remove();
                count = waiting.size();
                next.future.completeExceptionally(new TimeoutException("the exchange does not answer"));
                continue;
            }
            view.wrap(next.command.bytes());
            sent += writer.offer(log, view, view.capacity(), next.bounds, nowNs) ? 1 : 0;
            next.offeredNs = nowNs;
            next.tries++;
        }
        return sent;
    }

    /** Ends all that wait. */
    void close() {
        waiting.values()
                .forEach(each -> each.future.completeExceptionally(
                        new IllegalStateException("client closed before the answer")));
        waiting.clear();
        count = 0;
    }

    private static final class Waiting {
        final SignedCommand command;
        final Bounds bounds;
        final CompletableFuture<CommandOutcome> future = new CompletableFuture<>();
        long offeredNs;
        int tries;

        Waiting(SignedCommand command, Bounds bounds, long offeredNs) {
            this.command = command;
            this.bounds = bounds;
            this.offeredNs = offeredNs;
        }
    }
}
