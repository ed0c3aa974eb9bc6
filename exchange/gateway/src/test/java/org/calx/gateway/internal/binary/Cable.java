package org.calx.gateway.internal.binary;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.calx.sdk.binary.internal.Wire;

/** A TCP relay on this machine that a test can cut without the gateway noticing. */
final class Cable implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final List<Socket> clientSides = new CopyOnWriteArrayList<>();
    private final List<Socket> gatewaySides = new CopyOnWriteArrayList<>();

    /** While set, what the gateway sends is lost. */
    volatile boolean losesAnswers;

    Cable(TestGateway gateway) throws IOException {
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    Socket client = server.accept();
                    Socket target = new Socket(
                            InetAddress.getLoopbackAddress(),
                            gateway.binary.address().port());
                    clientSides.add(client);
                    gatewaySides.add(target);
                    Thread.startVirtualThread(() -> relay(client, target, () -> false));
                    Thread.startVirtualThread(() -> relay(target, client, () -> losesAnswers));
                }
            } catch (IOException closed) {
                cut();
            }
        });
    }

    private static void relay(Socket from, Socket to, BooleanSupplier loses) {
        byte[] bytes = new byte[Wire.BUFFER_BYTES];
        try {
            for (int count = from.getInputStream().read(bytes);
                    count > 0;
                    count = from.getInputStream().read(bytes)) {
                to.getOutputStream().write(bytes, 0, loses.getAsBoolean() ? 0 : count);
            }
            to.shutdownOutput();
        } catch (IOException cut) {
            System.getLogger(Cable.class.getName()).log(System.Logger.Level.DEBUG, "the cable is cut", cut);
        }
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** Breaks the clients' connections. */
    void cut() {
        CloseHelper.quietCloseAll(clientSides);
    }

    /** Also takes no more connections. */
    void unplug() throws IOException {
        server.close();
        cut();
    }

    @Override
    public void close() throws IOException {
        unplug();
        CloseHelper.quietCloseAll(gatewaySides);
    }
}
