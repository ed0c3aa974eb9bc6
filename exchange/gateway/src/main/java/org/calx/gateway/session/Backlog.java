package org.calx.gateway.session;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.calx.gateway.channel.Frame;
import org.calx.gateway.internal.io.Buffers;
import org.calx.gateway.internal.io.Link;

/**
 * The frames that wait for one client. It has bounds of its own. Once the client's socket is full, what waits beyond {@value
 * #FREE_BYTES} bytes also counts in the address's share of what may wait for all readers together.
 */
final class Backlog {
    private static final int FREE_BYTES = 1_024;

    /** So much is gathered for one write. It waits for the loop and not for the client, so it needs no share. */
    private static final int BATCH_BYTES = 16 * 1_024;

    private final int maxMessages;
    private final long maxBytes;
    private final Shares shares;
    private final String address;
    private final Buffers buffers;

    /** A frame that does not fill its array has borrowed it. Other arrays may be shared with other connections. */
    private final ArrayDeque<byte[]> frames = new ArrayDeque<>();

    private int takenOfFirst;
    private long bytes;
    private long sharedBytes;
    private int inputBytes;
    private int encodingBytes;

    /** Of the frames whose end the link has taken, but may not have written. */
    private long takenBytes;

    private boolean isBlocked;

    /** @param shares bytes that may wait for all readers together */
    Backlog(GatewayLimits limits, Shares shares, String address, Buffers buffers) {
        maxMessages = limits.maxQueuedMessages();
        maxBytes = limits.maxQueuedChars();
        this.shares = shares;
        this.address = address;
        this.buffers = buffers;
    }

    /** The limit is stated in characters, so the further bytes of one answer, such as a Chinese statement, do not count against it. */
    void allowForEncoding(int furtherBytes) {
        encodingBytes = Math.max(encodingBytes, furtherBytes);
    }

    void add(byte[] frame) {
        frames.add(frame);
        bytes += Frames.length(frame);
    }

    /** Adds a copy of a message. A slow client borrows nothing, since it would hold more than is counted. */
    void add(StringBuilder text) {
        byte[] borrowed = buffers.borrow();
        if (!isBlocked && Frames.writeText(text, borrowed)) {
            add(borrowed);
        } else {
            buffers.giveBack(borrowed);
            add(Frame.text(text.toString()).bytes());
        }
    }

    /**
     * Brings the address's share up to date.
     *
     * @return whether what waits is within all bounds
     */
    boolean reserve() {
        long needed = inputBytes + Math.max(0, bytes - (isBlocked ? FREE_BYTES : BATCH_BYTES));
        if (needed < sharedBytes) {
            shares.give(address, sharedBytes - needed);
        } else if (needed > sharedBytes && !shares.take(address, needed - sharedBytes)) {
            return false;
        }
        sharedBytes = needed;
        return frames.size() <= maxMessages && bytes - encodingBytes <= maxBytes;
    }

    /** Counts this much input in the address's share too, and returns whether it fits. */
    boolean reserveInput(int newBytes) {
        inputBytes = newBytes;
        return reserve();
    }

    /** Whether gathering more could make a client that reads look slow. */
    boolean isBatchFull() {
        return bytes >= Math.min(BATCH_BYTES, maxBytes / 2) || frames.size() >= maxMessages / 2;
    }

    /** Whether the socket has not taken all of the last write. */
    boolean isBlocked() {
        return isBlocked;
    }

    long bytes() {
        return bytes;
    }

    boolean isEmpty() {
        return bytes == 0;
    }

    /** Writes up to one buffer. */
    void writeTo(Link link) throws IOException {
        while (link.takesSingleFrames() && flush(link) && !frames.isEmpty()) {
            byte[] frame = frames.removeFirst();
            takenBytes += Frames.length(frame);
            link.write(ByteBuffer.wrap(frame, 0, Frames.length(frame)));
        }
        if (flush(link) && !frames.isEmpty()) {
            link.write(gather());
            flush(link);
        }
    }

    private boolean flush(Link link) throws IOException {
        isBlocked = !link.flush();
        if (!isBlocked) {
            bytes -= takenBytes;
            takenBytes = 0;
        }
        return !isBlocked;
    }

    private ByteBuffer gather() {
        ByteBuffer output = buffers.output();
        while (output.hasRemaining() && !frames.isEmpty()) {
            byte[] frame = frames.getFirst();
            int length = Frames.length(frame);
            int part = Math.min(output.remaining(), length - takenOfFirst);
            output.put(frame, takenOfFirst, part);
            takenOfFirst += part;
            if (takenOfFirst == length) {
                frames.removeFirst();
                takenOfFirst = 0;
                takenBytes += length;
                if (length < frame.length) {
                    buffers.giveBack(frame);
                }
            }
        }
        return output.flip();
    }

    /** Drops the frames of which nothing has been written. */
    void dropUnwritten() {
        while (frames.size() > (takenOfFirst > 0 ? 1 : 0)) {
            bytes -= Frames.length(frames.removeLast());
        }
    }

    /** Drops everything, and gives the share back. */
    void release() {
        frames.clear();
        inputBytes = 0;
        bytes = 0;
        reserve();
    }
}
