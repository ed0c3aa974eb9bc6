package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.calx.core.trading.OrderEntry;
import org.calx.model.QuoteGroupLimits;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Account 1 offers four times 3 lots in a group and account 2 three lots behind them; account 3 buys. */
class QuoteGroupTest {
    private static final long SECOND_NS = 1_000_000_000;

    private final TestVenue venue = new TestVenue();

    QuoteGroupTest() {
        venue.goToNewestVersion();
    }

    private void quote(long freezeNs, long lots, long deltaBps, int fills) {
        protect(new QuoteGroupLimits(SECOND_NS, freezeNs, lots, deltaBps, fills, 0));
        for (int i = 0; i < 4; i++) {
            offer(250 + i / 2, 3);
        }
        venue.submit(2, 1, Side.SELL, 252, 3);
    }

    private void protect(QuoteGroupLimits limits) {
        venue.exchange.accountDesk().setQuoteGroup(venue.next(), 1, limits, "front");
        assertThat(venue.lastReason()).isEqualTo(RejectReason.NONE);
    }

    private RejectReason offer(long priceTicks, long lots) {
        OrderEntry order = venue.limit(1, 1, Side.SELL, priceTicks, lots);
        order.quoteGroup = 1;
        venue.exchange.submitOrder(venue.next(), order);
        return venue.lastReason();
    }

    private List<String> buy(long lots, TimeInForce timeInForce) {
        OrderEntry order = venue.limit(3, 1, Side.BUY, 252, lots);
        order.timeInForce = timeInForce;
        venue.exchange.submitOrder(venue.next(), order);
        assertThat(venue.exchange.audit()).isPositive();
        return venue.takeEvents();
    }

    private static long traded(List<String> events) {
        return events.stream()
                .filter(event -> event.startsWith("trade "))
                .mapToLong(event -> Long.parseLong(event.split(" ")[4]))
                .sum();
    }

    @ParameterizedTest
    @CsvSource({
        // Limits of lots, delta and fills, and what an order for 15 lots gets: the last 3 lots are account 2's.
        "0, 0, 2, 9",
        "3, 0, 0, 6",
        "4, 0, 0, 9",
        "0, 60000, 0, 9",
        "0, 60001, 0, 12",
        "100, 0, 9, 15"
    })
    void aLimitIsReachedBetweenTheFillsOfOneCommand(long lots, long deltaBps, int fills, long expected) {
        quote(0, lots, deltaBps, fills);
        assertThat(traded(buy(15, TimeInForce.GOOD_TIL_CANCELLED))).isEqualTo(expected);
    }

    @Test
    void anOrderThatMustFillWholeKnowsWhatWillBeGone() {
        quote(0, 4, 0, 0);
        assertThat(traded(buy(10, TimeInForce.FILL_OR_KILL))).isZero();
        assertThat(traded(buy(9, TimeInForce.FILL_OR_KILL))).isEqualTo(9);
    }

    @Test
    void aFrozenGroupTakesOrdersAgainWhenItsTimeHasPassedOrItIsReset() {
        quote(10_000, 3, 0, 0);
        buy(1, TimeInForce.IMMEDIATE_OR_CANCEL);
        assertThat(offer(251, 1)).isEqualTo(RejectReason.NONE);
        buy(2, TimeInForce.IMMEDIATE_OR_CANCEL);
        assertThat(offer(251, 1)).isEqualTo(RejectReason.QUOTE_GROUP_FROZEN);
        // A command comes every 1,000 ns.
        for (int i = 0; i < 8; i++) {
            assertThat(offer(251, 1)).isEqualTo(RejectReason.QUOTE_GROUP_FROZEN);
        }
        assertThat(offer(251, 3)).isEqualTo(RejectReason.NONE);
        buy(3, TimeInForce.IMMEDIATE_OR_CANCEL);
        assertThat(offer(251, 1)).isEqualTo(RejectReason.QUOTE_GROUP_FROZEN);
        venue.exchange.accountDesk().resetQuoteGroup(venue.next(), 1, 1);
        assertThat(offer(251, 1)).isEqualTo(RejectReason.NONE);
    }

    @Test
    void theOrderThatReachesItsOwnLimitIsCancelled() {
        protect(new QuoteGroupLimits(SECOND_NS, 0, 2, 0, 0, 0));
        venue.submit(2, 1, Side.BUY, 250, 2);
        venue.submit(2, 1, Side.BUY, 249, 2);
        OrderEntry order = venue.limit(1, 1, Side.SELL, 249, 9);
        order.quoteGroup = 1;
        venue.exchange.submitOrder(venue.next(), order);
        List<String> events = venue.takeEvents();
        assertThat(traded(events)).isEqualTo(2);
        assertThat(events)
                .anyMatch(event -> event.startsWith("orderCancelled ") && event.endsWith("QUOTE_GROUP_LIMIT"));
        assertThat(venue.exchange.audit()).isPositive();
    }

    @Test
    void aGroupHasNoMoreOnASideThanItMay() {
        protect(new QuoteGroupLimits(SECOND_NS, 0, 100, 0, 0, 5));
        assertThat(offer(251, 3)).isEqualTo(RejectReason.NONE);
        assertThat(offer(252, 3)).isEqualTo(RejectReason.QUOTE_TOO_LARGE);
        assertThat(offer(252, 2)).isEqualTo(RejectReason.NONE);
    }
}
