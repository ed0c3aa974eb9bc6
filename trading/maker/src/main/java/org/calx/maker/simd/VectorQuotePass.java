package org.calx.maker.simd;

import static jdk.incubator.vector.VectorOperators.ADD;
import static jdk.incubator.vector.VectorOperators.AND_NOT;
import static jdk.incubator.vector.VectorOperators.ASHR;
import static jdk.incubator.vector.VectorOperators.EQ;
import static jdk.incubator.vector.VectorOperators.F2I;
import static jdk.incubator.vector.VectorOperators.LSHL;
import static jdk.incubator.vector.VectorOperators.LSHR;
import static jdk.incubator.vector.VectorOperators.LT;
import static jdk.incubator.vector.VectorOperators.XOR;
import static org.calx.api.client.QuoteColumns.BLOCK;
import static org.calx.api.client.QuoteColumns.UNCHANGED;

import java.util.Arrays;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.VectorMask;
import jdk.incubator.vector.VectorSpecies;
import org.calx.api.client.QuoteColumns;
import org.calx.maker.rows.QuotePass;
import org.calx.maker.rows.SideRows;
import org.calx.maker.rows.Tally;
import org.calx.maker.rows.Width;
import org.calx.model.Side;
import org.calx.pricing.tick.TickColumns;

/** The rules of {@link SideRows} in vectors, block by block. A condition is the sign of a difference, and several are joined by their bits. */
public final class VectorQuotePass extends QuotePass {
    private static final VectorSpecies<Integer> INTS = IntVector.SPECIES_PREFERRED;
    private static final VectorSpecies<Float> FLOATS = FloatVector.SPECIES_PREFERRED;
    private static final int STEP = INTS.length();
    private static final int COUNT_BITS = 10;
    private static final int COUNT = (1 << COUNT_BITS) - 1;

    @Override
    public void quote(SideRows side, TickColumns values, Width width, int from, int to) {
        for (int row = from; row < to; row += BLOCK) {
            quoteBlock(side, values, width, row, Math.min(BLOCK, to - row));
        }
    }

    /** An offer is rounded up as the float before it, without its fraction, and 1. */
    private static void quoteBlock(SideRows side, TickColumns values, Width width, int row, int count) {
        int[] cells = side.cells;
        int[] sent = side.sent.cells();
        float[] worth = values.cells();
        int at = SideRows.place(row);
        int valuesAt = TickColumns.place(row);
        int ticksAt = QuoteColumns.place(row) + side.sentTicks;
        IntVector least = IntVector.broadcast(INTS, Float.floatToRawIntBits(width.least));
        FloatVector perDelta = FloatVector.broadcast(FLOATS, width.perDelta);
        FloatVector constant = FloatVector.broadcast(FLOATS, width.constant);
        FloatVector away = FloatVector.broadcast(FLOATS, -side.side.sign());
        IntVector up = IntVector.broadcast(INTS, side.side == Side.BUY ? 0 : 1);
        IntVector slack = IntVector.broadcast(INTS, width.slackTicks);
        IntVector flip = up.neg();
        for (int j = 0; j < count; j += STEP) {
            IntVector last = IntVector.fromArray(INTS, sent, ticksAt + BLOCK + j);
            VectorMask<Integer> stayed = last.compare(LT, 0);
            IntVector ticks = IntVector.fromArray(INTS, sent, ticksAt + j)
                    .blend(IntVector.fromArray(INTS, cells, at + SideRows.TICKS + j), stayed);
            IntVector lots = last.blend(IntVector.fromArray(INTS, cells, at + SideRows.LOTS + j), stayed);
            ticks.intoArray(cells, at + SideRows.TICKS + j);
            lots.intoArray(cells, at + SideRows.LOTS + j);

            FloatVector forVega = IntVector.fromArray(INTS, cells, at + SideRows.PER_VEGA + j)
                    .reinterpretAsFloats()
                    .mul(FloatVector.fromArray(FLOATS, worth, valuesAt + TickColumns.VEGA + j));
            FloatVector forDelta = FloatVector.fromArray(FLOATS, worth, valuesAt + TickColumns.DELTA + j)
                    .abs()
                    .fma(perDelta, constant);
            FloatVector distance =
                    forVega.reinterpretAsInts().max(least).reinterpretAsFloats().add(forDelta);
            FloatVector exact =
                    distance.fma(away, FloatVector.fromArray(FLOATS, worth, valuesAt + TickColumns.PRICE + j));
            FloatVector before = exact.reinterpretAsInts().sub(up).reinterpretAsFloats();
            IntVector price = ((IntVector) before.convert(F2I, 0)).add(up);
            price.intoArray(sent, ticksAt + j);

            IntVector most = IntVector.fromArray(INTS, cells, at + SideRows.MOST_LOTS + j);
            IntVector hasPrice = price.max(0).neg().lanewise(ASHR, 31);
            IntVector wanted = most.and(hasPrice);
            IntVector leastLots = IntVector.fromArray(INTS, cells, at + SideRows.LEAST_LOTS + j)
                    .and(hasPrice);
            IntVector tooFar = price.sub(ticks).lanewise(XOR, flip).sub(flip);
            IntVector isOff = tooFar.or(slack.sub(tooFar))
                    .and(wanted.neg())
                    .or(lots.sub(leastLots))
                    .or(wanted.sub(lots));
            IntVector.broadcast(INTS, UNCHANGED)
                    .blend(wanted, isOff.lanewise(AND_NOT, most).compare(LT, 0))
                    .intoArray(sent, ticksAt + BLOCK + j);
        }
    }

    @Override
    public void measure(SideRows bids, SideRows asks, int from, int to, int[] distances) {
        Arrays.fill(distances, from, to, -1);
        for (int row = from; row < to; row += BLOCK) {
            measureBlock(bids, row, Math.min(BLOCK, to - row), distances);
            measureBlock(asks, row, Math.min(BLOCK, to - row), distances);
        }
    }

    private static void measureBlock(SideRows side, int row, int count, int[] distances) {
        int[] cells = side.cells;
        int[] sent = side.sent.cells();
        int at = SideRows.place(row);
        int ticksAt = QuoteColumns.place(row) + side.sentTicks;
        for (int j = 0; j < count; j += STEP) {
            IntVector lots = IntVector.fromArray(INTS, sent, ticksAt + BLOCK + j);
            IntVector.fromArray(INTS, sent, ticksAt + j)
                    .sub(IntVector.fromArray(INTS, cells, at + SideRows.TICKS + j))
                    .abs()
                    .min(SideRows.MOST)
                    .blend(
                            1,
                            IntVector.fromArray(INTS, cells, at + SideRows.LOTS + j)
                                    .compare(EQ, 0))
                    .blend(SideRows.MOST, lots.compare(EQ, 0))
                    .or(lots.lanewise(ASHR, 31))
                    .max(IntVector.fromArray(INTS, distances, row + j))
                    .intoArray(distances, row + j);
        }
    }

    /** Three counts share a lane, as no block has more sides than one of them holds. */
    @Override
    public void count(QuoteColumns quotes, int from, int to, Tally tally) {
        int[] sent = quotes.cells();
        for (int row = from; row < to; row += BLOCK) {
            int at = QuoteColumns.place(row);
            int end = at + Math.ceilDiv(Math.min(BLOCK, to - row), STEP) * STEP;
            int counts = count(sent, at, end);
            tally.rows += end - at - (counts & COUNT);
            tally.sides += 2 * (end - at) - (counts >> COUNT_BITS & COUNT);
            tally.cancels += counts >> 2 * COUNT_BITS;
        }
    }

    /** Rows that stay, above them sides that stay, above them sides that are taken away. */
    private static int count(int[] sent, int from, int to) {
        IntVector rows = IntVector.zero(INTS);
        IntVector sides = IntVector.zero(INTS);
        IntVector cancels = IntVector.zero(INTS);
        for (int at = from; at < to; at += STEP) {
            IntVector bidLots = IntVector.fromArray(INTS, sent, at + QuoteColumns.BID_LOTS);
            IntVector askLots = IntVector.fromArray(INTS, sent, at + QuoteColumns.ASK_LOTS);
            IntVector bid = bidLots.lanewise(LSHR, 31);
            IntVector ask = askLots.lanewise(LSHR, 31);
            rows = rows.add(bid.and(ask));
            sides = sides.add(bid.add(ask));
            cancels = cancels.add(
                    bidLots.sub(1).lanewise(LSHR, 31).add(askLots.sub(1).lanewise(LSHR, 31)));
        }
        return rows.add(sides.lanewise(LSHL, COUNT_BITS))
                .add(cancels.lanewise(LSHL, 2 * COUNT_BITS))
                .reduceLanes(ADD);
    }
}
