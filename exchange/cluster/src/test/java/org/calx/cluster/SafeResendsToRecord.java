package org.calx.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.cluster.OrdersToRecord.done;

import org.calx.api.client.OrderRequest;
import org.calx.model.OrderType;
import org.calx.model.Side;
import org.calx.model.TimeInForce;

/** The rules of protocol version 15 in the recorded day. */
final class SafeResendsToRecord {
    private static final int LAST_IDS = 16;

    private SafeResendsToRecord() {}

    static void run(DayToRecord day) {
        long first = enter(day, "first");
        for (int i = 0; i < LAST_IDS; i++) {
            long orderId = enter(day, "later-" + i);
            done(day.gateway, c -> c.cancelOrder(1, orderId));
        }
        assertThat(enter(day, "first")).isEqualTo(first);
        done(day.gateway, c -> c.cancelOrder(1, first));
    }

    private static long enter(DayToRecord day, String id) {
        return done(
                day.gateway,
                c -> c.submitOrder(new OrderRequest(
                        1, 1, Side.BUY, OrderType.LIMIT, TimeInForce.GOOD_TIL_CANCELLED, false, 248, 1, id, "")));
    }
}
