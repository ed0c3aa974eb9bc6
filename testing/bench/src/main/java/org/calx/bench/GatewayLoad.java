package org.calx.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.calx.bench.binary.Servers;
import org.calx.bench.neighbour.Broadcast;
import org.calx.bench.neighbour.Echo;
import org.calx.bench.neighbour.JsonClient;
import org.calx.bench.neighbour.Load;
import org.calx.bench.neighbour.Neighbour;
import org.calx.bench.neighbour.Orders;
import org.calx.bench.neighbour.Program;
import org.calx.bench.neighbour.Subscribers;
import org.calx.bench.neighbour.Venue;
import org.calx.bench.roundtrip.OpenLoop;
import org.calx.bench.roundtrip.Rig;
import org.calx.cluster.IdleMode;

/** Measures one {@link Load}. */
final class GatewayLoad {
    private static final int SUBSCRIBERS = 5_000;
    private static final int CHANGES_A_SECOND = 10;
    private static final int TURNS = 4;
    private static final int OPEN_LOOP_RATE = 5_000;
    private static final double NS_PER_US = 1_000;
    private static final double KIB = 1_024;

    private final int warmupSeconds;
    private final int seconds;

    GatewayLoad(int warmupSeconds, int seconds) {
        this.warmupSeconds = warmupSeconds;
        this.seconds = seconds;
    }

    /** Measures it, and puts what was found into the line. */
    void measure(Load load, JsonLine line) throws IOException, InterruptedException {
        if (load.isOfOrders()) {
            orders(load.number(), line);
        } else {
            subscribers(load, line);
        }
    }

    private void subscribers(Load load, JsonLine line) throws IOException, InterruptedException {
        try (Program venue = new Program(Venue.class, Integer.toString(load.number()))) {
            String ports = venue.line();
            double heapBefore = heap(venue);
            String[] arguments = (SUBSCRIBERS + " " + ports).split(" ");
            try (Program subscribers = new Program(Subscribers.class, arguments)) {
                subscribers.line();
                double heapEach = (heap(venue) - heapBefore) / SUBSCRIBERS;
                venue.tell("change " + CHANGES_A_SECOND);
                TimeUnit.SECONDS.sleep(warmupSeconds);
                if (load == Load.SUBSCRIBERS_AND_ONE_WHO_READS_NOTHING) {
                    timeBesideOther(venue, subscribers, ports, line);
                } else {
                    time(venue, subscribers, line);
                }
                line.put("heapKiBAConnection", heapEach / KIB);
            }
            venue.endInput();
        }
        if (load == Load.SUBSCRIBERS) {
            line.put("bare", bareBroadcast());
        }
    }

    private JsonLine bareBroadcast() throws IOException, InterruptedException {
        JsonLine line = new JsonLine();
        String count = Integer.toString(SUBSCRIBERS);
        try (Program bare = new Program(Broadcast.class, count);
                Program subscribers = new Program(Subscribers.class, count, bare.line())) {
            subscribers.line();
            bare.tell("change " + CHANGES_A_SECOND);
            TimeUnit.SECONDS.sleep(warmupSeconds);
            time(bare, subscribers, line);
        }
        return line;
    }

    private void timeBesideOther(Program venue, Program subscribers, String ports, JsonLine line)
            throws IOException, InterruptedException {
        try (Program other = new Program(Neighbour.class, Neighbour.READS_NOTHING.name(), ports)) {
            time(venue, subscribers, line);
            line.put("cut", other.hasLine() ? other.line() : "not yet");
        }
    }

    private static double heap(Program venue) throws IOException {
        venue.tell("heap");
        return Double.parseDouble(venue.line());
    }

    private void time(Program venue, Program subscribers, JsonLine line) throws IOException, InterruptedException {
        subscribers.tell("forget");
        subscribers.line();
        Duration venueBefore = venue.processorTime();
        Duration subscribersBefore = subscribers.processorTime();
        TimeUnit.SECONDS.sleep(seconds);
        subscribers.tell("tell");
        String[] told = subscribers.line().split(" ");
        line.put("messagesASecond", Long.parseLong(told[0]) / (double) seconds)
                .put("p50", Long.parseLong(told[1]))
                .put("p99", Long.parseLong(told[2]))
                .put("p999", Long.parseLong(told[3]))
                .put("max", Long.parseLong(told[4]))
                .put("coresOfExchangeAndGateway", cores(venue.processorTime().minus(venueBefore)))
                .put("coresOfSubscribers", cores(subscribers.processorTime().minus(subscribersBefore)));
    }

    private double cores(Duration used) {
        return used.toMillis() / 1_000.0 / seconds;
    }

    /** The gateway and the echo by turns, both warmed up. */
    private void orders(int connections, JsonLine line) throws IOException, InterruptedException {
        try (Program venue = Servers.start("json", IdleMode.BACKOFF);
                Program echo = new Program(Servers.JVM_OPTIONS, Echo.class)) {
            int gatewayPort = Integer.parseInt(venue.line());
            int echoPort = Integer.parseInt(echo.line());
            // The end of a connection discards some compiled code, so the warm-up has several too.
            for (int turn = 0; turn < TURNS; turn++) {
                Orders.warmUp(gatewayPort, (double) warmupSeconds / TURNS);
                Orders.perSecond(echoPort, connections, warmupSeconds / 4.0 / TURNS);
            }
            double orders = 0;
            double echoes = 0;
            for (int turn = 0; turn < TURNS; turn++) {
                orders += Orders.perSecond(gatewayPort, connections, seconds / 2.0 / TURNS) / TURNS;
                echoes += Orders.perSecond(echoPort, connections, seconds / 2.0 / TURNS) / TURNS;
            }
            line.put("ordersASecond", orders)
                    .put("echoesASecond", echoes)
                    .put("ratio", echoes / orders)
                    .put("shareOfEcho", orders / echoes);
            if (connections == 1) {
                line.put("roundTrip", roundTrip(gatewayPort)).put("echoRoundTrip", roundTrip(echoPort));
            }
            venue.endInput();
        } catch (ExecutionException e) {
            line.put("failed", String.valueOf(e.getCause()));
        }
    }

    private JsonLine roundTrip(int port) throws IOException {
        try (Rig client = new JsonClient(port)) {
            client.start();
            OpenLoop loop = new OpenLoop(client);
            loop.run(OPEN_LOOP_RATE, 1);
            Histogram latencies = loop.run(OPEN_LOOP_RATE, Math.max(1, seconds / TURNS));
            return new JsonLine()
                    .put("rate", OPEN_LOOP_RATE)
                    .put("p50Us", latencies.getValueAtPercentile(50) / NS_PER_US)
                    .put("p99Us", latencies.getValueAtPercentile(99) / NS_PER_US);
        }
    }
}
