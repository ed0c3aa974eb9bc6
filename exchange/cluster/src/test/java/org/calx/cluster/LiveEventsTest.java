package org.calx.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.calx.api.client.EventCursor;
import org.calx.api.client.internal.LiveEvents;
import org.calx.api.client.internal.Wakeups;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.wire.EventDecoder;
import org.calx.model.Currency;
import org.calx.model.RejectReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The two ways that a hosted node's events take: at once to readers in its process, and in blocks to the recorder. */
@Timeout(60)
class LiveEventsTest {
    private static final int RING_BYTES = 4_096;

    private final LiveEvents live = new LiveEvents(new Wakeups(), RING_BYTES);
    private final List<Long> seen = new ArrayList<>();
    private final EventReader reader = (sequence, _, _, event) -> {
        assertThat(((ExchangeEvent.CommandResult) event).reference()).isEqualTo(sequence);
        seen.add(sequence);
    };

    @Test
    void aReaderJoinsOnlyWhereNoEventIsMissing() {
        EventEncoder encoder = encoder((batch, length, _, _) -> live.add(batch, length));
        emit(encoder, 5);
        LiveEvents.Reader present = live.reader(new EventCursor(live.lastSequence()));
        LiveEvents.Reader past = live.reader(new EventCursor(2));
        emit(encoder, 3);

        assertThat(past.poll(reader, 100)).isZero();
        assertThat(past.hasJoined()).isFalse();
        assertThat(present.poll(reader, 2)).isEqualTo(2);
        assertThat(present.poll(reader, 2)).isOne();
        assertThat(present.hasJoined()).isTrue();
        assertThat(seen).containsExactly(6L, 7L, 8L);
    }

    /** More batches than are kept decoded, so that the oldest come from their bytes. */
    @Test
    void readersShareTheNewestEventsAndAllSeeWhatWasEncoded() {
        LiveEvents large = new LiveEvents(new Wakeups(), 4 << 20);
        LiveEvents.Reader slow = large.reader(new EventCursor(0));
        LiveEvents.Reader prompt = large.reader(new EventCursor(0));
        List<List<Object>> encoded = new ArrayList<>();
        List<List<Object>> early = new ArrayList<>();
        List<List<Object>> late = new ArrayList<>();
        EventCursor plain = new EventCursor(0);
        EventEncoder encoder = encoder((batch, length, _, _) -> {
            plain.onBatch(batch, 0, length, into(encoded));
            large.add(batch, length);
            prompt.poll(into(early), 1);
        });
        emit(encoder, 20_000);
        // A command of several batches.
        encoder.begin(7);
        for (int account = 0; account < 100; account++) {
            encoder.requirementChanged(account, Currency.USD, account);
        }
        encoder.commandResult(1, 1, 1, RejectReason.NONE, 0, false);
        slow.poll(into(late), Integer.MAX_VALUE);

        assertThat(early).hasSize(20_101).isEqualTo(encoded).isEqualTo(late);
        assertThat(late.getLast().getLast()).isSameAs(early.getLast().getLast());
        assertThat(late.getFirst().getLast()).isNotSameAs(early.getFirst().getLast());
    }

    private static EventReader into(List<List<Object>> calls) {
        return (sequence, timestampNs, isLast, event) -> calls.add(List.of(sequence, timestampNs, isLast, event));
    }

    /** The ring holds about fifty events, so the writer overtakes the reader again and again, also in the middle of a batch. */
    @Test
    void anOvertakenReaderFillsItsGapsFromTheRecordingAndSeesEachEventOnce() {
        int count = 50_000;
        List<DirectBuffer> recording = new ArrayList<>();
        emit(encoder((batch, length, _, _) -> recording.add(copy(batch, length))), count);
        EventCursor cursor = new EventCursor(0);
        LiveEvents.Reader place = live.reader(cursor);
        CompletableFuture<Void> writer =
                CompletableFuture.runAsync(() -> recording.forEach(batch -> live.add(batch, batch.capacity())));

        while (cursor.lastSequence() < count && !writer.isCompletedExceptionally()) {
            if (place.poll(reader, 3) == 0 && place.hasGap()) {
                DirectBuffer next = recording.get((int) cursor.lastSequence());
                cursor.onBatch(next, 0, next.capacity(), reader);
            }
        }

        writer.join();
        assertThat(seen).isEqualTo(LongStream.rangeClosed(1, count).boxed().toList());
    }

    @Test
    void theRecorderGetsTheFirstBatchAtOnceAndLaterOnesTogether() {
        EventCursor recorded = new EventCursor(0);
        HeldBatches held = new HeldBatches((batch, length) -> recorded.onBatch(batch, 0, length, reader), 0);
        EventEncoder encoder = encoder((batch, length, _, _) -> held.add(batch, length));
        assertThat(held.isDue(0)).isFalse();

        emit(encoder, 1);
        assertThat(held.isDue(0)).isTrue();
        held.release(0);
        emit(encoder, 3);
        assertThat(held.isDue(HeldBatches.MAX_DELAY_NS - 1)).isFalse();
        assertThat(held.isDue(HeldBatches.MAX_DELAY_NS)).isTrue();
        held.release(0);
        assertThat(seen).containsExactly(1L, 2L, 3L, 4L);

        emit(encoder, HeldBatches.MAX_BYTES / Long.BYTES);
        assertThat(held.isDue(0)).as("when much waits").isTrue();
    }

    private static EventEncoder encoder(EventSink sink) {
        return new EventEncoder(sink, EventDecoder.MAX_BATCH_LENGTH);
    }

    /** Each event has its own number as its reference. */
    private static void emit(EventEncoder encoder, int count) {
        for (int i = 0; i < count; i++) {
            encoder.begin(i);
            encoder.commandResult(1, 1, i, RejectReason.NONE, encoder.sequence() + 1, false);
        }
    }

    private static DirectBuffer copy(DirectBuffer batch, int length) {
        byte[] bytes = new byte[length];
        batch.getBytes(0, bytes);
        return new UnsafeBuffer(bytes);
    }
}
