package org.calx.gateway.internal.binary;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.calx.api.internal.file.Bundled;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.BinaryOptions;
import org.calx.app.config.HostPort;
import org.calx.gateway.GatewayExtension;
import org.calx.gateway.rpc.Dispatcher;
import org.calx.gateway.rpc.RpcContext;
import org.calx.model.ProtocolVersion;
import org.calx.model.SessionEnd;
import org.calx.sdk.binary.Frames;
import org.calx.sdk.binary.LogoutReason;
import org.calx.sdk.binary.internal.Wire;
import org.calx.view.Changes;

/** The binary port of a gateway. Open it, start the gateway with it, and let the gateway close it. */
public final class BinaryServer implements GatewayExtension {
    private static final String SCHEMA = "calx-binary.xml";
    private static final long STOP_SECONDS = 2;

    private final BinarySettings settings;
    private final LongSupplier clock;
    private final Acceptor acceptor;
    private final Multicast multicast;
    private final Set<SocketChannel> channels = ConcurrentHashMap.newKeySet();
    private Host host;
    private BooleanSupplier isGatewayReady;
    private volatile int protocolVersion;
    private volatile boolean isStopped;

    BinaryServer(BinarySettings settings, LongSupplier clock) throws IOException {
        this.settings = settings;
        this.clock = clock;
        Optional<BinaryOptions.Multicast> group = settings.options().multicast();
        multicast = group.isEmpty() ? null : new Multicast(group.get());
        acceptor = new Acceptor(settings);
    }

    /** Takes the port. @throws UserError if it cannot be used */
    public static BinaryServer open(BinarySettings settings) {
        try {
            return new BinaryServer(settings, System::nanoTime);
        } catch (IOException e) {
            throw new UserError(
                    ExitCode.CONFLICT, "binary: cannot serve " + settings.address() + ": " + e.getMessage(), e);
        }
    }

    /** Where it listens. */
    public HostPort address() {
        return new HostPort(settings.address().host(), acceptor.port());
    }

    /** How many connections are open. */
    public int connections() {
        return acceptor.connections();
    }

    @Override
    public void attach(RpcContext context, Dispatcher dispatcher, BooleanSupplier isReady) {
        isGatewayReady = isReady;
        host = new Host(context, dispatcher, settings.options().historyBytes(), clock);
        context.client().addReader((sequence, timestampNs, lastOfCommand, event) -> {
            host.onEvent(sequence, timestampNs, lastOfCommand, event);
            if (lastOfCommand
                    && host.reportJournal.isStarted()
                    && protocolVersion != context.mirror().venue().protocolVersion()) {
                protocolVersion = context.mirror().venue().protocolVersion();
            }
        });
        acceptor.start(context, dispatcher, new Arrivals());
    }

    @Override
    public void onChanges(Changes changes) {
        if (host.feedJournal.isStarted()) {
            host.feed.onChanges(changes);
        }
    }

    @Override
    public void tick() {
        if (isStopped) {
            return;
        }
        host.notes.send();
        boolean multicasts = multicast != null && host.feedJournal.isStarted() && isGatewayReady.getAsBoolean();
        if (host.peers.isEmpty() && !multicasts) {
            return;
        }
        host.nowNs = clock.getAsLong();
        host.lease.renew(host.nowNs);
        if (multicasts && multicast.publish(host)) {
            host.context.loop().stayAwake();
        }
        serve();
    }

    private void serve() {

        for (int i = host.peers.size() - 1; i >= 0; i--) {
            Peer peer = host.peers.get(i);
            peer.serve();
            if (peer.isClosed()) {
                peer.abort();
                host.peers.remove(i);
                channels.remove(peer.wire.channel());
                // The next round sends what its end has queued.
                host.context.loop().stayAwake();
            }
        }
        // Otherwise the same connections would wait until all others have caught up.
        if (host.dispatcher.shouldWaitAfterPause()) {
            Collections.rotate(host.peers, 1);
        }
    }

    @Override
    public Map<String, Supplier<byte[]>> xmlDocuments() {
        return Map.of("/binary/" + SCHEMA, () -> Bundled.bytes(Frames.class, SCHEMA));
    }

    @Override
    public void close() {
        CloseHelper.quietClose(acceptor);
        if (host != null && !isStopped && host.context.loop().isRunning()) {
            CompletableFuture<Void> stopped = new CompletableFuture<>();
            host.context.loop().post(() -> {
                if (!isStopped) {
                    isStopped = true;
                    host.peers.forEach(peer ->
                            peer.logout(LogoutReason.RETRY, "the gateway is stopping", SessionEnd.GATEWAY_STOPPED));
                    serve();
                }
                stopped.complete(null);
            });
            stopped.completeOnTimeout(null, STOP_SECONDS, TimeUnit.SECONDS).join();
        }
        isStopped = true;
        CloseHelper.quietCloseAll(channels);
        CloseHelper.quietClose(multicast);
    }

    private final class Arrivals implements Acceptor.Target {
        @Override
        public Optional<Greeting.Refusal> obstacle() {
            if (protocolVersion == 0 || isStopped || !isGatewayReady.getAsBoolean()) {
                return Optional.of(new Greeting.Refusal(LogoutReason.RETRY, "the gateway is not ready"));
            }
            int needed = ProtocolVersion.DEFAULTER_PAYS_FIRST.number();
            return protocolVersion < needed
                    ? Optional.of(
                            new Greeting.Refusal(LogoutReason.REJECTED, "the venue needs protocol version " + needed))
                    : Optional.empty();
        }

        @Override
        public void adopt(Wire wire, Caller caller, Optional<Greeting.Terms> terms) {
            channels.add(wire.channel());
            if (isStopped) {
                wire.close();
            }
            host.context.loop().post(() -> {
                host.nowNs = clock.getAsLong();
                Peer peer = terms.isEmpty()
                        ? new FeedPeer(host, wire, caller)
                        : new OrderPeer(host, wire, caller, terms.get());
                try {
                    peer.register();
                    host.peers.add(peer);
                } catch (IOException e) {
                    peer.abort();
                    channels.remove(wire.channel());
                }
            });
        }
    }
}
