package org.calx.pricing.simd;

import static jdk.incubator.vector.VectorOperators.FMA;
import static jdk.incubator.vector.VectorOperators.LSHL;
import static jdk.incubator.vector.VectorOperators.XOR;
import static org.calx.pricing.numeric.SingleCoefficients.DENSITY_0;
import static org.calx.pricing.numeric.SingleCoefficients.DENSITY_1;
import static org.calx.pricing.numeric.SingleCoefficients.DENSITY_2;
import static org.calx.pricing.numeric.SingleCoefficients.DENSITY_3;
import static org.calx.pricing.numeric.SingleCoefficients.DENSITY_4;
import static org.calx.pricing.numeric.SingleCoefficients.DENSITY_5;
import static org.calx.pricing.numeric.SingleCoefficients.FRACTION_BITS;
import static org.calx.pricing.numeric.SingleCoefficients.GREATEST_SQUARE;
import static org.calx.pricing.numeric.SingleCoefficients.HALF_LOG2_E;
import static org.calx.pricing.numeric.SingleCoefficients.MILLS_1;
import static org.calx.pricing.numeric.SingleCoefficients.MILLS_2;
import static org.calx.pricing.numeric.SingleCoefficients.MILLS_3;
import static org.calx.pricing.numeric.SingleCoefficients.MILLS_4;
import static org.calx.pricing.numeric.SingleCoefficients.MILLS_5;
import static org.calx.pricing.numeric.SingleCoefficients.MILLS_SCALE;
import static org.calx.pricing.numeric.SingleCoefficients.ROUNDER;
import static org.calx.pricing.tick.TickColumns.BLOCK;
import static org.calx.pricing.tick.TickColumns.DELTA;
import static org.calx.pricing.tick.TickColumns.GAMMA;
import static org.calx.pricing.tick.TickColumns.MONEYNESS;
import static org.calx.pricing.tick.TickColumns.PRICE;
import static org.calx.pricing.tick.TickColumns.ROOT_EXPIRY;
import static org.calx.pricing.tick.TickColumns.SIGN;
import static org.calx.pricing.tick.TickColumns.SLOPE;
import static org.calx.pricing.tick.TickColumns.STRIKE;
import static org.calx.pricing.tick.TickColumns.THETA;
import static org.calx.pricing.tick.TickColumns.VEGA;
import static org.calx.pricing.tick.TickColumns.VOLATILITY;
import static org.calx.pricing.tick.TickColumns.place;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.VectorSpecies;
import org.calx.pricing.numeric.Elementary;
import org.calx.pricing.tick.ScalarTickKernel;
import org.calx.pricing.tick.TickColumns;
import org.calx.pricing.tick.TickKernel;

/**
 * The operations of {@link ScalarTickKernel} in stages over blocks. Floats are bounded by
 * their bits, which have the order of positive numbers: one instruction, where Java's maximum takes six.
 */
public final class TickStages implements TickKernel {
    private static final VectorSpecies<Float> SPECIES = FloatVector.SPECIES_PREFERRED;
    private static final int STEP = SPECIES.length();

    private static final int SLOT = BLOCK + VectorKernel.GAP;
    private static final int FIRST = 0;
    private static final int SECOND = SLOT;
    private static final int INVERSE = 2 * SLOT;
    private static final int DECAY = 3 * SLOT;
    private static final int DENSITY = 4 * SLOT;
    private static final int FIRST_MILLS = 5 * SLOT;
    private static final int SECOND_MILLS = 6 * SLOT;

    private static final int LEAST_VOLATILITY_BITS = Float.floatToRawIntBits(LEAST_VOLATILITY);
    private static final int GREATEST_SQUARE_BITS = Float.floatToRawIntBits(GREATEST_SQUARE);

    private final float[] scratch = new float[7 * SLOT];
    private final Step[] steps = {this::scores, this::densities, this::mills, this::prices, this::greeks};
    private float forward;
    private float logMove;
    private float fall;

    /** As a {@link Stage}, and for the same reason. */
    private interface Step {
        void run(float[] cells, int at, int count);
    }

    @Override
    public void value(TickColumns options, int from, int to, double seenForward, double newForward) {
        forward = (float) newForward;
        logMove = (float) Elementary.logRatio(newForward, seenForward);
        fall = (float) (1 - newForward / seenForward);
        for (int row = from; row < to; row += BLOCK) {
            for (Step step : steps) {
                step.run(options.cells(), place(row), Math.min(BLOCK, to - row));
            }
        }
    }

    private void scores(float[] cells, int at, int count) {
        FloatVector falls = FloatVector.broadcast(SPECIES, fall);
        FloatVector logMoves = FloatVector.broadcast(SPECIES, logMove);
        for (int j = 0; j < count; j += STEP) {
            FloatVector volatility = FloatVector.fromArray(SPECIES, cells, at + SLOPE + j)
                    .fma(falls, FloatVector.fromArray(SPECIES, cells, at + VOLATILITY + j))
                    .reinterpretAsInts()
                    .max(LEAST_VOLATILITY_BITS)
                    .reinterpretAsFloats();
            FloatVector deviation = volatility.mul(FloatVector.fromArray(SPECIES, cells, at + ROOT_EXPIRY + j));
            FloatVector inverse = FloatVector.broadcast(SPECIES, 1).div(deviation);
            FloatVector first = FloatVector.fromArray(SPECIES, cells, at + MONEYNESS + j)
                    .add(logMoves)
                    .fma(inverse, deviation.mul(0.5f));
            first.intoArray(scratch, FIRST + j);
            first.sub(deviation).intoArray(scratch, SECOND + j);
            inverse.intoArray(scratch, INVERSE + j);
            volatility.mul(volatility).mul(inverse).mul(-0.5f).intoArray(scratch, DECAY + j);
        }
    }

    private void densities(float[] cells, int at, int count) {
        for (int j = 0; j < count; j += STEP) {
            FloatVector score = FloatVector.fromArray(SPECIES, scratch, FIRST + j);
            FloatVector square = score.mul(score)
                    .reinterpretAsInts()
                    .min(GREATEST_SQUARE_BITS)
                    .reinterpretAsFloats();
            FloatVector shifted = square.lanewise(FMA, -HALF_LOG2_E, ROUNDER);
            FloatVector whole = FloatVector.broadcast(SPECIES, ROUNDER).sub(shifted);
            FloatVector r = square.lanewise(FMA, FloatVector.broadcast(SPECIES, -HALF_LOG2_E), whole);
            FloatVector p = r.lanewise(FMA, DENSITY_5, DENSITY_4);
            p = p.lanewise(FMA, r, DENSITY_3);
            p = p.lanewise(FMA, r, DENSITY_2);
            p = p.lanewise(FMA, r, DENSITY_1);
            p = p.lanewise(FMA, r, DENSITY_0);
            IntVector power = shifted.reinterpretAsInts().lanewise(LSHL, FRACTION_BITS);
            p.reinterpretAsInts().add(power).reinterpretAsFloats().intoArray(scratch, DENSITY + j);
        }
    }

    private void mills(float[] cells, int at, int count) {
        mills(FIRST, FIRST_MILLS, count);
        mills(SECOND, SECOND_MILLS, count);
    }

    private void mills(int scores, int ratios, int count) {
        for (int j = 0; j < count; j += STEP) {
            FloatVector distance =
                    FloatVector.fromArray(SPECIES, scratch, scores + j).abs();
            FloatVector t = FloatVector.broadcast(SPECIES, 1).div(distance.lanewise(FMA, MILLS_SCALE, 1));
            FloatVector p = t.lanewise(FMA, MILLS_5, MILLS_4);
            p = p.lanewise(FMA, t, MILLS_3);
            p = p.lanewise(FMA, t, MILLS_2);
            p.lanewise(FMA, t, MILLS_1).mul(t).intoArray(scratch, ratios + j);
        }
    }

    private void prices(float[] cells, int at, int count) {
        FloatVector forwards = FloatVector.broadcast(SPECIES, forward);
        for (int j = 0; j < count; j += STEP) {
            FloatVector sign = FloatVector.fromArray(SPECIES, cells, at + SIGN + j);
            FloatVector in1 = FloatVector.fromArray(SPECIES, scratch, FIRST + j)
                    .reinterpretAsInts()
                    .and(Integer.MIN_VALUE)
                    .lanewise(XOR, sign.reinterpretAsInts())
                    .reinterpretAsFloats();
            FloatVector in2 = FloatVector.fromArray(SPECIES, scratch, SECOND + j)
                    .reinterpretAsInts()
                    .and(Integer.MIN_VALUE)
                    .lanewise(XOR, sign.reinterpretAsInts())
                    .reinterpretAsFloats();
            FloatVector density = FloatVector.fromArray(SPECIES, scratch, DENSITY + j);
            FloatVector tail = density.mul(FloatVector.fromArray(SPECIES, scratch, FIRST_MILLS + j));
            FloatVector probability =
                    in1.lanewise(FMA, FloatVector.broadcast(SPECIES, 0.5f).sub(tail), 0.5f);
            FloatVector half =
                    FloatVector.fromArray(SPECIES, cells, at + STRIKE + j).mul(-0.5f);
            FloatVector ratio = FloatVector.fromArray(SPECIES, scratch, SECOND_MILLS + j);
            FloatVector owed = in2.fma(density.mul(forwards).fma(ratio, half), half);
            sign.mul(probability).intoArray(cells, at + DELTA + j);
            FloatVector price = sign.mul(probability.fma(forwards, owed));
            price.reinterpretAsInts().max(0).reinterpretAsFloats().intoArray(cells, at + PRICE + j);
        }
    }

    private void greeks(float[] cells, int at, int count) {
        FloatVector forwards = FloatVector.broadcast(SPECIES, forward);
        FloatVector perForward = FloatVector.broadcast(SPECIES, 1 / forward);
        for (int j = 0; j < count; j += STEP) {
            FloatVector density = FloatVector.fromArray(SPECIES, scratch, DENSITY + j);
            FloatVector scaled = density.mul(forwards);
            density.mul(FloatVector.fromArray(SPECIES, scratch, INVERSE + j))
                    .mul(perForward)
                    .intoArray(cells, at + GAMMA + j);
            scaled.mul(FloatVector.fromArray(SPECIES, cells, at + ROOT_EXPIRY + j))
                    .intoArray(cells, at + VEGA + j);
            scaled.mul(FloatVector.fromArray(SPECIES, scratch, DECAY + j)).intoArray(cells, at + THETA + j);
        }
    }
}
