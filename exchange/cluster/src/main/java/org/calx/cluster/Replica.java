package org.calx.cluster;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.ClusterAction;
import io.aeron.cluster.codecs.ClusterActionRequestDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.logbuffer.Header;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.calx.api.codec.CommandEnvelopeDecoder;
import org.calx.core.engine.CommandHeader;
import org.calx.model.ProtocolVersion;

/** An exchange that follows a stored log outside the cluster, and knows its place in it. */
final class Replica {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReplicatedExchange exchange;
    private final LoggedInput input;
    private Consumer<Terms.Term> terms = _ -> {};
    private long position;
    private boolean isSuspended;

    private Replica(ReplicatedExchange exchange, long position) {
        this.exchange = exchange;
        this.position = position;
        input = new LoggedInput(exchange);
    }

    /**
     * Starts from the newest snapshot that is not after an event, or from the start of the log.
     *
     * @throws IllegalArgumentException if the log is pruned beyond the event
     */
    static Replica before(long event, AeronArchive archive, StoredLog log, EventSink sink) {
        long start = Recording.of(archive, log.recordingId()).startPosition();
        long end = archive.getMaxRecordedPosition(log.recordingId());
        for (StoredSnapshot snapshot : log.snapshots()) {
            // ClusterBackup fetches a snapshot before the log that leads to it.
            if (snapshot.logPosition() >= start && snapshot.logPosition() <= end) {
                ReplicatedExchange exchange = new ReplicatedExchange(sink);
                if (exchange.readFrom(snapshot.read(archive)) <= event) {
                    return new Replica(exchange, snapshot.logPosition());
                }
            }
        }
        if (start > 0) {
            throw new IllegalArgumentException("the log is pruned, and begins after event " + event);
        }
        return new Replica(new ReplicatedExchange(sink), 0);
    }

    /** The command that a message of the log carries; null if it carries none. */
    static LoggedCommand.Header commandIn(DirectBuffer buffer, int offset, int length) {
        MessageHeaderDecoder session = new MessageHeaderDecoder().wrap(buffer, offset);
        CommandFrame frame = new CommandFrame();
        int skipped = AeronCluster.SESSION_HEADER_LENGTH;
        boolean isCommand = session.schemaId() == MessageHeaderDecoder.SCHEMA_ID
                && session.templateId() == SessionMessageHeaderDecoder.TEMPLATE_ID
                && frame.wrap(buffer, offset + skipped, length - skipped)
                && frame.takeBounds(new CommandHeader(), ProtocolVersion.newest())
                && frame.takeSignature(new CommandHeader())
                && frame.bodyOffset() + CommandEnvelopeDecoder.ENCODED_LENGTH <= offset + length;
        if (!isCommand) {
            return null;
        }
        CommandEnvelopeDecoder envelope = new CommandEnvelopeDecoder().wrap(buffer, frame.bodyOffset());
        return new LoggedCommand.Header(
                CommandMessages.name(frame), envelope.senderId(), envelope.epoch(), envelope.sequence());
    }

    /** Reports each leadership term that begins from now on. */
    void onTerm(Consumer<Terms.Term> listener) {
        terms = listener;
    }

    void onMessage(DirectBuffer buffer, int offset, int length, Header frame) {
        input.onMessage(buffer, offset, length, frame);
        position = frame.position();
        header.wrap(buffer, offset);
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            return;
        }
        if (header.templateId() == NewLeadershipTermEventDecoder.TEMPLATE_ID) {
            var term = new NewLeadershipTermEventDecoder().wrapAndApplyHeader(buffer, offset, header);
            terms.accept(new Terms.Term(term.leadershipTermId(), term.termBaseLogPosition(), term.timestamp()));
        } else if (header.templateId() == ClusterActionRequestDecoder.TEMPLATE_ID) {
            ClusterAction action = new ClusterActionRequestDecoder()
                    .wrapAndApplyHeader(buffer, offset, header)
                    .action();
            isSuspended = action == ClusterAction.SUSPEND;
        }
    }

    /** The position of the log after the last message. */
    long position() {
        return position;
    }

    /** Whether the cluster took no commands at this point, as after a {@link Fence}. */
    boolean isSuspended() {
        return isSuspended;
    }

    /** A sender needs the events after this number; {@link Long#MAX_VALUE} if none does. */
    long retainedAfter() {
        return exchange.retainedAfter();
    }

    long lastEvent() {
        return exchange.lastEventSequence();
    }

    /** Reads the whole state, so it is as slow as a snapshot. */
    long digest() {
        return exchange.stateDigest();
    }
}
