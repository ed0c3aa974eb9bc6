package org.calx.sdk.binary.internal;

import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import org.calx.sdk.binary.FrameBuffer;
import org.calx.sdk.binary.Frames;

/** Frames over a TCP connection, with or without TLS. It waits only if its channel does. Not thread-safe. */
public final class Wire {
    /** What {@link #peek} returns if no frame is complete. */
    public static final int NONE = -1;

    /** The size of the input buffer, and of the output buffer until it has to grow. */
    public static final int BUFFER_BYTES = 64 * 1024;

    private final SocketChannel channel;
    private final Tls tls;
    private final ByteBuffer in = Frames.allocate(BUFFER_BYTES);
    private final FrameBuffer out = new FrameBuffer(BUFFER_BYTES);
    private int readAt;
    private int writtenTo;

    /** @param engine null for plain TCP */
    public Wire(SocketChannel channel, SSLEngine engine) throws IOException {
        this.channel = channel;
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        tls = engine == null ? null : new Tls(channel, engine);
    }

    public SocketChannel channel() {
        return channel;
    }

    /** The buffer that {@link #peek} points into. */
    public ByteBuffer in() {
        return in;
    }

    public FrameBuffer out() {
        return out;
    }

    /** Reads from the socket, once all complete frames are taken. @return bytes gained @throws EOFException at the end of the stream */
    public int read() throws IOException {
        in.flip().position(readAt).compact();
        readAt = 0;
        int bytes = tls == null ? channel.read(in) : tls.read(in);
        if (bytes < 0) {
            throw new EOFException("the connection was closed");
        }
        return bytes;
    }

    /** Whether {@link #read} may gain bytes although the socket has none. */
    public boolean hasUndecrypted() {
        return tls != null && tls.hasUndecrypted();
    }

    /** Where the next complete frame starts in {@link #in}, or {@link #NONE}. */
    public int peek() throws ProtocolException {
        return Frames.check(in, readAt, in.position()) == 0 ? NONE : readAt;
    }

    /** Passes the frame that {@link #peek} found. Its bytes stay until the next {@link #read}. */
    public void skip() {
        readAt += Frames.length(in, readAt);
    }

    /** Writes as much as the socket takes. @return bytes taken from {@link #out} */
    public int flush() throws IOException {
        if (tls != null) {
            tls.flush();
        }
        ByteBuffer buffer = out.buffer();
        int end = buffer.position();
        int start = writtenTo;
        try {
            boolean isTaken = true;
            while (writtenTo < end && isTaken) {
                // The JDK copies all that is offered, also what the socket then leaves.
                buffer.limit(Math.min(end, writtenTo + BUFFER_BYTES)).position(writtenTo);
                int bytes = tls == null ? channel.write(buffer) : tls.write(buffer);
                isTaken = tls == null ? !buffer.hasRemaining() : bytes > 0;
                writtenTo += bytes;
            }
        } finally {
            buffer.clear().position(end);
        }
        int taken = writtenTo - start;
        dropWritten(buffer, end);
        return taken;
    }

    private void dropWritten(ByteBuffer buffer, int end) {
        if (writtenTo == end) {
            out.reset();
            writtenTo = 0;
        } else if (writtenTo >= end - writtenTo) {
            buffer.flip().position(writtenTo).compact();
            writtenTo = 0;
        }
    }

    /** Bytes that the socket has not taken yet. */
    public int unwritten() {
        return out.size() - writtenTo + (tls == null ? 0 : tls.unwritten());
    }

    /** Closes the socket at once. */
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            System.getLogger(Wire.class.getName()).log(System.Logger.Level.DEBUG, "cannot close a socket", e);
        }
    }
}
