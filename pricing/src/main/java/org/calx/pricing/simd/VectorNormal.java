package org.calx.pricing.simd;

import static jdk.incubator.vector.VectorOperators.FMA;
import static jdk.incubator.vector.VectorOperators.LSHL;
import static jdk.incubator.vector.VectorOperators.OR;
import static org.calx.pricing.simd.VectorMath.SPECIES;
import static org.calx.pricing.vanilla.Domain.GREATEST_SCORE;

import java.util.Arrays;
import jdk.incubator.vector.DoubleVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.LongVector;
import org.calx.pricing.numeric.Coefficients;

/**
 * The normal density and Mills' ratio of {@link org.calx.pricing.numeric.Elementary} on vectors.
 *
 * <p>Polynomials are sums of powers, four terms at a time. The compiler's multiply-add overwrites the summand and can read a factor from memory: so a
 * coefficient costs no instruction of its own, where Horner's rule needs one to put it into a register.
 */
final class VectorNormal {
    private static final int STEP = SPECIES.length();
    private static final double[] DENSITY = inLanes(
            Coefficients.DENSITY_0,
            Coefficients.DENSITY_1,
            Coefficients.DENSITY_2,
            Coefficients.DENSITY_3,
            Coefficients.DENSITY_4,
            Coefficients.DENSITY_5,
            Coefficients.DENSITY_6,
            Coefficients.DENSITY_7,
            Coefficients.DENSITY_8,
            Coefficients.DENSITY_9,
            Coefficients.DENSITY_10,
            Coefficients.DENSITY_11);
    private static final double[] ABOVE = inLanes(
            Coefficients.ABOVE_0,
            Coefficients.ABOVE_1,
            Coefficients.ABOVE_2,
            Coefficients.ABOVE_3,
            Coefficients.ABOVE_4,
            Coefficients.ABOVE_5,
            Coefficients.ABOVE_6,
            Coefficients.ABOVE_7,
            Coefficients.ABOVE_8,
            Coefficients.ABOVE_9);
    private static final double[] BELOW = inLanes(
            Coefficients.BELOW_0,
            Coefficients.BELOW_1,
            Coefficients.BELOW_2,
            Coefficients.BELOW_3,
            Coefficients.BELOW_4,
            Coefficients.BELOW_5,
            Coefficients.BELOW_6,
            Coefficients.BELOW_7,
            Coefficients.BELOW_8,
            Coefficients.BELOW_9,
            Coefficients.BELOW_10);

    /** A score whose square is less, of which the upper half of the bits tells, is not beyond the greatest that counts. */
    private static final long FAR_BITS = Double.doubleToRawLongBits(GREATEST_SCORE * GREATEST_SCORE) >>> 32 << 32;

    private VectorNormal() {}

    private static double[] inLanes(double... coefficients) {
        double[] lanes = new double[coefficients.length * STEP];
        Arrays.setAll(lanes, i -> coefficients[i / STEP]);
        return lanes;
    }

    /** The standard normal density of each score. */
    static void densities(double[] scores, double[] densities, int length) {
        densities(scores, 0, densities, 0, length);
    }

    /** The same from and into places of arrays. @return whether a score may be beyond the greatest that counts, whose density is wrong */
    static boolean densities(double[] scores, int scoresAt, double[] densities, int densitiesAt, int length) {
        // Integers of 32 bits: for the most of the longs in a vector the compiler has instructions with AVX-512 alone,
        // else an object.
        IntVector most = IntVector.zero(IntVector.SPECIES_PREFERRED);
        for (int j = 0; j < length; j += STEP) {
            DoubleVector score = DoubleVector.fromArray(SPECIES, scores, scoresAt + j);
            DoubleVector squaredScore = score.mul(score);
            most = most.max(squaredScore.reinterpretAsInts());
            DoubleVector shifted = squaredScore.lanewise(FMA, -Coefficients.HALF_LOG2_E, Coefficients.ROUNDER);
            DoubleVector whole =
                    DoubleVector.broadcast(SPECIES, Coefficients.ROUNDER).sub(shifted);
            DoubleVector r =
                    squaredScore.lanewise(FMA, DoubleVector.broadcast(SPECIES, -Coefficients.HALF_LOG2_E), whole);
            DoubleVector square = r.mul(r);
            DoubleVector cube = square.mul(r);
            DoubleVector fourth = square.mul(square);
            DoubleVector high = square.lanewise(
                    FMA,
                    DoubleVector.fromArray(SPECIES, DENSITY, 11 * STEP),
                    DoubleVector.broadcast(SPECIES, Coefficients.DENSITY_9));
            high = r.lanewise(FMA, DoubleVector.fromArray(SPECIES, DENSITY, 10 * STEP), high);
            DoubleVector middle = cube.lanewise(
                    FMA,
                    DoubleVector.fromArray(SPECIES, DENSITY, 8 * STEP),
                    DoubleVector.broadcast(SPECIES, Coefficients.DENSITY_5));
            middle = square.lanewise(FMA, DoubleVector.fromArray(SPECIES, DENSITY, 7 * STEP), middle);
            middle = r.lanewise(FMA, DoubleVector.fromArray(SPECIES, DENSITY, 6 * STEP), middle);
            middle = high.lanewise(FMA, fourth, middle);
            DoubleVector low = cube.lanewise(
                    FMA,
                    DoubleVector.fromArray(SPECIES, DENSITY, 4 * STEP),
                    DoubleVector.broadcast(SPECIES, Coefficients.DENSITY_1));
            low = square.lanewise(FMA, DoubleVector.fromArray(SPECIES, DENSITY, 3 * STEP), low);
            low = r.lanewise(FMA, DoubleVector.fromArray(SPECIES, DENSITY, 2 * STEP), low);
            low = middle.lanewise(FMA, fourth, low);
            LongVector power = shifted.reinterpretAsLongs().lanewise(LSHL, 52);
            low.lanewise(FMA, r, Coefficients.DENSITY_0)
                    .reinterpretAsLongs()
                    .add(power)
                    .reinterpretAsDoubles()
                    .intoArray(densities, densitiesAt + j);
        }
        LongVector limit = LongVector.broadcast(LongVector.SPECIES_PREFERRED, FAR_BITS - 1);
        return limit.sub(most.reinterpretAsLongs()).reduceLanes(OR) < 0;
    }

    /** Numerator and denominator of Mills' ratio at each score's distance from zero. */
    static void mills(double[] scores, double[] above, double[] below, int length) {
        for (int j = 0; j < length; j += STEP) {
            DoubleVector x = DoubleVector.fromArray(SPECIES, scores, j).abs();
            DoubleVector numerator = above(x);
            below(x).intoArray(below, j);
            numerator.intoArray(above, j);
        }
    }

    /** The ratios themselves. @param scores where the scores begin in the cells @param ratios likewise */
    static void millsRatios(double[] cells, int scores, int ratios, int length) {
        for (int j = 0; j < length; j += STEP) {
            DoubleVector x = DoubleVector.fromArray(SPECIES, cells, scores + j).abs();
            above(x).div(below(x)).intoArray(cells, ratios + j);
        }
    }

    private static DoubleVector above(DoubleVector x) {
        DoubleVector square = x.mul(x);
        DoubleVector cube = square.mul(x);
        DoubleVector fourth = square.mul(square);
        DoubleVector high = x.lanewise(
                FMA,
                DoubleVector.fromArray(SPECIES, ABOVE, 9 * STEP),
                DoubleVector.broadcast(SPECIES, Coefficients.ABOVE_8));
        DoubleVector middle = cube.lanewise(
                FMA,
                DoubleVector.fromArray(SPECIES, ABOVE, 7 * STEP),
                DoubleVector.broadcast(SPECIES, Coefficients.ABOVE_4));
        middle = square.lanewise(FMA, DoubleVector.fromArray(SPECIES, ABOVE, 6 * STEP), middle);
        middle = x.lanewise(FMA, DoubleVector.fromArray(SPECIES, ABOVE, 5 * STEP), middle);
        middle = high.lanewise(FMA, fourth, middle);
        DoubleVector low = cube.lanewise(
                FMA,
                DoubleVector.fromArray(SPECIES, ABOVE, 3 * STEP),
                DoubleVector.broadcast(SPECIES, Coefficients.ABOVE_0));
        low = square.lanewise(FMA, DoubleVector.fromArray(SPECIES, ABOVE, 2 * STEP), low);
        low = x.lanewise(FMA, DoubleVector.fromArray(SPECIES, ABOVE, STEP), low);
        return middle.lanewise(FMA, fourth, low);
    }

    private static DoubleVector below(DoubleVector x) {
        DoubleVector square = x.mul(x);
        DoubleVector cube = square.mul(x);
        DoubleVector fourth = square.mul(square);
        DoubleVector high = square.lanewise(
                FMA,
                DoubleVector.fromArray(SPECIES, BELOW, 10 * STEP),
                DoubleVector.broadcast(SPECIES, Coefficients.BELOW_8));
        high = x.lanewise(FMA, DoubleVector.fromArray(SPECIES, BELOW, 9 * STEP), high);
        DoubleVector middle = cube.lanewise(
                FMA,
                DoubleVector.fromArray(SPECIES, BELOW, 7 * STEP),
                DoubleVector.broadcast(SPECIES, Coefficients.BELOW_4));
        middle = square.lanewise(FMA, DoubleVector.fromArray(SPECIES, BELOW, 6 * STEP), middle);
        middle = x.lanewise(FMA, DoubleVector.fromArray(SPECIES, BELOW, 5 * STEP), middle);
        middle = high.lanewise(FMA, fourth, middle);
        DoubleVector low = cube.lanewise(
                FMA,
                DoubleVector.fromArray(SPECIES, BELOW, 3 * STEP),
                DoubleVector.broadcast(SPECIES, Coefficients.BELOW_0));
        low = square.lanewise(FMA, DoubleVector.fromArray(SPECIES, BELOW, 2 * STEP), low);
        low = x.lanewise(FMA, DoubleVector.fromArray(SPECIES, BELOW, STEP), low);
        return middle.lanewise(FMA, fourth, low);
    }
}
