package org.calx.bench.maker;

import java.util.List;
import java.util.SplittableRandom;
import org.calx.maker.Flow;
import org.calx.maker.Flow.Kind;
import org.calx.maker.Picture.Month;
import org.calx.model.Side;

/** The made-up orders of others in one instrument: up to twelve on a side, which come near its value, go again, and are sometimes hit. */
final class OthersBook {
    private static final int PLACES = 12;
    private static final int FURTHEST_TICKS = 6;
    private static final int MOST_LOTS = 20;
    private static final int HIT_PERCENT = 1;
    private static final int NONE = -1;

    final int instrumentId;

    /** What it is worth. */
    double valueTicks;

    /** Bids, then offers; a place without lots is free. */
    private final long[] ids = new long[2 * PLACES];

    private final long[] ticks = new long[2 * PLACES];
    private final long[] lots = new long[2 * PLACES];

    OthersBook(int instrumentId) {
        this.instrumentId = instrumentId;
    }

    /** Lets something happen. @param orderId of a new order, above all before */
    void act(long timeNs, long orderId, SplittableRandom random, List<Flow> flow) {
        int place = random.nextInt(2 * PLACES);
        Side side = place < PLACES ? Side.BUY : Side.SELL;
        if (lots[place] == 0) {
            rest(place, side, orderId, random);
            if (lots[place] > 0) {
                flow.add(new Flow(Kind.REST, timeNs, instrumentId, orderId, side, ticks[place], lots[place]));
            }
            return;
        }
        long takenLots = lots[place];
        if (random.nextInt(100) < HIT_PERCENT) {
            place = first(side);
            takenLots = Math.min(lots[place], random.nextLong(1, MOST_LOTS));
            flow.add(new Flow(Kind.HIT, timeNs, instrumentId, 0, side.opposite(), ticks[place], takenLots));
        }
        lots[place] -= takenLots;
        flow.add(new Flow(Kind.LEFT, timeNs, instrumentId, ids[place], side, 0, lots[place]));
    }

    private void rest(int place, Side side, long orderId, SplittableRandom random) {
        long priceTicks = Math.round(valueTicks) - side.sign() * random.nextLong(1, FURTHEST_TICKS + 1);
        long opposite = bestTicks(side.opposite());
        if (opposite != Month.NO_PRICE && (priceTicks - opposite) * side.sign() >= 0) {
            priceTicks = opposite - side.sign();
        }
        ids[place] = orderId;
        ticks[place] = priceTicks;
        lots[place] = priceTicks < 1 ? 0 : random.nextLong(1, MOST_LOTS + 1);
    }

    /** {@link Month#NO_PRICE} for none. */
    long bestTicks(Side side) {
        int first = first(side);
        return first == NONE ? Month.NO_PRICE : ticks[first];
    }

    /** The place of the order that would trade first. */
    private int first(Side side) {
        int from = side == Side.BUY ? 0 : PLACES;
        int first = NONE;
        for (int place = from; place < from + PLACES; place++) {
            if (lots[place] > 0) {
                long better = first == NONE ? 1 : (ticks[place] - ticks[first]) * side.sign();
                first = better > 0 || better == 0 && ids[place] < ids[first] ? place : first;
            }
        }
        return first;
    }
}
