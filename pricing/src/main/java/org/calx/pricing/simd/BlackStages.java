package org.calx.pricing.simd;

import static jdk.incubator.vector.VectorOperators.FMA;
import static jdk.incubator.vector.VectorOperators.GT;
import static jdk.incubator.vector.VectorOperators.LSHL;
import static jdk.incubator.vector.VectorOperators.LSHR;
import static jdk.incubator.vector.VectorOperators.OR;
import static jdk.incubator.vector.VectorOperators.XOR;
import static org.calx.pricing.numeric.Coefficients.*;
import static org.calx.pricing.simd.VectorMath.EXCESS;
import static org.calx.pricing.simd.VectorMath.EXCESS_HALF_OCTAVE_BITS;
import static org.calx.pricing.simd.VectorMath.SPECIES;
import static org.calx.pricing.simd.VectorMath.constant;
import static org.calx.pricing.vanilla.Domain.GREATEST_SCORE;
import static org.calx.pricing.vanilla.Domain.LEAST_DEVIATION;
import static org.calx.pricing.vanilla.Domain.LEAST_SHARED_DEVIATION;
import static org.calx.pricing.vanilla.OptionColumns.*;
import static org.calx.pricing.vanilla.ValueColumns.*;

import jdk.incubator.vector.DoubleVector;
import jdk.incubator.vector.LongVector;
import jdk.incubator.vector.VectorMask;
import org.calx.pricing.vanilla.Domain;
import org.calx.pricing.vanilla.OptionColumns;
import org.calx.pricing.vanilla.ScalarKernel;
import org.calx.pricing.vanilla.ValueColumns;
import org.calx.pricing.vanilla.VanillaModel;

/**
 * The operations of {@code vanilla.BlackTerms} in stages over a block. Options outside the domain, or without volatility show
 * in the block's bits and are done again one by one.
 *
 * <p>Stages are short, so that their constants stay in registers and the processor sees several groups at once. What they hand on lies in one array, since
 * a base register for each of several would leave too few for the columns.
 */
final class BlackStages {
    /** Options of a block: more than in other kernels, as the scratch is small and each stage begins with some hundred instructions of checks. */
    static final int BLOCK = 192;

    private static final int STEP = SPECIES.length();

    /** Forwards and discounts are ordinary from 2^-64 to below 2^64. */
    private static final long LEAST_BITS = Double.doubleToRawLongBits(0x1p-64);

    /** Deviations are ordinary from 2^-126 to below 4. */
    private static final long LEAST_DEVIATION_BITS = Double.doubleToRawLongBits(0x1p-126);

    /** Of the bits of an ordinary number less those of the least one. */
    private static final int WIDTH_BITS = 59;

    private static final int SLOT = BLOCK + VectorKernel.GAP;
    private static final int INVERSE = 0;
    private static final int FIRST = SLOT;
    private static final int SECOND = 2 * SLOT;
    private static final int DENSITY = 3 * SLOT;
    private static final int FIRST_RATIO = 4 * SLOT;
    private static final int SECOND_RATIO = 5 * SLOT;

    // What the scores are made of, in rows that are not needed yet.
    private static final int QUOTIENT = FIRST;
    private static final int OCTAVES = SECOND;
    private static final int DEVIATION = FIRST_RATIO;
    private static final int PER_DEVIATION = SECOND_RATIO;

    private final ScalarKernel scalar = new ScalarKernel();
    private final double[] scratch = new double[6 * SLOT];
    private boolean ordinary;
    private boolean far;

    private final Stage[] untilDensities = {this::quotients, this::scores, this::densities};
    private final Stage[] clamped = {this::clamp, this::densities};
    private final Stage[] figures = {this::firstRatios, this::secondRatios, this::values};
    private final Stage[] higher = {this::higher, this::charmAndSpeed};

    /** Values the options from {@code from} to before {@code to}. @return how many are outside the domain */
    int value(OptionColumns in, ValueColumns out, int from, int to, boolean all) {
        run(untilDensities, in, out, from, to);
        if (far && ordinary) {
            run(clamped, in, out, from, to);
        }
        run(figures, in, out, from, to);
        if (all) {
            run(higher, in, out, from, to);
        }
        return ordinary ? 0 : again(in, out, from, to, all);
    }

    private static void run(Stage[] stages, OptionColumns in, ValueColumns out, int from, int to) {
        for (Stage stage : stages) {
            stage.run(in, out, from, to);
        }
    }

    /**
     * The terms of the logarithm, the inverse of forward times deviation, and whether forwards, discounts and deviations are ordinary. A strike
     * that is no positive normal number is taken for one hundreds of octaves from an ordinary forward, so it has a far score.
     */
    private void quotients(OptionColumns in, ValueColumns out, int from, int to) {
        LongVector widths = LongVector.zero(LongVector.SPECIES_PREFERRED);
        double[] inputs = in.cells();
        for (int j = 0; j < to - from; j += STEP) {
            int at = OptionColumns.group(from) + OptionColumns.group(j);
            DoubleVector forward = DoubleVector.fromArray(SPECIES, inputs, at + FORWARD);
            DoubleVector deviation = DoubleVector.fromArray(SPECIES, inputs, at + VOLATILITY)
                    .mul(DoubleVector.fromArray(SPECIES, inputs, at + ROOT_EXPIRY));
            LongVector f = forward.reinterpretAsLongs();
            LongVector k = DoubleVector.fromArray(SPECIES, inputs, at + STRIKE).reinterpretAsLongs();
            LongVector discount =
                    DoubleVector.fromArray(SPECIES, inputs, at + DISCOUNT).reinterpretAsLongs();
            widths = widths.or(f.sub(LEAST_BITS)).or(discount.sub(LEAST_BITS));
            widths = widths.or(deviation.reinterpretAsLongs().sub(LEAST_DEVIATION_BITS));
            LongVector octaves = f.sub(k).add(EXCESS_HALF_OCTAVE_BITS).lanewise(LSHR, 52);
            DoubleVector negative = k.add(octaves.lanewise(LSHL, 52)).reinterpretAsDoubles();
            DoubleVector sum = forward.sub(negative);
            DoubleVector scale = forward.mul(deviation);
            DoubleVector shared = DoubleVector.broadcast(SPECIES, 1).div(sum.mul(scale));
            DoubleVector inverted = sum.mul(shared);
            inverted.intoArray(scratch, INVERSE + j);
            forward.add(negative).mul(scale).mul(shared).intoArray(scratch, QUOTIENT + j);
            octaves.add(ROUNDER_BITS - EXCESS)
                    .reinterpretAsDoubles()
                    .sub(ROUNDER)
                    .intoArray(scratch, OCTAVES + j);
            deviation.intoArray(scratch, DEVIATION + j);
            forward.mul(inverted).intoArray(scratch, PER_DEVIATION + j);
        }
        ordinary = widths.reduceLanes(OR) >>> WIDTH_BITS == 0;
    }

    private void scores(OptionColumns in, ValueColumns out, int from, int to) {
        for (int j = 0; j < to - from; j += STEP) {
            DoubleVector log = VectorMath.logOf(
                    DoubleVector.fromArray(SPECIES, scratch, QUOTIENT + j),
                    DoubleVector.fromArray(SPECIES, scratch, OCTAVES + j));
            DoubleVector deviation = DoubleVector.fromArray(SPECIES, scratch, DEVIATION + j);
            DoubleVector first =
                    log.fma(DoubleVector.fromArray(SPECIES, scratch, PER_DEVIATION + j), deviation.mul(0.5));
            first.intoArray(scratch, FIRST + j);
            first.sub(deviation).intoArray(scratch, SECOND + j);
        }
    }

    private void densities(OptionColumns in, ValueColumns out, int from, int to) {
        far = VectorNormal.densities(scratch, FIRST, scratch, DENSITY, to - from);
    }

    private void firstRatios(OptionColumns in, ValueColumns out, int from, int to) {
        VectorNormal.millsRatios(scratch, FIRST, FIRST_RATIO, to - from);
    }

    private void secondRatios(OptionColumns in, ValueColumns out, int from, int to) {
        VectorNormal.millsRatios(scratch, SECOND, SECOND_RATIO, to - from);
    }

    /** Takes far scores to the greatest that counts, and looks at the strikes, which far scores may be of. */
    private void clamp(OptionColumns in, ValueColumns out, int from, int to) {
        long strikes = 0;
        double[] inputs = in.cells();
        for (int i = from, j = 0; i < to; i += STEP, j += STEP) {
            int at = OptionColumns.group(i);
            DoubleVector first = DoubleVector.fromArray(SPECIES, scratch, FIRST + j);
            VectorMask<Double> beyond = first.abs().compare(GT, GREATEST_SCORE);
            VectorMath.clamped(first, -GREATEST_SCORE, GREATEST_SCORE).intoArray(scratch, FIRST + j);
            DoubleVector second = DoubleVector.fromArray(SPECIES, scratch, SECOND + j);
            second.blend(VectorMath.clamped(second, -GREATEST_SCORE, GREATEST_SCORE), beyond)
                    .intoArray(scratch, SECOND + j);
            LongVector strike =
                    DoubleVector.fromArray(SPECIES, inputs, at + STRIKE).reinterpretAsLongs();
            strikes |= strike.sub(LEAST_BITS).reduceLanes(OR);
        }
        ordinary = strikes >>> WIDTH_BITS == 0;
    }

    /**
     * The forward times {@code n(d1) R(|d2|)}, which is the strike times {@code N(-|d2|)}, and the five figures. A probability is
     * its tail, or 1 less it where the option's sign times the score's is 1: both are fused from that sign.
     */
    private void values(OptionColumns in, ValueColumns out, int from, int to) {
        LongVector signBit = LongVector.broadcast(LongVector.SPECIES_PREFERRED, Long.MIN_VALUE);
        double[] inputs = in.cells();
        double[] results = out.cells();
        for (int j = 0; j < to - from; j += STEP) {
            int at = OptionColumns.group(from) + OptionColumns.group(j);
            int into = ValueColumns.group(from) + ValueColumns.group(j);
            DoubleVector score = DoubleVector.fromArray(SPECIES, scratch, SECOND + j);
            DoubleVector forward = DoubleVector.fromArray(SPECIES, inputs, at + FORWARD);
            DoubleVector sign = DoubleVector.fromArray(SPECIES, inputs, at + SIGN);
            LongVector signs = sign.reinterpretAsLongs();
            DoubleVector first = DoubleVector.fromArray(SPECIES, scratch, FIRST + j);
            DoubleVector in1 =
                    signs.lanewise(XOR, first.reinterpretAsLongs().and(signBit)).reinterpretAsDoubles();
            DoubleVector in2 =
                    signs.lanewise(XOR, score.reinterpretAsLongs().and(signBit)).reinterpretAsDoubles();
            DoubleVector plain = DoubleVector.fromArray(SPECIES, scratch, DENSITY + j);
            DoubleVector tail = plain.mul(DoubleVector.fromArray(SPECIES, scratch, FIRST_RATIO + j));
            DoubleVector probability = in1.lanewise(FMA, 0.5, 0.5).sub(in1.mul(tail));
            DoubleVector scaled = forward.mul(plain);
            DoubleVector strike = DoubleVector.fromArray(SPECIES, inputs, at + STRIKE);
            DoubleVector owed = in2.fma(
                    scaled.mul(DoubleVector.fromArray(SPECIES, scratch, SECOND_RATIO + j)),
                    in2.lanewise(FMA, -0.5, -0.5).mul(strike));
            DoubleVector discount = DoubleVector.fromArray(SPECIES, inputs, at + DISCOUNT);
            DoubleVector signed = sign.mul(discount);
            signed.mul(probability).intoArray(results, into + DELTA);
            LongVector bits = signed.mul(forward.fma(probability, owed)).reinterpretAsLongs();
            DoubleVector price = bits.max(0).reinterpretAsDoubles();
            price.intoArray(results, into + PRICE);
            DoubleVector gamma = discount.mul(plain).mul(DoubleVector.fromArray(SPECIES, scratch, INVERSE + j));
            gamma.intoArray(results, into + GAMMA);
            DoubleVector root = DoubleVector.fromArray(SPECIES, inputs, at + ROOT_EXPIRY);
            discount.mul(scaled).mul(root).intoArray(results, into + VEGA);
            DoubleVector move = forward.mul(DoubleVector.fromArray(SPECIES, inputs, at + VOLATILITY));
            DoubleVector rate = DoubleVector.fromArray(SPECIES, inputs, at + RATE);
            DoubleVector decay = move.mul(move).mul(-0.5);
            decay.lanewise(FMA, gamma, rate.mul(price)).intoArray(results, into + THETA);
        }
    }

    /** The rare path. @return how many are outside the domain */
    private int again(OptionColumns in, ValueColumns out, int from, int to, boolean all) {
        int outside = 0;
        for (int i = from; i < Math.min(to, in.size()); i++) {
            double deviation = in.volatility(i) * in.rootExpiry(i);
            boolean isDone = Math.abs(scratch[FIRST + i - from]) < GREATEST_SCORE
                    && deviation >= LEAST_SHARED_DEVIATION
                    && Domain.holds(VanillaModel.BLACK76, in.forward(i), in.strike(i), deviation, in.discount(i));
            if (!isDone) {
                outside += scalar.isValued(VanillaModel.BLACK76, in, out, i, all) ? 0 : 1;
            }
        }
        return outside;
    }

    private void higher(OptionColumns in, ValueColumns out, int from, int to) {
        double[] inputs = in.cells();
        double[] results = out.cells();
        for (int i = from, j = 0; i < to; i += STEP, j += STEP) {
            int at = OptionColumns.group(i);
            int into = ValueColumns.group(i);
            DoubleVector deviationInverse = DoubleVector.fromArray(SPECIES, inputs, at + FORWARD)
                    .mul(DoubleVector.fromArray(SPECIES, scratch, INVERSE + j));
            DoubleVector perVolatility =
                    DoubleVector.fromArray(SPECIES, inputs, at + ROOT_EXPIRY).mul(deviationInverse);
            DoubleVector first = DoubleVector.fromArray(SPECIES, scratch, FIRST + j);
            DoubleVector second = DoubleVector.fromArray(SPECIES, scratch, SECOND + j);
            DoubleVector smooth = smooth(inputs, at, j);
            DoubleVector.fromArray(SPECIES, inputs, at + EXPIRY_YEARS)
                    .neg()
                    .mul(DoubleVector.fromArray(SPECIES, results, into + PRICE))
                    .intoArray(results, into + RHO);
            smooth.neg().mul(second).mul(perVolatility).intoArray(results, into + VANNA);
            DoubleVector.fromArray(SPECIES, results, into + VEGA)
                    .mul(first)
                    .mul(second)
                    .mul(perVolatility)
                    .intoArray(results, into + VOLGA);
        }
    }

    private void charmAndSpeed(OptionColumns in, ValueColumns out, int from, int to) {
        double[] inputs = in.cells();
        double[] results = out.cells();
        for (int i = from, j = 0; i < to; i += STEP, j += STEP) {
            int at = OptionColumns.group(i);
            int into = ValueColumns.group(i);
            DoubleVector inverted = DoubleVector.fromArray(SPECIES, scratch, INVERSE + j);
            DoubleVector deviationInverse =
                    DoubleVector.fromArray(SPECIES, inputs, at + FORWARD).mul(inverted);
            DoubleVector smooth = smooth(inputs, at, j);
            DoubleVector years = DoubleVector.fromArray(SPECIES, inputs, at + EXPIRY_YEARS);
            DoubleVector halfTime = constant(0.5).div(VectorMath.atLeast(years, LEAST_DEVIATION));
            DoubleVector carry = DoubleVector.fromArray(SPECIES, inputs, at + RATE)
                    .mul(DoubleVector.fromArray(SPECIES, results, into + DELTA));
            smooth.mul(DoubleVector.fromArray(SPECIES, scratch, SECOND + j))
                    .fma(halfTime, carry)
                    .intoArray(results, into + CHARM);
            DoubleVector.fromArray(SPECIES, results, into + GAMMA)
                    .neg()
                    .mul(DoubleVector.fromArray(SPECIES, scratch, FIRST + j).fma(deviationInverse, constant(1)))
                    .mul(inverted.div(deviationInverse))
                    .intoArray(results, into + SPEED);
        }
    }

    private DoubleVector smooth(double[] inputs, int at, int j) {
        return DoubleVector.fromArray(SPECIES, inputs, at + DISCOUNT)
                .mul(DoubleVector.fromArray(SPECIES, scratch, DENSITY + j));
    }
}
