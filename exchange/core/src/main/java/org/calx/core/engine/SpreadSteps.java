package org.calx.core.engine;

import org.calx.core.reference.Instruments;
import org.calx.core.reference.Spreads;
import org.calx.core.trading.ReservedOrders;

/** What becomes of spreads when one of their legs is settled, or ends. */
final class SpreadSteps {
    private final Venue venue;
    private final Instruments instruments;
    private final Spreads spreads;
    private final ReservedOrders reserved;

    SpreadSteps(Venue venue) {
        this.venue = venue;
        instruments = venue.instruments;
        spreads = instruments.spreads();
        reserved = new ReservedOrders(venue.orders, spreads);
    }

    /** Day orders end with the leg's; the others are reserved at the new settlement price of a second leg. */
    void settle(int legId) {
        for (int i = 0; i < spreads.count(legId); i++) {
            int spreadId = spreads.ofLeg(legId, i);
            venue.trading.removal().endDay(spreadId);
            if (spreads.secondLeg(spreadId) == legId) {
                reserved.forEachInSpread(
                        spreadId,
                        (account, side, price, lots) -> venue.clearing.release(account, spreadId, side, price, lots));
                instruments.setSpreadReference(spreadId);
                reserved.forEachInSpread(
                        spreadId,
                        (account, side, price, lots) -> venue.clearing.reserve(account, spreadId, side, price, lots));
            }
        }
    }

    /** They end before the leg does. */
    void expire(int legId, int businessDay) {
        while (spreads.count(legId) != 0) {
            int spreadId = spreads.ofLeg(legId, 0);
            venue.trading.removal().expire(spreadId);
            venue.expiry.expire(spreadId, businessDay);
        }
    }
}
