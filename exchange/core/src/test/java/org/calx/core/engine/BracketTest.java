package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.calx.core.snapshot.TextSnapshotReader;
import org.calx.core.snapshot.TextSnapshotWriter;
import org.calx.core.trading.OrderEntry;
import org.calx.model.MarketPhase;
import org.calx.model.OperatorCommand;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.model.VenueLimits;
import org.junit.jupiter.api.Test;

/** Entries of account 1 that bring their exits; what else they do is in {@code brackets.scenario}. */
class BracketTest {
    private TestVenue venue = new TestVenue();

    BracketTest() {
        venue.goToNewestVersion();
    }

    /** The exits wait until the auction has traded, through a restart: nothing else may come into a crossed book. */
    @Test
    void anAuctionThatGoesOnInStepsIsFollowedByItsExits() {
        phase(MarketPhase.AUCTION);
        int entries = 40;
        for (int i = 0; i < entries; i++) {
            assertThat(enter(Side.BUY, 255, 2)).isEqualTo(RejectReason.NONE);
            venue.submit(2, 1, Side.SELL, 245, 1);
            venue.submit(2, 1, Side.SELL, 245, 1);
        }
        phase(MarketPhase.OPEN);
        List<String> events = venue.takeEvents();
        assertThat(events).noneMatch(event -> event.startsWith("exitEntered "));
        Exchange copy = copy();
        assertThat(copy.stateDigest()).isEqualTo(venue.exchange.stateDigest());
        while (venue.exchange.nextTimerNs() != Long.MAX_VALUE) {
            long atNs = venue.exchange.nextTimerNs();
            venue.exchange.onTimer(atNs);
            copy.onTimer(atNs);
        }
        assertThat(venue.log.take().stream().filter(event -> event.startsWith("exitEntered ")))
                .hasSize(entries);
        assertThat(copy.stateDigest()).isEqualTo(venue.exchange.stateDigest());
        assertThat(venue.exchange.audit()).isPositive();
    }

    /** Of the account's 6 places an entry takes two until it ends, and its exit goes on with one. */
    @Test
    void thereIsAlwaysRoomForAnExit() {
        venue = new TestVenue(new VenueLimits(64, 16, 1_024, 6, 100, 64, 16), 3, 1);
        venue.goToNewestVersion();
        assertThat(enter(Side.BUY, 250, 5)).isEqualTo(RejectReason.NONE);
        assertThat(enter(Side.BUY, 250, 5)).isEqualTo(RejectReason.NONE);
        assertThat(venue.submit(1, 1, Side.BUY, 240, 1)).isPositive();
        assertThat(enter(Side.BUY, 250, 5)).isEqualTo(RejectReason.TOO_MANY_ORDERS);
        assertThat(venue.submit(1, 1, Side.BUY, 240, 1)).isPositive();
        assertThat(copy().stateDigest()).isEqualTo(venue.exchange.stateDigest());
        assertThat(plain()).isEqualTo(RejectReason.TOO_MANY_ORDERS);
        venue.submit(2, 1, Side.SELL, 250, 10);
        assertThat(plain()).isEqualTo(RejectReason.NONE);
        assertThat(plain()).isEqualTo(RejectReason.NONE);
        assertThat(plain()).isEqualTo(RejectReason.TOO_MANY_ORDERS);
        assertThat(venue.exchange.audit()).isPositive();
    }

    /** An exit that its owner has cancelled is not made again, but the next fill has its own. */
    @Test
    void anExitThatIsGoneIsFollowedByAnother() {
        enter(Side.SELL, 250, 5);
        long exitId = exit(buy(2));
        venue.exchange.cancelOrder(venue.next(), 1, exitId);
        assertThat(venue.lastReason()).isEqualTo(RejectReason.NONE);
        List<String> events = buy(3);
        assertThat(exit(events)).isNotEqualTo(exitId);
        assertThat(events)
                .filteredOn(event -> event.startsWith("orderRested ") && event.contains(" BUY "))
                .singleElement()
                .asString()
                .endsWith(" 3");
    }

    private List<String> buy(long lots) {
        venue.exchange.submitOrder(venue.next(), venue.limit(2, 1, Side.BUY, 250, lots));
        return venue.takeEvents();
    }

    private static long exit(List<String> events) {
        return events.stream()
                .filter(event -> event.startsWith("exitEntered "))
                .mapToLong(event -> Long.parseLong(event.split(" ")[2]))
                .findFirst()
                .orElseThrow();
    }

    private RejectReason enter(Side side, long ticks, long lots) {
        OrderEntry order = venue.limit(1, 1, side, ticks, lots);
        order.profitTicks = ticks + side.sign() * 10;
        order.lossTicks = ticks - side.sign() * 15;
        venue.exchange.submitOrder(venue.next(), order);
        return venue.lastReason();
    }

    private RejectReason plain() {
        venue.exchange.submitOrder(venue.next(), venue.limit(1, 1, Side.BUY, 240, 1));
        return venue.lastReason();
    }

    private void phase(MarketPhase phase) {
        venue.exchange.operate(
                venue.next(), new OperatorCommand.SetMarketPhase(TestVenue.MARKET, TestVenue.FIRST_DAY, phase));
    }

    private Exchange copy() {
        TextSnapshotWriter writer = new TextSnapshotWriter();
        venue.exchange.writeTo(writer);
        Exchange copy = new Exchange(new EventLog().events());
        copy.readFrom(new TextSnapshotReader(writer.text()));
        return copy;
    }
}
