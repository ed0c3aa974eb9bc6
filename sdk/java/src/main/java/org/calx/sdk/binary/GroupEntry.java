package org.calx.sdk.binary;

/** A reusable view of an entry in the group that ends a message. */
public abstract class GroupEntry<T extends GroupEntry<T>> extends Block {
    private static final int GROUP_HEADER_LENGTH = 4;

    private final int messageLength;
    private final int entryLength;

    GroupEntry(int messageLength, int entryLength) {
        this.messageLength = messageLength;
        this.entryLength = entryLength;
    }

    /** Adds a message with this many entries, all fields zero. */
    public final <M extends Message<M>> M append(FrameSink sink, M message, int count) {
        message.append(sink, GROUP_HEADER_LENGTH + count * entryLength);
        int header = message.offset + messageLength;
        message.buffer.putChar(header, (char) entryLength).putChar(header + Character.BYTES, (char) count);
        return message;
    }

    /** How many entries a message has; -1 if its group does not fit the frame, or its entries are too short. */
    public final int count(Message<?> message) {
        int frame = message.offset - Frames.HEADER_LENGTH;
        int header = headerAt(message);
        int bytes = frame + Frames.length(message.buffer, frame) - (header + GROUP_HEADER_LENGTH);
        if (bytes < 0 || message.buffer.getChar(header) < entryLength) {
            return -1;
        }
        int count = message.buffer.getChar(header + Character.BYTES);
        return (long) count * message.buffer.getChar(header) <= bytes ? count : -1;
    }

    /** A later version may have a longer block before the group, and longer entries. */
    private static int headerAt(Message<?> message) {
        return message.offset + Frames.blockLength(message.buffer, message.offset - Frames.HEADER_LENGTH);
    }

    /** Views one of a message's entries, from 0. */
    @SuppressWarnings("unchecked")
    public final T wrap(Message<?> message, int index) {
        if (index < 0 || index >= count(message)) {
            throw new IndexOutOfBoundsException(index);
        }
        buffer = message.buffer;
        int header = headerAt(message);
        offset = header + GROUP_HEADER_LENGTH + index * buffer.getChar(header);
        return (T) this;
    }
}
