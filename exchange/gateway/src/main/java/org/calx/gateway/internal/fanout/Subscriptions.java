package org.calx.gateway.internal.fanout;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.calx.gateway.internal.io.Feed;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.gateway.rpc.RpcException;
import org.calx.gateway.session.Connection;
import org.calx.gateway.session.GatewayLimits;

/** The public channels of one client of a relay. A new one is silent until {@link #begin}, so that the answer goes first. */
final class Subscriptions {
    private static final int MAX_CHANNELS = GatewayLimits.defaults().maxSubscriptions();

    private final Connection connection;
    private final SharedFeed feed;
    private final Map<String, Subscription> byName = LinkedHashMap.newLinkedHashMap(1);

    Subscriptions(Connection connection, SharedFeed feed) {
        this.connection = connection;
        this.feed = feed;
    }

    /** Subscribes, and completes with those of the channels that exist. */
    CompletableFuture<List<String>> add(List<String> names) {
        if (Stream.concat(names.stream(), byName.keySet().stream()).distinct().count() > MAX_CHANNELS) {
            throw new RpcException(
                    ErrorCode.TOO_MANY_SUBSCRIPTIONS, "at most " + MAX_CHANNELS + " channels a connection");
        }
        CompletableFuture<?>[] contents = names.stream()
                .map(name -> byName.computeIfAbsent(name, Subscription::new).tap.content())
                .toArray(CompletableFuture[]::new);
        return CompletableFuture.allOf(contents).thenApply(_ -> {
            remove(name -> byName.get(name).tap.content().getNow(null) == Feed.Content.NONE);
            return names.stream().filter(byName::containsKey).toList();
        });
    }

    boolean has(String name) {
        return byName.containsKey(name);
    }

    void begin() {
        byName.values().forEach(Subscription::begin);
    }

    /** Drops the channels of a request that has failed. */
    void rollBack() {
        remove(name -> !byName.get(name).hasBegun);
    }

    /** Unsubscribes, and returns the channels that were subscribed. */
    List<String> remove(Predicate<String> isEnded) {
        List<String> ended = byName.keySet().stream().filter(isEnded).toList();
        ended.forEach(name -> byName.remove(name).close());
        return ended;
    }

    private final class Subscription implements Consumer<byte[]> {
        private final Feed.Tap tap;
        private boolean hasBegun;
        private boolean isLive;
        private boolean isClosed;

        Subscription(String name) {
            tap = feed.open(name, this, connection.address());
        }

        void begin() {
            if (tap.content().getNow(null) == Feed.Content.EVENTS) {
                isLive = true;
            } else if (!hasBegun) {
                tap.snapshot().get().thenAccept(frames -> {
                    isLive = !isClosed;
                    frames.forEach(this);
                });
            }
            hasBegun = true;
        }

        @Override
        public void accept(byte[] frame) {
            if (isLive) {
                connection.sendFrame(frame, false);
            }
        }

        void close() {
            isClosed = true;
            tap.close().run();
        }
    }
}
