package org.calx.gateway.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class OutboundTest {
    private final Shares waiting = new Shares(1_000);
    private final CountDownLatch ended = new CountDownLatch(1);

    /** A reader that waits for what never comes, as that of a client who waits for its answer. */
    private static Thread reader() {
        return Thread.ofVirtual().start(() -> {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private Outbound open(DataWriter socket, Thread reader) {
        Outbound outbound = new Outbound(
                new FrameWriter(socket), GatewayLimits.defaults(), waiting, "address", reader, ended::countDown);
        outbound.start();
        return outbound;
    }

    @Test
    void aConnectionWhoseWriterFailsIsClosedAndHoldsNothing() throws InterruptedException {
        Thread reader = reader();
        Outbound outbound = open(new Socket(), reader);
        outbound.send("answer", () -> {
            throw new IllegalStateException("what goes before an answer fails, as the test wants it");
        });
        reader.join();
        ended.await();
        outbound.send("too late");
        assertThat(outbound.isClosing()).isTrue();
        assertThat(waiting.taken()).isZero();
    }

    @Test
    void anAddressCannotLetMoreWaitThanIsFree() throws InterruptedException {
        CountDownLatch reading = new CountDownLatch(1);
        Thread reader = reader();
        Socket socket = new Socket(reading);
        Outbound outbound = open(socket, reader);
        // The first 1,024 characters are everybody's own.
        outbound.send("x".repeat(1_324));
        socket.writing.await();
        outbound.send("x".repeat(200));
        assertThat(outbound.isClosing()).isFalse();
        outbound.send("x");
        assertThat(outbound.isClosing()).isTrue();
        assertThat(waiting.take("neighbour", 300)).isTrue();
        waiting.give("neighbour", 300);
        reading.countDown();
        ended.await();
        reader.interrupt();
        assertThat(waiting.taken()).isZero();
    }

    @Test
    void whatWaitsForASlowReaderGoesOutInOneWrite() throws InterruptedException {
        CountDownLatch reading = new CountDownLatch(1);
        Thread reader = reader();
        Socket socket = new Socket(reading);
        Outbound outbound = open(socket, reader);
        outbound.send("one");
        socket.writing.await();
        outbound.send("two");
        outbound.send("three");
        outbound.close(1000, "");
        reading.countDown();
        ended.await();
        reader.interrupt();
        assertThat(socket.written)
                .containsExactly("\u0081\u0003one", "\u0081\u0003two\u0081\u0005three\u0088\u0002\u0003\u00e8");
    }

    /** The other end of a socket that takes nothing before it is told to read. */
    private record Socket(CountDownLatch reading, CountDownLatch writing, List<String> written) implements DataWriter {
        Socket() {
            this(new CountDownLatch(0));
        }

        Socket(CountDownLatch reading) {
            this(reading, new CountDownLatch(1), new CopyOnWriteArrayList<>());
        }

        @Override
        public void write(BufferData... buffers) {
            writeNow(buffers);
        }

        @Override
        public void write(BufferData buffer) {
            writeNow(buffer);
        }

        @Override
        public void writeNow(BufferData... buffers) {
            writeNow(BufferData.create(buffers));
        }

        @Override
        public void writeNow(BufferData buffer) {
            writing.countDown();
            written.add(new String(buffer.readBytes(), StandardCharsets.ISO_8859_1));
            try {
                reading.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
