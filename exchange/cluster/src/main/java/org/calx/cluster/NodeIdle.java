package org.calx.cluster;

import java.io.File;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.calx.api.client.HostedNode;
import org.calx.api.client.internal.Wakeups;

/** What a node's threads do without work: they poll, unless the node is a {@link HostedNode}, whose clients wake them. */
final class NodeIdle {
    /** A client in another process sends a packet at least every 200 ms. */
    private static final long OUTSIDE_CLIENT_NS = TimeUnit.SECONDS.toNanos(1);

    private final IdleMode mode;
    private final HostedNode host;
    private final boolean sleeps;
    private long bytesReceived;

    NodeIdle(ClusterNodeConfig config) {
        mode = config.idle();
        sleeps = mode == IdleMode.SPARING || mode == IdleMode.BACKGROUND;
        host = HostedNode.of(config.members()).orElse(null);
        keepAwakeForOutside();
    }

    /** @return null unless the node is hosted */
    HostedNode host() {
        return host;
    }

    boolean isHosted() {
        return host != null;
    }

    IdleStrategy of(Wakeups.Role role) {
        if (role == Wakeups.Role.EXCHANGE_CONDUCTOR) {
            return host.wakeups().idle(role, IdleMode.BACKGROUND.strategy(), true);
        }
        return host == null ? mode.strategy() : host.wakeups().idle(role, mode.strategy(), sleeps);
    }

    /** The strategy of the consensus thread, whose log is committed up to this position. */
    IdleStrategy ofConsensus(LongSupplier commitPosition) {
        IdleStrategy usual = of(Wakeups.Role.CONSENSUS);
        return isHosted() && sleeps
                ? new GroupCommit(host.wakeups(), usual, commitPosition, host.wakeups()::wake)
                : usual;
    }

    /** Makes the threads poll for a moment, for work that signals nothing. */
    void keepAwake() {
        if (host != null) {
            host.wakeups().keepAwake();
        }
    }

    /** Takes the media driver's count of bytes from the network, on its thread. */
    void onReceived(long totalBytes) {
        if (totalBytes != bytesReceived) {
            bytesReceived = totalBytes;
            keepAwakeForOutside();
        }
    }

    private void keepAwakeForOutside() {
        if (host != null) {
            host.wakeups().keepAwake(OUTSIDE_CLIENT_NS);
        }
    }

    void setTimer(long afterNs) {
        if (host != null) {
            host.wakeups().setTimer(afterNs);
        }
    }

    void onStarted(File driverFolder) {
        if (host != null) {
            host.onStarted(driverFolder.getPath());
        }
    }

    void onStopping() {
        if (host != null) {
            host.onStopping();
            keepAwakeForOutside();
        }
    }
}
