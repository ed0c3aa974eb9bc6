package org.calx.cluster;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Tells a dead leader from a paused one: the kernel accepts connections to its admin port until the process ends. */
final class LeaderProbe {
    private static final int ADMIN_PORT_OFFSET = 5;
    private static final int CONNECT_TIMEOUT_MS = 500;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private enum Port {
        OPEN,
        CLOSED,
        UNKNOWN
    }

    private final Executor executor;
    private MemberAddress watched;
    private CompletableFuture<Port> attempt;
    private long attemptNs;
    private boolean wasOpen;

    LeaderProbe(Executor executor) {
        this.executor = executor;
    }

    static int adminPort(MemberAddress member) {
        return member.basePort() + ADMIN_PORT_OFFSET;
    }

    /** Whether the leader is silent and its port has closed. One that was never open may be behind a firewall, and proves nothing. */
    boolean isDead(MemberAddress leader, boolean isSilent, long nowNs) {
        if (!leader.equals(watched)) {
            watched = leader;
            attempt = null;
            wasOpen = false;
        }
        if (attempt != null && attempt.isDone()) {
            Port port = attempt.join();
            boolean hasClosed = wasOpen && port == Port.CLOSED;
            wasOpen = port == Port.UNKNOWN ? wasOpen : port == Port.OPEN;
            attempt = null;
            return hasClosed && isSilent;
        }
        boolean isDue =
                wasOpen ? isSilent && nowNs - attemptNs >= Failover.HEARTBEAT_NS : nowNs - attemptNs >= RETRY_NS;
        if (attempt == null && isDue) {
            attemptNs = nowNs;
            attempt = CompletableFuture.supplyAsync(() -> connect(leader), executor);
        }
        return false;
    }

    private static Port connect(MemberAddress leader) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(leader.host(), adminPort(leader)), CONNECT_TIMEOUT_MS);
            return Port.OPEN;
        } catch (IOException | IllegalArgumentException e) {
            return e instanceof ConnectException ? Port.CLOSED : Port.UNKNOWN;
        }
    }
}
