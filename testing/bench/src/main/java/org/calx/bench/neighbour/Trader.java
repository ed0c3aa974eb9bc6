package org.calx.bench.neighbour;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.HdrHistogram.Histogram;

/** Enters an order and cancels it, by turns and at a fixed rate, and notes how long each answer takes. */
public final class Trader {
    private static final int DIGITS = 3;
    private static final long LONGEST_NS = TimeUnit.MINUTES.toNanos(2);
    private static final String ORDER = "{\"instrument_name\":\"H100-31DEC26\",\"amount\":1,\"price\":2.4}";
    private static final Pattern ID = Pattern.compile("\"id\":(\\d+)");

    private Trader() {}

    /**
     * Trades for some seconds over a WebSocket that it opens first.
     *
     * @return nanoseconds from when each request was due to its answer
     * @throws IOException if it is not let in, or is thrown out
     */
    public static Histogram trade(int port, int perSecond, int seconds) throws IOException {
        Histogram latencies = new Histogram(LONGEST_NS, DIGITS);
        try (Wire wire = new Wire(port)) {
            wire.send(Wire.frame(
                    0,
                    "public/auth",
                    "{\"grant_type\":\"client_credentials\",\"client_id\":\"%s\",\"client_secret\":\"%s\"}"
                            .formatted(Venue.KEY, Venue.KEY)));
            answer(wire);
            int requests = perSecond * seconds;
            long startNs = System.nanoTime();
            long intervalNs = TimeUnit.SECONDS.toNanos(1) / perSecond;
            Thread.ofPlatform().daemon().start(() -> send(wire, requests, startNs, intervalNs));
            for (int answered = 0; answered < requests; answered++) {
                long dueNs = startNs + answer(wire) * intervalNs;
                latencies.recordValue(Math.min(System.nanoTime() - dueNs, LONGEST_NS));
            }
        }
        return latencies;
    }

    /** Sends each request when it is due, whatever became of those before. */
    private static void send(Wire wire, int requests, long startNs, long intervalNs) {
        try {
            for (int request = 0; request < requests; request++) {
                long dueNs = startNs + request * intervalNs;
                for (long left = dueNs - System.nanoTime(); left > 0; left = dueNs - System.nanoTime()) {
                    LockSupport.parkNanos(left);
                }
                wire.send(
                        request % 2 == 0
                                ? Wire.frame(request, "private/buy", ORDER)
                                : Wire.frame(request, "private/cancel_all", "{}"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @return the id of the request that has been answered */
    private static long answer(Wire wire) throws IOException {
        String answer = wire.read();
        Matcher id = ID.matcher(answer);
        if (!answer.contains("\"result\"") || !id.find()) {
            throw new IOException("refused: " + answer);
        }
        return Long.parseLong(id.group(1));
    }
}
