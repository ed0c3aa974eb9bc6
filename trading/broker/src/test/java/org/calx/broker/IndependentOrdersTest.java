package org.calx.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.broker.Desk.CENT;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.calx.broker.client.OrderView;
import org.calx.broker.core.Input;
import org.calx.broker.internal.Change;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.internal.orders.RejectCause;
import org.calx.broker.routing.Strategy;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.VenuePort.Feature;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ann trades no less, and at no worse a price, whatever order Bob has on the other side. */
class IndependentOrdersTest {
    private static final long MIDDLE_CENTS = 250;
    private static final List<String> TYPES = Stream.concat(
                    Stream.of(Strategy.values()).map(strategy -> "limit " + strategy.label() + parameters(strategy)),
                    Stream.of(
                            "market sweep",
                            "market sweep type market_limit",
                            "limit sweep time_in_force ioc",
                            "limit sweep min_quantity 10",
                            "market sweep trigger_price 2.50",
                            "limit sweep trigger_price 2.50",
                            "limit sweep trigger_price 2.50 type market",
                            "market sweep trigger_price 2.50 trail 0.05",
                            "limit peg peg middle",
                            "market at-close"))
            .toList();

    private static String parameters(Strategy strategy) {
        return switch (strategy.when()) {
            case NOW -> strategy == Strategy.DIRECTED ? " venue a" : "";
            case AVAILABLE, VOLUME_SHARE -> "";
            case THEN_SWEEP, EVEN, VOLUME_CURVE -> " duration 1s";
            case IMPACT -> " duration 1s volatility 1 temporary_impact 1 risk_aversion 0";
        };
    }

    /** The public quotes two cents from the middle, which is Ann's limit. An order may be crossed after five seconds. */
    @ParameterizedTest
    @CsvSource({"BUY, true, 2, 200", "BUY, true, 2, 5500", "SELL, true, 1, 200", "SELL, false, 2, 200"})
    void everyPairOfTypes(Side side, boolean matchesItself, long bobsCentsAway, long ageMs) {
        List<String> types = TYPES.stream()
                .filter(type -> matchesItself || !type.contains("client-cross"))
                .toList();
        int filledAlone = 0;
        for (String anns : types) {
            OrderView alone = play(desk(matchesItself), side, anns);
            filledAlone += alone.filledLots() == 10 ? 1 : 0;
            for (String bobs : types) {
                Desk desk = desk(matchesItself);
                String other =
                        submit(desk, "bob", side.opposite(), bobs, 40, MIDDLE_CENTS + side.sign() * bobsCentsAway);
                OrderView beside = play(desk.run(ageMs), side, anns);
                String pair = anns + " beside " + bobs;
                assertThat(beside.filledLots()).as(pair).isGreaterThanOrEqualTo(alone.filledLots());
                if (alone.filledLots() > 0) {
                    assertThat(side.sign() * (beside.averagePriceMicros() - alone.averagePriceMicros()))
                            .as(pair)
                            .isNotPositive();
                }
                if (List.of("limit sweep", "limit iceberg").contains(bobs) && ageMs < 5_000) {
                    assertThat(desk.rig.reports().order("bob", other).workingLots())
                            .as("rests uncrossed: " + pair)
                            .isEqualTo(40);
                }
            }
        }
        // Only the pegs, the orders for the close, shortest-queue and participation need trades by a third party.
        assertThat(filledAlone).isEqualTo(types.size() - 6);
    }

    private static Desk desk(boolean matchesItself) {
        Feature[] features = Stream.of(Feature.values())
                .filter(each -> matchesItself || each != Feature.SELF_MATCH)
                .toArray(Feature[]::new);
        Desk desk = new Desk(Desk.offering(Desk.venue("a"), false, features));
        desk.rig.pace(50, () -> {});
        return desk.quote("a", MIDDLE_CENTS - 2, MIDDLE_CENTS + 2, 200).run(500);
    }

    private static OrderView play(Desk desk, Side side, String type) {
        String id = submit(desk, "ann", side, type, 10, MIDDLE_CENTS + 2L * side.sign());
        trigger(desk);
        return desk.run(2_000).order(id);
    }

    private static String submit(Desk desk, String client, Side side, String type, long lots, long cents) {
        String[] words = type.split(" ");
        return desk.submit(
                client,
                side,
                words[1],
                lots,
                "market".equals(words[0]) ? 0 : cents,
                Arrays.copyOfRange(words, 2, words.length));
    }

    private static void trigger(Desk desk) {
        desk.rig.apply(new Input.Trade("a", Desk.H100, MIDDLE_CENTS * CENT, 1));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 255})
    void aStopOutlastsAnOrderThatItMayNotCross(long limitCents) {
        Desk desk = desk(false).quote("a", 248, 252, 0).run(200);
        desk.submit("bob", Side.SELL, "iceberg", 40, 252);
        String stop = desk.buy("", 10, limitCents, "trigger_price", "2.50", "type", "market");
        trigger(desk.run(200));
        assertThat(desk.run(60_000).order(stop).status()).isEqualTo(OrderView.Status.OPEN);
        assertThat(desk.offer("a", 253, 10).run(500).order(stop).filledLots()).isEqualTo(10);
    }

    @Test
    void aStopTakesAnExposedIcebergThatIsTheOnlyOffer() {
        Desk desk = desk(true).quote("a", 248, 252, 0).run(200);
        desk.submit("bob", Side.SELL, "iceberg", 40, 252);
        String stop = desk.buy("", 10, 0, "trigger_price", "2.50");
        trigger(desk);
        assertThat(desk.run(4_000).order(stop).filledLots()).isZero();
        assertThat(desk.run(2_000).order(stop).filledLots()).isEqualTo(10);
    }

    @ParameterizedTest
    @CsvSource({
        "UNAVAILABLE, no, FILLED",
        "WRONG_PHASE, no, FILLED",
        "NO_FUNDS, no, FILLED",
        "OTHER, market closed, CANCELLED"
    })
    void theCodeOfARejectionDecidesWhetherAStopWaits(RejectCause cause, String text, OrderView.Status expected) {
        Desk desk = desk(true);
        desk.rig.venue("a").reject(text);
        desk.rig
                .venue("a")
                .onArrival(order -> desk.rig.apply(
                        new Input.Extended(new Change.News("a", new VenueNews.Rejected(order.id(), cause)))));
        String stop = desk.buy("", 10, 255, "trigger_price", "2.50", "type", "market");
        trigger(desk);
        desk.run(100_000).rig.venue("a").reject("");
        assertThat(desk.run(16_000).order(stop).status()).isEqualTo(expected);
    }

    @Test
    void aRejectedOrderDoesNotHoldUpAnotherClients() {
        Desk desk = desk(true);
        desk.rig.venue("a").reject("unsupported_arg_combination");
        desk.submit("bob", Side.SELL, "at-close", 40, 252);
        desk.run(200).rig.venue("a").reject("");
        String id = desk.buy("", 10, 252, "time_in_force", "ioc");
        assertThat(desk.run(200).order(id).filledLots()).isEqualTo(10);
    }

    @Test
    void aCloseOutlastsALostVenueAndAnOpeningOrderDoesNot() {
        Desk desk = desk(true);
        desk.buy("", 10, 0);
        desk.run(500).rig.venue("a").silence(true);
        String close = desk.run(20_000).submit("ann", Side.SELL, "", 10, 0);
        String opening = desk.submit("bob", Side.SELL, "", 10, 0);
        assertThat(desk.run(20_000).order(close).status()).isEqualTo(OrderView.Status.OPEN);

        desk.rig.venue("a").silence(false);
        assertThat(desk.run(60_000).order(close).filledLots()).isEqualTo(10);
        assertThat(desk.rig.reports().order("bob", opening).filledLots()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"limit sweep, 249", "limit iceberg, 249", "limit peg, 248", "limit shortest-queue, 248"})
    void anOrderForTheCloseMovesForARestingOrderAndThenReturns(String type, long restingCents) {
        Desk desk = desk(false);
        String bobs = desk.submit("bob", Side.SELL, "at-close", 40, 245);
        String anns = submit(desk.run(200), "ann", Side.BUY, type, 10, 249);
        assertThat(desk.run(500).sent("a"))
                .extracting(ChildOrder::priceMicros)
                .containsExactly(245 * CENT, restingCents * CENT, (restingCents + 1) * CENT);

        desk.rig.apply(new Input.Cancel("ann", anns));
        desk.run(500).rig.venue("a").closeAuction(245 * CENT);
        assertThat(desk.run(200).rig.reports().order("bob", bobs).filledLots()).isEqualTo(40);
    }

    @ParameterizedTest
    @CsvSource({"true, sweep, 249", "true, at-close, 249", "false, at-close, 244"})
    void anOrderForTheCloseStaysIfItMayBeCrossedOrTheOtherIsForTheCloseToo(
            boolean matchesItself, String strategy, long restingCents) {
        Desk desk = desk(matchesItself);
        desk.submit("bob", Side.SELL, "at-close", 40, 245);
        desk.run(200).buy(strategy, 10, 249);
        assertThat(desk.run(2_000).sent("a"))
                .extracting(ChildOrder::priceMicros)
                .containsExactly(245 * CENT, restingCents * CENT);
    }
}
