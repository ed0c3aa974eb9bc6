package org.calx.maker;

import java.util.List;
import org.calx.maker.Picture.Month;
import org.calx.maker.Picture.Quote;
import org.calx.maker.strategy.Instructions;
import org.calx.model.Side;

/** The bid and offer in one future for one quoting cycle: around its value, sized by what cash, limits, rules and events allow. */
final class QuotedFuture {
    private static final long UNCHANGED = org.calx.model.Quote.UNCHANGED;

    /** How far the largest position moves its quotes. */
    private static final long MAX_SKEW_PERCENT = 2;

    private static final double MICROS = 1e6;

    private final MonthValues values;
    private final Month month;
    private final MakerSettings settings;
    private final QuotedSide bids;
    private final QuotedSide asks;
    private final long maxLots;
    private long lots;
    private Instructions.Terms terms = Instructions.Terms.DEFAULT;

    /** A strategy's value per unit, within the price bound. */
    private double wantedValue;

    QuotedFuture(MonthValues values, MakerSettings settings) {
        this.values = values;
        this.settings = settings;
        month = values.month();
        maxLots = Math.min(settings.mostHeldLots(), settings.tactics().futures().maxPositionLots());
        bids = new QuotedSide(Side.BUY, new long[] {month.holding().lots()}, maxLots, 0);
        asks = new QuotedSide(Side.SELL, new long[] {month.holding().lots()}, maxLots, 0);
        bids.limitOpening(values.anchor().cashLots());
        asks.limitOpening(values.anchor().cashLots());
        lots = month.isOpen() && month.markMicros() > 0 ? settings.lots() : 0;
    }

    /** Takes a strategy's terms. */
    void follow(Instructions.Terms wanted, double value) {
        terms = wanted;
        wantedValue = value;
        long bidLots = wanted.lots(Side.BUY, lots, lots);
        long askLots = wanted.lots(Side.SELL, lots, lots);
        lots = Math.max(bidLots, askLots);
        if (bidLots != askLots) {
            bids.limit(0, bidLots);
            asks.limit(0, askLots);
        }
    }

    void scale(double size) {
        lots = Math.round(lots * size);
    }

    void restrain(Limit.Action action) {
        bids.restrain(action);
        asks.restrain(action);
    }

    /** Stops the side that would take a Greek further from 0; both if that cannot be computed. */
    void stopAdding(Sensitivity greek, double held) {
        double added = Math.signum(held) * greek.ofFuture(values);
        if (!(added <= 0)) {
            bids.stop(0);
        }
        if (!(added >= 0)) {
            asks.stop(0);
        }
    }

    /**
     * Adds what has to change. Prices stay behind the opposite best price, own orders included, so they never take and never meet each other.
     *
     * @param widening factor of the distance from the value
     */
    void quote(double widening, QuoteChanges changes, List<Decision> decisions) {
        long halfTicks = (long)
                Math.ceil(widening * values.ticks(settings.tactics().futures().halfSpreadTicks()));
        // The side that closes the position comes nearer, but stays a base tick from the value.
        long minTicks = Math.min(values.ticks(1), halfTicks);
        long bidTicks =
                Math.floorDiv(values.futureMicros(), month.tickMicros()) - Math.max(minTicks, halfTicks + skewTicks());
        long askTicks =
                Math.ceilDiv(values.futureMicros(), month.tickMicros()) + Math.max(minTicks, halfTicks - skewTicks());
        if (!Double.isNaN(terms.value()) || !Double.isNaN(terms.halfSpread())) {
            double half =
                    Double.isNaN(terms.halfSpread()) ? halfTicks * values.tickSize() : widening * terms.halfSpread();
            bidTicks = Math.floorDiv(Math.round((wantedValue - half) * MICROS), month.tickMicros());
            askTicks =
                    Math.max(bidTicks + 1, Math.ceilDiv(Math.round((wantedValue + half) * MICROS), month.tickMicros()));
        }
        if (month.askTicks() != Month.NO_PRICE) {
            bidTicks = Math.min(bidTicks, month.askTicks() - 1);
        }
        if (month.bidTicks() != Month.NO_PRICE) {
            askTicks = Math.max(askTicks, month.bidTicks() + 1);
        }
        long bidLots = change(Side.BUY, bidTicks, bids.allowedLots(0), decisions);
        long askLots = change(Side.SELL, askTicks, asks.allowedLots(0), decisions);
        if (bidLots != UNCHANGED || askLots != UNCHANGED) {
            changes.add(month.instrumentId(), bidLots > 0 ? bidTicks : 0, bidLots, askLots > 0 ? askTicks : 0, askLots);
        }
    }

    /** How far the position lowers both quotes. Without an index it does not, since the mark would follow them without end. */
    private long skewTicks() {
        long fullMicros = values.anchor().indexMicros() * MAX_SKEW_PERCENT / 100;
        return fullMicros
                * Math.clamp(month.holding().lots(), -maxLots, maxLots)
                / Math.max(1, maxLots)
                / month.tickMicros();
    }

    /** Returns the lots to send for one side: 0 to cancel, or {@link #UNCHANGED}. */
    private long change(Side side, long priceTicks, long allowedLots, List<Decision> decisions) {
        Quote own = month.quote(side);
        long wantedLots = priceTicks < 1 || priceTicks > Integer.MAX_VALUE ? 0 : Math.min(lots, allowedLots);
        long furtherTicks = side.sign() * (priceTicks - own.priceTicks());
        boolean isRight = wantedLots == 0
                ? !own.isWorking()
                : own.lots() == wantedLots && furtherTicks >= 0 && furtherTicks <= values.ticks(settings.slackTicks());
        if (isRight || own.isBusy()) {
            return UNCHANGED;
        }
        int id = month.instrumentId();
        if (wantedLots == 0) {
            decisions.add(new Decision.Cancel(id, side, own.orderId()));
        } else if (own.isWorking()) {
            decisions.add(new Decision.Amend(id, side, own.orderId(), priceTicks, wantedLots));
        } else {
            decisions.add(new Decision.Place(id, side, priceTicks, wantedLots));
        }
        return wantedLots;
    }
}
