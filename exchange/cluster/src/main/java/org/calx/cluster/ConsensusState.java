package org.calx.cluster;

import io.aeron.Aeron;
import io.aeron.cluster.codecs.ClientSessionEncoder;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.codecs.ClusterSessionDecoder;
import io.aeron.cluster.codecs.ClusterSessionEncoder;
import io.aeron.cluster.codecs.ConsensusModuleDecoder;
import io.aeron.cluster.codecs.ConsensusModuleEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.cluster.codecs.SessionCloseEventDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionOpenEventDecoder;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import io.aeron.cluster.codecs.TimerEncoder;
import io.aeron.cluster.codecs.TimerEventDecoder;
import io.aeron.logbuffer.Header;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * What Aeron Cluster keeps in a snapshot beside the exchange: open sessions, the term and the timer. It is read from a snapshot of the
 * consensus module, follows the log, and is written in Aeron's own format. The exchange sends no service messages, so none are pending.
 */
final class ConsensusState {
    private final Map<Long, Session> sessions = new TreeMap<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SessionMessageHeaderDecoder command = new SessionMessageHeaderDecoder();
    private final TimerEventDecoder timer = new TimerEventDecoder();
    private final MessageHeaderEncoder outHeader = new MessageHeaderEncoder();
    private final ExpandableArrayBuffer out = new ExpandableArrayBuffer();
    private long nextSessionId;
    private long nextServiceSessionId;
    private long logServiceSessionId;
    private long leadershipTermId;
    private long timestampNs;

    private record Session(long correlationId, long openedPosition, int responseStreamId, String responseChannel) {}

    /** Takes the next message of the snapshot, and then of the log after it. */
    void onMessage(DirectBuffer buffer, int offset, int length, Header frame) {
        header.wrap(buffer, offset);
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            return;
        }
        switch (header.templateId()) {
            case SessionMessageHeaderDecoder.TEMPLATE_ID ->
                timestampNs = command.wrapAndApplyHeader(buffer, offset, header).timestamp();
            case TimerEventDecoder.TEMPLATE_ID ->
                timestampNs = timer.wrapAndApplyHeader(buffer, offset, header).timestamp();
            case SessionOpenEventDecoder.TEMPLATE_ID ->
                open(new SessionOpenEventDecoder().wrapAndApplyHeader(buffer, offset, header), frame.position());
            case SessionCloseEventDecoder.TEMPLATE_ID -> {
                var event = new SessionCloseEventDecoder().wrapAndApplyHeader(buffer, offset, header);
                sessions.remove(event.clusterSessionId());
                timestampNs = event.timestamp();
            }
            case NewLeadershipTermEventDecoder.TEMPLATE_ID -> {
                var event = new NewLeadershipTermEventDecoder().wrapAndApplyHeader(buffer, offset, header);
                leadershipTermId = event.leadershipTermId();
                timestampNs = event.timestamp();
            }
            case SnapshotMarkerDecoder.TEMPLATE_ID ->
                leadershipTermId = new SnapshotMarkerDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .leadershipTermId();
            case ConsensusModuleDecoder.TEMPLATE_ID -> {
                var state = new ConsensusModuleDecoder().wrapAndApplyHeader(buffer, offset, header);
                nextSessionId = state.nextSessionId();
                nextServiceSessionId = state.nextServiceSessionId();
                logServiceSessionId = state.logServiceSessionId();
            }
            case ClusterSessionDecoder.TEMPLATE_ID ->
                restore(new ClusterSessionDecoder().wrapAndApplyHeader(buffer, offset, header));
            default -> {}
        }
    }

    private void open(SessionOpenEventDecoder event, long position) {
        long id = event.clusterSessionId();
        sessions.put(
                id, new Session(event.correlationId(), position, event.responseStreamId(), event.responseChannel()));
        nextSessionId = Math.max(nextSessionId, id + 1);
        timestampNs = event.timestamp();
    }

    private void restore(ClusterSessionDecoder saved) {
        sessions.put(
                saved.clusterSessionId(),
                new Session(
                        saved.correlationId(),
                        saved.openedLogPosition(),
                        saved.responseStreamId(),
                        saved.responseChannel()));
    }

    long leadershipTermId() {
        return leadershipTermId;
    }

    /** The time of the last entry of the log. */
    long timestampNs() {
        return timestampNs;
    }

    /** Writes the body of the consensus module's snapshot. */
    void writeConsensus(SnapshotOutput.ChunkSink sink) {
        var state = new ConsensusModuleEncoder()
                .wrapAndApplyHeader(out, 0, outHeader)
                .nextSessionId(nextSessionId)
                .nextServiceSessionId(nextServiceSessionId)
                .logServiceSessionId(logServiceSessionId)
                .pendingMessageCapacity(0);
        sink.onChunk(out, state.limit());
        sessions.forEach((id, session) -> {
            var saved = new ClusterSessionEncoder()
                    .wrapAndApplyHeader(out, 0, outHeader)
                    .clusterSessionId(id)
                    .correlationId(session.correlationId)
                    .openedLogPosition(session.openedPosition)
                    .timeOfLastActivity(Aeron.NULL_VALUE)
                    .closeReason(CloseReason.NULL_VAL)
                    .responseStreamId(session.responseStreamId)
                    .responseChannel(session.responseChannel);
            sink.onChunk(out, saved.limit());
        });
        // The log does not say whether the timer was set. One that fires for nothing is harmless, whereas Aeron drops
        // the next setting after it has replayed a timer that it did not have.
        var due = new TimerEncoder()
                .wrapAndApplyHeader(out, 0, outHeader)
                .correlationId(ExchangeService.TIMER_ID)
                .deadline(timestampNs);
        sink.onChunk(out, due.limit());
    }

    /** Writes what the service container puts before the exchange's state. The exchange does not use principals. */
    void writeContainer(SnapshotOutput.ChunkSink sink) {
        sessions.forEach((id, session) -> {
            var saved = new ClientSessionEncoder()
                    .wrapAndApplyHeader(out, 0, outHeader)
                    .clusterSessionId(id)
                    .responseStreamId(session.responseStreamId)
                    .responseChannel(session.responseChannel)
                    .putEncodedPrincipal(new byte[0], 0, 0);
            sink.onChunk(out, saved.limit());
        });
    }
}
