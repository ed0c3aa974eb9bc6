package org.calx.bench.neighbour;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Sends orders as fast as they are answered, {@value #AT_ONCE} at a time on each connection. */
public final class Orders {
    /** Orders of a connection that have no answer yet. */
    public static final int AT_ONCE = 64;

    private static final int BURST = 512;
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(30);
    static final byte[] ORDER = Wire.frame(
            1,
            "private/buy",
            "{\"instrument_name\":\"H100-31DEC26\",\"amount\":1,\"price\":2.4,\"time_in_force\":\"immediate_or_cancel\"}");

    private Orders() {}

    /** @return answers a second over so many connections, which a gateway or an echo gives */
    public static double perSecond(int port, int connections, double seconds)
            throws IOException, InterruptedException, ExecutionException {
        try (ExecutorService threads = Executors.newFixedThreadPool(connections)) {
            List<Future<Double>> rates = new ArrayList<>();
            for (int i = 0; i < connections; i++) {
                rates.add(threads.submit(() -> send(port, seconds, 0)));
            }
            double sum = 0;
            for (Future<Double> rate : rates) {
                sum += rate.get();
            }
            return sum;
        }
    }

    /** Sends bursts with rests between them, which leave CPU time to the server's JIT compiler. */
    public static void warmUp(int port, double seconds) throws IOException {
        send(port, seconds, REST_NS);
    }

    private static double send(int port, double seconds, long restNs) throws IOException {
        try (Wire wire = new Wire(port)) {
            wire.signIn(Venue.KEY);
            for (int i = 0; i < AT_ONCE; i++) {
                wire.send(ORDER);
            }
            long startNs = System.nanoTime();
            long lengthNs = (long) (seconds * TimeUnit.SECONDS.toNanos(1));
            long answers = 0;
            while (System.nanoTime() - startNs < lengthNs) {
                readAnswer(wire);
                answers++;
                if (answers % BURST == 0) {
                    LockSupport.parkNanos(restNs);
                }
                wire.send(ORDER);
            }
            return answers * (double) TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - startNs);
        }
    }

    static void readAnswer(Wire wire) throws IOException {
        String answer = wire.read();
        if (answer.contains("\"error\"")) {
            throw new IOException("refused: " + answer);
        }
    }
}
