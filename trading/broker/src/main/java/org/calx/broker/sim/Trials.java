package org.calx.broker.sim;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.core.Costs;
import org.calx.broker.core.Input;
import org.calx.broker.evidence.Shortfall;
import org.calx.broker.setup.Setup;
import org.calx.model.Side;

/** Seeded experiments in a simulated market, which compare strategies and the defence against sniping. */
public final class Trials {
    private static final String H100 = Samples.H100.name();
    private static final long TICK = Samples.H100.tickMicros();
    private static final long START_MICROS = 2_505_000;
    private static final String CLIENT = "client";

    private Trials() {}

    /**
     * Buys 600 lots over three venues that show 30 lots a level. The fair price moves by 0.2 ticks a second, on a path
     * that depends on the seed alone.
     *
     * @return the shortfall in basis points, with venue fees
     */
    public static double shortfallBps(long seed, String strategy, Map<String, String> parameters) {
        Rig rig = rig(
                true,
                Samples.venue("a", 0, 1_500_000, 0),
                Samples.venue("b", 0, 3_000_000, 0),
                Samples.venue("c", 0, 10_000_000, 0));
        SplittableRandom path = new SplittableRandom(seed);
        List<Crowd> crowds = rig.setup().venues().stream()
                .map(venue -> new Crowd(rig.venue(venue.name()).book(H100), TICK, 30, path.split()))
                .toList();
        crowds.forEach(crowd -> crowd.open(START_MICROS));
        rig.run(10);
        rig.apply(new Input.Submit(CLIENT, new OrderRequest("o", H100, Side.BUY, 600, 0, strategy, parameters)));
        rig.pace(250, () -> {});
        long fair = START_MICROS;
        for (int second = 0; second < 75; second++) {
            rig.run(1_000);
            fair += Math.round(path.nextGaussian() * 0.2 * TICK);
            for (Crowd crowd : crowds) {
                crowd.step(fair);
            }
        }
        Shortfall shortfall = rig.reports().detail(CLIENT, "o").costs().shortfall();
        long fees = rig.reports().costs().byVenue().stream()
                .mapToLong(Costs.OfVenue::feesMicros)
                .sum();
        return 1e4 * (shortfall.totalMicros() + fees) / shortfall.paperValueMicros();
    }

    /** What a sniper took from the broker's client. */
    public record Sniped(long lots, long lossMicros) {}

    /**
     * A pegged bid rests at a venue whose makers follow the leading venue after 50 ms. The price jumps by three ticks
     * twenty times, and a sniper sells ten lots into any bid of the broker that is then too high.
     *
     * @param sniperMs the sniper's reaction time; the broker's round trip is 4 ms
     */
    public static Sniped sniping(long seed, boolean defended, int sniperMs) {
        Rig rig = rig(defended, Samples.venue("follower", 2, 0, 0), Samples.venue("leader", 2, 0, 500_000));
        SplittableRandom random = new SplittableRandom(seed);
        List<Crowd> crowds = rig.setup().venues().stream()
                .map(venue -> new Crowd(rig.venue(venue.name()).book(H100), TICK, 30, random))
                .toList();
        crowds.forEach(crowd -> crowd.open(START_MICROS));
        rig.run(10);
        rig.apply(new Input.Submit(CLIENT, new OrderRequest("o", H100, Side.BUY, 1_000, 0, "peg", Map.of())));
        SimulatedBook slow = crowds.getFirst().book();
        long fair = START_MICROS;
        long lots = 0;
        long loss = 0;
        for (int jump = 0; jump < 20; jump++) {
            rig.run(300);
            fair += (random.nextBoolean() ? 3 : -3) * TICK;
            crowds.getLast().open(fair);
            rig.run(sniperMs);
            // The makers are as fast as the sniper in pulling their quotes, and slow only in placing new ones.
            long stale = fair;
            slow.withdraw(Side.BUY, price -> price > stale);
            long price = slow.levels(Side.BUY).isEmpty()
                    ? 0
                    : slow.levels(Side.BUY).getFirst().priceMicros();
            long taken = slow.take(Side.SELL, fair, 10);
            lots += taken;
            loss += taken * (price - fair) * Samples.H100.unitsPerLot();
            rig.run(50 - sniperMs);
            crowds.getFirst().open(fair);
        }
        return new Sniped(lots, loss);
    }

    private static Rig rig(boolean antiSniping, Setup.Venue... venues) {
        return new Rig(Samples.setup(List.of(venues), List.of(Samples.client(CLIENT, "", Samples.FREE)), antiSniping));
    }
}
