package org.calx.bench.load;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.agrona.CloseHelper;
import org.calx.bench.neighbour.Program;
import org.calx.bench.neighbour.Wire;

/**
 * What a signed-in WebSocket and its subscriptions cost a gateway. Each figure is a difference in the gateway's process, divided by the
 * number of users; the first users are connected before that, so that the compiler has done most of its work.
 */
public final class Connections {
    private static final int USERS_PER_ADDRESS = 400;
    private static final int THREADS = 4;
    private static final int BUFFER_BYTES = 2_048;
    private static final int CHANGES = 10;
    private static final Duration IDLE_TIME = Duration.ofSeconds(5);
    private static final String BOOK = "{\"channels\":[\"book." + LocalGateway.SYMBOL + ".raw\"]}";
    private static final String OWN =
            "{\"channels\":[\"user.orders.any.any.raw\",\"user.trades.any.any.raw\",\"user.portfolio.usd\"]}";

    private final Program gateway;
    private final int port;
    private final Wire[] wires;
    private final Map<String, Double> figures = new LinkedHashMap<>();

    private interface UserStep {
        void run(int user) throws IOException;
    }

    private Connections(Program gateway, int users) throws IOException {
        this.gateway = gateway;
        port = Integer.parseInt(gateway.line());
        wires = new Wire[users];
    }

    /** @return each figure by a name that has its unit */
    public static Map<String, Double> measure(int users, List<String> jvmOptions)
            throws IOException, InterruptedException {
        try (Program gateway = new Program(jvmOptions, LocalGateway.class, Integer.toString(users))) {
            Connections run = new Connections(gateway, users);
            try {
                return run.measure();
            } finally {
                CloseHelper.quietCloseAll(run.wires);
            }
        }
    }

    private Map<String, Double> measure() throws IOException, InterruptedException {
        int first = wires.length / 4;
        stage("connection", first, this::connect);
        figures.put(
                "idleMicrosPerSecond", cpuMicros(() -> Thread.sleep(IDLE_TIME)) / IDLE_TIME.toSeconds() / wires.length);
        stage("book", first, user -> subscribe(wires[user], "public/subscribe", BOOK));
        stage("threeOwnChannels", first, user -> subscribe(wires[user], "private/subscribe", OWN));
        for (String change : List.of("book", "mark")) {
            change(change);
            figures.put(change + "ChangeMicros", cpuMicros(() -> change(change)) / CHANGES / wires.length);
        }
        return figures;
    }

    private void stage(String name, int first, UserStep step) throws IOException, InterruptedException {
        forUsers(0, first, step);
        double heapBytes = ask("heap");
        double nativeBytes = ask("native");
        int users = wires.length - first;
        figures.put(name + "SetupMicros", cpuMicros(() -> forUsers(first, wires.length, step)) / users);
        figures.put(name + "HeapBytes", (ask("heap") - heapBytes) / users);
        figures.put(name + "NativeBytes", (ask("native") - nativeBytes) / users);
    }

    /** An address has a rate limit and a share of the places, so the users come from many loopback addresses. */
    private void connect(int user) throws IOException {
        wires[user] = new Wire(port, InetAddress.ofLiteral("127.0.1." + (1 + user / USERS_PER_ADDRESS)), BUFFER_BYTES);
        wires[user].signIn(LargeVenue.key(user + 1));
    }

    /** Both subscriptions have one first message after their answer. */
    private static void subscribe(Wire wire, String method, String channels) throws IOException {
        wire.send(Wire.frame(1, method, channels));
        String answer = wire.read();
        if (!answer.contains("\"result\"")) {
            throw new IOException("not subscribed: " + answer);
        }
        wire.read();
    }

    /** A book's change is a message for each. A mark has each portfolio computed, and sends none, since nobody has a position. */
    private void change(String what) throws IOException, InterruptedException {
        for (int i = 0; i < CHANGES; i++) {
            gateway.tell(what);
            gateway.line();
            if ("book".equals(what)) {
                forUsers(0, wires.length, user -> wires[user].read());
            } else {
                // Portfolios are computed at most every 100 ms, and the gateway's loop answers only after that.
                Thread.sleep(200);
                wires[0].send(Wire.frame(2, "private/get_positions", "{}"));
                wires[0].read();
            }
        }
    }

    private void forUsers(int from, int to, UserStep step) throws IOException, InterruptedException {
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            List<Future<?>> parts = new ArrayList<>();
            for (int thread = 0; thread < THREADS; thread++) {
                int first = from + thread;
                parts.add(threads.submit(() -> {
                    for (int user = first; user < to; user += THREADS) {
                        step.run(user);
                    }
                    return null;
                }));
            }
            for (Future<?> part : parts) {
                part.get();
            }
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().toString(), e);
        }
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private double cpuMicros(Work work) throws IOException, InterruptedException {
        Duration before = gateway.processorTime();
        work.run();
        return gateway.processorTime().minus(before).toNanos() / 1e3;
    }

    private double ask(String question) throws IOException {
        gateway.tell(question);
        return Double.parseDouble(gateway.line());
    }
}
