package org.calx.protocols.venue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** A TCP relay to a local port that can drop one direction, or be cut. */
public final class Cable implements AutoCloseable {
    public volatile boolean dropsRequests;
    volatile boolean dropsAnswers;
    final AtomicInteger droppedReads = new AtomicInteger();

    private final ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();

    /** Forwards a free local port to this one. */
    public Cable(int target) throws IOException {
        this(() -> target);
    }

    /** The same for a port that is known only by the first connection. */
    Cable(IntSupplier target) throws IOException {
        Thread.ofVirtual().start(() -> {
            try {
                while (true) {
                    Socket near = server.accept();
                    Socket far = new Socket(InetAddress.getLoopbackAddress(), target.getAsInt());
                    sockets.addAll(List.of(near, far));
                    Thread.ofVirtual().start(() -> copy(near, far, () -> dropsRequests));
                    Thread.ofVirtual().start(() -> copy(far, near, () -> dropsAnswers));
                }
            } catch (IOException _) {
                // Closed.
            }
        });
    }

    private void copy(Socket from, Socket to, BooleanSupplier drops) {
        byte[] bytes = new byte[1 << 16];
        boolean isBroken = false;
        try (from;
                to) {
            for (int length; (length = from.getInputStream().read(bytes)) >= 0; ) {
                isBroken |= drops.getAsBoolean();
                if (isBroken) {
                    droppedReads.incrementAndGet();
                } else {
                    to.getOutputStream().write(bytes, 0, length);
                }
            }
        } catch (IOException _) {
            // Cut.
        }
    }

    public int port() {
        return server.getLocalPort();
    }

    /** Ends the connections; later ones work. */
    public void cut() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        dropsRequests = false;
        dropsAnswers = false;
    }

    @Override
    public void close() throws IOException {
        server.close();
        cut();
    }
}
