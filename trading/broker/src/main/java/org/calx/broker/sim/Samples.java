package org.calx.broker.sim;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.calx.broker.client.Instrument;
import org.calx.broker.setup.Setup;
import org.calx.broker.venue.VenuePort;

/** A made-up instrument, venues and clients for simulations. */
public final class Samples {
    /** 730 GPU-hours, with a tick of 0.01 and a margin of 200 a lot. */
    public static final Instrument H100 = new Instrument("H100", "USD", 730, 10_000, 200_000_000);

    /** Limits that no simulation reaches. */
    public static final Setup.Limits LIMITS =
            new Setup.Limits(100_000, 1_000_000_000_000_000L, 1_000_000, 1_000, 100_000);

    public static final Setup.Charges FREE = new Setup.Charges(0, 0, 0, 0);

    private static final long SECOND_NS = 1_000_000_000;
    private static final long CREDIT_LINE_MICROS = 100_000_000_000_000L;

    private Samples() {}

    /** A lit venue in dollars that lists {@link #H100} and offers every feature. */
    public static Setup.Venue venue(String name, long latencyMs, long takerFeeMicros, long makerFeeMicros) {
        return new Setup.Venue(
                name,
                "USD",
                TimeUnit.MILLISECONDS.toNanos(latencyMs),
                false,
                List.of(VenuePort.Feature.values()),
                List.of(new Setup.Contract(
                        H100.name(),
                        H100.name(),
                        1,
                        Setup.ONE_NANOS,
                        H100.tickMicros(),
                        takerFeeMicros,
                        makerFeeMicros)));
    }

    /** A client with ample credit. */
    public static Setup.Client client(String name, String manager, Setup.Charges charges) {
        return new Setup.Client(name, manager, CREDIT_LINE_MICROS, LIMITS, charges);
    }

    /** The default policy. */
    public static Setup.Policy policy(boolean antiSniping) {
        return new Setup.Policy(
                2 * SECOND_NS,
                10 * SECOND_NS,
                10 * SECOND_NS,
                5 * SECOND_NS,
                300_000,
                0,
                new Setup.Protection(50_000, 3 * SECOND_NS, 5 * SECOND_NS, antiSniping, 2_000));
    }

    /** A broker in dollars that trades {@link #H100} and hedges every house position. */
    public static Setup setup(List<Setup.Venue> venues, List<Setup.Client> clients, boolean antiSniping) {
        return new Setup(
                "USD",
                Map.of("USD", Setup.ONE_NANOS),
                List.of(new Setup.Product(H100, 0, List.of(1L), List.of())),
                venues,
                clients,
                policy(antiSniping));
    }
}
