package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.calx.core.trading.OrderEntry;
import org.calx.model.SelfMatch;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Account 1 buys 10 lots where account 2 offers 3, then it 4 itself, then account 3 another 5. */
class SelfMatchTest {
    private final TestVenue venue = new TestVenue();

    SelfMatchTest() {
        venue.goToNewestVersion();
        venue.submit(2, 1, Side.SELL, 250, 3);
        venue.submit(1, 1, Side.SELL, 250, 4);
        venue.submit(3, 1, Side.SELL, 251, 5);
    }

    @ParameterizedTest
    @CsvSource({
        // Choice, lots traded, resting lots of account 1 afterwards: of the buy and of the sell.
        "TRADE, 10, 0, 0",
        "CANCEL_RESTING, 8, 2, 0",
        "CANCEL_INCOMING, 3, 0, 4",
        "CANCEL_BOTH, 3, 0, 0",
        "DECREMENT, 6, 0, 0"
    })
    void theIncomingOrdersChoiceCounts(SelfMatch choice, long traded, long bought, long offered) {
        List<String> events = enter(choice, 10, TimeInForce.GOOD_TIL_CANCELLED);
        assertThat(events.stream()
                        .filter(event -> event.startsWith("trade "))
                        .mapToLong(event -> Long.parseLong(event.split(" ")[4]))
                        .sum())
                .isEqualTo(traded);
        assertThat(openLots(Side.BUY)).isEqualTo(bought);
        assertThat(openLots(Side.SELL)).isEqualTo(offered);
        assertThat(venue.exchange.audit()).isPositive();
    }

    /** Reserved lots are those of working orders: the audit holds the two together. */
    private long openLots(Side side) {
        venue.exchange.requestImage(venue.next());
        return venue.takeEvents().stream()
                .filter(event -> event.startsWith("imageOrder "))
                .map(event -> event.split(" "))
                .filter(words -> words[2].equals("1") && words[4].equals(side.name()))
                .mapToLong(words -> Long.parseLong(words[9]))
                .sum();
    }

    @ParameterizedTest
    @CsvSource({"CANCEL_RESTING, 8, 9", "CANCEL_INCOMING, 3, 4", "CANCEL_BOTH, 3, 4", "DECREMENT, 3, 4"})
    void onlyOthersLotsFillAnOrderWhole(SelfMatch choice, long most, long tooMany) {
        assertThat(enter(choice, tooMany, TimeInForce.FILL_OR_KILL)).noneMatch(event -> event.startsWith("trade "));
        assertThat(enter(choice, most, TimeInForce.FILL_OR_KILL)).anyMatch(event -> event.startsWith("trade "));
    }

    @Test
    void aMinimumCountsOthersLotsToo() {
        OrderEntry order = entry(SelfMatch.DECREMENT, 10);
        order.minimumLots = 7;
        venue.exchange.submitOrder(venue.next(), order);
        assertThat(venue.takeEvents()).noneMatch(event -> event.startsWith("trade "));
        order = entry(SelfMatch.DECREMENT, 10);
        order.minimumLots = 6;
        venue.exchange.submitOrder(venue.next(), order);
        assertThat(venue.takeEvents()).anyMatch(event -> event.startsWith("trade "));
    }

    /** One lot short, it buys back at most one, and meets its own offer with it. */
    @Test
    void whatWasCutToThePositionCountsNoMoreThanItHasLeft() {
        TestVenue other = new TestVenue();
        other.goToNewestVersion();
        other.submit(2, 1, Side.BUY, 250, 1);
        other.submit(1, 1, Side.SELL, 250, 1);
        other.submit(1, 1, Side.SELL, 250, 2);
        other.submit(3, 1, Side.SELL, 251, 5);
        OrderEntry order = other.limit(1, 1, Side.BUY, 251, 6);
        order.selfMatch = SelfMatch.DECREMENT;
        order.timeInForce = TimeInForce.FILL_OR_KILL;
        order.reduceOnly = true;
        other.exchange.submitOrder(other.next(), order);
        assertThat(other.takeEvents())
                .anyMatch(event -> event.endsWith(" NOT_FILLABLE_IN_FULL"))
                .noneMatch(event -> event.endsWith(" SELF_MATCH"));
    }

    private OrderEntry entry(SelfMatch choice, long lots) {
        OrderEntry order = venue.limit(1, 1, Side.BUY, 251, lots);
        order.selfMatch = choice;
        return order;
    }

    private List<String> enter(SelfMatch choice, long lots, TimeInForce timeInForce) {
        OrderEntry order = entry(choice, lots);
        order.timeInForce = timeInForce;
        venue.exchange.submitOrder(venue.next(), order);
        return venue.takeEvents();
    }
}
