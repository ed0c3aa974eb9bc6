package org.calx.bench.neighbour;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.LongConsumer;
import org.calx.bench.roundtrip.Rig;

/** The orders of {@link Orders} over one WebSocket, for a loop that sends at a fixed rate. */
public final class JsonClient implements Rig {
    private final Wire wire;
    private long sent;
    private long answered;

    public JsonClient(int port) throws IOException {
        wire = new Wire(port);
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
            wire.send(Orders.ORDER);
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
