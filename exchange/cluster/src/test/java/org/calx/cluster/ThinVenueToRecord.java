package org.calx.cluster;

import static org.calx.cluster.OrdersToRecord.done;
import static org.calx.cluster.OrdersToRecord.refused;

import org.calx.api.client.OrderRequest;
import org.calx.model.Currency;
import org.calx.model.CurvePrice;
import org.calx.model.PositionEffect;
import org.calx.model.PriceRule;
import org.calx.model.PriceStatus;
import org.calx.model.RejectReason;
import org.calx.model.Side;

/** The commands of protocol version 13, and those on stress margin of 14, in the recorded day. */
final class ThinVenueToRecord {
    private ThinVenueToRecord() {}

    static void run(DayToRecord day) {
        day.both(c -> c.setPriceWidths(1, 2_500, 300));
        day.both(c -> c.setStressMargin(1, 350, 300, 1_000_000));
        day.both(c -> c.setPositionMode(1, false));
        day.both(c -> c.setGuarantee(1, 2, Currency.USD, 500_000_000));
        done(day.gateway, c -> c.giveGuarantee(1, 2, Currency.USD, 100_000_000));
        day.both(c -> c.setContractHedge(1, 1, 7, 20_800, 20_900, 24, 1_000_000, 2_000_000, 0));
        done(day.first, c -> c.setStressCall(1, Currency.USD, true));
        CurvePrice mark =
                new CurvePrice(2_520_000, PriceRule.NEIGHBOUR, PriceStatus.UNDER_REVIEW, 3, 1, 2_500_000, 2, 3_000_000);
        done(day.first, c -> c.setCurveMark(1, mark, CurvePrice.of(2_510_000, PriceRule.TRADES)));
        OrderRequest order = OrderRequest.limit(1, 1, Side.BUY, 250, 1);
        refused(day.gateway, c -> c.submitOrder(order, PositionEffect.NONE, 1), RejectReason.DEADLINE_PASSED);
        refused(day.gateway, c -> c.amendUntil(1, 1, 250, 1, false, 1), RejectReason.DEADLINE_PASSED);
    }
}
