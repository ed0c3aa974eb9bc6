package org.calx.cluster;

import io.aeron.archive.client.AeronArchive;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.calx.api.client.EventRecording;
import org.calx.api.client.EventStream;
import org.calx.api.event.EventReader;
import org.calx.api.wire.EventDecoder;
import org.calx.core.engine.DefaultDrill;
import org.calx.core.engine.MarginVisitor;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ParameterSet;
import org.calx.model.RejectReason;

/**
 * The files of a node that is not running, to be looked at: only its archive is started, so neither its log nor its
 * recorded events change, and the node, single or a member of a cluster, may be started again afterwards.
 *
 * <p>A member's log may end with commands that no majority has: the others decide about them when it is started.
 */
public final class StoppedNode implements AutoCloseable {
    private final NodeFolder folder;
    private final MediaThread media;
    private final AeronArchive archive;

    private StoppedNode(NodeFolder folder) {
        this.folder = folder;
        // A log that does not say how it was written counts as synced, so that its damage is not taken for a tear.
        ClusterNodeConfig config = ClusterNodeConfig.single(folder.directory()).withFileSyncLevel(1);
        media = new MediaThread(folder, config, error -> {}).start();
        archive = LocalArchive.connect(folder);
    }

    /**
     * Opens the folder.
     *
     * @throws FolderInUseException if a node is running there
     * @throws IllegalStateException if the folder holds no node, or its archive cannot be started
     */
    public static StoppedNode open(Path directory) {
        if (!directory.resolve("cluster").toFile().isDirectory()) {
            throw new IllegalStateException("no node in " + directory);
        }
        NodeFolder folder = NodeFolder.open(directory);
        try {
            return new StoppedNode(folder);
        } catch (RuntimeException e) {
            folder.close();
            throw e;
        }
    }

    /** Whether a process has the folder of a node open. */
    public static boolean isInUse(Path directory) {
        return NodeFolder.isHeld(directory);
    }

    /** Its state from the newest snapshot and the log after it. @throws DamagedFileException if they cannot be read */
    public NodeState state() {
        return recover((buffer, length, first, last) -> {}).state();
    }

    /**
     * Checks every invariant of its state.
     *
     * @throws IllegalStateException if one is broken
     */
    public void audit() {
        recover((buffer, length, first, last) -> {}).audit();
    }

    /** Its state from the whole log, whatever the snapshots say. @throws DamagedFileException if it is not all there */
    public NodeState stateFromLog() {
        return replay(log().withoutSnapshots(), (buffer, length, first, last) -> {})
                .state();
    }

    /**
     * The digests that the state had while this event was the last. The first is that right after the event's command; more follow if a new
     * leader or a timer then changed the state without an event.
     *
     * @throws IllegalArgumentException if the event is not the last of a command that the log has
     */
    public List<Long> digestsAt(long event) {
        StoredLog log = log();
        long start = Recording.of(archive, log.recordingId()).startPosition();
        ReplicatedExchange exchange = null;
        long from = 0;
        for (StoredSnapshot snapshot : log.snapshots()) {
            if (snapshot.logPosition() >= start && (exchange == null || exchange.lastEventSequence() >= event)) {
                exchange = new ReplicatedExchange((buffer, length, first, last) -> {});
                exchange.readFrom(snapshot.read(archive));
                from = snapshot.logPosition();
            }
        }
        if (exchange == null || start == 0 && exchange.lastEventSequence() >= event) {
            exchange = new ReplicatedExchange((buffer, length, first, last) -> {});
            from = 0;
        }
        return digestsAt(event, exchange, Recording.of(archive, log.recordingId()), from);
    }

    private List<Long> digestsAt(long event, ReplicatedExchange exchange, Recording log, long from) {
        if (exchange.lastEventSequence() > event) {
            throw new IllegalArgumentException(
                    "the log is pruned, and begins after event " + exchange.lastEventSequence());
        }
        Set<Long> digests = new LinkedHashSet<>();
        Runnable look = () -> {
            if (exchange.lastEventSequence() == event) {
                digests.add(exchange.stateDigest());
            }
        };
        look.run();
        LoggedInput input = new LoggedInput(exchange);
        log.read(archive, from, (buffer, offset, length, header) -> {
            if (exchange.lastEventSequence() <= event) {
                input.onMessage(buffer, offset, length, header);
                look.run();
            }
        });
        if (digests.isEmpty()) {
            throw new IllegalArgumentException((exchange.lastEventSequence() < event
                            ? "the log ends with event "
                            : "event " + event + " is in the middle of a command, which ends with event ")
                    + exchange.lastEventSequence());
        }
        return List.copyOf(digests);
    }

    /**
     * Passes on each command that the log has after an event, with its events.
     *
     * @throws IllegalArgumentException if the log is pruned beyond the event
     */
    public void commandsAfter(long event, Consumer<LoggedCommand> commands) {
        CommandTrace trace = new CommandTrace(commands);
        Replica replica = Replica.before(event, archive, log(), trace);
        Recording.of(archive, log().recordingId())
                .read(archive, replica.position(), (buffer, offset, length, header) -> {
                    trace.begin(replica.lastEvent() >= event ? Replica.commandIn(buffer, offset, length) : null);
                    replica.onMessage(buffer, offset, length, header);
                    trace.end();
                });
    }

    /** The last event in its recording. A node records an event only once a majority has its command. */
    public long lastRecordedEvent() {
        EventRecording recording = EventRecording.find(archive);
        return recording == null
                ? 0
                : recording.end(archive, Thread::onSpinWait).lastSequence();
    }

    /** What a backup copies. */
    public NodeExtent extent() {
        return NodeExtent.of(archive, folder, 0, () -> Long.MAX_VALUE);
    }

    /**
     * Tells its whole state as the rows of one state image, from the newest snapshot and the log after it.
     *
     * @return what its state is
     * @throws DamagedFileException if they cannot be read
     */
    public NodeState tellState(EventReader reader) {
        Telling telling = new Telling(reader);
        ReplicatedExchange exchange = recover(telling);
        NodeState state = exchange.state();
        telling.begun = true;
        exchange.tellState();
        return state;
    }

    /**
     * Tells what every account has and must hold, before and after a set of margin parameters holds.
     *
     * @return why it cannot hold, or {@link RejectReason#NONE}
     * @throws DamagedFileException if the state cannot be read
     */
    public RejectReason preview(ParameterSet set, MarginVisitor before, MarginVisitor after) {
        return recover((buffer, length, first, last) -> {}).preview(set, before, after);
    }

    /**
     * Its state for {@link InProcessExchange#copy}, which stays usable after this node is closed.
     *
     * @throws DamagedFileException if the state cannot be read
     */
    public Consumer<SnapshotWriter> coreState() {
        return recover((buffer, length, first, last) -> {})::writeCoreTo;
    }

    /** Tries out a member's default on its state. @throws DamagedFileException if the state cannot be read */
    public DefaultDrill.Answer drill(DefaultDrill.Question question) {
        return recover((buffer, length, first, last) -> {}).drill(question);
    }

    /**
     * Tells every event since the first command again, from the whole log.
     *
     * @return what its state is after them
     * @throws DamagedFileException if the log is not all there
     */
    public NodeState tellEvents(EventReader reader) {
        Telling telling = new Telling(reader);
        telling.begun = true;
        return replay(log().withoutSnapshots(), telling).state();
    }

    /**
     * Tells what has been from a business date on, as far as the log still has it: the state of a snapshot from before the date as the rows
     * of one state image, and every event after it; or every event since the first command.
     *
     * @param fromDay days since 1970-01-01
     * @return what its state is after them
     * @throws DamagedFileException if log or snapshot cannot be read
     */
    public NodeState tellHistory(int fromDay, EventReader reader) {
        StoredSnapshot begin = new HistoryBegin(log(), archive).before(fromDay);
        if (begin == null) {
            return tellEvents(reader);
        }
        Telling telling = new Telling(reader);
        telling.begun = true;
        // An exchange that has told its state carries out nothing more, so another one goes on.
        ReplicatedExchange before = new ReplicatedExchange(telling);
        before.readFrom(begin.read(archive));
        before.tellState();
        ReplicatedExchange after = new ReplicatedExchange(telling);
        after.readFrom(begin.read(archive));
        log().replay(archive, begin.logPosition(), after);
        return after.state();
    }

    /**
     * Gives up the recorded events after the end of the log, which has lost the commands that made them. They are saved first.
     *
     * @return how many events were cut off
     */
    public long cutUnexplainedEvents() {
        EventRecording recording = EventRecording.find(archive);
        if (recording == null) {
            return 0;
        }
        long last = state().lastEventSequence();
        EventRecording.End end = recording.end(archive, Thread::onSpinWait);
        if (end.lastSequence() <= last) {
            return 0;
        }
        Recording.of(archive, recording.recordingId())
                .truncate(
                        archive,
                        folder.directory(),
                        recording.endOf(last, archive, EventStream.REPLAY_CHANNEL, Thread::onSpinWait));
        return end.lastSequence() - last;
    }

    private ReplicatedExchange recover(EventSink sink) {
        return replay(log(), sink);
    }

    private StoredLog log() {
        return StoredLog.read(folder.cluster(), archive);
    }

    private ReplicatedExchange replay(StoredLog log, EventSink sink) {
        ReplicatedExchange exchange = new ReplicatedExchange(sink);
        if (!log.snapshots().isEmpty()) {
            exchange.readFrom(log.snapshots().getFirst().read(archive));
        }
        if (log.exists()) {
            log.replay(archive, log.replayFrom(0), exchange);
        }
        return exchange;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(archive, media, folder);
    }

    /** Hands events on once it is told to. */
    static final class Telling implements EventSink {
        private final EventDecoder decoder = new EventDecoder();
        private final EventReader reader;
        boolean begun;

        Telling(EventReader reader) {
            this.reader = reader;
        }

        @Override
        public void onBatch(DirectBuffer buffer, int length, long firstSequence, long lastSequence) {
            if (begun) {
                decoder.decode(buffer, 0, length, firstSequence - 1, reader);
            }
        }
    }
}
