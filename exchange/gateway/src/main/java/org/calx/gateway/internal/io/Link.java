package org.calx.gateway.internal.io;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The bytes of one connection. Once it is attached, it belongs to the loop's thread and never blocks it. */
public interface Link {
    /**
     * Hands it to the loop.
     *
     * @param onReady runs on the loop's thread when there may be input, or room for output that was kept
     */
    void attach(Sockets sockets, Runnable onReady) throws IOException;

    /**
     * Reads what has arrived.
     *
     * @return the number of bytes, which may be 0, or -1 at the end
     */
    int read(ByteBuffer target) throws IOException;

    /** Whether it holds input of which there will be no further notice. */
    boolean hasUnread();

    /** The input that waits in memory, apart from buffers of a fixed size. */
    default int queuedInputBytes() {
        return 0;
    }

    /** Sets whether input is reported. */
    default void watchInput(boolean isWatched) {}

    /** Whether each write must be exactly one WebSocket frame. */
    default boolean takesSingleFrames() {
        return false;
    }

    /** Takes all the bytes, and keeps those that the network does not take. Nothing may be kept from earlier. */
    void write(ByteBuffer source) throws IOException;

    /**
     * Writes what was kept.
     *
     * @return whether nothing is left
     */
    boolean flush() throws IOException;

    /** Whether output is kept, which may be an answer of TLS itself. */
    boolean hasUnwritten();

    /** Closes it at once. */
    void close();

    /** Blocks the thread that accepted the connection until {@link #close}. */
    default void awaitClosed() throws InterruptedException {}
}
