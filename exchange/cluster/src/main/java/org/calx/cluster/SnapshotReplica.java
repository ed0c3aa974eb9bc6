package org.calx.cluster;

import io.aeron.ChannelUri;
import io.aeron.ExclusivePublication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.cluster.service.SnapshotTaker;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.status.CountersReader;

/**
 * The process that makes a snapshot for a running node: it loads the node's newest snapshot, replays the log after it, audits the
 * state, and records the result in the node's archive as Aeron Cluster would have. {@link BackgroundSnapshots} starts it.
 */
final class SnapshotReplica {
    /** Begins the line with the result: the two recordings, the leadership term and the timestamp. */
    static final String RESULT = "snapshot ";

    /** A short term keeps each turn of the archive short, which also records the log. */
    private static final String CHANNEL = "aeron:ipc?alias=snapshot|term-length=1m|mtu=65504";

    private static final int STREAM_ID = 2_010;
    private static final int APP_VERSION = new ConsensusModule.Context().appVersion();

    private final AeronArchive archive;
    private final Checkpoint target;
    private final ReplicatedExchange exchange = new ReplicatedExchange((buffer, length, first, last) -> {});
    private final ConsensusState consensus = new ConsensusState();

    private SnapshotReplica(AeronArchive archive, Checkpoint target) {
        this.archive = archive;
        this.target = target;
    }

    /**
     * Ends early when its standard input does, so that it does not outlive the node.
     *
     * @param args the media driver's folder, the log's recording, the fields of the {@link StoredSnapshot} to begin with, and the log
     *     position and last event to end with
     */
    public static void main(String[] args) {
        Thread.ofPlatform().daemon().start(SnapshotReplica::haltAtEndOfInput);
        long[] numbers = Arrays.stream(args).skip(1).mapToLong(Long::parseLong).toArray();
        try (AeronArchive archive = LocalArchive.connect(new File(args[0]))) {
            SnapshotReplica replica = new SnapshotReplica(archive, new Checkpoint(numbers[4], numbers[5], 0));
            replica.replay(new StoredSnapshot(numbers[1], numbers[2], numbers[3]), numbers[0]);
            System.out.println(replica.record());
        }
    }

    private static void haltAtEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    private void replay(StoredSnapshot base, long logRecordingId) {
        exchange.readFrom(base.read(archive));
        Recording saved = Recording.of(archive, base.consensusRecordingId());
        saved.read(archive, saved.startPosition(), consensus::onMessage);
        LoggedInput input = new LoggedInput(exchange);
        Recording.of(archive, logRecordingId)
                .upTo(target.logPosition())
                .read(archive, base.logPosition(), (buffer, offset, length, header) -> {
                    consensus.onMessage(buffer, offset, length, header);
                    input.onMessage(buffer, offset, length, header);
                });
        if (exchange.lastEventSequence() != target.lastEventSequence()) {
            throw new IllegalStateException("the replica is at event " + exchange.lastEventSequence()
                    + ", where the node was at " + target.lastEventSequence());
        }
        exchange.audit();
    }

    private String record() {
        long exchangeId = record(recorder -> {
            recorder.mark(ClusteredServiceContainer.Configuration.SNAPSHOT_TYPE_ID, consensus::writeContainer);
            SnapshotOutput state = new SnapshotOutput(recorder);
            exchange.writeTo(state);
            state.finish();
        });
        long consensusId = record(
                recorder -> recorder.mark(ConsensusModule.Configuration.SNAPSHOT_TYPE_ID, consensus::writeConsensus));
        return RESULT + exchangeId + " " + consensusId + " " + consensus.leadershipTermId() + " "
                + consensus.timestampNs();
    }

    /** @return the id of a recording that has ended */
    private long record(Consumer<Recorder> content) {
        long recordingId;
        try (ExclusivePublication publication = archive.context().aeron().addExclusivePublication(CHANNEL, STREAM_ID)) {
            int sessionId = publication.sessionId();
            archive.startRecording(ChannelUri.addSessionId(CHANNEL, sessionId), STREAM_ID, SourceLocation.LOCAL, true);
            CountersReader counters = archive.context().aeron().countersReader();
            int counterId;
            while ((counterId = RecordingPos.findCounterIdBySession(counters, sessionId, archive.archiveId())) < 0) {
                idle();
            }
            recordingId = RecordingPos.getRecordingId(counters, counterId);
            content.accept(new Recorder(publication));
            while (counters.getCounterValue(counterId) < publication.position()) {
                if (!RecordingPos.isActive(counters, counterId, recordingId)) {
                    throw new IllegalStateException("the recording of the snapshot has stopped");
                }
                idle();
            }
        }
        while (archive.getStopPosition(recordingId) == AeronArchive.NULL_POSITION) {
            idle();
        }
        return recordingId;
    }

    private void idle() {
        archive.checkForErrorResponse();
        new SleepingMillisIdleStrategy().idle();
    }

    private final class Recorder extends SnapshotTaker implements SnapshotOutput.ChunkSink {
        Recorder(ExclusivePublication publication) {
            super(publication, new SleepingMillisIdleStrategy(), null);
        }

        /** Writes a part of Aeron's own between its markers. */
        void mark(long typeId, Consumer<SnapshotOutput.ChunkSink> body) {
            markBegin(typeId, target.logPosition(), consensus.leadershipTermId(), 0, TimeUnit.NANOSECONDS, APP_VERSION);
            body.accept(this);
            markEnd(typeId, target.logPosition(), consensus.leadershipTermId(), 0, TimeUnit.NANOSECONDS, APP_VERSION);
        }

        @Override
        public void onChunk(DirectBuffer buffer, int length) {
            offer(buffer, 0, length);
        }
    }
}
