package org.calx.cluster;

import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentTerminationException;
import org.calx.model.CapacityUse;

/**
 * The exchange as a service of Aeron Cluster: its log, its snapshots and its threads around {@link ReplicatedExchange}.
 * Whatever is thrown below it stops the member.
 */
final class ExchangeService implements ClusteredService {
    static final long TIMER_ID = 1;

    private static final System.Logger LOGGER = System.getLogger(ClusterNode.class.getName());
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(60);
    private static final long NOT_SCHEDULED = Long.MAX_VALUE;

    private final EventOutput output;
    private final Consumer<Throwable> onFailure;
    private final LongConsumer onTimerSet;
    private final ReplicatedExchange exchange;
    private final AtomicReference<CompletableFuture<NodeState>> inspection = new AtomicReference<>();
    private final Queue<CompletableFuture<Checkpoint>> checkpoints = new ConcurrentLinkedQueue<>();

    private final Runnable check;
    private final CapacityWatch capacity;

    private Cluster cluster;
    private boolean withinCommand;
    private long scheduledNs = NOT_SCHEDULED;
    private volatile long lastEventSequence;
    private volatile long logPosition;
    private volatile long idleEventSequence;
    private volatile boolean leads;

    /** @param onTimerSet takes the nanoseconds until the log's timer is due, {@link Long#MAX_VALUE} for never */
    ExchangeService(EventOutput output, Consumer<Throwable> onFailure, LongConsumer onTimerSet) {
        this.onTimerSet = onTimerSet;
        this.output = output;
        this.check = output::check;
        this.onFailure = onFailure;
        this.exchange = new ReplicatedExchange(output);
        capacity = new CapacityWatch(exchange::capacities, text -> LOGGER.log(System.Logger.Level.WARNING, text));
    }

    /** The state between two commands, as soon as the service's thread comes to it. */
    NodeState inspect() {
        CompletableFuture<NodeState> mine = new CompletableFuture<>();
        CompletableFuture<NodeState> asked = inspection.compareAndExchange(null, mine);
        return await(asked == null ? mine : asked);
    }

    /** Where the exchange is, as soon as its thread is between two commands. Unlike {@link #inspect}, it takes no digest. */
    Checkpoint checkpoint() {
        CompletableFuture<Checkpoint> mine = new CompletableFuture<>();
        checkpoints.add(mine);
        return await(mine);
    }

    /** How full the tables were a few seconds ago; may be asked from any thread. */
    List<CapacityUse> capacities() {
        return capacity.latest();
    }

    /** Number of the last event, a moment ago; may be asked from any thread. */
    long lastEventSequence() {
        return lastEventSequence;
    }

    /** Number of the last event after which no deadline was due; may be asked from any thread. */
    long idleEventSequence() {
        return idleEventSequence;
    }

    /** How far it has carried out the log, in bytes, a moment ago; may be asked from any thread. */
    long logPosition() {
        return logPosition;
    }

    /** Whether the exchange has carried out the whole log of a member that leads. */
    boolean leads() {
        return leads;
    }

    @Override
    public void onStart(Cluster started, Image snapshotImage) {
        cluster = started;
        guard(() -> {
            output.open(started);
            if (snapshotImage != null) {
                load(snapshotImage);
            }
        });
    }

    @Override
    public void onSessionMessage(
            ClientSession session, long timestamp, DirectBuffer buffer, int offset, int length, Header header) {
        try {
            withinCommand = true;
            exchange.onMessage(timestamp, buffer, offset, length);
            schedule();
            withinCommand = false;
        } catch (Throwable failure) {
            stop(failure);
        }
    }

    @Override
    public void onTakeSnapshot(ExclusivePublication publication) {
        guard(() -> {
            output.awaitStored();
            SnapshotOutput snapshot = new SnapshotOutput((buffer, length) -> offer(publication, buffer, length));
            exchange.writeTo(snapshot);
            snapshot.finish();
        });
    }

    @Override
    public int doBackgroundWork(long nowNs) {
        guard(check);
        lastEventSequence = exchange.lastEventSequence();
        logPosition = cluster.logPosition();
        if (!withinCommand) {
            if (scheduledNs > cluster.time()) {
                idleEventSequence = exchange.lastEventSequence();
            }
            capacity.poll(nowNs);
            answerCheckpoint();
        }
        if (withinCommand || inspection.get() == null) {
            return 0;
        }
        CompletableFuture<NodeState> asked = inspection.getAndSet(null);
        asked.complete(exchange.state());
        return 1;
    }

    private void answerCheckpoint() {
        CompletableFuture<Checkpoint> asked = checkpoints.poll();
        if (asked != null) {
            guard(output::awaitStored);
            asked.complete(
                    new Checkpoint(cluster.logPosition(), exchange.lastEventSequence(), exchange.retainedAfter()));
        }
    }

    /** A member that leads has replayed all of its log. */
    @Override
    public void onRoleChange(Cluster.Role newRole) {
        if (newRole == Cluster.Role.LEADER) {
            guard(() -> output.logEnds(exchange.lastEventSequence()));
        }
        leads = newRole == Cluster.Role.LEADER;
    }

    @Override
    public void onSessionOpen(ClientSession session, long timestamp) {}

    @Override
    public void onSessionClose(ClientSession session, long timestamp, CloseReason closeReason) {}

    @Override
    public void onTimerEvent(long correlationId, long timestamp) {
        try {
            withinCommand = true;
            scheduledNs = NOT_SCHEDULED;
            onTimerSet.accept(NOT_SCHEDULED);
            exchange.onTimer(timestamp);
            schedule();
            withinCommand = false;
        } catch (Throwable failure) {
            stop(failure);
        }
    }

    @Override
    public void onNewLeadershipTermEvent(
            long leadershipTermId,
            long logPosition,
            long timestamp,
            long termBaseLogPosition,
            int leaderMemberId,
            int logSessionId,
            TimeUnit timeUnit,
            int appVersion) {
        guard(() -> {
            output.termBegins(exchange.lastEventSequence());
            exchange.onNewLeader(timestamp);
        });
    }

    @Override
    public void onTerminate(Cluster terminated) {
        output.close();
    }

    /**
     * Has the log's timer fire when it is wanted, or before: when what is due was put off, it fires for nothing and is set
     * again. There is one timer, and setting it again moves it.
     */
    private void schedule() {
        long dueNs = exchange.nextTimerNs();
        if (dueNs < scheduledNs) {
            while (!cluster.scheduleTimer(TIMER_ID, dueNs)) {
                cluster.idleStrategy().idle();
            }
            scheduledNs = dueNs;
            onTimerSet.accept(Math.max(0, dueNs - cluster.time()));
        }
    }

    private void load(Image image) {
        SnapshotInput snapshot = new SnapshotInput();
        FragmentAssembler assembler =
                new FragmentAssembler((buffer, offset, length, header) -> snapshot.onChunk(buffer, offset));
        while (!snapshot.isComplete()) {
            if (image.poll(assembler, 16) == 0) {
                if (image.isClosed()) {
                    throw new IllegalStateException("snapshot: ends before its last chunk");
                }
                cluster.idleStrategy().idle();
            }
        }
        output.resumeAfter(AuditedSnapshot.read(snapshot, exchange));
    }

    private void offer(ExclusivePublication publication, DirectBuffer buffer, int length) {
        long result = publication.offer(buffer, 0, length);
        while (result < 0) {
            if (result == Publication.CLOSED || result == Publication.MAX_POSITION_EXCEEDED) {
                throw new IllegalStateException("snapshot: " + Publication.errorString(result));
            }
            cluster.idleStrategy().idle();
            result = publication.offer(buffer, 0, length);
        }
    }

    private void guard(Runnable work) {
        try {
            work.run();
        } catch (Throwable failure) {
            stop(failure);
        }
    }

    private void stop(Throwable failure) {
        if (failure instanceof AgentTerminationException closing) {
            throw closing;
        }
        onFailure.accept(failure);
        throw new AgentTerminationException(failure);
    }

    private static <T> T await(CompletableFuture<T> future) {
        try {
            return future.get(ANSWER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    "the node cannot start: " + e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            throw new IllegalStateException("the node did not answer within " + ANSWER_TIMEOUT.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
