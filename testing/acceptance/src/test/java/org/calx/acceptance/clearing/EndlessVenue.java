package org.calx.acceptance.clearing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.DirectBuffer;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.EventFeed;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.wire.EventDecoder;
import org.calx.cluster.ReplicatedExchange;
import org.calx.cluster.SnapshotInput;
import org.calx.cluster.SnapshotOutput;
import org.calx.model.RejectReason;

/** An exchange with its operator that keeps no events, so that the heap shows only what the core and the readers hold. */
final class EndlessVenue implements EventFeed {
    private static final long STEP_NS = 1_000_000_000;

    private record Emitted(long sequence, long timestampNs, boolean last, ExchangeEvent event) {}

    final List<EventReader> readers = new ArrayList<>();
    final ExchangeClient operator;
    private final EventDecoder decoder = new EventDecoder();
    private final ArrayDeque<Emitted> unread = new ArrayDeque<>();
    private ReplicatedExchange exchange = new ReplicatedExchange(this::onBatch);
    private long nowNs = 1_785_000_000_000_000_000L;

    EndlessVenue() {
        operator = new SequencedClient(1, 1, this::offer, this);
    }

    private boolean offer(DirectBuffer buffer, int offset, int length) {
        nowNs += STEP_NS;
        exchange.onMessage(nowNs, buffer, offset, length);
        exchange.onTimer(nowNs);
        return true;
    }

    private void onBatch(DirectBuffer buffer, int length, long first, long last) {
        decoder.decode(
                buffer,
                0,
                length,
                0,
                (sequence, timestampNs, isLast, event) ->
                        unread.add(new Emitted(sequence, timestampNs, isLast, event)));
    }

    @Override
    public int poll(EventReader reader, int limit) {
        int count = unread.size();
        for (Emitted next = unread.poll(); next != null; next = unread.poll()) {
            for (EventReader other : readers) {
                other.onEvent(next.sequence, next.timestampNs, next.last, next.event);
            }
            reader.onEvent(next.sequence, next.timestampNs, next.last, next.event);
        }
        return count;
    }

    @Override
    public void close() {
        unread.clear();
    }

    RejectReason answer(CompletableFuture<CommandOutcome> command) {
        while (!command.isDone()) {
            operator.poll();
        }
        return command.join().reason();
    }

    void done(CompletableFuture<CommandOutcome> command) {
        assertThat(answer(command)).isEqualTo(RejectReason.NONE);
    }

    /** Audits the exchange, and replaces it by one that has read its snapshot. */
    void restart() {
        exchange.audit();
        long digest = exchange.stateDigest();
        SnapshotInput snapshot = new SnapshotInput();
        SnapshotOutput output = new SnapshotOutput((buffer, length) -> snapshot.onChunk(buffer, 0));
        exchange.writeTo(output);
        output.finish();
        exchange = new ReplicatedExchange(this::onBatch);
        exchange.readFrom(snapshot);
        assertThat(exchange.stateDigest()).as("digest after a restore").isEqualTo(digest);
    }

    ReplicatedExchange exchange() {
        return exchange;
    }
}
