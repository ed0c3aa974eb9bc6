package org.calx.lab.demo;

import java.util.SplittableRandom;
import org.calx.model.Currency;
import org.calx.model.ProductClass;
import org.calx.model.Side;
import org.calx.view.InstrumentView;
import org.calx.view.VenueMirror;

/** Trades at the market, now this way and now that, sometimes in spreads, and asks for quotes; beyond its largest position, or short of margin, only towards zero. */
final class TakingBot implements Bot {

    private static final int FRONT_PERCENT = 70;
    private static final int OPTION_PERCENT = 15;
    private static final int SPREAD_PERCENT = 10;

    /** How often it goes on where it has chosen computing against power, of which a lot is worth millions. */
    private static final int POWER_SPREAD_PERCENT = 20;

    private static final int ASKING_PERCENT = 3;
    private static final long COMPUTE_LOTS = 6;
    private static final long POWER_LOTS = 2;
    private static final long LARGEST_IN_ORDERS = 10;

    private final OrderDesk desk;
    private final VenueMirror venue;
    private final MonthPicker picker;
    private final SplittableRandom random;
    private long asksNextNs;

    TakingBot(OrderDesk desk, VenueMirror venue, SplittableRandom random) {
        this.desk = desk;
        this.venue = venue;
        this.random = random;
        picker = new MonthPicker(venue, random, FRONT_PERCENT);
    }

    private BotAccount account() {
        return desk.account();
    }

    @Override
    public void act() {
        int chance = random.nextInt(100);
        if (chance < SPREAD_PERCENT) {
            picker.pickSpread().ifPresent(this::tradeSpread);
            return;
        }
        if (chance >= 100 - ASKING_PERCENT && desk.hasAllOrders() && venue.logNowNs() >= asksNextNs) {
            picker.pickOption().ifPresent(this::ask);
            return;
        }
        boolean isOption = chance < SPREAD_PERCENT + OPTION_PERCENT;
        (isOption ? picker.pickOption() : picker.pick())
                .filter(InstrumentView::isOpen)
                .ifPresent(this::trade);
    }

    /** Out of the leg in which it has more, into the other. */
    private void tradeSpread(InstrumentView spread) {
        boolean isLotForLot = spread.spec.spread().isLotForLot();
        long more = isLotForLot
                ? account().positionLots(spread.legs().getFirst())
                        - account().positionLots(spread.legs().getLast())
                : PowerSpreadBot.heldLots(account(), spread);
        Side side = more > 0 || more == 0 && random.nextBoolean() ? Side.SELL : Side.BUY;
        boolean isWanted =
                isLotForLot || spread.book.best(side.opposite()) != null && random.nextInt(100) < POWER_SPREAD_PERCENT;
        if (isWanted && !desk.isBusy(spread, side) && !desk.isShortOfMargin(spread.product.spec.currency())) {
            desk.takeAtMarket(spread, side, isLotForLot ? random.nextLong(1, COMPUTE_LOTS + 1) : 1, desk.terms());
        }
    }

    private void ask(InstrumentView option) {
        if (!desk.isBusy(option, Side.BUY)) {
            asksNextNs = venue.logNowNs() + OrderDesk.REQUEST_NS;
            desk.ask(option, COMPUTE_LOTS);
        }
    }

    private void trade(InstrumentView instrument) {
        boolean power = instrument.product.spec.productClass() == ProductClass.POWER;
        Currency currency = instrument.product.spec.currency();
        long mostLots = power ? POWER_LOTS : COMPUTE_LOTS;
        long positionLots = account().positionLots(instrument);
        boolean reduce = Math.abs(positionLots) > mostLots * LARGEST_IN_ORDERS || desk.isShortOfMargin(currency);
        if (reduce && positionLots == 0) {
            return;
        }
        Side side;
        if (reduce) {
            side = positionLots > 0 ? Side.SELL : Side.BUY;
        } else {
            side = random.nextBoolean() ? Side.BUY : Side.SELL;
        }
        if (!desk.isBusy(instrument, side)) {
            long lots = random.nextLong(1, mostLots + 1);
            desk.takeAtMarket(instrument, side, reduce ? Math.min(lots, Math.abs(positionLots)) : lots, desk.terms());
        }
    }
}
