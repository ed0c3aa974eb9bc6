package org.calx.cluster;

import static io.aeron.logbuffer.FrameDescriptor.FRAME_ALIGNMENT;
import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;

import io.aeron.archive.Archive;
import io.aeron.logbuffer.FrameDescriptor;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * What is left of a write to a recording that a crash interrupted: half a fragment, and later pages that reached the disk before an
 * earlier one. This member never acknowledged it, so it is erased.
 */
@NullMarked
final class TornTail {
    private static final System.Logger LOGGER = System.getLogger("org.calx.cluster");
    private static final int SECTOR_BYTES = 512;
    private static final int MAX_WRITE_BYTES = Archive.Configuration.FILE_IO_MAX_LENGTH_DEFAULT;

    private final UnsafeBuffer bytes;

    private TornTail(UnsafeBuffer bytes) {
        this.bytes = bytes;
    }

    /**
     * Erases a torn tail, and syncs the file: a killed process may have left its last write in memory only.
     *
     * @param segment the last file of a recording
     * @param startOffset of its first fragment, in bytes
     * @return the offset behind its last whole fragment
     * @throws IOException if the file cannot be read or synced
     */
    static int cut(Path segment, int startOffset) throws IOException {
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.READ, StandardOpenOption.WRITE);
                Arena arena = Arena.ofConfined()) {
            long address = file.map(FileChannel.MapMode.READ_ONLY, 0, file.size(), arena)
                    .address();
            TornTail tail = new TornTail(new UnsafeBuffer(address, Math.toIntExact(file.size())));
            int last = startOffset;
            int end = startOffset;
            while (tail.fragmentLength(end) > 0) {
                last = end;
                end += tail.fragmentLength(end);
            }
            // A sector that was never written is zero. Anything else is damage, which is reported when it is read.
            if (tail.isZero(end, BitUtil.align(end + 1, SECTOR_BYTES))) {
                end = tail.isTorn(last, end) ? last : end;
                ByteBuffer zeros = ByteBuffer.allocate(tail.remainsLength(end));
                if (zeros.hasRemaining()) {
                    LOGGER.log(System.Logger.Level.WARNING, "{0} ends with half a write, which is cut off", segment);
                }
                while (zeros.hasRemaining()) {
                    file.write(zeros, end + zeros.position());
                }
            }
            file.force(true);
            return end;
        }
    }

    /** With header and alignment; 0 unless a fragment begins here and ends within the file. */
    private int fragmentLength(int offset) {
        int roomBytes = bytes.capacity() - offset;
        int length = roomBytes < HEADER_LENGTH ? 0 : FrameDescriptor.frameLength(bytes, offset);
        return length < HEADER_LENGTH || length > roomBytes ? 0 : BitUtil.align(length, FRAME_ALIGNMENT);
    }

    /** Whether a fragment lacks its last sector. The archive keeps the checksum in place of the session's id. */
    private boolean isTorn(int start, int end) {
        int lastSector = (end - 1) & -SECTOR_BYTES;
        return lastSector > start
                && !FrameDescriptor.isPaddingFrame(bytes, start)
                && isZero(lastSector, end)
                && FrameDescriptor.frameSessionId(bytes, start)
                        != new FragmentChecksum()
                                .compute(bytes.addressOffset(), start + HEADER_LENGTH, end - start - HEADER_LENGTH);
    }

    /** How many bytes from this offset on one write can have left, up to the last that is not zero. */
    private int remainsLength(int offset) {
        int end = Math.min(bytes.capacity(), offset + MAX_WRITE_BYTES);
        while (end > offset && bytes.getByte(end - 1) == 0) {
            end--;
        }
        return Math.max(0, end - offset);
    }

    private boolean isZero(int from, int to) {
        for (int offset = from; offset < Math.min(to, bytes.capacity()); offset++) {
            if (bytes.getByte(offset) != 0) {
                return false;
            }
        }
        return true;
    }
}
