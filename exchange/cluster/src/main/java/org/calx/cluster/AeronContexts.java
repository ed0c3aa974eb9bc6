package org.calx.cluster;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import java.time.Duration;
import java.util.function.Consumer;
import org.agrona.ErrorHandler;
import org.calx.api.client.EventStream;
import org.calx.api.client.SteadyClock;
import org.calx.api.client.internal.Wakeups;
import org.calx.cluster.internal.LogGapException;

/** A member's configuration in the words of Aeron Cluster. */
final class AeronContexts {
    /** Most connections to the log: gateways, services and tools; one more is refused until another has gone. */
    static final int MAX_SESSIONS = 64;

    /** The commands of one duty cycle share a sync, so a low limit would bound the rate on a slow disk. */
    private static final int MAX_COMMANDS_PER_CYCLE = 2_048;

    /** It is no longer, because a client that knows no better waits twice as long before it connects again to a restarted node. */
    private static final Duration ONLY_LEADER_TIMEOUT = Duration.ofSeconds(30);

    /** A chunk of a snapshot is one fragment, and the recorder may stay a few megabytes behind. */
    private static final String SNAPSHOT_CHANNEL = "aeron:ipc?alias=snapshot|term-length=16m|mtu=65504";

    private final ClusterNodeConfig config;
    private final NodeFolder folder;
    private final NodeIdle idle;
    private final ErrorHandler onError;
    private final Consumer<Throwable> onEnd;

    /**
     * @param onError told what goes wrong without ending the member
     * @param onEnd told when a part of the member has ended by itself
     */
    AeronContexts(
            ClusterNodeConfig config,
            NodeFolder folder,
            NodeIdle idle,
            ErrorHandler onError,
            Consumer<Throwable> onEnd) {
        this.idle = idle;
        this.config = config;
        this.folder = folder;
        this.onError = onError;
        this.onEnd = onEnd;
    }

    ConsensusModule.Context consensus() {
        long heartbeatNs = config.leaderHeartbeatTimeout().toNanos();
        // A leader that has not run for the timeout counts itself out of the quorum, and an only node must then be
        // elected again.
        // Among several nodes, the Failover times out one heartbeat before Aeron would.
        boolean isReplicated = config.members().size() > 1;
        long intervalNs = isReplicated ? Math.min(heartbeatNs / 5, Failover.HEARTBEAT_NS) : heartbeatNs / 5;
        long leaderTimeoutNs =
                isReplicated ? heartbeatNs + intervalNs : Math.max(heartbeatNs, ONLY_LEADER_TIMEOUT.toNanos());
        ConsensusModule.Context context = new ConsensusModule.Context();
        return context.ingressFragmentLimit(MAX_COMMANDS_PER_CYCLE)
                .aeronDirectoryName(folder.driver().getPath())
                .clusterDir(folder.cluster())
                .clusterMemberId(config.memberId())
                .clusterMembers(Members.describe(config))
                .archiveContext(EventStream.localArchive())
                .clusterClock(new LogTimestamps())
                .epochClock(SteadyClock.INSTANCE)
                .ingressChannel(config.isSingle() ? "aeron:ipc" : "aeron:udp?term-length=4m")
                .isIpcIngressAllowed(idle.isHosted())
                .egressChannel(config.isSingle() ? "aeron:ipc" : "aeron:udp?term-length=4m")
                .logChannel((config.isSingle() ? "aeron:ipc" : "aeron:udp") + "?term-length="
                        + config.storage().logTerm())
                .replicationChannel("aeron:udp?endpoint=" + Members.host(config) + ":0")
                .leaderHeartbeatTimeoutNs(leaderTimeoutNs)
                .leaderHeartbeatIntervalNs(idle.isHosted() ? heartbeatNs : intervalNs)
                .electionTimeoutNs(heartbeatNs)
                .electionStatusIntervalNs(intervalNs / 2)
                .maxConcurrentSessions(MAX_SESSIONS)
                .startupCanvassTimeoutNs(Math.max(config.startupPatience().toNanos(), leaderTimeoutNs * 5))
                .fileSyncLevel(config.fileSyncLevel())
                .idleStrategySupplier(() ->
                        idle.ofConsensus(() -> context.commitPositionCounter().get()))
                .errorHandler(onError)
                .terminationHook(() -> onEnd.accept(new IllegalStateException("the consensus module has stopped")));
    }

    ClusteredServiceContainer.Context container(ClusteredService service) {
        ClusteredServiceContainer.Context context = new ClusteredServiceContainer.Context();
        if (idle.isHosted()) {
            // The connection that the container would open by itself polls sixty times a second.
            context.ownsAeronClient(true)
                    .aeron(Aeron.connect(new Aeron.Context()
                            .aeronDirectoryName(folder.driver().getPath())
                            .driverTimeoutMs(ClientDriver.OWN_CLIENTS_TIMEOUT.toMillis())
                            .epochClock(SteadyClock.INSTANCE)
                            .errorHandler(this::onServiceError)
                            .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                            .idleStrategy(idle.of(Wakeups.Role.EXCHANGE_CONDUCTOR))
                            .clientName("calx-exchange")));
        }
        return context.aeronDirectoryName(folder.driver().getPath())
                .clusterDir(folder.cluster())
                .archiveContext(EventStream.localArchive())
                .clusteredService(service)
                .epochClock(SteadyClock.INSTANCE)
                .snapshotChannel(SNAPSHOT_CHANNEL)
                .idleStrategySupplier(() -> idle.of(Wakeups.Role.EXCHANGE))
                .errorHandler(this::onServiceError)
                .terminationHook(() -> onEnd.accept(new IllegalStateException("the service has stopped")));
    }

    /**
     * A service that is behind when its stream of the log breaks is not given what it has missed (Aeron's issue 1923): it would stand
     * still for ever. Started again, the member replays it from its own log.
     */
    private void onServiceError(Throwable error) {
        boolean hasGap = error instanceof ClusterException && error.getMessage().contains("log must be contiguous");
        if (hasGap) {
            onEnd.accept(new LogGapException(error));
        } else {
            onError.onError(error);
        }
    }
}
