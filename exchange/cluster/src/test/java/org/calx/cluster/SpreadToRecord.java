package org.calx.cluster;

import java.util.List;
import org.calx.api.client.OrderRequest;
import org.calx.model.InstrumentSpec;
import org.calx.model.Side;
import org.calx.model.SpreadTerms;

/** A spread for {@link DayToRecord}, and what trades in it. */
final class SpreadToRecord {
    private SpreadToRecord() {}

    /** Between a month of a day and the next. */
    static InstrumentSpec of(int id, int firstLegId, int day) {
        SpreadTerms terms = new SpreadTerms(firstLegId, firstLegId + 1);
        return new InstrumentSpec(id, "H100-M2_M3", 1, day, day, day, 730, 0, null, null, null, terms);
    }

    /** Two trade with each other, and what is left of the first with one in each leg. */
    static List<OrderRequest> orders(int id, int firstLegId) {
        return List.of(
                OrderRequest.limit(1, id, Side.BUY, -1, 3),
                OrderRequest.limit(2, id, Side.SELL, -2, 1),
                OrderRequest.limit(2, firstLegId, Side.SELL, 250, 1),
                OrderRequest.limit(2, firstLegId + 1, Side.BUY, 251, 1));
    }
}
