package org.calx.api.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.broadcast.BroadcastBufferDescriptor;
import org.agrona.concurrent.broadcast.BroadcastTransmitter;
import org.junit.jupiter.api.Test;

/** The writer laps the ring just before a reader looks at a record's header, as when the reader's thread is preempted there. */
class RingReaderTest {
    private static final int CAPACITY = 1_024;
    private static final int MAX_MESSAGE_BYTES = 100;
    private static final int ROUNDS = 500;

    private final ByteBuffer memory = ByteBuffer.allocateDirect(CAPACITY + BroadcastBufferDescriptor.TRAILER_LENGTH);
    private final BroadcastTransmitter writer = new BroadcastTransmitter(new UnsafeBuffer(memory));
    private final Random random = new Random(1);
    private int written;
    private int readsUntilLap;

    @Test
    void anOvertakenReaderGetsOnlyWholeRecordsAndReachesTheNewest() {
        RingReader reader = new RingReader(new UnsafeBuffer(memory) {
            @Override
            public int getInt(int index) {
                if (--readsUntilLap == 0) {
                    write(CAPACITY / Long.BYTES);
                }
                return super.getInt(index);
            }
        });
        UnsafeBuffer copy = new UnsafeBuffer(new byte[MAX_MESSAGE_BYTES]);
        int last = 0;
        for (int round = 0; round < ROUNDS; round++) {
            write(3);
            readsUntilLap = 1 + random.nextInt(6);
            while (reader.next()) {
                int length = reader.copyTo(copy);
                assertThat(reader.typeId()).isGreaterThan(last);
                last = reader.typeId();
                assertThat(copy.byteArray()).startsWith(message(last));
                assertThat(length).isEqualTo(message(last).length);
            }
            assertThat(last).isEqualTo(written);
        }
    }

    private void write(int count) {
        for (int i = 0; i < count; i++) {
            byte[] message = message(++written);
            writer.transmit(written, new UnsafeBuffer(message), 0, message.length);
        }
    }

    private static byte[] message(int number) {
        Random content = new Random(number);
        byte[] bytes = new byte[1 + content.nextInt(MAX_MESSAGE_BYTES)];
        content.nextBytes(bytes);
        return bytes;
    }
}
