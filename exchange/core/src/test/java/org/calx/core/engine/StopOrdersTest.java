package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.calx.core.snapshot.TextSnapshotReader;
import org.calx.core.snapshot.TextSnapshotWriter;
import org.calx.core.trading.OrderEntry;
import org.calx.model.Currency;
import org.calx.model.MarketPhase;
import org.calx.model.OperatorCommand;
import org.calx.model.OrderType;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.model.SpreadTerms;
import org.calx.model.TimeInForce;
import org.junit.jupiter.api.Test;

/** Orders that wait for a price. One dollar is 100 ticks; a trade is made by accounts 2 and 3. */
class StopOrdersTest {
    private static final int STOPPER = 1;

    private final TestVenue venue = new TestVenue();
    private long orderId;

    StopOrdersTest() {
        venue.goToNewestVersion();
    }

    @Test
    void aBuyIsTriggeredByATradeAtItsPriceOrAboveInTheSameCommand() {
        assertThat(stop(Side.BUY, 255, 256, 4))
                .containsSubsequence("orderAccepted", "orderWaiting")
                .doesNotContain("orderRested");
        assertThat(trade(254)).doesNotContain("orderTriggered");
        assertThat(trade(255))
                .containsSubsequence("trade", "orderTriggered", "orderRested", "commandResult")
                .doesNotContain("orderWaiting");
        assertThat(trade(256)).doesNotContain("orderTriggered");
    }

    @Test
    void aSellIsTriggeredByATradeAtItsPriceOrBelow() {
        stop(Side.SELL, 245, 244, 4);
        assertThat(trade(246)).doesNotContain("orderTriggered");
        assertThat(trade(244)).containsSubsequence("trade", "orderTriggered", "orderRested");
    }

    /** The product protects five ticks: a bid at 240 is within reach of a trigger at 245, one at 239 is not. */
    @Test
    void aStopOfTheMarketTradesWithinItsProtectionAndNoFurther() {
        OrderEntry order = entry(Side.SELL, 245, 0, 9);
        order.type = OrderType.MARKET;
        order.timeInForce = TimeInForce.IMMEDIATE_OR_CANCEL;
        submit(order);
        venue.submit(2, 1, Side.BUY, 240, 3);
        venue.submit(2, 1, Side.BUY, 239, 3);
        List<String> told = trade(245);
        assertThat(told).containsSubsequence("trade", "orderTriggered", "trade", "orderCancelled");
        assertThat(count(told, "trade")).isEqualTo(2);
        assertThat(venue.exchange.audit()).isPositive();
    }

    @Test
    void moreThanOneCommandMayTriggerGoOnWithTheTimer() {
        int stops = 40;
        for (int i = 0; i < stops; i++) {
            stop(Side.BUY, 250, 251, 1);
        }
        int triggered = count(trade(250), "orderTriggered");
        assertThat(triggered).isBetween(1, stops - 1);
        while (venue.exchange.nextTimerNs() != Long.MAX_VALUE) {
            venue.exchange.onTimer(venue.exchange.nextTimerNs());
            List<String> step = names(venue.log.takeToldEvents());
            assertThat(count(step, "orderTriggered")).isBetween(1, triggered);
            triggered += count(step, "orderTriggered");
        }
        assertThat(triggered).isEqualTo(stops);
        assertThat(venue.exchange.audit()).isPositive();
    }

    @Test
    void whatItsOwnTradesReachIsTriggeredToo() {
        venue.submit(2, 1, Side.SELL, 252, 1);
        stop(Side.BUY, 250, 252, 1);
        stop(Side.BUY, 252, 253, 1);
        assertThat(trade(250)).containsSubsequence("trade", "orderTriggered", "trade", "orderTriggered", "orderRested");
    }

    @Test
    void aWaitingOrderIsReservedAndEndsAsAnyOther() {
        long free = 1_000_000 * TestVenue.DOLLAR;
        stop(Side.BUY, 255, 256, 1_000);
        venue.exchange.operate(venue.next(), new OperatorCommand.Withdraw(STOPPER, Currency.USD, free));
        assertThat(venue.lastReason()).isEqualTo(RejectReason.INSUFFICIENT_CASH);
        venue.exchange.cancelOrder(venue.next(), STOPPER, orderId);
        assertThat(names(venue.takeEvents())).contains("orderCancelled");
        stop(Side.SELL, 245, 244, 1);
        venue.exchange.massCancel(venue.next(), STOPPER, 1);
        assertThat(names(venue.takeEvents())).contains("orderCancelled");
        venue.exchange.operate(venue.next(), new OperatorCommand.Withdraw(STOPPER, Currency.USD, free));
        assertThat(venue.lastReason()).isEqualTo(RejectReason.NONE);
    }

    @Test
    void dayStopsEndWithTheDay() {
        OrderEntry order = entry(Side.BUY, 255, 256, 1);
        order.timeInForce = TimeInForce.DAY;
        submit(order);
        phase(MarketPhase.CLOSED);
        venue.exchange.operate(venue.next(), new OperatorCommand.SettleInstrument(1, TestVenue.FIRST_DAY));
        assertThat(names(venue.takeEvents())).contains("orderCancelled");
        assertThat(venue.exchange.audit()).isPositive();
    }

    @Test
    void anAmendmentLeavesItWaiting() {
        stop(Side.BUY, 255, 256, 4);
        venue.exchange.amendOrder(venue.next(), STOPPER, orderId, 257, 6);
        assertThat(names(venue.takeEvents())).contains("orderAmended").doesNotContain("orderRested");
        venue.exchange.amendOrder(venue.next(), STOPPER, orderId, 257, 2);
        assertThat(venue.lastReason()).isEqualTo(RejectReason.NONE);
        assertThat(venue.exchange.audit()).isPositive();
        assertThat(trade(255)).contains("orderTriggered", "orderRested");
    }

    /** The band is 20 ticks. */
    @Test
    void theLimitLiesInsideTheBandAroundTheTrigger() {
        assertThat(reason(entry(Side.BUY, 290, 310, 1))).isEqualTo(RejectReason.NONE);
        assertThat(reason(entry(Side.BUY, 290, 311, 1))).isEqualTo(RejectReason.PRICE_OUT_OF_BAND);
        assertThat(reason(entry(Side.SELL, 200, 179, 1))).isEqualTo(RejectReason.PRICE_OUT_OF_BAND);
        OrderEntry postOnly = entry(Side.BUY, 255, 256, 1);
        postOnly.postOnly = true;
        assertThat(reason(postOnly)).isEqualTo(RejectReason.INVALID_PARAMETER);
    }

    @Test
    void aRestoredVenueTriggersWhatWaits() {
        stop(Side.BUY, 255, 256, 4);
        stop(Side.SELL, 245, 244, 4);
        TextSnapshotWriter snapshot = new TextSnapshotWriter();
        venue.exchange.writeTo(snapshot);
        EventLog log = new EventLog();
        Exchange restored = new Exchange(log.events());
        restored.readFrom(new TextSnapshotReader(snapshot.text()));
        assertThat(restored.stateDigest()).isEqualTo(venue.exchange.stateDigest());
        assertThat(restored.audit()).isPositive();
        restored.tellState();
        assertThat(log.takeToldEvents())
                .filteredOn(event -> event.startsWith("orderWaiting "))
                .hasSize(2);
        restored.submitOrder(venue.next(), venue.limit(2, 1, Side.SELL, 255, 1));
        restored.submitOrder(venue.next(), venue.limit(3, 1, Side.BUY, 255, 1));
        assertThat(names(log.takeToldEvents())).contains("orderTriggered");
    }

    /** Stops that are still to be triggered have their turn in every replica at once, where spreads are listed too. */
    @Test
    void aRestoredVenueGoesOnWithStopsWhereTheOthersAre() {
        for (int id = 2; id <= 4; id++) {
            SpreadTerms legs = id == 4 ? new SpreadTerms(2, 3) : null;
            venue.exchange.operate(
                    venue.next(), new OperatorCommand.ListInstrument(SpreadVenue.spec(id, 1, id % 2, legs)));
        }
        assertThat(venue.lastReason()).isEqualTo(RejectReason.NONE);
        int stops = 40;
        for (int i = 0; i < stops; i++) {
            stop(Side.BUY, 255, 256, 1);
        }
        assertThat(count(trade(255), "orderTriggered")).isBetween(1, stops / 2);
        EventLog log = new EventLog();
        Exchange restored = new Exchange(log.events());
        TextSnapshotWriter snapshot = new TextSnapshotWriter();
        venue.exchange.writeTo(snapshot);
        restored.readFrom(new TextSnapshotReader(snapshot.text()));
        CommandHeader next = venue.next();
        venue.exchange.heartbeat(next);
        restored.heartbeat(next);
        List<String> told = log.takeToldEvents();
        assertThat(names(told)).contains("orderTriggered");
        assertThat(venue.log.takeToldEvents()).isEqualTo(told);
    }

    private List<String> stop(Side side, long triggerTicks, long priceTicks, long lots) {
        return submit(entry(side, triggerTicks, priceTicks, lots));
    }

    private OrderEntry entry(Side side, long triggerTicks, long priceTicks, long lots) {
        OrderEntry order = venue.limit(STOPPER, 1, side, priceTicks, lots);
        order.triggerTicks = triggerTicks;
        return order;
    }

    private List<String> submit(OrderEntry order) {
        venue.exchange.submitOrder(venue.next(), order);
        List<String> events = venue.takeEvents();
        orderId = Long.parseLong(events.getLast().split(" ")[5]);
        return names(events);
    }

    private RejectReason reason(OrderEntry order) {
        venue.exchange.submitOrder(venue.next(), order);
        return venue.lastReason();
    }

    /** Two others trade a lot at a price. */
    private List<String> trade(long priceTicks) {
        venue.submit(2, 1, Side.SELL, priceTicks, 1);
        venue.exchange.submitOrder(venue.next(), venue.limit(3, 1, Side.BUY, priceTicks, 1));
        return names(venue.takeEvents());
    }

    private void phase(MarketPhase phase) {
        venue.exchange.operate(
                venue.next(), new OperatorCommand.SetMarketPhase(TestVenue.MARKET, TestVenue.FIRST_DAY, phase));
        venue.takeEvents();
    }

    private static int count(List<String> names, String name) {
        return (int) names.stream().filter(name::equals).count();
    }

    private static List<String> names(List<String> events) {
        List<String> names = new ArrayList<>();
        events.forEach(event -> names.add(event.split(" ")[0]));
        return names;
    }
}
