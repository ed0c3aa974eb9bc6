package org.calx.lab.demo;

import java.util.SplittableRandom;
import org.calx.model.ProductClass;
import org.calx.model.Side;
import org.calx.view.InstrumentView;
import org.calx.view.VenueMirror;

/** Knows the next date's volatility, and takes option quotes that are on the wrong side of it. Its orders are larger than most. */
final class InformedBot implements Bot {
    private static final int LOOKS = 4;
    private static final long MIN_LOTS = 3;
    private static final long MAX_LOTS = 10;

    private final OrderDesk desk;
    private final MonthPicker picker;
    private final VolatilityNews news;
    private final SplittableRandom random;

    InformedBot(OrderDesk desk, VenueMirror venue, VolatilityNews news, SplittableRandom random) {
        this.desk = desk;
        this.news = news;
        this.random = random;
        picker = new MonthPicker(venue, random, 0);
    }

    @Override
    public void act() {
        for (int look = 0; look < LOOKS; look++) {
            if (picker.pickOption().filter(this::trade).isPresent()) {
                return;
            }
        }
    }

    private boolean trade(InstrumentView option) {
        InstrumentView future = option.underlying();
        if (option.product.spec.productClass() != ProductClass.COMPUTE
                || future.book.best(Side.BUY) == null
                || future.book.best(Side.SELL) == null
                || desk.isShortOfMargin(option.product.spec.currency())) {
            return false;
        }
        long tickMicros = option.product.spec.tickMicros();
        long midMicros = (ticks(future, Side.BUY) + ticks(future, Side.SELL)) * tickMicros / 2;
        double valueTicks = (double) OptionMarks.valueMicros(option, midMicros, news.next(option)) / tickMicros;
        for (Side side : Side.values()) {
            long priceTicks = ticks(option, side.opposite());
            if (side.sign() * (valueTicks - priceTicks) > 0 && !desk.isBusy(option, side)) {
                desk.take(option, side, priceTicks, random.nextLong(MIN_LOTS, MAX_LOTS + 1));
                return true;
            }
        }
        return false;
    }

    private static long ticks(InstrumentView instrument, Side side) {
        return instrument.book.best(side).getKey();
    }
}
