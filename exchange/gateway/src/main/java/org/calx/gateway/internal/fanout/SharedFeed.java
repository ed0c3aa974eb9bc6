package org.calx.gateway.internal.fanout;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.calx.api.internal.env.Environment;
import org.calx.gateway.internal.fanout.Packet.Kind;
import org.calx.gateway.internal.io.Feed;
import org.calx.gateway.rate.Rate;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.gateway.rpc.Method.Weight;
import org.calx.gateway.rpc.RpcException;
import org.calx.gateway.session.GatewayLimits;
import org.calx.gateway.session.RateLimiter;
import org.calx.gateway.session.Shares;
import org.calx.model.SessionEnd;

/** Subscribes upstream once to each channel that has a subscriber here, and gives all of them the same frames. */
final class SharedFeed implements Feed {
    /** A snapshot states its time, so even that of a quiet channel is fetched again. */
    private static final long SNAPSHOT_LIFE_NS = 1_000_000_000;
    /** Each channel costs the gateway work, and clients can make up names. */
    private static final int MAX_CHANNELS = 20_000;

    /** An address may open so many channels, since their packets delay the requests of all clients. */
    private static final Rate OPENINGS = new Rate(2_000, 500);

    private static final int HEAP_BYTES_PER_SUBSCRIPTION = 1_024;

    final Upstream upstream;

    private final Map<String, Channel> channels = new HashMap<>();
    private final Shares openers = new Shares(MAX_CHANNELS);
    private final Shares subscriptions = new Shares(Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_SUBSCRIPTION);
    private final RateLimiter openings =
            new RateLimiter(GatewayLimits.defaults().withRates(OPENINGS, OPENINGS, OPENINGS), Environment::nanoTime);

    SharedFeed(Upstream upstream) {
        this.upstream = upstream;
    }

    @Override
    public Tap open(String name, Consumer<byte[]> updates) {
        Channel channel = channels.computeIfAbsent(name, Channel::new);
        channel.subscribers.add(updates);
        return new Tap(channel.content, channel::snapshot, () -> channel.remove(updates));
    }

    /** The same for a client, whose address has a share of the channels and of the subscriptions. */
    Tap open(String name, Consumer<byte[]> updates, String address) {
        if (!channels.containsKey(name)) {
            openings.count(address, Weight.QUERY);
            if (!openers.take(address, 1)) {
                throw new RpcException(ErrorCode.BUSY, "the address has its share of the relay's channels");
            }
            channels.computeIfAbsent(name, Channel::new).onEnd = () -> openers.give(address, 1);
        }
        Tap tap = open(name, updates);
        if (!subscriptions.take(address, 1)) {
            tap.close().run();
            throw new RpcException(ErrorCode.BUSY, "the address has its share of the relay's channels");
        }
        Channel channel = channels.get(name);
        return new Tap(tap.content(), tap.snapshot(), () -> {
            subscriptions.give(address, 1);
            channel.remove(updates);
        });
    }

    private final class Channel {
        private final String name;
        private final long stream;
        private final Set<Consumer<byte[]>> subscribers = new LinkedHashSet<>();
        private final CompletableFuture<Content> content = new CompletableFuture<>();
        private final List<byte[]> parts = new ArrayList<>();
        private CompletableFuture<List<byte[]>> snapshot = CompletableFuture.completedFuture(List.of());
        private boolean isSnapshotCurrent;
        private long snapshotNs;
        private Runnable onEnd = () -> {};

        Channel(String name) {
            this.name = name;
            stream = upstream.open(Kind.CHANNEL, name, this::take);
        }

        private void take(Packet packet) {
            switch (packet.kind()) {
                case CHANNEL -> content.complete(Content.valueOf(packet.text()));
                case FRAME -> {
                    isSnapshotCurrent = false;
                    subscribers.forEach(subscriber -> subscriber.accept(packet.body()));
                }
                case PART -> parts.add(packet.body());
                case SNAPSHOT -> {
                    isSnapshotCurrent = true;
                    snapshotNs = Environment.nanoTime();
                    snapshot.complete(List.copyOf(parts));
                    parts.clear();
                }
                default -> {}
            }
        }

        CompletableFuture<List<byte[]>> snapshot() {
            if (snapshot.isDone() && (!isSnapshotCurrent || Environment.nanoTime() - snapshotNs > SNAPSHOT_LIFE_NS)) {
                snapshot = new CompletableFuture<>();
                upstream.send(Packet.of(Kind.SNAPSHOT, stream, ""));
            }
            return snapshot;
        }

        void remove(Consumer<byte[]> subscriber) {
            if (subscribers.remove(subscriber) && subscribers.isEmpty()) {
                channels.remove(name);
                upstream.end(stream, SessionEnd.CLOSED);
                onEnd.run();
            }
        }
    }
}
