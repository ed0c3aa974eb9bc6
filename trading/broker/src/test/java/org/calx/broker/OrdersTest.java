package org.calx.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.broker.Desk.CENT;
import static org.calx.broker.Desk.DOLLAR;
import static org.calx.broker.Desk.H100;
import static org.calx.broker.Desk.venue;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.calx.broker.client.BookView;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.client.OrderView;
import org.calx.broker.core.Input;
import org.calx.broker.setup.Setup;
import org.calx.broker.sim.Samples;
import org.calx.broker.venue.VenueFill;
import org.calx.broker.venue.VenueState;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;

class OrdersTest {
    private final Desk desk = new Desk(venue("a"), venue("b"))
            .quote("a", 249, 250, 50)
            .quote("b", 249, 251, 50)
            .run(10);

    private void loseEverything(String venue, boolean lost) {
        desk.rig.venue(venue).link().inject(lost ? 1 : 0, new SplittableRandom(0));
    }

    @Test
    void aTimeoutIsNotARejection() {
        String id = desk.buy("sweep", 10, 250);
        loseEverything("a", true);
        desk.run(20_000).quote("b", 249, 250, 50).run(100);
        assertThat(desk.order(id).unknownLots()).isEqualTo(10);
        assertThat(desk.sent("b")).isEmpty();
        assertThat(desk.rig.reports().account("ann").reserveMicros()).isPositive();
        loseEverything("a", false);
        assertThat(desk.run(2_200).order(id).status()).isEqualTo(OrderView.Status.FILLED);
        assertThat(desk.fills("a") + desk.fills("b")).isEqualTo(10);
    }

    @Test
    void aFillAfterTheOrderWasGivenUpGoesToTheHouseWhichHedges() {
        loseEverything("a", true);
        String id = desk.buy("sweep", 10, 0);
        long child = desk.detail(id).children().getFirst().childId();
        desk.run(2_200).rig.apply(new Input.Resolve(child));
        assertThat(desk.run(200).fills("b")).isEqualTo(10);
        desk.rig.apply(new Input.Fill("a", new VenueFill(child, "late", 10, 250 * CENT, 0)));
        assertThat(desk.order(id).filledLots()).isEqualTo(10);
        assertThat(desk.rig.reports().account(Setup.HOUSE).positions().get(H100).lots())
                .isEqualTo(10);
        assertThat(desk.run(200).rig.reports().account(Setup.HOUSE).positions()).isEmpty();
        assertThat(desk.route("a").breaks()).singleElement().asString().contains("went to the house");
    }

    @Test
    void aRestartReconcilesBeforeItRoutes() {
        String id = desk.buy("sweep", 80, 0);
        desk.rig.restart(0);
        assertThat(desk.order(id).unknownLots()).isEqualTo(80);
        String next = desk.buy("sweep", 5, 0);
        assertThat(desk.run(1).detail(next).children()).isEmpty();
        assertThat(desk.run(20).order(id).filledLots()).isEqualTo(80);
        assertThat(desk.fills("a") + desk.fills("b")).isEqualTo(85);
    }

    @Test
    void aRepeatedRequestIsTheSameOrder() {
        OrderRequest request = new OrderRequest("x", H100, Side.BUY, 5, 0, "", Map.of());
        long id = desk.rig.apply(new Input.Submit("ann", request)).orderId();
        assertThat(desk.run(10).rig.apply(new Input.Submit("ann", request)).orderId())
                .isEqualTo(id);
        assertThatThrownBy(() -> desk.rig.apply(
                        new Input.Submit("ann", new OrderRequest("x", H100, Side.BUY, 6, 0, "", Map.of()))))
                .hasMessageContaining("earlier order");
        assertThat(desk.run(10).fills("a")).isEqualTo(5);
    }

    @Test
    void aRestingRemainderMovesToBetterLiquidityAndCanBeReplaced() {
        String id = desk.buy("sweep", 30, 249);
        desk.run(10).quote("b", 247, 248, 10).run(20);
        assertThat(desk.order(id).filledLots()).isEqualTo(10);
        desk.rig.apply(new Input.Replace("ann", id, "new", 15, 250 * CENT));
        assertThat(desk.run(20).order("new").status()).isEqualTo(OrderView.Status.FILLED);
        assertThat(desk.fills("a")).isEqualTo(5);
    }

    @Test
    void aRejectingVenueIsPassedOver() {
        desk.rig.venue("a").reject("market closed");
        String anywhere = desk.buy("sweep", 10, 0);
        String directed = desk.run(20).buy("directed", 10, 0, "venue", "a");
        assertThat(desk.order(anywhere).filledLots()).isEqualTo(10);
        assertThat(desk.run(6_000).order(directed).reason()).isEqualTo("rejected by a: market closed");
    }

    @Test
    void aVenueGetsOnlyWhatTheBrokersFundsThereCoverAndItsPositionIsCompared() {
        desk.rig.venue("a").reportAccount(() -> new VenueState.Account(Map.of(H100, 3L), 900 * DOLLAR, 900 * DOLLAR));
        desk.run(10_200).buy("sweep", 10, 0);
        assertThat(desk.run(20).fills("a")).isEqualTo(4);
        assertThat(desk.route("a").breaks()).containsExactly("position H100 is 3 at the venue, and 0 at the broker");
    }

    @Test
    void anotherCurrencyUnitAndLotSizeShareTheBook() {
        // Eight-GPU nodes in yuan: 140.00 an hour is 17.50 a GPU, or 2.45 dollars; the fee of 80 yuan is 1.40 a lot.
        Setup.Contract nodes = new Setup.Contract(H100, "NODE", 8, 125_000_000, 400_000, 80 * DOLLAR, 0);
        Desk mixed = new Desk(new Setup(
                "USD",
                Map.of("USD", Setup.ONE_NANOS, "CNY", 140_000_000L),
                List.of(new Setup.Product(Samples.H100, -1, List.of(), List.of())),
                List.of(venue("a"), new Setup.Venue("cn", "CNY", 0, false, List.of(), List.of(nodes))),
                Desk.clients(),
                Samples.policy(true)));
        mixed.rig.venue("cn").book("NODE").add(Side.SELL, 140 * DOLLAR, 5);
        assertThat(mixed.quote("a", 244, 250, 50)
                        .run(10)
                        .rig
                        .reports()
                        .book(H100)
                        .asks()
                        .getFirst())
                .isEqualTo(new BookView.Level("cn", 2_450_000, 2_451_918, 40));
        mixed.buy("sweep", 20, 0);
        assertThat(mixed.run(10).fills("cn")).isEqualTo(2);
        assertThat(mixed.costMicros()).isEqualTo((16 * 245 + 4 * 250) * Desk.LOT_CENT + 22_400_000);
    }
}
