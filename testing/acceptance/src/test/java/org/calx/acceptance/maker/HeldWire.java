package org.calx.acceptance.maker;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A wire between clients and a server of this machine that can swallow what either side says, and be cut. */
final class HeldWire implements AutoCloseable {
    private final ServerSocket door = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final int serverPort;
    private volatile boolean isHeld;
    private volatile boolean areClientsHeld;

    HeldWire(int serverPort) throws IOException {
        this.serverPort = serverPort;
        Thread.ofVirtual().start(this::serve);
    }

    int port() {
        return door.getLocalPort();
    }

    /** Swallows what the server says from now on. */
    void hold() {
        isHeld = true;
    }

    /** Swallows what clients say from now on. */
    void holdClients() {
        areClientsHeld = true;
    }

    /** Breaks all connections; new ones are whole. */
    void cut() {
        sockets.forEach(HeldWire::close);
        sockets.clear();
        isHeld = false;
        areClientsHeld = false;
    }

    private void serve() {
        while (!door.isClosed()) {
            try {
                Socket client = door.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
                sockets.add(client);
                sockets.add(server);
                Thread.ofVirtual().start(() -> pass(client, server, false));
                Thread.ofVirtual().start(() -> pass(server, client, true));
            } catch (IOException e) {
                // Closed, which ends the loop, or the server takes nobody, which the client sees.
            }
        }
    }

    private void pass(Socket from, Socket to, boolean isFromServer) {
        byte[] bytes = new byte[8_192];
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int length = in.read(bytes); length >= 0; length = in.read(bytes)) {
                if (isFromServer ? !isHeld : !areClientsHeld) {
                    out.write(bytes, 0, length);
                }
            }
        } catch (IOException e) {
            // Cut.
        }
        close(from);
        close(to);
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // It is gone either way.
        }
    }

    @Override
    public void close() {
        try {
            door.close();
        } catch (IOException e) {
            // It is gone either way.
        }
        cut();
    }
}
