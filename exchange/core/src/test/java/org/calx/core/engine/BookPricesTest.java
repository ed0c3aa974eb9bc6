package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.core.trading.OrderEntry;
import org.calx.model.MarketPhase;
import org.calx.model.OperatorCommand;
import org.calx.model.Pricing;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Account 2 bids 3 lots at 248 and offers 3 at 252; account 1's orders take their limit from that. */
class BookPricesTest {
    private final TestVenue venue = new TestVenue();
    private long lastOrderId;

    BookPricesTest() {
        venue.goToNewestVersion();
        venue.submit(2, 1, Side.BUY, 248, 3);
        venue.submit(2, 1, Side.SELL, 252, 3);
        venue.submit(2, 1, Side.SELL, 253, 3);
    }

    @ParameterizedTest
    @CsvSource({"BUY, 252, 2", "SELL, 248, 2"})
    void aMarketToLimitOrderTakesTheBestPriceAloneAndRestsThere(Side side, long ticks, long left) {
        assertThat(enter(side, 0, 5, Pricing.MARKET_TO_LIMIT))
                .contains(" LIMIT GOOD_TIL_CANCELLED false " + ticks + " 5 ")
                .containsPattern("orderRested .* " + ticks + " " + left);
    }

    @Test
    void aMarketToLimitOrderNeedsSomebodyOnTheOtherSide() {
        venue.exchange.massCancel(venue.next(), 2, 0);
        assertThat(reason(Side.BUY, 0, Pricing.MARKET_TO_LIMIT, false)).isEqualTo(RejectReason.NO_OPPOSITE_ORDERS);
    }

    @Test
    void aCallHasNoBestPriceToTake() {
        venue.exchange.operate(
                venue.next(),
                new OperatorCommand.SetMarketPhase(TestVenue.MARKET, TestVenue.FIRST_DAY, MarketPhase.AUCTION));
        assertThat(reason(Side.BUY, 0, Pricing.MARKET_TO_LIMIT, false))
                .isEqualTo(RejectReason.TIME_IN_FORCE_NOT_ALLOWED);
        assertThat(reason(Side.BUY, 255, Pricing.SLIDING, true)).isEqualTo(RejectReason.NONE);
    }

    @ParameterizedTest
    @CsvSource({"BUY, 255, 251", "BUY, 252, 251", "BUY, 250, 250", "SELL, 246, 249", "SELL, 248, 249", "SELL, 250, 250"
    })
    void aPostOnlyOrderThatSlidesStopsOneTickBeforeItWouldTrade(Side side, long given, long gets) {
        assertThat(enter(side, given, 2, Pricing.SLIDING))
                .contains(" " + gets + " 2")
                .doesNotContain("trade ");
    }

    @Test
    void itSlidesAgainWhenItIsAmended() {
        enter(Side.BUY, 250, 2, Pricing.SLIDING);
        venue.exchange.amendOrder(venue.next(), 1, lastOrderId, 260, 4);
        assertThat(String.join("\n", venue.takeEvents()))
                .contains(" 251 4 4 false")
                .doesNotContain("trade ");
    }

    @Test
    void whatDoesNotGoTogetherIsRefused() {
        assertThat(reason(Side.BUY, 250, Pricing.SLIDING, false)).isEqualTo(RejectReason.INVALID_PARAMETER);
        assertThat(reason(Side.BUY, 250, Pricing.MARKET_TO_LIMIT, true)).isEqualTo(RejectReason.INVALID_PARAMETER);
    }

    private String enter(Side side, long ticks, long lots, Pricing pricing) {
        OrderEntry order = venue.limit(1, 1, side, ticks, lots);
        order.pricing = pricing;
        order.postOnly = pricing == Pricing.SLIDING;
        venue.exchange.submitOrder(venue.next(), order);
        String told = String.join("\n", venue.takeEvents());
        lastOrderId = Long.parseLong(told.split(" ")[1]);
        assertThat(venue.exchange.audit()).isPositive();
        return told;
    }

    private RejectReason reason(Side side, long ticks, Pricing pricing, boolean postOnly) {
        OrderEntry order = venue.limit(1, 1, side, ticks, 2);
        order.pricing = pricing;
        order.postOnly = postOnly;
        venue.exchange.submitOrder(venue.next(), order);
        return venue.lastReason();
    }
}
