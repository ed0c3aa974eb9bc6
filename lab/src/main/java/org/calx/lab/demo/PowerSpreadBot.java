package org.calx.lab.demo;

import java.util.Optional;
import org.calx.model.Side;
import org.calx.view.InstrumentView;
import org.calx.view.OrderView;
import org.calx.view.VenueMirror;

/**
 * Quotes a lot on both sides of computing against power, in which the legs imply nothing. A lot is hundreds of computing, so it holds one
 * at most and then quotes only the way out.
 */
final class PowerSpreadBot implements Bot {
    private static final long HALF_SPREAD_TICKS = 1;

    private final OrderDesk desk;
    private final VenueMirror venue;
    private final Sentiment sentiment;

    PowerSpreadBot(OrderDesk desk, VenueMirror venue, Sentiment sentiment) {
        this.desk = desk;
        this.venue = venue;
        this.sentiment = sentiment;
    }

    /** Lots of such a spread that an account holds, to the nearest one, by its first leg. */
    static long heldLots(BotAccount account, InstrumentView spread) {
        long legLots = spread.spec.spread().firstLots();
        return Math.floorDiv(account.positionLots(spread.legs().getFirst()) + legLots / 2, legLots);
    }

    @Override
    public void act() {
        venue.listings().live().stream()
                .filter(instrument -> instrument.spec.kind().hasLegs()
                        && !instrument.spec.spread().isLotForLot()
                        && instrument.legs().stream().allMatch(leg -> leg.isOpen() && leg.hasMark()))
                .forEach(this::quote);
    }

    private void quote(InstrumentView spread) {
        InstrumentView compute = spread.legs().getFirst();
        long powerTicks = (compute.markMicros() - spread.markMicros()) / spread.product.spec.tickMicros();
        long fairTicks = sentiment.fairTicks(compute) - powerTicks;
        for (Side side : Side.values()) {
            if (desk.isBusy(spread, side)) {
                continue;
            }
            long priceTicks = fairTicks - side.sign() * HALF_SPREAD_TICKS;
            Optional<OrderView> working = desk.account().order(spread, side);
            if (heldLots(desk.account(), spread) * side.sign() > 0) {
                working.ifPresent(desk::cancel);
            } else if (working.isEmpty()) {
                desk.quote(spread, side, priceTicks, 1);
            } else if (working.get().priceTicks() != priceTicks) {
                desk.amend(working.get(), priceTicks, 1);
            }
        }
    }
}
