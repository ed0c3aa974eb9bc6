package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.model.VenueLimits;
import org.junit.jupiter.api.Test;

/** Account 1 has more orders than one step of the log cancels. */
class KillSwitchTest {
    private static final int ORDERS = LivenessDesk.STEP + 3;

    private final TestVenue venue = new TestVenue(new VenueLimits(64, 16, 1_024, 1_000, 100, 64, 16), 2, 1);
    private final List<Long> entered = new ArrayList<>();

    KillSwitchTest() {
        venue.goToNewestVersion();
        for (int i = 0; i < ORDERS; i++) {
            entered.add(venue.submit(1, 1, i % 2 == 0 ? Side.BUY : Side.SELL, i % 2 == 0 ? 240 : 260, 1));
        }
    }

    private static List<Long> cancelled(List<String> events) {
        return events.stream()
                .filter(event -> event.startsWith("orderCancelled "))
                .map(event -> Long.parseLong(event.split(" ")[1]))
                .toList();
    }

    @Test
    void whatOneStepCannotCancelFollowsInTheNext() {
        venue.exchange.accountDesk().setKillSwitch(venue.next(), 1, true);
        List<String> first = venue.takeEvents();
        assertThat(cancelled(first)).isEqualTo(entered.subList(0, LivenessDesk.STEP));

        // What still works can be cancelled by its owner, and not be changed.
        long left = entered.getLast();
        venue.exchange.amendOrder(venue.next(), 1, left, 255, 1);
        assertThat(venue.lastReason()).isEqualTo(RejectReason.KILL_SWITCH);
        venue.exchange.cancelOrder(venue.next(), 1, left);
        assertThat(venue.lastReason()).isEqualTo(RejectReason.NONE);

        venue.exchange.onTimer(venue.exchange.nextTimerNs());
        assertThat(cancelled(venue.log.take())).isEqualTo(entered.subList(LivenessDesk.STEP, ORDERS - 1));
        assertThat(venue.exchange.audit()).isPositive();
    }

    @Test
    void othersTradeOn() {
        venue.exchange.accountDesk().setKillSwitch(venue.next(), 1, true);
        assertThat(venue.lastReason()).isEqualTo(RejectReason.NONE);
        assertThat(venue.submit(2, 1, Side.BUY, 245, 1)).isPositive();
        assertThat(venue.submit(1, 1, Side.SELL, 245, 1)).isZero();
    }
}
