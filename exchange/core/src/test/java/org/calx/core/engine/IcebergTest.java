package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.calx.core.trading.OrderEntry;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Account 1 offers 7 lots of which 3 are shown, account 2 another 2 behind them, account 3 buys. */
class IcebergTest {
    private final TestVenue venue = new TestVenue();

    IcebergTest() {
        venue.goToNewestVersion();
        OrderEntry order = venue.limit(1, 1, Side.SELL, 250, 7);
        order.displayLots = 3;
        venue.exchange.submitOrder(venue.next(), order);
        assertThat(venue.lastReason()).isEqualTo(RejectReason.NONE);
        venue.submit(2, 1, Side.SELL, 250, 2);
    }

    @Test
    void eachPortionIsANewOrderInTheQueue() {
        // By hand: 3 shown, the 2 behind them, the next 3, the last one.
        assertThat(fills(buy(9, TimeInForce.GOOD_TIL_CANCELLED))).containsExactly("1 3", "2 2", "1 3", "1 1");
        assertThat(venue.exchange.audit()).isPositive();
    }

    @Test
    void aPortionKeepsItsPlaceWhileAnythingIsLeftOfIt() {
        assertThat(fills(buy(2, TimeInForce.GOOD_TIL_CANCELLED))).containsExactly("1 2");
        assertThat(fills(buy(2, TimeInForce.GOOD_TIL_CANCELLED))).containsExactly("1 1", "2 1");
        assertThat(venue.exchange.audit()).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"9, true", "10, false"})
    void hiddenLotsFillAnOrderWhole(long lots, boolean fills) {
        assertThat(fills(buy(lots, TimeInForce.FILL_OR_KILL)).isEmpty()).isEqualTo(!fills);
    }

    /** Of 105 portions of a lot one command fills 100. */
    @Test
    void anOrderThatMustFillWholeCountsPortions() {
        OrderEntry order = venue.limit(1, 1, Side.SELL, 249, 105);
        order.displayLots = 1;
        venue.exchange.submitOrder(venue.next(), order);
        venue.log.take();
        assertThat(fills(buy(101, TimeInForce.FILL_OR_KILL))).isEmpty();
        assertThat(fills(buy(100, TimeInForce.FILL_OR_KILL))).hasSize(100);
        assertThat(venue.exchange.audit()).isPositive();
    }

    private List<String> buy(long lots, TimeInForce timeInForce) {
        OrderEntry order = venue.limit(3, 1, Side.BUY, 250, lots);
        order.timeInForce = timeInForce;
        venue.exchange.submitOrder(venue.next(), order);
        return venue.takeEvents();
    }

    /** Whose resting lots were filled, and how many. */
    private static List<String> fills(List<String> events) {
        return events.stream()
                .filter(event -> event.startsWith("trade "))
                .map(event -> event.split(" "))
                .map(words -> words[11] + " " + words[4])
                .toList();
    }
}
