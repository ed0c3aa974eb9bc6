package org.calx.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.broker.Desk.CENT;
import static org.calx.broker.Desk.H100;
import static org.calx.broker.Desk.venue;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.broker.client.BookView;
import org.calx.broker.core.Input;
import org.calx.broker.evidence.Decision;
import org.calx.broker.setup.Setup;
import org.calx.broker.sim.Trials;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.VenueBook;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;

class ProtectionTest {
    private static Desk market(String... names) {
        Desk desk = new Desk(Stream.of(names).map(Desk::venue).toArray(Setup.Venue[]::new));
        for (String name : names) {
            desk.quote(name, 249, 251, 50).rig.venue(name).mark(H100, 250 * CENT);
        }
        return desk.run(600);
    }

    @Test
    void aBadQuoteLocksItsRouteAndCancelsWithin300Ms() {
        for (Desk desk : List.of(market("a", "b", "c"), market("a", "b"))) {
            String resting = desk.buy("directed", 5, 200, "venue", "a");
            String taking = desk.run(10).quote("a", 219, 221, 50).run(2).buy("sweep", 10, 0);
            desk.run(298);
            assertThat(desk.listing("a")).isEqualTo("locked");
            assertThat(desk.listing("b")).isEqualTo("open");
            assertThat(desk.order(resting).workingLots()).isZero();
            assertThat(desk.fills("a")).isZero();
            assertThat(desk.detail(taking).decisions().getFirst().excluded())
                    .extracting(Decision.Exclusion::venue)
                    .containsExactly("a");
        }
    }

    @Test
    void aRealJumpLocksNothingEvenWhileTheMarkLags() {
        for (List<String> names : List.of(List.of("a", "b", "c"), List.of("a", "b"))) {
            Desk desk = market(names.toArray(String[]::new));
            names.forEach(name -> desk.quote(name, 299, 301, 50).run(60));
            desk.run(1_000);
            assertThat(names).extracting(desk::listing).containsOnly("open");
        }
    }

    @Test
    void aVenueWhoseFirstBookIsWrongNeverOpens() {
        Desk desk = new Desk(venue("a"), venue("b")).quote("a", 249, 251, 50);
        desk.rig.venue("a").mark(H100, 250 * CENT);
        desk.run(10).quote("b", 24, 26, 50).run(10_000);
        assertThat(List.of("a", "b")).extracting(desk::listing).containsExactly("open", "locked");
    }

    @Test
    void aStaleRouteReopensWithOneSmallOrder() {
        Desk desk = market("a");
        desk.rig.venue("a").silence(true);
        assertThat(desk.run(3_600).listing("a")).isEqualTo("locked");
        desk.rig.venue("a").silence(false);
        assertThat(desk.run(4_000).listing("a")).isEqualTo("locked");
        assertThat(desk.run(1_600).listing("a")).isEqualTo("probing");
        desk.buy("sweep", 10, 0);
        assertThat(desk.run(20).sent("a")).extracting(ChildOrder::lots).containsExactly(1L, 9L);
    }

    @Test
    void aCrossedGappedOrAbsurdBookLocksAtOnce() {
        List<VenueBook.Level> at250 = List.of(new VenueBook.Level(250 * CENT, 1));
        for (Input bad : List.of(
                new Input.Gap("a", H100),
                new Input.Book("a", new VenueBook(H100, at250, at250)),
                new Input.Book("a", new VenueBook(H100, at250, List.of(new VenueBook.Level(Long.MAX_VALUE, 1)))))) {
            Desk desk = market("a");
            desk.rig.apply(bad);
            assertThat(desk.listing("a")).isEqualTo("locked");
        }
    }

    @Test
    void aFloodedFeedIsLeftOutForAWhile() {
        Desk desk = market("a", "b");
        for (int i = 0; i < 2_001; i++) {
            desk.rig.apply(new Input.Book(
                    "a",
                    new VenueBook(
                            H100,
                            desk.book("a").levels(Side.BUY),
                            desk.book("a").levels(Side.SELL))));
        }
        assertThat(desk.rig.reports().book(H100).asks())
                .extracting(BookView.Level::venue)
                .containsExactly("b");
        assertThat(desk.run(6_500).listing("a")).isEqualTo("open");
    }

    @Test
    void theSpareFeedStandsInForOneThatFloodsBreaksOrFallsSilent() {
        for (String fault : List.of("flood", "gap", "silence")) {
            Desk desk = market("a");
            String resting = desk.buy("directed", 5, 200, "venue", "a");
            VenueBook main = new VenueBook(
                    H100, desk.book("a").levels(Side.BUY), desk.book("a").levels(Side.SELL));
            Input spare = new Input.SpareBook(
                    "a", new VenueBook(H100, main.bids(), List.of(new VenueBook.Level(252 * CENT, 9))));
            desk.rig.pace(10, () -> desk.rig.apply(spare));
            assertThat(bestAsk(desk.run(50))).isEqualTo(251 * CENT);
            desk.rig.venue("a").silence(true);
            desk.run(20);
            switch (fault) {
                case "flood" -> IntStream.range(0, 2_001).forEach(_ -> desk.rig.apply(new Input.Book("a", main)));
                case "gap" -> desk.rig.apply(new Input.Gap("a", H100));
                default -> desk.run(3_200);
            }
            assertThat(bestAsk(desk.run(50))).as(fault).isEqualTo(252 * CENT);
            assertThat(desk.route("a").listings().getFirst().reason()).isEqualTo("on the spare feed");
            assertThat(desk.detail(resting).children()).singleElement().matches(child -> "working"
                    .equals(child.status()));
            desk.rig.venue("a").silence(false);
            assertThat(bestAsk(desk.run(6_000))).as(fault).isEqualTo(251 * CENT);
        }
    }

    private static long bestAsk(Desk desk) {
        return desk.rig.reports().book(H100).asks().getFirst().priceMicros();
    }

    @Test
    void antiSnipingStopsASlowerSniperAndLimitsAFasterOne() {
        Trials.Sniped undefended = Trials.sniping(1, false, 10);
        assertThat(undefended.lossMicros()).isPositive();
        assertThat(Trials.sniping(1, true, 10).lossMicros()).isZero();
        assertThat(Trials.sniping(1, true, 1).lossMicros())
                .isLessThan(Trials.sniping(1, false, 1).lossMicros());
    }

    @Test
    void twoClientsNeverTradeWithEachOtherWhereTheVenueForbidsIt() {
        Desk desk = new Desk(Desk.offering(venue("a"), false))
                .quote("a", 247, 253, 50)
                .run(10);
        desk.submit("bob", Side.SELL, "sweep", 10, 250);
        desk.run(10).buy("sweep", 10, 251);
        assertThat(desk.run(7_000).fills("a")).isZero();
    }
}
