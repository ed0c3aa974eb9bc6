package org.calx.gateway.client;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.agrona.DirectBuffer;
import org.calx.api.client.CommandLog;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.gateway.GatewayConfig;
import org.calx.gateway.GatewayExtension;
import org.calx.gateway.GatewayServer;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.gateway.guard.SessionCounts;
import org.calx.gateway.shape.VenueNotes;
import org.calx.model.ProtocolVersion;
import org.calx.testkit.client.Endpoint;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.SmallVenue;

/** A small venue with a gateway in front, whose event stream can be broken and which can be joined by late gateways. */
final class GatewayVenue extends SmallVenue implements Endpoint {
    static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** What the exchange has allocated on the gateway's platform threads, where it runs in these tests. */
    final AtomicLong exchangeBytes = new AtomicLong();

    /** What it has allocated to read its clock, in each round of the loop. */
    final AtomicLong clockBytes = new AtomicLong();

    final GatewayServer gateway;
    final MemoryKeyStore keys = new MemoryKeyStore().put(KEY, SECRET).put(READER_KEY, READER_SECRET);
    private final ExchangeClient gatewayClient;
    private volatile boolean isStreamBroken;
    private volatile boolean isLogFull;

    GatewayVenue() {
        this(config -> config);
    }

    /** A venue whose gateway is set up differently. */
    GatewayVenue(UnaryOperator<GatewayConfig> change) {
        this(ProtocolVersion.newest(), change);
    }

    /** One that has not gone further than to this protocol version. */
    GatewayVenue(ProtocolVersion version, UnaryOperator<GatewayConfig> change) {
        this(version, change, GatewayExtension.NONE);
    }

    /** The same with an extension. */
    GatewayVenue(ProtocolVersion version, UnaryOperator<GatewayConfig> change, GatewayExtension extension) {
        super(version);
        CommandLog log = new CommandLog() {
            @Override
            public boolean offer(DirectBuffer buffer, int offset, int length) {
                long before = THREADS.getCurrentThreadAllocatedBytes();
                boolean isTaken = !isLogFull && exchange.offer(buffer, offset, length);
                exchangeBytes.addAndGet(THREADS.getCurrentThreadAllocatedBytes() - before);
                return isTaken;
            }

            @Override
            public int poll() {
                long before = THREADS.getCurrentThreadAllocatedBytes();
                int work = exchange.poll();
                clockBytes.addAndGet(THREADS.getCurrentThreadAllocatedBytes() - before);
                return work;
            }
        };
        gatewayClient = new SequencedClient(GATEWAY, 1, log, exchange.feed(0));
        gatewayClient.addReader((sequence, timestampNs, lastOfCommand, event) -> {
            if (isStreamBroken) {
                throw new IllegalStateException("the stream is broken, as the test wants it");
            }
        });
        GatewayConfig config = GatewayConfig.local(0, keys)
                .withNotes(() -> new VenueNotes("A test venue.", Map.of("zh", "测试市场。"), List.of("Prices of nobody.")));
        gateway = GatewayServer.start(change.apply(config), gatewayClient, 0, extension);
        awaitGateway();
    }

    /** What the gateway counts of its sessions. */
    SessionCounts sessions() {
        return gateway.sessions();
    }

    /** One more gateway, which reads from here on, when it knows everything. */
    LateGateway lateGateway() {
        return lateGateway(config -> config, GatewayExtension.NONE);
    }

    /** The same, set up differently. */
    LateGateway lateGateway(UnaryOperator<GatewayConfig> change, GatewayExtension extension) {
        ExchangeClient client =
                new SequencedClient(LATE_GATEWAY, 1, exchange, exchange.feed(exchange.lastEventSequence()));
        GatewayServer late = GatewayServer.start(change.apply(GatewayConfig.local(0, keys)), client, 0, extension);
        mark(INSTRUMENT, 2_500_000);
        LateGateway opened = new LateGateway(late, client);
        opened.awaitReady();
        return opened;
    }

    /** Another gateway that reads from the beginning, and for which what is recorded ends with the next command. */
    LateGateway gatewayBeforeTheEndOfHistory() {
        ExchangeClient client = new SequencedClient(LATE_GATEWAY, 1, exchange, exchange.feed(0));
        long told = exchange.lastEventSequence();
        GatewayServer late = GatewayServer.start(GatewayConfig.local(0, keys), client, told + 1);
        while (client.lastEventSequence() < told) {
            Poll.idle();
        }
        return new LateGateway(late, client);
    }

    /** Returns when so many WebSockets are open. The gateway counts one only after it has answered the handshake. */
    void awaitConnections(int count) {
        Poll.until(count + " WebSockets are open", () -> gateway.openConnections() == count);
    }

    /** The log takes no more commands, and so many of the gateway's wait for it. */
    void backUpTo(int commands) {
        isLogFull = true;
        while (gatewayClient.unanswered() < commands) {
            gatewayClient.heartbeat();
        }
    }

    /** The log takes commands again. Returns when all are answered. */
    void catchUp() {
        isLogFull = false;
        Poll.until("the gateway's commands are answered", () -> gatewayClient.unanswered() == 0);
    }

    /** Breaks the gateway's event stream, and returns when it has noticed. */
    void loseExchange() {
        isStreamBroken = true;
        mark(INSTRUMENT, 2_500_000);
        while (gateway.isRunning()) {
            Poll.idle();
        }
    }

    @Override
    public void awaitGateway() {
        long last = exchange.lastEventSequence();
        while (gatewayClient.lastEventSequence() < last) {
            Poll.idle();
        }
    }

    @Override
    public String url() {
        return "http://127.0.0.1:" + gateway.port();
    }

    @Override
    public void close() {
        gateway.close();
        gatewayClient.close();
        super.close();
    }
}
