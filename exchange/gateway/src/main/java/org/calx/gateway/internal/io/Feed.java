package org.calx.gateway.internal.io;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Public channels as encoded WebSocket frames, which relays pass on unread. Calls and completions are on the loop's thread. */
public interface Feed {
    /** What a channel carries. */
    enum Content {
        /** There is no such channel. */
        NONE,
        /** Each message stands alone, such as a trade. */
        EVENTS,
        /** A subscriber starts with a snapshot, such as a book. */
        STATE
    }

    /**
     * One subscription.
     *
     * @param content completes once no further update can be missed
     * @param snapshot completes with the messages from which the very next update continues
     * @param close ends the subscription
     */
    record Tap(
            CompletableFuture<Content> content, Supplier<CompletableFuture<List<byte[]>>> snapshot, Runnable close) {}

    /** Subscribes to a channel. */
    Tap open(String channel, Consumer<byte[]> updates);
}
