package org.calx.grid.job;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.calx.api.internal.env.Environment;
import org.calx.service.method.DataHandler;

/** The ends of a {@link Pipe} as blocking streams, which wait for as long as the pipe lasts. */
final class PipeStreams {
    private PipeStreams() {}

    private static long deadlineNs() {
        return Environment.nanoTime() + DataHandler.MAX_WAIT.toNanos();
    }

    private static IOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("the service is stopping");
    }

    /** Reads a pipe, and reports the size of each block and the reason for the pipe's end. */
    static final class In extends InputStream {
        private final Pipe pipe;
        private final IntConsumer onBytes;
        private final Consumer<String> onEnd;
        private ByteBuffer block = ByteBuffer.allocate(0);
        private long position;

        In(Pipe pipe, IntConsumer onBytes, Consumer<String> onEnd) {
            this.pipe = pipe;
            this.onBytes = onBytes;
            this.onEnd = onEnd;
        }

        @Override
        public int read() throws IOException {
            return fill() ? Byte.toUnsignedInt(block.get()) : -1;
        }

        @Override
        public int available() {
            return block.remaining();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (length > 0 && !fill()) {
                return -1;
            }
            int count = Math.min(length, block.remaining());
            block.get(bytes, offset, count);
            return count;
        }

        private boolean fill() throws IOException {
            try {
                while (!block.hasRemaining()) {
                    block = ByteBuffer.wrap(pipe.read(position, deadlineNs()));
                    position += block.remaining();
                    onBytes.accept(block.remaining());
                }
                return true;
            } catch (EOFException e) {
                onEnd.accept(e.getMessage());
                return false;
            } catch (InterruptedException _) {
                throw interrupted();
            }
        }
    }

    /** Writes blocks of at most {@link Pipe#CAPACITY_BYTES}. Closing it ends the pipe. */
    static final class Out extends OutputStream {
        private final Pipe pipe;
        private long position;

        Out(Pipe pipe) {
            this.pipe = pipe;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            byte[] block = Arrays.copyOfRange(bytes, offset, offset + length);
            try {
                boolean isWritten = false;
                while (!isWritten) {
                    isWritten = pipe.write(position, block, deadlineNs());
                }
                position += length;
            } catch (InterruptedException _) {
                throw interrupted();
            }
        }

        @Override
        public void close() {
            pipe.end("");
        }
    }
}
