package org.calx.lab.demo;

import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.calx.model.Side;
import org.calx.view.InstrumentView;
import org.calx.view.OrderView;
import org.calx.view.VenueMirror;

/** Quotes the demo's payoff around its mark, or takes those quotes, in one of every few turns of another program. */
final class PayoffBot implements Bot {
    private static final int TURNS = 10;
    private static final long HALF_SPREAD_TICKS = 200;
    private static final long QUOTE_LOTS = 20;

    private final Bot usual;
    private final OrderDesk desk;
    private final VenueMirror venue;
    private final boolean isMaker;
    private final SplittableRandom random = new SplittableRandom(1);
    private long turn;

    PayoffBot(Bot usual, OrderDesk desk, VenueMirror venue, boolean isMaker) {
        this.usual = usual;
        this.desk = desk;
        this.venue = venue;
        this.isMaker = isMaker;
    }

    @Override
    public void act() {
        if (turn++ % TURNS == 0) {
            venue.listings().live().stream()
                    .filter(each -> each.spec.payoff() != null && each.isOpen() && each.hasMark())
                    .forEach(isMaker ? this::quote : this::take);
        }
        usual.act();
    }

    private void quote(InstrumentView payoff) {
        long tickMicros = payoff.product.spec.tickMicros();
        for (Side side : Side.values()) {
            long priceTicks = payoff.markMicros() / tickMicros - side.sign() * HALF_SPREAD_TICKS;
            Optional<OrderView> working = desk.account().order(payoff, side);
            if (desk.isBusy(payoff, side)) {
                continue;
            }
            if (working.isPresent() && working.get().priceTicks() != priceTicks) {
                desk.cancel(working.get());
            } else if (working.isEmpty() && priceTicks >= 1 && priceTicks <= payoff.spec.capMicros() / tickMicros) {
                desk.quote(payoff, side, priceTicks, QUOTE_LOTS);
            }
        }
    }

    /** Leans against its position, which therefore stays small. */
    private void take(InstrumentView payoff) {
        Side side =
                random.nextLong(-QUOTE_LOTS, QUOTE_LOTS) >= desk.account().positionLots(payoff) ? Side.BUY : Side.SELL;
        Map.Entry<Long, Long> best = payoff.book.best(side.opposite());
        if (best != null && !desk.isBusy(payoff, side)) {
            desk.take(payoff, side, best.getKey(), random.nextLong(1, 4));
        }
    }
}
