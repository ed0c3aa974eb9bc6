package org.calx.bench.load;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.calx.bench.neighbour.Wire;

/** How long an overloaded gateway takes to disconnect a client that sends orders without a pause. */
public final class Flood {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final byte[] ORDER = Wire.frame(
            1, "private/buy", "{\"instrument_name\":\"" + LocalGateway.SYMBOL + "\",\"amount\":1,\"price\":2.4}");

    private Flood() {}

    /** @return nanoseconds from each client's first order to its close frame; the first is left out as warm-up */
    public static Histogram measure(int clients) throws IOException, InterruptedException {
        Histogram cutOffNs = new Histogram(3);
        try (LocalGateway gateway = new LocalGateway(clients + 1)) {
            List<Wire> wires = new ArrayList<>();
            for (int user = 1; user <= clients + 1; user++) {
                wires.add(new Wire(gateway.port()));
                wires.getLast().signIn(LargeVenue.key(user));
            }
            gateway.overload();
            flood(wires.removeFirst());
            for (Wire wire : wires) {
                cutOffNs.recordValue(flood(wire));
            }
        }
        return cutOffNs;
    }

    private static long flood(Wire wire) throws IOException {
        long startNs = System.nanoTime();
        try (wire) {
            Thread.ofPlatform().daemon().start(() -> sendUntilClosed(wire));
            while (System.nanoTime() - startNs < TIMEOUT_NS) {
                wire.read();
            }
        } catch (IOException e) {
            if (!String.valueOf(e.getMessage()).contains("flooding")) {
                throw e;
            }
            return System.nanoTime() - startNs;
        }
        throw new IllegalStateException("the client was not disconnected");
    }

    private static void sendUntilClosed(Wire wire) {
        try {
            while (true) {
                wire.send(ORDER);
            }
        } catch (IOException closed) {
            Thread.currentThread().interrupt();
        }
    }
}
