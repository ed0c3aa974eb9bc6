package org.calx.grid.protocol.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.ReentrantLock;
import org.calx.grid.state.Texts;

/**
 * A byte stream over an upgraded HTTP connection. Proxies pass on no half-close, so it has frames. Each starts with a big-endian 32-bit
 * number: n &gt; 0 is followed by n bytes, 0 keeps the connection alive, and n &lt; 0 ends this direction with a reason of -n - 1 bytes.
 * One thread may write while another reads.
 */
public final class RelayStream implements Duplex, Closeable {
    /** The most that is read or written at once. */
    public static final int BLOCK_BYTES = 128 << 10;

    /** The reason that {@link #receive} gives if the connection ends without an end frame. */
    public static final String CUT = "the connection through the venue was cut";

    private static final int FIRST_BLOCK_BYTES = 4 << 10;
    private static final int MAX_REASON_BYTES = 1_000;
    private static final int MAX_MESSAGE_BYTES = 16 << 10;

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private final ReentrantLock writing = new ReentrantLock();
    private final byte[] header = new byte[Integer.BYTES];
    private byte[] frame = new byte[0];
    private int unreadBytes;
    private volatile String reason;

    /**
     * Takes over a connection. If the socket has a read timeout, each timeout sends a keep-alive frame and the read goes on.
     *
     * @param in the socket's input, which may have buffered what followed the HTTP head
     */
    public RelayStream(Socket socket, InputStream in) throws IOException {
        this.socket = socket;
        this.in = in;
        out = socket.getOutputStream();
    }

    /** A buffer for the next read. It grows only while reads fill it, so that a quiet connection stays small. */
    public static byte[] nextBlock(byte[] block, int readBytes) {
        return readBytes == block.length && block.length < BLOCK_BYTES
                ? new byte[Math.clamp(block.length * 4L, FIRST_BLOCK_BYTES, BLOCK_BYTES)]
                : block;
    }

    /** Copies until the input ends, and passes on each read at once. */
    public static void copy(InputStream from, OutputStream to) throws IOException {
        byte[] block = new byte[FIRST_BLOCK_BYTES];
        for (int count = from.read(block); count >= 0; count = from.read(block)) {
            to.write(block, 0, count);
            to.flush();
            block = nextBlock(block, count);
        }
    }

    /** What arrives. It ends at an end frame, and throws {@link EOFException} if the connection ends without one. */
    public InputStream input() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                if (!hasFrame()) {
                    return -1;
                }
                int count = readSome(bytes, offset, Math.min(length, unreadBytes));
                unreadBytes -= count;
                return count;
            }
        };
    }

    /** Sends each write as a frame. */
    public OutputStream output() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                writeFrame(length, bytes, offset, length);
            }
        };
    }

    /**
     * Reads one whole frame.
     *
     * @throws EOFException with the other end's reason, if it has ended
     */
    public byte[] readMessage() throws IOException {
        if (!hasFrame()) {
            throw new EOFException(reason);
        }
        if (unreadBytes > MAX_MESSAGE_BYTES) {
            throw new ProtocolException("a message is too long");
        }
        byte[] message = readFully(new byte[unreadBytes]);
        unreadBytes = 0;
        return message;
    }

    /** Whether the other end has sent an end frame. */
    public boolean hasEnded() {
        return reason != null;
    }

    /** Whether all that has been taken from the socket has been read, and the stream has not ended. */
    public boolean isQuiet() throws IOException {
        return reason == null && unreadBytes == 0 && in.available() == 0;
    }

    private boolean hasFrame() throws IOException {
        while (unreadBytes == 0 && reason == null) {
            int number = ByteBuffer.wrap(readFully(header)).getInt();
            if (number >= 0) {
                unreadBytes = number;
            } else if (~number > MAX_REASON_BYTES) {
                throw new ProtocolException("a reason is too long");
            } else {
                reason = Texts.line(new String(readFully(new byte[~number]), UTF_8))
                        .strip();
            }
        }
        return reason == null;
    }

    private byte[] readFully(byte[] bytes) throws IOException {
        int count = 0;
        while (count < bytes.length) {
            count += readSome(bytes, count, bytes.length - count);
        }
        return bytes;
    }

    private int readSome(byte[] bytes, int offset, int length) throws IOException {
        while (true) {
            try {
                int count = in.read(bytes, offset, length);
                if (count < 0) {
                    throw new EOFException(CUT);
                }
                return count;
            } catch (SocketTimeoutException quiet) {
                keepAlive();
            }
        }
    }

    private void keepAlive() throws IOException {
        if (writing.tryLock()) {
            try {
                out.write(new byte[Integer.BYTES]);
            } finally {
                writing.unlock();
            }
        }
    }

    private void writeFrame(int number, byte[] bytes, int offset, int length) throws IOException {
        writing.lock();
        try {
            if (frame.length < Integer.BYTES + length) {
                frame = new byte[Integer.BYTES + Math.max(length, Math.min(2 * length, BLOCK_BYTES))];
            }
            ByteBuffer.wrap(frame).putInt(number).put(bytes, offset, length);
            out.write(frame, 0, Integer.BYTES + length);
        } finally {
            writing.unlock();
        }
    }

    @Override
    public void send(InputStream from) {
        try {
            copy(from, output());
        } catch (IOException e) {
            ended(e);
        }
    }

    @Override
    public void end(String why) {
        byte[] text = why.getBytes(UTF_8);
        int length = Math.min(text.length, MAX_REASON_BYTES);
        try {
            writeFrame(~length, text, 0, length);
        } catch (IOException e) {
            ended(e);
        }
    }

    @Override
    public String receive(OutputStream to) {
        InputStream from = input();
        byte[] block = new byte[FIRST_BLOCK_BYTES];
        try {
            for (int count = from.read(block); count >= 0; count = from.read(block)) {
                if (!passOn(block, count, to)) {
                    return "";
                }
                block = nextBlock(block, count);
            }
            return reason;
        } catch (IOException e) {
            return CUT;
        }
    }

    private static boolean passOn(byte[] block, int count, OutputStream to) {
        try {
            to.write(block, 0, count);
            to.flush();
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    @Override
    public void close() {
        closeQuietly(socket);
    }

    /** Closes a connection of which nothing more is needed. */
    public static void closeQuietly(Closeable connection) {
        try {
            connection.close();
        } catch (IOException e) {
            ended(e);
        }
    }

    /** Notes the failure of a connection whose other end may leave at any time. */
    public static void ended(IOException cause) {
        System.getLogger(RelayStream.class.getName()).log(System.Logger.Level.TRACE, "a connection has ended", cause);
    }
}
