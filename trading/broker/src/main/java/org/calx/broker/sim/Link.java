package org.calx.broker.sim;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.calx.broker.venue.VenueListener;

/** The line between the broker and a simulated venue: delay, and optionally lost, repeated and late messages. */
public final class Link {
    private static final long MAX_LATENESS_NS = TimeUnit.SECONDS.toNanos(4);

    private final PriorityQueue<Message> inFlight =
            new PriorityQueue<>(Comparator.comparingLong(Message::dueNs).thenComparingLong(Message::number));
    private final long latencyNs;
    private SplittableRandom random = new SplittableRandom(0);
    private double faultRate;
    private VenueListener listener;
    private long connection;
    private long sent;
    private long nowNs;

    private record Message(long dueNs, long number, Runnable delivery) {}

    Link(long latencyNs) {
        this.latencyNs = latencyNs;
    }

    /** From now on each fault hits a message with this probability. */
    public void inject(double rate, SplittableRandom source) {
        faultRate = rate;
        random = source;
    }

    void connect(VenueListener to) {
        connection++;
        listener = to;
        to.onConnected();
    }

    /** Drops the reports in flight. Requests in flight still arrive. */
    public void disconnect() {
        connection++;
        if (listener != null) {
            listener.onDisconnected("the simulated line is down");
        }
        listener = null;
    }

    public boolean isConnected() {
        return listener != null;
    }

    void toVenue(Runnable request) {
        if (listener != null && !fails()) {
            schedule(request);
        }
    }

    void toBroker(Consumer<VenueListener> report) {
        long on = connection;
        int copies = listener == null || fails() ? 0 : fails() ? 2 : 1;
        for (int i = 0; i < copies; i++) {
            schedule(() -> {
                if (connection == on) {
                    report.accept(listener);
                }
            });
        }
    }

    private void schedule(Runnable delivery) {
        inFlight.add(
                new Message(nowNs + latencyNs + (fails() ? random.nextLong(MAX_LATENESS_NS) : 0), sent++, delivery));
    }

    private boolean fails() {
        return faultRate > 0 && random.nextDouble() < faultRate;
    }

    void advance(long timeNs) {
        nowNs = timeNs;
        while (!inFlight.isEmpty() && inFlight.peek().dueNs() <= timeNs) {
            inFlight.poll().delivery().run();
        }
    }
}
