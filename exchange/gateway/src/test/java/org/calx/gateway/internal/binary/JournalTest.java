package org.calx.gateway.internal.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.calx.api.client.CommandBatch;
import org.calx.api.event.ExchangeEvent;
import org.calx.sdk.binary.FrameBuffer;
import org.calx.sdk.binary.Frames;
import org.calx.sdk.binary.Heartbeat;
import org.calx.sdk.binary.MessageListener;
import org.calx.sdk.binary.MessageReader;
import org.calx.sdk.binary.NewOrder;
import org.calx.sdk.binary.internal.Wire;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.Test;

class JournalTest {
    private static final int QUIET = 1;
    private static final int BUSY = 2;
    private static final int FRAMES_BEYOND_CAPACITY = 20_000;

    private final Journal journal = new Journal(0);
    private final Heartbeat frame = new Heartbeat();

    private void add(int key, int session) {
        long sequence = journal.last() + 1;
        frame.append(journal.entry(sequence, key, session)).sequence(sequence);
    }

    private static List<Long> take(Cursor cursor) {
        List<Long> taken = new ArrayList<>();
        for (int at = cursor.peek(); at != Cursor.NONE; at = cursor.peek()) {
            taken.add(Frames.number(cursor.buffer(), at));
            cursor.skip();
        }
        return taken;
    }

    @Test
    void aBusyAccountLosesItsOwnSlowReaderAndNobodyElses() {
        journal.start(10);
        add(QUIET, Journal.ALL);
        add(QUIET, 5);
        add(QUIET, 6);
        Cursor quiet = new Cursor(journal, QUIET, 6, 10);
        Cursor slow = new Cursor(journal, BUSY, 1, 10);
        assertThat(take(quiet)).containsExactly(11L, 13L);

        for (int i = 0; i < FRAMES_BEYOND_CAPACITY; i++) {
            add(BUSY, Journal.ALL);
        }
        add(QUIET, Journal.ALL);
        assertThat(slow.isLost()).isTrue();
        assertThat(quiet.isLost()).isFalse();
        assertThat(take(quiet)).containsExactly(journal.last());
        assertThat(journal.reaches(QUIET, 13)).isTrue();
        assertThat(journal.reaches(QUIET, 12)).isFalse();
        assertThat(journal.reaches(QUIET, journal.last() + 1)).isFalse();

        long after = journal.last() - 4_000;
        assertThat(take(new Cursor(journal, BUSY, 1, after)))
                .isEqualTo(LongStream.range(after + 1, journal.last()).boxed().toList());
    }

    @Test
    void requestsAndReportsPassWithoutAllocation() throws ProtocolException {
        FrameBuffer in = new FrameBuffer(0);
        FrameBuffer out = new FrameBuffer(Wire.BUFFER_BYTES);
        new NewOrder()
                .append(in)
                .instrumentId(1)
                .priceTicks(240)
                .quantityLots(1)
                .clientOrderId("id");
        RequestEncoder encoder = new RequestEncoder(new VenueMirror(Detail.ORDERS));
        RequestEncoder.Source source = new RequestEncoder.Source();
        CommandBatch batch = new CommandBatch();
        Reports reports = new Reports(journal);
        ExchangeEvent trade =
                new ExchangeEvent.Trade(1, 1, 240, 1, org.calx.model.Side.BUY, 2, BUSY, 0, 0, 1, QUIET, 0, 0);
        MessageReader reader = new MessageReader();
        MessageListener listener = new MessageListener() {};
        journal.start(1);
        Cursor cursor = new Cursor(journal, BUSY, 1, 1);
        com.sun.management.ThreadMXBean threads =
                (com.sun.management.ThreadMXBean) java.lang.management.ManagementFactory.getThreadMXBean();
        long bytes = 0;
        for (int i = 1; i <= 2 * FRAMES_BEYOND_CAPACITY; i++) {
            bytes = i == FRAMES_BEYOND_CAPACITY ? threads.getCurrentThreadAllocatedBytes() : bytes;
            batch.clear();
            out.clear();
            Frames.check(in.buffer(), 0, in.size());
            encoder.encode(in.buffer(), 0, source, batch);
            reports.onEvent(i, 0, trade);
            int report = cursor.peek();
            out.copy(cursor.buffer(), report);
            cursor.skip();
            reader.read(out.buffer(), 0, listener);
        }
        assertThat(threads.getCurrentThreadAllocatedBytes() - bytes).isLessThan(FRAMES_BEYOND_CAPACITY);
    }
}
