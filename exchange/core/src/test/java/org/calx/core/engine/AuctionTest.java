package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.calx.core.snapshot.TextSnapshotReader;
import org.calx.core.snapshot.TextSnapshotWriter;
import org.calx.core.trading.OrderEntry;
import org.calx.model.AuctionOnly;
import org.calx.model.MarketPhase;
import org.calx.model.OperatorCommand;
import org.calx.model.OrderType;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.calx.model.VenueLimits;
import org.junit.jupiter.api.Test;

/** Calls: what they collect, and how it trades when they end. The example is that of {@code docs/rulebook/auctions.md}, in ticks. */
class AuctionTest {
    private final TestVenue venue = new TestVenue();

    AuctionTest() {
        venue.goToNewestVersion();
        assertThat(phase(MarketPhase.AUCTION)).isEqualTo(RejectReason.NONE);
    }

    private RejectReason phase(MarketPhase phase) {
        venue.exchange.operate(
                venue.next(), new OperatorCommand.SetMarketPhase(TestVenue.MARKET, TestVenue.FIRST_DAY, phase));
        return venue.lastReason();
    }

    private List<String> events(MarketPhase phase) {
        venue.exchange.operate(
                venue.next(), new OperatorCommand.SetMarketPhase(TestVenue.MARKET, TestVenue.FIRST_DAY, phase));
        return venue.log.takeToldEvents();
    }

    private static List<String> trades(List<String> events) {
        return events.stream()
                .filter(event -> event.startsWith("trade "))
                .map(event -> {
                    String[] words = event.split(" ");
                    return words[3] + " x " + words[4];
                })
                .toList();
    }

    private void example() {
        venue.submit(1, 1, Side.BUY, 245, 200);
        venue.submit(1, 1, Side.BUY, 240, 1_000);
        venue.submit(1, 1, Side.BUY, 235, 400);
        venue.submit(2, 1, Side.SELL, 235, 400);
        venue.submit(2, 1, Side.SELL, 240, 600);
        venue.submit(2, 1, Side.SELL, 245, 800);
    }

    @Test
    void allTradesHaveTheOnePriceOfTheExample() {
        example();
        assertThat(venue.exchange.audit()).isPositive();
        assertThat(trades(events(MarketPhase.OPEN))).containsExactly("240 x 200", "240 x 200", "240 x 600");
        assertThat(venue.exchange.audit()).isPositive();
        // 200 of those who wanted 240 are left, first in their queue.
        venue.exchange.submitOrder(venue.next(), venue.limit(2, 1, Side.SELL, 240, 300));
        assertThat(trades(venue.log.takeToldEvents())).containsExactly("240 x 200");
    }

    @Test
    void nothingTradesInACallAndNothingThatCannotWaitIsTaken() {
        venue.submit(1, 1, Side.BUY, 255, 5);
        venue.exchange.submitOrder(venue.next(), venue.limit(2, 1, Side.SELL, 250, 5));
        assertThat(venue.takeEvents())
                .anyMatch(event -> event.startsWith("orderRested "))
                .noneMatch(event -> event.startsWith("trade "));
        for (TimeInForce immediate : new TimeInForce[] {TimeInForce.IMMEDIATE_OR_CANCEL, TimeInForce.FILL_OR_KILL}) {
            OrderEntry order = venue.limit(2, 1, Side.SELL, 250, 5);
            order.timeInForce = immediate;
            venue.exchange.submitOrder(venue.next(), order);
            assertThat(venue.lastReason()).isEqualTo(RejectReason.TIME_IN_FORCE_NOT_ALLOWED);
        }
        OrderEntry atLeast = venue.limit(2, 1, Side.SELL, 250, 5);
        atLeast.minimumLots = 2;
        venue.exchange.submitOrder(venue.next(), atLeast);
        assertThat(venue.lastReason()).isEqualTo(RejectReason.TIME_IN_FORCE_NOT_ALLOWED);
    }

    /** The market closes without an auction: what it has collected trades when it opens. */
    @Test
    void aCallMayBeCalledOff() {
        example();
        assertThat(trades(events(MarketPhase.CLOSED))).isEmpty();
        assertThat(venue.exchange.audit()).isPositive();
        assertThat(trades(events(MarketPhase.OPEN))).hasSize(3);
    }

    @Test
    void aHaltInterruptsACallAndNothingTrades() {
        example();
        assertThat(trades(events(MarketPhase.HALTED))).isEmpty();
        assertThat(venue.exchange.audit()).isPositive();
        assertThat(phase(MarketPhase.OPEN)).isEqualTo(RejectReason.MARKET_HALTED);
        assertThat(trades(events(MarketPhase.AUCTION))).isEmpty();
        assertThat(trades(events(MarketPhase.OPEN))).hasSize(3);
    }

    /** Beyond what one command trades the timer goes on; a venue restored in between does the same. */
    @Test
    void manyTradesAreMadeInStepsAndAnInstrumentTakesNoOrdersUntilTheyAreDone() {
        int orders = 150;
        for (int i = 0; i < orders; i++) {
            venue.submit(1, 1, Side.BUY, 255, 1);
            venue.submit(2, 1, Side.SELL, 245, 1);
        }
        List<String> all = new ArrayList<>(trades(events(MarketPhase.OPEN)));
        assertThat(all).hasSizeBetween(1, orders - 1);
        venue.exchange.submitOrder(venue.next(), venue.limit(3, 1, Side.BUY, 250, 1));
        List<String> refused = venue.takeEvents();
        assertThat(refused.getLast()).contains(RejectReason.INSTRUMENT_NOT_TRADING.name());
        all.addAll(trades(refused));
        TextSnapshotWriter snapshot = new TextSnapshotWriter();
        venue.exchange.writeTo(snapshot);
        Exchange restored = new Exchange(venue.log.events());
        restored.readFrom(new TextSnapshotReader(snapshot.text()));
        while (restored.nextTimerNs() != Long.MAX_VALUE) {
            restored.onTimer(restored.nextTimerNs());
            all.addAll(trades(venue.log.takeToldEvents()));
        }
        assertThat(all).hasSize(orders);
        assertThat(all.stream().distinct()).hasSize(1);
        assertThat(restored.audit()).isPositive();
    }

    /** Wherever between its steps a venue is restored: the books that are done are not among those that are left. */
    @Test
    void whoIsRestoredBetweenTwoStepsMakesTheSameTrades() {
        TestVenue two = new TestVenue(VenueLimits.defaults(), 3, 3);
        two.goToNewestVersion();
        two.exchange.operate(
                two.next(),
                new OperatorCommand.SetMarketPhase(TestVenue.MARKET, TestVenue.FIRST_DAY, MarketPhase.AUCTION));
        for (int instrument = 1; instrument <= 3; instrument++) {
            for (int i = 0; i < 64 - 10 * (instrument - 1); i++) {
                two.submit(1, instrument, Side.BUY, 255, 1);
                two.submit(2, instrument, Side.SELL, 245, 1);
            }
        }
        two.exchange.operate(
                two.next(),
                new OperatorCommand.SetMarketPhase(TestVenue.MARKET, TestVenue.FIRST_DAY, MarketPhase.OPEN));
        two.log.takeToldEvents();
        assertThat(stepRestored(two, new ArrayList<>())).isEqualTo(2);
    }

    /** Lets the timer go on to the end, each time in a restored venue too, which must do the same. @return how many steps */
    private static int stepRestored(TestVenue two, List<String> told) {
        int steps = 0;
        while (two.exchange.nextTimerNs() != Long.MAX_VALUE) {
            TextSnapshotWriter snapshot = new TextSnapshotWriter();
            two.exchange.writeTo(snapshot);
            EventLog log = new EventLog();
            Exchange restored = new Exchange(log.events());
            restored.readFrom(new TextSnapshotReader(snapshot.text()));
            assertThat(restored.nextTimerNs()).isEqualTo(two.exchange.nextTimerNs());
            restored.onTimer(restored.nextTimerNs());
            two.exchange.onTimer(two.exchange.nextTimerNs());
            List<String> events = two.log.takeToldEvents();
            assertThat(log.takeToldEvents()).isEqualTo(events);
            told.addAll(events);
            assertThat(restored.stateDigest()).isEqualTo(two.exchange.stateDigest());
            steps++;
        }
        return steps;
    }

    private OrderEntry forAuction(int accountId, Side side, long priceTicks, AuctionOnly auction) {
        OrderEntry order = venue.limit(accountId, 1, side, priceTicks, 1);
        order.auctionOnly = auction;
        return order;
    }

    /** More than come or go in one command; who waits for the opening is left alone. */
    @Test
    void ordersForAnAuctionAloneComeAndGoWithIt() {
        phase(MarketPhase.OPEN);
        for (int i = 0; i < 100; i++) {
            venue.exchange.submitOrder(venue.next(), forAuction(1, Side.BUY, 255, AuctionOnly.CLOSING));
            venue.exchange.submitOrder(venue.next(), forAuction(2, Side.SELL, 245, AuctionOnly.OPENING));
        }
        for (int i = 0; i < 30; i++) {
            venue.exchange.submitOrder(venue.next(), forAuction(3, Side.SELL, 250, AuctionOnly.NEXT));
        }
        assertThat(trades(venue.takeEvents())).isEmpty();
        List<String> called = new ArrayList<>(events(MarketPhase.AUCTION));
        assertThat(stepRestored(venue, called)).isEqualTo(2);
        assertThat(called.stream().filter(event -> event.startsWith("orderRested ")))
                .hasSize(130);
        assertThat(venue.exchange.audit()).isPositive();
        List<String> ended = new ArrayList<>(events(MarketPhase.CLOSING));
        assertThat(stepRestored(venue, ended)).isEqualTo(1);
        assertThat(trades(ended)).hasSize(30).containsOnly("255 x 1");
        assertThat(ended.stream().filter(event -> event.endsWith(" UNFILLED_IN_AUCTION")))
                .hasSize(70);
        assertThat(venue.exchange.audit()).isPositive();
    }

    /** Buyers who name no limit meet sellers who name none: at the reference price, the last settlement. */
    @Test
    void withoutAnyLimitTheReferencePriceDecides() {
        OrderEntry buy = forAuction(1, Side.BUY, 0, AuctionOnly.NEXT);
        buy.type = OrderType.MARKET;
        venue.exchange.submitOrder(venue.next(), buy);
        OrderEntry sell = forAuction(2, Side.SELL, 0, AuctionOnly.CLOSING);
        sell.type = OrderType.MARKET;
        venue.exchange.submitOrder(venue.next(), sell);
        assertThat(trades(events(MarketPhase.OPEN))).containsExactly("250 x 1");
    }

    /** The trades of a closing auction are those of the settlement window. */
    @Test
    void aClosingAuctionMakesTheSettlementPrice() {
        example();
        events(MarketPhase.CLOSING);
        events(MarketPhase.CLOSED);
        venue.exchange.operate(venue.next(), new OperatorCommand.SettleInstrument(1, TestVenue.FIRST_DAY));
        assertThat(venue.takeEvents())
                .anyMatch(event -> event.startsWith("settlementPriceSet ") && event.contains(" 2400000 "));
    }

    @Test
    void anEarlierVersionHoldsNoAuctions() {
        TestVenue old = new TestVenue();
        old.exchange.operate(
                old.next(),
                new OperatorCommand.SetMarketPhase(TestVenue.MARKET, TestVenue.FIRST_DAY, MarketPhase.AUCTION));
        assertThat(old.lastReason()).isEqualTo(RejectReason.INVALID_PARAMETER);
    }
}
