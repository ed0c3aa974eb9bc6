package org.calx.maker.port;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.calx.maker.Decision;
import org.calx.maker.DecisionLog;
import org.calx.maker.Maker;
import org.calx.maker.Pace;
import org.calx.maker.Parameters;

/** The network and the clock of a test venue: messages go through memory, and time passes only in {@link #run}. */
public abstract class MemoryVenue implements Tap, AutoCloseable {
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** What the connector and the maker have logged. */
    public final List<String> log = new ArrayList<>();

    /** The second of each connection attempt. */
    public final List<Double> attempts = new ArrayList<>();

    public boolean isDown;
    public Port port;

    private Queue<Link.Told> inbox = new ArrayDeque<>();
    private boolean isConnected;
    private Maker maker;
    private long nowNs;

    /** Handles a message of the connector. */
    protected abstract void receive(String message);

    /** Called when a connection has ended. */
    protected abstract void onDisconnect();

    /** Seconds since the test began. */
    public double seconds() {
        return nowNs / 1e9;
    }

    protected void emit(String message) {
        if (isConnected) {
            inbox.add(Link.Told.heard(message));
        }
    }

    public void disconnect() {
        if (isConnected) {
            isConnected = false;
            inbox.add(Link.Told.lost("closed by the venue"));
            onDisconnect();
        }
    }

    @Override
    public Link connect(Protocol protocol, Supplier<Link> real) {
        attempts.add(seconds());
        Queue<Link.Told> own =
                new ArrayDeque<>(List.of(isDown ? Link.Told.lost("Connection refused") : Link.Told.OPENED));
        inbox = own;
        isConnected = !isDown;
        return new Link() {
            @Override
            public Told poll() {
                return own.poll();
            }

            @Override
            public void send(String message) {
                if (isConnected) {
                    receive(message);
                }
            }

            @Override
            public void close() {
                disconnect();
            }
        };
    }

    /** Opens a connector, and lets it begin. */
    public Port open(PortDoor door, String product) {
        port = door.open(List.of(product), this);
        long endNs = nowNs + TimeUnit.SECONDS.toNanos(30);
        while (!port.begin(nowNs) && nowNs < endNs) {
            step();
        }
        run(0.1);
        return port;
    }

    /** Starts a maker with default settings but for its parameters. */
    public void startMaker(PortDoor door, Map<String, String> parameters) {
        port = door.open(List.of(parameters.get("products")), this);
        Pace pace = new Pace(TimeUnit.MILLISECONDS.toNanos(100), 0);
        maker = new Maker(
                Parameters.read(parameters),
                List.of(),
                port,
                pace,
                DecisionLog.NONE,
                (Decision told) -> log.add(told.text()));
    }

    public void run(double seconds) {
        for (long endNs = nowNs + Math.round(seconds * 1e9); nowNs < endNs; ) {
            step();
        }
    }

    private void step() {
        nowNs += STEP_NS;
        port.poll(nowNs);
        if (maker == null) {
            port.keepAlive(nowNs);
            log.addAll(port.notices());
        } else {
            maker.doWork(nowNs);
        }
    }

    @Override
    public void close() {
        if (port != null) {
            port.close();
        }
    }
}
