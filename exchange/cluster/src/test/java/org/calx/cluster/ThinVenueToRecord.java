package org.calx.cluster;

import static org.calx.cluster.OrdersToRecord.done;

import org.calx.model.CurvePrice;
import org.calx.model.PriceRule;
import org.calx.model.PriceStatus;

/** The commands of protocol version 13 in the recorded day. */
final class ThinVenueToRecord {
    private ThinVenueToRecord() {}

    static void run(DayToRecord day) {
        day.both(c -> c.setPriceWidths(1, 2_500, 300));
        day.both(c -> c.setStressMargin(1, 350, 300, 1_000_000));
        day.both(c -> c.setPositionMode(1, false));
        CurvePrice mark =
                new CurvePrice(2_520_000, PriceRule.NEIGHBOUR, PriceStatus.UNDER_REVIEW, 3, 1, 2_500_000, 2, 3_000_000);
        done(day.first, c -> c.setCurveMark(1, mark, CurvePrice.of(2_510_000, PriceRule.TRADES)));
    }
}
