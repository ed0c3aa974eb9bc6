package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.calx.core.snapshot.TextSnapshotReader;
import org.calx.core.snapshot.TextSnapshotWriter;
import org.calx.core.trading.OrderEntry;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;

/** Account 1 has bought 5 lots of account 2 at 250 and leaves them at 260, or at the market once that is at 240. */
class ExitTest {
    private final TestVenue venue = new TestVenue();

    ExitTest() {
        venue.goToNewestVersion();
        venue.submit(2, 1, Side.SELL, 250, 5);
        venue.submit(1, 1, Side.BUY, 250, 5);
    }

    @Test
    void itsLimitFillsAndTheStopIsGone() {
        assertThat(exit(260, 240, true)).isEqualTo(RejectReason.NONE);
        assertThat(trade(Side.BUY, 260, 5)).contains("trade").doesNotContain("orderTriggered");
        assertThat(trade(Side.SELL, 240, 1)).doesNotContain("orderTriggered");
        assertThat(venue.exchange.audit()).isPositive();
    }

    /** The product protects 5 ticks: of bids at 238 and 234 the stop takes the first alone. */
    @Test
    void aTradeAtTheStopTakesItToTheMarket() {
        exit(260, 240, true);
        trade(Side.BUY, 238, 3);
        trade(Side.BUY, 234, 3);
        assertThat(restored()).isEqualTo(venue.exchange.stateDigest());
        trade(Side.SELL, 240, 1);
        assertThat(trade(Side.BUY, 240, 1))
                .containsSubsequence("trade", "orderTriggered", "orderAmended", "trade", "orderCancelled");
        assertThat(venue.exchange.audit()).isPositive();
    }

    /** What the limit has filled is not there for the stop. */
    @Test
    void bothTogetherNeverFillMoreThanThePosition() {
        exit(260, 240, true);
        trade(Side.BUY, 260, 3);
        trade(Side.BUY, 239, 9);
        trade(Side.SELL, 240, 1);
        List<String> told = events(Side.BUY, 240, 1);
        assertThat(told).anyMatch(event -> event.startsWith("trade ") && event.contains(" 239 2 "));
        assertThat(venue.exchange.audit()).isPositive();
    }

    @Test
    void itMustReduceAndHaveItsStopOnTheWorseSide() {
        assertThat(exit(260, 240, false)).isEqualTo(RejectReason.INVALID_PARAMETER);
        assertThat(exit(260, 261, true)).isEqualTo(RejectReason.INVALID_PARAMETER);
    }

    private RejectReason exit(long limitTicks, long stopTicks, boolean reduceOnly) {
        OrderEntry order = venue.limit(1, 1, Side.SELL, limitTicks, 5);
        order.stopTicks = stopTicks;
        order.reduceOnly = reduceOnly;
        venue.exchange.submitOrder(venue.next(), order);
        return venue.lastReason();
    }

    private long restored() {
        TextSnapshotWriter writer = new TextSnapshotWriter();
        venue.exchange.writeTo(writer);
        Exchange copy = new Exchange(new EventLog().events());
        copy.readFrom(new TextSnapshotReader(writer.text()));
        return copy.stateDigest();
    }

    private List<String> trade(Side side, long ticks, long lots) {
        return events(side, ticks, lots).stream()
                .map(event -> event.split(" ")[0])
                .toList();
    }

    private List<String> events(Side side, long ticks, long lots) {
        venue.exchange.submitOrder(venue.next(), venue.limit(3, 1, side, ticks, lots));
        return venue.takeEvents();
    }
}
