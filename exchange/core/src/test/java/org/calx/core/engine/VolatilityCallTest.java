package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.calx.core.trading.OrderEntry;
import org.calx.model.MarketGuards;
import org.calx.model.MarketPhase;
import org.calx.model.OperatorCommand;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.junit.jupiter.api.Test;

/** Auctions of single instruments: 4 % from the last auction or settlement price of 250 ticks and 2 % from the last trade. */
class VolatilityCallTest {
    private static final long CALL_NS = 1_000_000_000L;

    private final TestVenue venue = new TestVenue();

    VolatilityCallTest() {
        venue.goToNewestVersion();
        guard(400, 200);
    }

    private void guard(int staticBps, int dynamicBps) {
        venue.exchange.operate(
                venue.next(),
                new OperatorCommand.SetMarketGuards(
                        MarketGuards.none(TestVenue.PRODUCT).withVolatilityCalls(staticBps, dynamicBps, CALL_NS)));
        assertThat(venue.lastReason()).isEqualTo(RejectReason.NONE);
    }

    private List<String> submit(int accountId, Side side, long priceTicks, long lots) {
        venue.exchange.submitOrder(venue.next(), venue.limit(accountId, 1, side, priceTicks, lots));
        return venue.takeEvents();
    }

    private List<String> endCall() {
        venue.exchange.onTimer(venue.exchange.nextTimerNs());
        return venue.log.takeToldEvents();
    }

    private static boolean isCalled(List<String> events) {
        return events.stream().anyMatch(event -> event.startsWith("volatilityCallSet "));
    }

    private static long trades(List<String> events) {
        return events.stream().filter(event -> event.startsWith("trade ")).count();
    }

    /** An order is held against the last trade before it came in, not against its own trades. */
    @Test
    void anOrderTradesUpToTheRangeAndNoFurther() {
        for (long ticks = 251; ticks <= 258; ticks++) {
            submit(2, Side.SELL, ticks, 1);
        }
        List<String> events = submit(1, Side.BUY, 258, 8);
        assertThat(trades(events)).isEqualTo(5);
        assertThat(isCalled(events)).isTrue();
        assertThat(venue.exchange.audit()).isPositive();
        assertThat(trades(endCall())).isEqualTo(3);
        assertThat(venue.exchange.audit()).isPositive();
    }

    /** Nobody bids, so an offer may rest far below the last trade: who takes it would trade too far away. */
    @Test
    void anOfferFarBelowIsTooFarForABuyerToo() {
        submit(2, Side.SELL, 240, 1);
        List<String> events = submit(1, Side.BUY, 255, 1);
        assertThat(trades(events)).isZero();
        assertThat(isCalled(events)).isTrue();
        assertThat(trades(endCall())).isEqualTo(1);
    }

    /** The price of the auction is where the next ranges are laid around. */
    @Test
    void rangesMoveWithTheAuction() {
        submit(2, Side.SELL, 256, 1);
        assertThat(isCalled(submit(1, Side.BUY, 256, 1))).isTrue();
        endCall();
        submit(2, Side.SELL, 261, 1);
        assertThat(trades(submit(1, Side.BUY, 261, 1))).isEqualTo(1);
        submit(2, Side.SELL, 267, 1);
        assertThat(isCalled(submit(1, Side.BUY, 267, 1))).isTrue();
    }

    @Test
    void whatMustTradeWholeDoesNotCountWhatIsTooFar() {
        submit(2, Side.SELL, 255, 1);
        submit(2, Side.SELL, 256, 1);
        OrderEntry order = venue.limit(1, 1, Side.BUY, 256, 2);
        order.timeInForce = TimeInForce.FILL_OR_KILL;
        venue.exchange.submitOrder(venue.next(), order);
        assertThat(venue.takeEvents())
                .anyMatch(event -> event.endsWith(" NOT_FILLABLE_IN_FULL"))
                .noneMatch(event -> event.startsWith("trade ") || event.startsWith("volatilityCallSet "));
    }

    /** Other instruments of the market trade on, and its own call waits while all are halted. */
    @Test
    void aHaltOfTheMarketLetsTheCallWait() {
        submit(2, Side.SELL, 256, 1);
        submit(1, Side.BUY, 256, 1);
        phase(MarketPhase.HALTED);
        assertThat(venue.exchange.nextTimerNs()).isEqualTo(Long.MAX_VALUE);
        phase(MarketPhase.OPEN);
        assertThat(trades(endCall())).isEqualTo(1);
    }

    /** What it has collected trades when the market opens again. */
    @Test
    void aCloseEndsTheCall() {
        submit(2, Side.SELL, 256, 1);
        submit(1, Side.BUY, 256, 1);
        assertThat(isCalled(phase(MarketPhase.CLOSED))).isTrue();
        assertThat(trades(phase(MarketPhase.OPEN))).isEqualTo(1);
        assertThat(venue.exchange.audit()).isPositive();
    }

    private List<String> phase(MarketPhase phase) {
        venue.exchange.operate(
                venue.next(), new OperatorCommand.SetMarketPhase(TestVenue.MARKET, TestVenue.FIRST_DAY, phase));
        return venue.takeEvents();
    }
}
