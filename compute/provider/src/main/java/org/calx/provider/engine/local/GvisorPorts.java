package org.calx.provider.engine.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.provider.Tools;

/** Connects to a port on gVisor's loopback, which the host cannot see, through a copy of socat inside. */
final class GvisorPorts {
    private static final String CONNECTED = "starting data transfer loop";
    private static final int MAX_NOTICE_CHARS = 8_192;
    private static final long CONNECT_TIMEOUT_S = 20;
    private static final long GRACE_S = 5;
    private static final int BUFFER_BYTES = 1 << 16;

    /** Some servers bind "localhost" only as IPv6. */
    private static final List<String> LOOPBACK = List.of("TCP4:127.0.0.1:", "TCP6:[::1]:");

    private GvisorPorts() {}

    static SocketChannel connect(Gvisor kernel, int port) throws IOException {
        for (String address : LOOPBACK) {
            Process socat = Tools.system()
                    .builder(kernel.inside(
                            Login.SERVER_FOLDER + "/socat",
                            "-d",
                            "-d",
                            "-b" + BUFFER_BYTES,
                            "STDIO",
                            address + port + ",nodelay"))
                    .start();
            SocketChannel channel = null;
            try {
                CompletableFuture<Boolean> connected =
                        CompletableFuture.supplyAsync(() -> hasConnected(socat), GvisorPorts::inBackground);
                if (Waits.completeOnTimeout(connected, false, CONNECT_TIMEOUT_S, TimeUnit.SECONDS)
                        .join()) {
                    channel = asSocket(socat);
                    return channel;
                }
            } finally {
                if (channel == null) {
                    socat.destroyForcibly();
                }
            }
        }
        throw new IOException("nothing in the job listens on port " + port);
    }

    private static boolean hasConnected(Process socat) {
        return new Scanner(socat.getErrorStream(), UTF_8).findWithinHorizon(CONNECTED, MAX_NOTICE_CHARS) != null;
    }

    private static SocketChannel asSocket(Process socat) throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            SocketChannel near = SocketChannel.open(listener.getLocalSocketAddress());
            Socket far = listener.accept();
            if (!far.getRemoteSocketAddress().equals(near.getLocalAddress())) {
                far.close();
                near.close();
                throw new IOException("another program of the host took the connection");
            }
            near.socket().setTcpNoDelay(true);
            far.setTcpNoDelay(true);
            InputStream requests = far.getInputStream();
            OutputStream answers = far.getOutputStream();
            inBackground(() -> copy(requests, socat.getOutputStream()));
            inBackground(() -> {
                copy(socat.getInputStream(), answers);
                Waits.completeOnTimeout(socat.onExit(), socat, GRACE_S, TimeUnit.SECONDS)
                        .join()
                        .destroyForcibly();
            });
            return near;
        }
    }

    private static void copy(InputStream from, OutputStream to) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try (to) {
            for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                to.write(buffer, 0, count);
                to.flush();
            }
        } catch (IOException closed) {
            // The other direction ends with it.
        }
    }

    private static void inBackground(Runnable work) {
        Environment.start(Thread.ofPlatform().daemon().name("calx-port").unstarted(work));
    }
}
