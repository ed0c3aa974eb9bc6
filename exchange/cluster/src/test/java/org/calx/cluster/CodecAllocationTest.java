package org.calx.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.calx.api.client.OrderRequest;
import org.calx.api.wire.CommandEncoder;
import org.calx.api.wire.EventDecoder;
import org.calx.core.engine.Exchange;
import org.calx.model.OrderType;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.junit.jupiter.api.Test;

class CodecAllocationTest {
    private static final int CALLS = 50_000;

    /** On a busy machine the compiler may come late; until then what it will leave out is allocated. */
    private static final int MOST_ROUNDS = 1_000;

    private final EventEncoder events =
            new EventEncoder((buffer, length, first, last) -> {}, EventDecoder.MAX_BATCH_LENGTH);

    @Test
    void encodingTheEventsOfAnOrderAllocatesNothing() {
        assertThat(allocatedBy(this::tellOrder)).isLessThan(CALLS);
    }

    @Test
    void decodingAnOrderAllocatesNothing() {
        CommandDecoder decoder = new CommandDecoder(new Exchange(events));
        CommandEncoder encoder = new CommandEncoder(1, 1);
        int length = encoder.submitOrder(1, OrderRequest.limit(1, 1, Side.BUY, 250, 1));
        assertThat(allocatedBy(() -> decoder.onCommand(1, encoder.buffer(), 0, length)))
                .isLessThan(CALLS);
        assertThat(decoder.ignored()).isZero();
    }

    private void tellOrder() {
        events.begin(1);
        events.orderAccepted(1, 1, 1, Side.BUY, OrderType.LIMIT, TimeInForce.DAY, false, 250, 10, 1, 2, 3, 4);
        events.trade(1, 1, 250, 5, Side.BUY, 1, 1, 5, 100, 2, 2, 0, 100);
        events.positionChanged(1, 1, 5, 1_000);
        events.orderRested(1, 1, 1, Side.BUY, 250, 5);
        events.commandResult(1, 1, 1, RejectReason.NONE, 1, false);
    }

    /** Bytes of the first round of calls that allocated less than one a call, else of the last. */
    private static long allocatedBy(Runnable work) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long bytes = Long.MAX_VALUE;
        for (int round = 0; round < MOST_ROUNDS && bytes >= CALLS; round++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < CALLS; i++) {
                work.run();
            }
            bytes = threads.getCurrentThreadAllocatedBytes() - before;
        }
        return bytes;
    }
}
