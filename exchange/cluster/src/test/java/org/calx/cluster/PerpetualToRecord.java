package org.calx.cluster;

import static org.calx.cluster.DayToRecord.DAY;
import static org.calx.cluster.OrdersToRecord.done;

import org.calx.api.client.OrderRequest;
import org.calx.margin.ScenarioArray;
import org.calx.model.InstrumentSpec;
import org.calx.model.PerpetualTerms;
import org.calx.model.Side;

/** The perpetual of the day that is recorded: it trades twice, its mark moves, and its holders pay funding. */
final class PerpetualToRecord {
    private static final int PERPETUAL = 20;

    private final DayToRecord day;

    PerpetualToRecord(DayToRecord day) {
        this.day = day;
    }

    void trade() {
        done(
                day.first,
                c -> c.listInstrument(
                        InstrumentSpec.perpetual(PERPETUAL, DayToRecord.H100, 730, 2_500_000, new PerpetualTerms(50))));
        done(day.first, c -> c.setRiskArray(PERPETUAL, 1, ScenarioArray.ofFuture(80_000_000)));
        done(day.first, c -> c.setMark(PERPETUAL, 2_510_000));
        done(day.gateway, c -> c.submitOrder(OrderRequest.limit(1, PERPETUAL, Side.BUY, 250, 2)));
        done(day.gateway, c -> c.submitOrder(OrderRequest.limit(2, PERPETUAL, Side.SELL, 250, 2)));
        done(day.first, c -> c.setMark(PERPETUAL, 2_530_000));
    }

    /** After the close and the date's fixing. */
    void fund() {
        done(day.first, c -> c.settleInstrument(PERPETUAL, DAY));
        done(day.first, c -> c.payFunding(PERPETUAL, DAY));
    }
}
