package org.calx.grid.protocol.internal;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Joins a socket to a stream through the relay, with each direction's end. */
public final class PortBridge {
    private PortBridge() {}

    /**
     * Copies until both directions have ended or the stream is cut, and closes both.
     *
     * @param threads runs one direction
     */
    public static void join(SocketChannel socket, RelayStream stream, Executor threads) {
        CompletableFuture<Void> sent = CompletableFuture.runAsync(() -> send(socket, stream), threads);
        try (socket;
                stream) {
            String reason = stream.receive(Channels.newOutputStream(socket));
            if (reason.isEmpty() && !stream.hasEnded()) {
                // The socket takes no more, but its answer may still be on its way.
                reason = stream.receive(OutputStream.nullOutputStream());
            }
            if (reason.isEmpty()) {
                endOutput(socket);
                sent.join();
            }
        } catch (IOException e) {
            RelayStream.ended(e);
        }
    }

    private static void endOutput(SocketChannel socket) {
        try {
            socket.shutdownOutput();
        } catch (IOException e) {
            RelayStream.ended(e);
        }
    }

    private static void send(SocketChannel socket, RelayStream stream) {
        try {
            RelayStream.copy(Channels.newInputStream(socket), stream.output());
            stream.end("");
        } catch (IOException e) {
            stream.end("the connection was reset");
        }
    }
}
