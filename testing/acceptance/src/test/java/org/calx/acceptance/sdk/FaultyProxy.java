package org.calx.acceptance.sdk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.IntSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Stands before a gateway, at a port that outlives it, and lets a test drop or repeat what the gateway sends. */
final class FaultyProxy implements AutoCloseable {
    private static final Pattern CONTENT_LENGTH = Pattern.compile("(?i)content-length: (\\d+)");

    private final ServerSocket listener = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    private final IntSupplier gatewayPort;
    private final Faults faults;

    /** What becomes of a WebSocket message or an HTTP answer. */
    enum Fate {
        PASS,
        DROP,
        REPEAT,
        CUT
    }

    interface Faults {
        Fate of(String message);
    }

    /** @param gatewayPort not positive while the gateway is down */
    FaultyProxy(IntSupplier gatewayPort, Faults faults) throws IOException {
        this.gatewayPort = gatewayPort;
        this.faults = faults;
        start(() -> {
            while (true) {
                Socket client = listener.accept();
                start(() -> serve(client));
            }
        });
    }

    String url() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    private void serve(Socket client) throws IOException {
        int port = gatewayPort.getAsInt();
        if (port <= 0) {
            client.close();
            return;
        }
        try (client;
                Socket gateway = new Socket(InetAddress.getLoopbackAddress(), port)) {
            client.setTcpNoDelay(true);
            gateway.setTcpNoDelay(true);
            start(() -> {
                try (gateway) {
                    client.getInputStream().transferTo(gateway.getOutputStream());
                }
            });
            DataInputStream in = new DataInputStream(new BufferedInputStream(gateway.getInputStream()));
            OutputStream out = client.getOutputStream();
            while (!relayAnswer(in, out).startsWith("HTTP/1.1 101")) {
                // The connection is kept alive.
            }
            while (true) {
                relayFrame(in, out);
            }
        }
    }

    private String relayAnswer(DataInputStream in, OutputStream out) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.lastIndexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        Matcher length = CONTENT_LENGTH.matcher(head);
        String answer =
                head + new String(in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0), ISO_8859_1);
        relay(answer, out);
        return answer;
    }

    /** A server's frames are not masked. */
    private void relayFrame(DataInputStream in, OutputStream out) throws IOException {
        byte[] head = {in.readByte(), in.readByte()};
        byte[] extension = in.readNBytes(head[1] == 127 ? 8 : head[1] == 126 ? 2 : 0);
        int length = extension.length == 0 ? head[1] : new BigInteger(1, extension).intValueExact();
        relay(
                new String(head, ISO_8859_1)
                        + new String(extension, ISO_8859_1)
                        + new String(in.readNBytes(length), ISO_8859_1),
                out);
    }

    private void relay(String message, OutputStream out) throws IOException {
        String relayed =
                switch (faults.of(message)) {
                    case PASS -> message;
                    case DROP -> "";
                    case REPEAT -> message + message;
                    case CUT -> throw new IOException("cut, as the test wants it");
                };
        out.write(relayed.getBytes(ISO_8859_1));
    }

    private interface Relay {
        void run() throws IOException;
    }

    private static void start(Relay relay) {
        Thread.startVirtualThread(() -> {
            try {
                relay.run();
            } catch (IOException e) {
                // Every relay ends this way.
            }
        });
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
