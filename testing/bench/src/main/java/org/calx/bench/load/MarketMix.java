package org.calx.bench.load;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.CloseHelper;
import org.calx.bench.neighbour.Program;
import org.calx.bench.neighbour.Subscribers;
import org.calx.bench.neighbour.Wire;

/** A day's work all at once: makers that replace their quotes, a taker in every tenth request, subscribers to that book, and metered GPUs. */
public final class MarketMix implements AutoCloseable {
    private static final int SUBSCRIBERS = 2_000;
    private static final int TRADERS_PER_TAKER = 10;
    private static final int MID_CENTS = 250;
    private static final int QUOTE_LEVELS = 3;

    private final LaunchedVenue venue;
    private final Traders traders;
    private final MeteredFleet fleet;
    private final Program subscribers;

    /** Rents the fleet out, and connects the subscribers. */
    public MarketMix(LaunchedVenue venue, Traders traders) throws IOException, InterruptedException {
        this.venue = venue;
        this.traders = traders;
        fleet = new MeteredFleet(venue);
        subscribers = new Program(
                List.of("-Dchannel=book." + traders.symbol() + ".100ms"),
                Subscribers.class,
                "" + SUBSCRIBERS,
                "" + venue.port());
        subscribers.line();
    }

    /** Sends requests for a time, and waits for their answers. A maker's request replaces its bid and its ask. */
    public Traders.Offered offer(int perSecond, Duration length) throws IOException, InterruptedException {
        List<Wire> wires = traders.signIn(
                venue.port(), Math.ceilDiv(Traders.countFor(perSecond), TRADERS_PER_TAKER) * TRADERS_PER_TAKER);
        for (Wire wire : wires) {
            wire.send(Wire.frame(
                    0,
                    "private/set_mmp_config",
                    "{\"mmp_group\":\"mix\",\"interval\":1,\"frozen_time\":1,\"quantity_limit\":100000}"));
            wire.read();
        }
        takeReceived();
        return Traders.time(
                new OrderStream(wires, number -> request(number, number / wires.size()), perSecond), perSecond, length);
    }

    private byte[] request(int number, int round) {
        String named = "{\"instrument_name\":\"" + traders.symbol() + "\",";
        if (number % TRADERS_PER_TAKER == TRADERS_PER_TAKER - 1) {
            boolean buys = round % 2 == 0;
            return Wire.frame(
                    number,
                    buys ? "private/buy" : "private/sell",
                    named + "\"amount\":1,\"time_in_force\":\"immediate_or_cancel\","
                            + price(buys ? QUOTE_LEVELS : -QUOTE_LEVELS) + "}");
        }
        int distanceCents = 1 + (round + number % TRADERS_PER_TAKER) % QUOTE_LEVELS;
        return Wire.frame(
                number,
                "private/mass_quote",
                "{\"mmp_group\":\"mix\",\"detailed\":true,\"quotes\":[" + named + "\"bid\":{\"amount\":5,"
                        + price(-distanceCents) + "},\"ask\":{\"amount\":5," + price(distanceCents) + "}}]}");
    }

    private static String price(int centsAboveMid) {
        return "\"price\":" + BigDecimal.valueOf(MID_CENTS + centsAboveMid, 2);
    }

    /** What the subscribers received during the last {@link #offer}, and how many GPUs are metered. */
    public Map<String, Long> counts() throws IOException {
        String[] received = takeReceived();
        return new TreeMap<>(Map.of(
                "bookMessages",
                Long.valueOf(received[0]),
                "bookAgeP99Ms",
                Long.valueOf(received[2]),
                "meteredGpus",
                fleet.meteredGpus()));
    }

    private String[] takeReceived() throws IOException {
        subscribers.tell("");
        return subscribers.line().split(" ");
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(subscribers, fleet);
    }
}
