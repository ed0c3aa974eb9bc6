package org.calx.bench.neighbour;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Programs that nobody wants beside him. Each runs until it is ended; what the gateway closes it opens again. */
public enum Neighbour {
    NOBODY("nobody", 0) {
        @Override
        void disturb(int port) {}
    },
    READS_NOTHING("asks for 1,000 trades 40 times a second and reads no answer", 1) {
        @Override
        void disturb(int port) throws IOException {
            askWithoutReading(port, 40);
        }
    },
    READS_NOTHING_FAST("the same 190 times a second", 1) {
        @Override
        void disturb(int port) throws IOException {
            askWithoutReading(port, 190);
        }
    },
    NO_PAUSE("public/test without a pause on two WebSockets", 2) {
        @Override
        void disturb(int port) throws IOException {
            askWithoutPause(port, Wire.frame(1, "public/test", "{}"), 100);
        }
    },
    BIG_ANSWERS("1,000 trades without a pause on eight WebSockets", 8) {
        @Override
        void disturb(int port) throws IOException {
            askWithoutPause(port, TRADES, 1);
        }
    },
    NO_PAUSE_HTTP("public/test without a pause on eight HTTP connections", 8) {
        @Override
        void disturb(int port) throws IOException {
            http(port, "GET /api/v2/public/test HTTP/1.1\r\nHost: localhost\r\n\r\n");
        }
    },
    PACKED_ANSWERS("1,000 trades, compressed, without a pause on eight HTTP connections", 8) {
        @Override
        void disturb(int port) throws IOException {
            http(
                    port,
                    "GET /api/v2/public/get_last_trades_by_currency?currency=any&count=1000 HTTP/1.1\r\n"
                            + "Host: localhost\r\nAccept-Encoding: gzip\r\n\r\n");
        }
    },
    GUESSES("guesses secrets on eight HTTP connections", 8) {
        @Override
        void disturb(int port) throws IOException {
            String guess = Base64.getEncoder().encodeToString("somebody:guess".getBytes(StandardCharsets.UTF_8));
            http(
                    port,
                    "GET /api/v2/private/get_positions HTTP/1.1\r\nHost: localhost\r\nAuthorization: Basic " + guess
                            + "\r\n\r\n");
        }
    },
    CONNECTIONS("opens 3,000 WebSockets from another address", 1) {
        @Override
        void disturb(int port) throws IOException {
            InetAddress elsewhere = InetAddress.ofLiteral("127.0.0.2");
            List<Wire> open = new ArrayList<>();
            while (open.size() < 3_000) {
                open.add(new Wire(port, elsewhere));
            }
            LockSupport.park();
        }
    };

    private static final byte[] TRADES =
            Wire.frame(1, "public/get_last_trades_by_currency", "{\"currency\":\"any\",\"count\":1000}");
    private static final long SECOND_NS = 1_000_000_000L;

    private final String does;
    private final int threads;

    Neighbour(String does, int threads) {
        this.does = does;
        this.threads = threads;
    }

    /** What it does, in words. */
    public String does() {
        return does;
    }

    /** Does it on one connection, or on many, until the gateway closes one. */
    abstract void disturb(int port) throws IOException;

    /** Runs one until its standard input ends. Arguments: its name, the gateway's port. */
    public static void main(String[] args) throws IOException {
        Neighbour neighbour = valueOf(args[0]);
        int port = Integer.parseInt(args[1]);
        for (int i = 0; i < neighbour.threads; i++) {
            Thread.ofPlatform().daemon().start(() -> neighbour.goOn(port));
        }
        System.in.transferTo(OutputStream.nullOutputStream());
    }

    private void goOn(int port) {
        while (true) {
            try {
                disturb(port);
            } catch (IOException e) {
                LockSupport.parkNanos(SECOND_NS / 100);
            }
        }
    }

    private static void askWithoutReading(int port, int perSecond) throws IOException {
        long startNs = System.nanoTime();
        try (Wire wire = new Wire(port)) {
            while (true) {
                wire.send(TRADES);
                LockSupport.parkNanos(SECOND_NS / perSecond);
            }
        } finally {
            System.out.println("cut after ms " + (System.nanoTime() - startNs) / 1_000_000);
        }
    }

    /** Sends on one thread and reads on another. */
    private static void askWithoutPause(int port, byte[] frame, int atOnce) throws IOException {
        byte[] frames = new byte[frame.length * atOnce];
        for (int i = 0; i < atOnce; i++) {
            System.arraycopy(frame, 0, frames, i * frame.length, frame.length);
        }
        try (Wire wire = new Wire(port)) {
            Thread.ofPlatform().daemon().start(() -> {
                try {
                    while (true) {
                        wire.read();
                    }
                } catch (IOException e) {
                    Thread.currentThread().interrupt();
                }
            });
            while (true) {
                wire.send(frames);
            }
        }
    }

    private static void http(int port, String request) throws IOException {
        byte[] bytes = request.getBytes(StandardCharsets.US_ASCII);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            Thread.ofPlatform().daemon().start(() -> {
                try {
                    while (true) {
                        socket.getOutputStream().write(bytes);
                    }
                } catch (IOException e) {
                    Thread.currentThread().interrupt();
                }
            });
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
    }
}
