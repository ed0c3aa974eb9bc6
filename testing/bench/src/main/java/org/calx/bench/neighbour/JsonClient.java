package org.calx.bench.neighbour;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.LongConsumer;
import org.calx.bench.roundtrip.Rig;

/** Orders over one WebSocket, for a loop that sends at a fixed rate. */
public final class JsonClient implements Rig {
    private final Wire wire;
    private final List<byte[]> orders;
    private long sent;
    private long answered;

    /** Sends the order of {@link Orders}, which never trades. */
    public JsonClient(int port) throws IOException {
        this(port, List.of(Orders.ORDER));
    }

    private JsonClient(int port, List<byte[]> orders) throws IOException {
        wire = new Wire(port);
        this.orders = orders;
    }

    /** Returns a client with the orders of the binary benchmark: every second one rests, and the next trades with it. */
    public static JsonClient trading(int port) throws IOException {
        String terms = "{\"instrument_name\":\"H100-31DEC26\",\"amount\":1,\"price\":2.5}";
        return new JsonClient(port, List.of(Wire.frame(1, "private/sell", terms), Wire.frame(1, "private/buy", terms)));
    }

    @Override
    public void start() throws IOException {
        wire.signIn(Venue.KEY);
    }

    @Override
    public boolean send(long number) {
        if (sent - answered == Orders.AT_ONCE) {
            return false;
        }
        try {
            wire.send(orders.get((int) (number % orders.size())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        sent++;
        return true;
    }

    @Override
    public int poll(LongConsumer returned) {
        try {
            if (answered == sent || !wire.hasInput()) {
                return 0;
            }
            Orders.readAnswer(wire);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        returned.accept(answered++);
        return 1;
    }

    @Override
    public void close() throws IOException {
        wire.close();
    }
}
