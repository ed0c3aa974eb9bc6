package org.calx.maker.flow;

import org.agrona.collections.Long2LongHashMap;
import org.calx.model.Side;

/** The best prices and sizes of one instrument, from its orders. It allocates only when the book outgrows its largest size. */
public final class TopOfBook {
    private static final long NONE = Long.MIN_VALUE;

    private final Half bids = new Half();
    private final Half asks = new Half();
    private final OrderImbalance imbalance = new OrderImbalance();

    /** One side. Offers have negated prices, so the highest is the best on both. */
    private static final class Half {
        private final Long2LongHashMap prices = new Long2LongHashMap(NONE);
        private final Long2LongHashMap lots = new Long2LongHashMap(0);
        private final Long2LongHashMap levels = new Long2LongHashMap(0);
        private long best = NONE;

        void set(long id, long price, long newLots) {
            long level = levels.get(price) + newLots - (newLots == 0 ? lots.remove(id) : lots.put(id, newLots));
            if (newLots == 0) {
                prices.remove(id);
            } else {
                prices.put(id, price);
            }
            if (level > 0) {
                levels.put(price, level);
                best = Math.max(best, price);
            } else if (levels.remove(price) > 0 && price == best) {
                best = NONE;
                for (Long2LongHashMap.KeyIterator each = levels.keySet().iterator(); each.hasNext(); ) {
                    best = Math.max(best, each.nextValue());
                }
            }
        }
    }

    /** An order rests, in place of any with its id. */
    public void add(long id, Side side, long priceTicks, long lots) {
        resize(id, side, 0);
        half(side).set(id, side.sign() * priceTicks, lots);
    }

    /** An order has so many lots left. An unknown order is ignored. */
    public void resize(long id, Side side, long lots) {
        long price = half(side).prices.get(id);
        if (price != NONE) {
            half(side).set(id, price, lots);
        }
    }

    /** Lots at the best price; 0 if the side is empty. */
    public long bestLots(Side side) {
        return half(side).levels.get(half(side).best);
    }

    /** NaN unless both sides have orders. */
    public double midTicks() {
        return bids.best == NONE || asks.best == NONE ? Double.NaN : (bids.best - asks.best) / 2.0;
    }

    /** The {@link OrderImbalance} since the last call, over the lots at the best prices. */
    public double takeImbalance() {
        long bidLots = bestLots(Side.BUY);
        long askLots = bestLots(Side.SELL);
        return imbalance.next(bids.best, bidLots, -(double) asks.best, askLots) / Math.max(1, bidLots + askLots);
    }

    private Half half(Side side) {
        return side == Side.BUY ? bids : asks;
    }
}
