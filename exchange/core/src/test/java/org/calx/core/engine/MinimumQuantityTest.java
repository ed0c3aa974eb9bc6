package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.calx.core.trading.OrderEntry;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.junit.jupiter.api.Test;

/** Orders of which a minimum must trade at once; accounts 2 and 3 offer 3 lots at 250 and 4 at 251 ticks. */
class MinimumQuantityTest {
    private final TestVenue venue = new TestVenue();

    MinimumQuantityTest() {
        venue.goToNewestVersion();
        venue.submit(2, 1, Side.SELL, 250, 3);
        venue.submit(3, 1, Side.SELL, 251, 4);
    }

    @Test
    void whatIsMoreThanTheMinimumRests() {
        assertThat(enter(251, 10, 7))
                .containsSubsequence("trade", "trade", "orderRested")
                .doesNotContain("orderCancelled");
    }

    @Test
    void anOrderThatCannotTradeItsMinimumEndsWhole() {
        assertThat(enter(250, 10, 4)).contains("orderCancelled").doesNotContain("trade", "orderRested");
        assertThat(enter(251, 10, 8)).contains("orderCancelled").doesNotContain("trade", "orderRested");
        assertThat(venue.exchange.audit()).isPositive();
    }

    @Test
    void anImmediateOrderTradesItsMinimumOrMore() {
        OrderEntry order = entry(250, 10, 3);
        order.timeInForce = TimeInForce.IMMEDIATE_OR_CANCEL;
        venue.exchange.submitOrder(venue.next(), order);
        assertThat(names()).containsSubsequence("trade", "orderCancelled");
    }

    @Test
    void aMinimumIsNeitherMoreThanTheOrderNorForOneThatDoesNotTradeAtOnce() {
        assertThat(refusal(entry(250, 10, 11))).isEqualTo(RejectReason.INVALID_PARAMETER);
        assertThat(refusal(entry(250, 10, -1))).isEqualTo(RejectReason.INVALID_PARAMETER);
        OrderEntry order = entry(249, 10, 1);
        order.postOnly = true;
        assertThat(refusal(order)).isEqualTo(RejectReason.INVALID_PARAMETER);
        order = entry(252, 10, 1);
        order.triggerTicks = 252;
        assertThat(refusal(order)).isEqualTo(RejectReason.INVALID_PARAMETER);
    }

    private OrderEntry entry(long priceTicks, long lots, long minimumLots) {
        OrderEntry order = venue.limit(1, 1, Side.BUY, priceTicks, lots);
        order.minimumLots = minimumLots;
        return order;
    }

    private List<String> enter(long priceTicks, long lots, long minimumLots) {
        venue.exchange.submitOrder(venue.next(), entry(priceTicks, lots, minimumLots));
        return names();
    }

    private RejectReason refusal(OrderEntry order) {
        venue.exchange.submitOrder(venue.next(), order);
        return venue.lastReason();
    }

    private List<String> names() {
        return venue.log.takeToldEvents().stream()
                .map(event -> event.substring(0, event.indexOf(' ')))
                .toList();
    }
}
