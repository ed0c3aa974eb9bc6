package org.calx.gateway.internal.io;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataReader;
import io.helidon.common.buffers.DataWriter;
import io.helidon.webserver.CloseConnectionException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Semaphore;

/** A connection that has only blocking streams, as in a simulation or another web server. Virtual threads wait for them. */
public final class StreamLink implements Link {
    private final DataReader in;
    private final DataWriter out;
    private final Thread reader = Thread.currentThread();
    private final Semaphore mayRead = new Semaphore(0);
    private Sockets sockets;
    private Runnable onReady;
    private ByteBuffer input;
    private boolean isAtEnd;
    private Thread writer;
    private volatile RuntimeException writeFailure;
    private boolean isReaderDone;

    /** The calling thread must go on to {@link #awaitClosed}, where it reads. */
    public StreamLink(DataReader in, DataWriter out) {
        this.in = in;
        this.out = out;
    }

    @Override
    public void attach(Sockets newSockets, Runnable newOnReady) {
        sockets = newSockets;
        onReady = newOnReady;
        mayRead.release();
    }

    @Override
    public int read(ByteBuffer target) {
        if (input == null) {
            return isAtEnd ? -1 : 0;
        }
        int bytes = Math.min(target.remaining(), input.remaining());
        target.put(input.array(), input.position(), bytes);
        if (!input.position(input.position() + bytes).hasRemaining()) {
            input = null;
            mayRead.release();
        }
        return bytes;
    }

    @Override
    public boolean hasUnwritten() {
        return writer != null;
    }

    @Override
    public boolean hasUnread() {
        return input != null || isAtEnd;
    }

    @Override
    public void write(ByteBuffer source) {
        byte[] bytes = new byte[source.remaining()];
        source.get(bytes);
        writer = Thread.startVirtualThread(() -> {
            try {
                out.writeNow(BufferData.create(bytes));
            } catch (RuntimeException e) {
                writeFailure = e;
            }
            sockets.post(() -> {
                writer = null;
                onReady.run();
            });
        });
    }

    @Override
    public boolean flush() throws IOException {
        if (writeFailure != null) {
            throw new IOException(writeFailure);
        }
        return writer == null;
    }

    /** Interrupting a virtual thread that is blocked in a socket closes the socket. */
    @Override
    public synchronized void close() {
        if (writer != null) {
            writer.interrupt();
        }
        if (!isReaderDone) {
            reader.interrupt();
        }
    }

    /** Always ends by an interrupt. */
    @Override
    public void awaitClosed() throws InterruptedException {
        try {
            while (true) {
                mayRead.acquire();
                ByteBuffer next = next();
                sockets.post(() -> {
                    input = next;
                    isAtEnd = next == null;
                    onReady.run();
                });
            }
        } finally {
            synchronized (this) {
                isReaderDone = true;
            }
        }
    }

    /** Null at the end. */
    private ByteBuffer next() {
        try {
            in.ensureAvailable();
            return ByteBuffer.wrap(in.readBytes(in.available()));
        } catch (DataReader.InsufficientDataAvailableException | UncheckedIOException | CloseConnectionException _) {
            return null;
        }
    }
}
