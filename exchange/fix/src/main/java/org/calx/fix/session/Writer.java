package org.calx.fix.session;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Writes to one client on a thread of its own, so that nobody else waits for a slow reader. Any thread may queue. */
final class Writer implements Runnable {
    private static final long MAX_QUEUED_BYTES = 16L << 20;
    /** What a connection may always queue, however much the others have. */
    private static final long GUARANTEED_BYTES = 256L << 10;

    private static final long MAX_TOTAL_BYTES = Runtime.getRuntime().maxMemory() / 8;
    private static final Output END = new Output.Text("");

    private final Socket socket;
    private final Runnable abort;
    private final AtomicLong totalBytes;
    private final BlockingQueue<Output> queue = new LinkedBlockingQueue<>();
    private long queuedBytes;
    private boolean isEnded;

    /** @param totalBytes what all connections have queued */
    Writer(Socket socket, Runnable abort, AtomicLong totalBytes) {
        this.socket = socket;
        this.abort = abort;
        this.totalBytes = totalBytes;
    }

    /** Queues output, or aborts the connection if too much is queued. */
    synchronized void write(Output output) {
        if (isEnded) {
            return;
        }
        if (queuedBytes > MAX_QUEUED_BYTES || queuedBytes > GUARANTEED_BYTES && totalBytes.get() > MAX_TOTAL_BYTES) {
            end();
            abort.run();
            return;
        }
        count(output.sizeBytes());
        queue.add(output);
    }

    /** Ends the stream after what is queued. */
    synchronized void end() {
        isEnded = true;
        queue.add(END);
    }

    private synchronized void count(long bytes) {
        queuedBytes += bytes;
        totalBytes.addAndGet(bytes);
    }

    @Override
    public void run() {
        try {
            OutputStream out = new BufferedOutputStream(socket.getOutputStream());
            for (Output next = queue.take(); next != END; next = queue.take()) {
                next.writeTo(out);
                count(-next.sizeBytes());
                if (queue.isEmpty()) {
                    out.flush();
                }
            }
            out.flush();
            // Closing with unread input would reset the connection, and the client could lose the Logout.
            socket.shutdownOutput();
        } catch (IOException | InterruptedException _) {
            abort.run();
        } finally {
            synchronized (this) {
                isEnded = true;
                count(-queuedBytes);
                queue.clear();
            }
        }
    }
}
