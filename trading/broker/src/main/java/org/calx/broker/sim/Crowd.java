package org.calx.broker.sim;

import java.util.SplittableRandom;
import org.calx.model.Side;

/**
 * The public of one simulated book. Makers quote ten levels around a fair price and refill each a fifth at a time, so
 * fast trading costs more than slow. A taker comes at every other step.
 */
public record Crowd(SimulatedBook book, long tickMicros, long levelLots, SplittableRandom random) {
    private static final int LEVELS = 10;
    private static final int REFILL_STEPS = 5;

    /** Fills the book completely. */
    public void open(long fairMicros) {
        for (int i = 0; i < REFILL_STEPS; i++) {
            quote(fairMicros);
        }
    }

    public void step(long fairMicros) {
        quote(fairMicros);
        if (random.nextBoolean()) {
            Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
            book.take(side, fairMicros + side.sign() * 2 * tickMicros, 1 + random.nextLong(Math.max(1, levelLots / 2)));
        }
    }

    /** The best bid is the fair price rounded down, and the best offer is a tick above it. */
    public void quote(long fairMicros) {
        long bid = fairMicros / tickMicros * tickMicros;
        for (Side side : Side.values()) {
            long best = side == Side.BUY ? bid : bid + tickMicros;
            book.withdraw(
                    side,
                    price -> side.sign() * (price - best) > 0 || side.sign() * (best - price) >= LEVELS * tickMicros);
        }
        for (Side side : Side.values()) {
            for (int level = 0; level < LEVELS; level++) {
                long price = (side == Side.BUY ? bid : bid + tickMicros) - side.sign() * level * tickMicros;
                long missing = levelLots - book.publicLots(side, price);
                if (missing > 0 && price > 0) {
                    book.add(side, price, Math.min(missing, Math.ceilDiv(levelLots, REFILL_STEPS)));
                }
            }
        }
    }
}
