package org.calx.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.broker.Desk.CENT;
import static org.calx.broker.Desk.DOLLAR;
import static org.calx.broker.Desk.LOT_CENT;
import static org.calx.broker.Desk.venue;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.broker.client.Instrument;
import org.calx.broker.client.OrderView;
import org.calx.broker.evidence.Decision;
import org.calx.broker.setup.Setup;
import org.calx.broker.sim.Samples;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.VenuePort;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;

/** Each strategy against {@code best-price}, in a market made for it and on its own measure, where less is better. */
class StrategiesTest {
    private static void beats(String strategy, ToDoubleFunction<String> measure) {
        assertThat(measure.applyAsDouble(strategy)).as(strategy).isLessThan(measure.applyAsDouble("best-price"));
    }

    /** The baseline takes no parameters. */
    private static String buy(Desk desk, String strategy, long lots, long limitCents, String... parameters) {
        return desk.buy(strategy, lots, limitCents, "best-price".equals(strategy) ? new String[0] : parameters);
    }

    private static double costOfAll(Desk desk, String id) {
        assertThat(desk.order(id).status()).isEqualTo(OrderView.Status.FILLED);
        return desk.costMicros();
    }

    @Test
    void directedObeys() {
        beats("directed", strategy -> {
            Desk desk = new Desk(venue("a"), venue("b"))
                    .quote("a", 249, 250, 50)
                    .quote("b", 249, 251, 50)
                    .run(10);
            buy(desk, strategy, 10, 0, "venue", "b");
            return 10 - desk.run(10).fills("b");
        });
    }

    @Test
    void bestNetCountsFees() {
        beats("best-net", strategy -> {
            Desk desk = new Desk(Samples.venue("a", 1, 10 * DOLLAR, 0), venue("b"));
            String id = desk.quote("a", 249, 250, 50)
                    .quote("b", 249, 251, 50)
                    .run(10)
                    .buy(strategy, 10, 0);
            return costOfAll(desk.run(10), id);
        });
    }

    @Test
    void sweepUsesEveryVenue() {
        beats("sweep", strategy -> {
            Desk desk = new Desk(venue("a"), venue("b"))
                    .quote("a", 249, 250, 10)
                    .offer("a", 255, 50)
                    .quote("b", 249, 251, 50);
            String id = desk.run(10).buy(strategy, 40, 0);
            return costOfAll(desk.run(10), id);
        });
    }

    @Test
    void timedSweepArrivesBeforeMakersPull() {
        ToDoubleFunction<String> unfilled = strategy -> {
            Desk desk = new Desk(venue("near"), Samples.venue("far", 20, 0, 0))
                    .quote("near", 249, 250, 50)
                    .quote("far", 249, 250, 50);
            long[] noticedNs = {Long.MAX_VALUE};
            desk.rig.venue("near").onArrival(_ -> noticedNs[0] = desk.rig.nowNs() + 5_000_000);
            desk.rig.pace(1, () -> desk.book("far").withdraw(Side.SELL, _ -> desk.rig.nowNs() >= noticedNs[0]));
            String id = desk.run(100).buy(strategy, 100, 250, "time_in_force", "ioc");
            return 100 - desk.run(100).order(id).filledLots();
        };
        beats("timed-sweep", unfilled);
        assertThat(unfilled.applyAsDouble("sweep")).isEqualTo(50);
        assertThat(unfilled.applyAsDouble("timed-sweep")).isZero();
    }

    @Test
    void wholeFillLeavesNoPart() {
        beats("whole-fill", strategy -> {
            Desk desk =
                    new Desk(venue("a"), venue("b")).quote("a", 249, 250, 10).quote("b", 249, 251, 40);
            String id = desk.run(10).buy(strategy, 40, 251, "time_in_force", "ioc");
            return 40 - desk.run(10).order(id).filledLots();
        });
    }

    @Test
    void surestFillLearnsWhichVenueFades() {
        beats("surest-fill", strategy -> {
            Desk desk = new Desk(venue("fading"), venue("firm")).quote("firm", 249, 251, 1_000);
            desk.rig.venue("fading").onArrival(_ -> desk.book("fading").withdraw(Side.SELL, _ -> true));
            for (int i = 0; i < 20; i++) {
                desk.run(10).quote("fading", 249, 250, 10).run(10).buy(strategy, 10, 251, "time_in_force", "ioc");
            }
            return 200 - desk.run(10).fills("firm");
        });
    }

    @Test
    void leastMarginClosesTheBrokersPosition() {
        beats("least-margin", strategy -> {
            Desk desk = new Desk(venue("a"), venue("b"))
                    .quote("a", 249, 250, 50)
                    .quote("b", 249, 251, 50)
                    .run(10);
            desk.submit("bob", Side.SELL, "directed", 20, 0, "venue", "b");
            desk.run(10).buy(strategy, 25, 0);
            return desk.run(20).rig.reports().routes().stream()
                    .mapToLong(route -> Math.abs(route.listings().getFirst().positionLots()))
                    .sum();
        });
    }

    /** Sellers hit the bid of each venue with these lots every 100 ms. */
    private static void sellers(Desk desk, Map<String, Long> lots, int rounds) {
        for (int i = 0; i < rounds; i++) {
            lots.forEach((venue, each) -> desk.book(venue).take(Side.SELL, 249 * CENT, each));
            desk.run(100);
        }
    }

    @Test
    void shortestQueueWaitsLess() {
        beats("shortest-queue", strategy -> {
            Desk desk = new Desk(venue("a"), venue("b"))
                    .quote("a", 249, 251, 100)
                    .quote("b", 249, 251, 200)
                    .run(10);
            Map<String, Long> flow = Map.of("a", 1L, "b", 10L);
            sellers(desk, flow, 5);
            String id = desk.buy(strategy, 5, 249);
            int rounds = 0;
            for (; desk.order(id).filledLots() < 5 && rounds < 200; rounds++) {
                sellers(desk, flow, 1);
            }
            return rounds;
        });
    }

    @Test
    void passiveSplitRestsWhatIsLikelyToFill() {
        beats("passive-split", strategy -> {
            Desk desk = new Desk(venue("a")).quote("a", 249, 251, 630).run(10);
            sellers(desk, Map.of("a", 1L), 600);
            String id = buy(desk, strategy, 100, 0, "duration", "15s");
            sellers(desk, Map.of("a", 1L), 160);
            if ("passive-split".equals(strategy)) {
                assertThat(desk.detail(id).decisions().getFirst().children())
                        .extracting(Decision.Placed::type)
                        .containsExactly(ChildOrder.Type.LIMIT, ChildOrder.Type.IMMEDIATE_OR_CANCEL);
            }
            return costOfAll(desk, id);
        });
    }

    @Test
    void pegFollowsTheBidAndEarnsTheSpread() {
        beats("peg", strategy -> {
            Desk desk = new Desk(venue("a")).quote("a", 248, 252, 20).run(10);
            String id = desk.buy(strategy, 10, 0);
            desk.run(10).quote("a", 249, 252, 20).run(20);
            sellers(desk, Map.of("a", 30L), 1);
            return costOfAll(desk, id);
        });
    }

    @Test
    void postThenTakeCompletesForLess() {
        beats("post-then-take", strategy -> {
            Desk desk = new Desk(venue("a")).quote("a", 249, 251, 20).run(10);
            String id = buy(desk, strategy, 20, 0, "duration", "1s");
            sellers(desk.run(10), Map.of("a", 28L), 1);
            return costOfAll(desk.run(1_000), id);
        });
    }

    private static double largestBidShown(Setup.Venue venue, String strategy, String... parameters) {
        Desk desk = new Desk(venue).quote("a", 247, 251, 5).run(10);
        String id = buy(desk, strategy, 100, 249, parameters);
        long shown = 0;
        for (int i = 0; i < 40; i++) {
            shown = Math.max(
                    shown, desk.run(150).book("a").levels(Side.BUY).getFirst().lots());
            desk.offer("a", 249, 5);
        }
        assertThat(desk.order(id).filledLots()).isEqualTo(100);
        return shown;
    }

    @Test
    void icebergShowsLessWithOrWithoutTheVenuesHelp() {
        beats("iceberg", strategy -> largestBidShown(venue("a"), strategy, "display_lots", "10"));
        assertThat(largestBidShown(Desk.offering(venue("a"), false), "iceberg", "display_lots", "10"))
                .isLessThanOrEqualTo(10);
    }

    @Test
    void lurkShowsNothing() {
        beats("lurk", strategy -> largestBidShown(venue("a"), strategy, "min_lots", "10"));
    }

    /** The price rises by a cent in each of ten seconds, and others trade these lots in them. */
    private static Desk rising(String strategy, List<Long> volumes, long lots, String... parameters) {
        List<Long> curve = IntStream.range(0, 86_400)
                .mapToObj(second -> volumes.get(second % volumes.size()))
                .toList();
        Desk desk = new Desk(new Setup(
                "USD",
                Map.of("USD", Setup.ONE_NANOS),
                List.of(new Setup.Product(Samples.H100, -1, curve, List.of())),
                List.of(venue("a")),
                Desk.clients(),
                Samples.policy(true)));
        buy(desk.quote("a", 249, 250, 1_000).run(10), strategy, lots, 0, parameters);
        for (int second = 0; second < volumes.size(); second++) {
            desk.run(500).book("a").take(Side.BUY, 300 * CENT, volumes.get(second));
            desk.run(480).quote("a", 250 + second, 251 + second, 1_000).run(20);
        }
        return desk;
    }

    private static final List<Long> FLAT = Collections.nCopies(10, 100L);

    @Test
    void twapTracksTheTimeAverageAndAddsUpExactly() {
        beats(
                "twap",
                strategy -> Math.abs(rising(strategy, FLAT, 103, "duration", "10s")
                                .order("o1")
                                .averagePriceMicros()
                        - 2_545_000));
        assertThat(rising("twap", FLAT, 103, "duration", "10s").sent("a"))
                .extracting(ChildOrder::lots)
                .containsExactly(11L, 10L, 10L, 11L, 10L, 10L, 11L, 10L, 10L, 10L);
    }

    @Test
    void vwapTracksTheVolumeAverage() {
        List<Long> volumes = List.of(10L, 10L, 10L, 10L, 10L, 10L, 10L, 110L, 110L, 110L);
        long vwapMicros = 2_500_000 + CENT * (10 * 21 + 110 * 24) / 400;
        ToDoubleFunction<String> error = strategy -> Math.abs(
                rising(strategy, volumes, 400, "duration", "10s").order("o1").averagePriceMicros() - vwapMicros);
        beats("vwap", error);
        assertThat(error.applyAsDouble("vwap")).isLessThan(error.applyAsDouble("twap") / 10);
    }

    @Test
    void participationKeepsToItsShare() {
        beats(
                "participation",
                strategy -> Math.abs(rising(strategy, FLAT, 900, "rate", "0.2").fills("a") - 250));
        assertThat(rising("participation", FLAT, 900, "rate", "0.2").fills("a")).isEqualTo(250);
    }

    /** Expected cost plus risk in the model's own terms, for the slices that were really sent. */
    @Test
    void leastImpactBalancesCostAndRisk() {
        String[] model = {
            "duration",
            "5s",
            "slices",
            "5",
            "volatility",
            "10",
            "temporary_impact",
            "0.05",
            "permanent_impact",
            "0.01",
            "risk_aversion",
            "0.0002"
        };
        Function<String, List<Long>> slices = strategy -> rising(strategy, FLAT, 1_000, model).sent("a").stream()
                .map(ChildOrder::lots)
                .toList();
        assertThat(slices.apply("least-impact")).containsExactly(483L, 252L, 135L, 77L, 53L);
        beats(
                "least-impact",
                strategy -> FormulasTest.costAndRisk(slices.apply(strategy).stream()
                        .mapToDouble(Long::doubleValue)
                        .toArray()));
    }

    @Test
    void atCloseGetsTheSettlementPrice() {
        beats("at-close", strategy -> {
            Desk desk = new Desk(venue("a")).quote("a", 249, 250, 50).run(10);
            String id = desk.buy(strategy, 10, 0);
            desk.run(1_000).rig.venue("a").closeAuction(253 * CENT);
            return Math.abs(costOfAll(desk.run(10), id) - 10 * 253 * LOT_CENT);
        });
    }

    @Test
    void darkFirstImprovesOnTheOffer() {
        beats("dark-first", strategy -> {
            Desk desk = new Desk(venue("lit"), Desk.offering(venue("pool"), true, VenuePort.Feature.MIN_QUANTITY));
            String id = buy(
                    desk.quote("lit", 249, 251, 50).offer("pool", 250, 15).run(10), strategy, 40, 0, "min_lots", "10");
            return costOfAll(desk.run(20), id);
        });
    }

    @Test
    void clientsCrossAtTheMiddleOnlyAfterExposure() {
        beats("client-cross", strategy -> {
            Desk desk = new Desk(venue("a")).quote("a", 249, 251, 50).run(10);
            desk.submit("bob", Side.SELL, strategy, 10, 0);
            String id = desk.run(10).buy(strategy, 10, 0);
            assertThat(desk.run(4_900).order(id).filledLots()).isEqualTo("client-cross".equals(strategy) ? 0 : 10);
            return costOfAll(desk.run(300), id);
        });
    }

    @Test
    void requestQuotesTakesAQuoteOnlyIfItBeatsTheSweep() {
        BiFunction<String, Long, Double> cost = (strategy, quoteCents) -> {
            Desk desk = new Desk(venue("a"))
                    .quote("a", 249, 250, 10)
                    .offer("a", 256, 90)
                    .run(10);
            desk.rig.venue("a").quote(quoteCents * CENT);
            String id = desk.buy(strategy, 100, 0);
            return costOfAll(desk.run(600), id);
        };
        beats("request-quotes", strategy -> cost.apply(strategy, 252L));
        assertThat(cost.apply("request-quotes", 258L)).isEqualTo(cost.apply("best-price", 258L));
    }

    private static Desk withSubstitute(String strategy, String... parameters) {
        Instrument b200 = new Instrument("B200", "USD", 730, CENT, 0);
        List<Setup.Contract> contracts = Stream.of("H100", "B200")
                .map(name -> new Setup.Contract(name, name, 1, Setup.ONE_NANOS, CENT, 0, 0))
                .toList();
        Desk desk = new Desk(new Setup(
                "USD",
                Map.of("USD", Setup.ONE_NANOS),
                List.of(
                        new Setup.Product(
                                Samples.H100,
                                -1,
                                List.of(),
                                List.of(new Setup.Substitute("b200", Map.of("B200", 500_000L), true))),
                        new Setup.Product(b200, -1, List.of(), List.of())),
                List.of(new Setup.Venue("a", "USD", 0, false, List.of(), contracts)),
                Desk.clients(),
                Samples.policy(true)));
        desk.rig.venue("a").book("B200").add(Side.SELL, 460 * CENT, 50);
        buy(desk.quote("a", 249, 250, 50).run(10), strategy, 20, 0, parameters);
        return desk.run(10);
    }

    @Test
    void substituteBuysTheCheaperGpuOnlyWithConsent() {
        beats("substitute", strategy -> withSubstitute(strategy, "allow", "b200")
                .costMicros());
        assertThat(withSubstitute("substitute", "allow", "b200").order("o1/1").filledLots())
                .isEqualTo(10);
        assertThat(withSubstitute("substitute").order("o1").filledLots()).isEqualTo(20);
    }
}
