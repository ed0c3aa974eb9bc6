package org.calx.pricing.simd;

import static jdk.incubator.vector.VectorOperators.GT;
import static jdk.incubator.vector.VectorOperators.LE;
import static jdk.incubator.vector.VectorOperators.LSHL;
import static jdk.incubator.vector.VectorOperators.LSHR;
import static org.calx.pricing.numeric.Coefficients.*;

import jdk.incubator.vector.DoubleVector;
import jdk.incubator.vector.LongVector;
import jdk.incubator.vector.VectorSpecies;

/** {@link org.calx.pricing.numeric.Elementary} on vectors; each method small, so that it is inlined and boxes nothing. */
final class VectorMath {
    static final VectorSpecies<Double> SPECIES = DoubleVector.SPECIES_PREFERRED;

    /**
     * What octaves are counted with in excess, so that none is below zero: AVX2 shifts longs without their sign alone, and the
     * compiler makes five instructions of a shift with it. The excess turns the sign of the number that the octaves raise.
     */
    static final long EXCESS = 2048;

    /** Half an octave, for rounding, and the excess. */
    static final long EXCESS_HALF_OCTAVE_BITS = HALF_OCTAVE_BITS + (EXCESS << 52);

    private VectorMath() {}

    static DoubleVector constant(double value) {
        return DoubleVector.broadcast(SPECIES, value);
    }

    static DoubleVector logOf(DoubleVector s, DoubleVector octaves) {
        return octaves.fma(constant(LN2_HIGH), s.mul(logSeries(s.mul(s))));
    }

    /** What {@link #logs} makes logarithms of ratios of; s may be one of the operands. */
    static void logTerms(double[] above, double[] below, double[] s, double[] octaves, int length) {
        for (int j = 0; j < length; j += SPECIES.length()) {
            DoubleVector a = DoubleVector.fromArray(SPECIES, above, j);
            LongVector aBits = a.reinterpretAsLongs();
            LongVector bBits = DoubleVector.fromArray(SPECIES, below, j).reinterpretAsLongs();
            LongVector n = aBits.sub(bBits).add(EXCESS_HALF_OCTAVE_BITS).lanewise(LSHR, 52);
            DoubleVector negative = bBits.add(n.lanewise(LSHL, 52)).reinterpretAsDoubles();
            n.add(ROUNDER_BITS - EXCESS).reinterpretAsDoubles().sub(ROUNDER).intoArray(octaves, j);
            a.add(negative).div(a.sub(negative)).intoArray(s, j);
        }
    }

    /** Logarithms in the place of s. */
    static void logs(double[] s, double[] octaves, int length) {
        for (int j = 0; j < length; j += SPECIES.length()) {
            logOf(DoubleVector.fromArray(SPECIES, s, j), DoubleVector.fromArray(SPECIES, octaves, j))
                    .intoArray(s, j);
        }
    }

    private static DoubleVector logSeries(DoubleVector w) {
        DoubleVector square = w.mul(w);
        DoubleVector even = square.fma(constant(LOG_6), constant(LOG_4));
        even = even.fma(square, constant(LOG_2));
        even = even.fma(square, constant(LOG_0));
        DoubleVector odd = square.fma(constant(LOG_7), constant(LOG_5));
        odd = odd.fma(square, constant(LOG_3));
        odd = odd.fma(square, constant(LOG_1));
        return odd.fma(w, even);
    }

    /** Exponential for -708 <= x <= 708. */
    static DoubleVector exp(DoubleVector x) {
        DoubleVector shifted = x.fma(constant(LOG2_E), constant(ROUNDER));
        DoubleVector n = shifted.sub(ROUNDER);
        DoubleVector r = n.fma(constant(-LN2_LOW), n.fma(constant(-LN2_HIGH), x));
        LongVector scale = shifted.reinterpretAsLongs().add(1023).lanewise(LSHL, 52);
        return expSeries(r).mul(scale.reinterpretAsDoubles());
    }

    private static DoubleVector expSeries(DoubleVector r) {
        DoubleVector square = r.mul(r);
        DoubleVector even = square.fma(constant(EXP_10), constant(EXP_8));
        even = even.fma(square, constant(EXP_6));
        even = even.fma(square, constant(EXP_4));
        even = even.fma(square, constant(EXP_2));
        even = even.fma(square, constant(EXP_0));
        DoubleVector odd = square.fma(constant(EXP_11), constant(EXP_9));
        odd = odd.fma(square, constant(EXP_7));
        odd = odd.fma(square, constant(EXP_5));
        odd = odd.fma(square, constant(EXP_3));
        odd = odd.fma(square, constant(EXP_1));
        return odd.fma(r, even);
    }

    /** The value, or the bound where it is not more: two instructions, and Java's maximum takes six for NaN and zeros. */
    static DoubleVector atLeast(DoubleVector value, double bound) {
        return value.blend(bound, value.compare(LE, bound));
    }

    /** The value between two bounds. */
    static DoubleVector clamped(DoubleVector value, double low, double high) {
        return atLeast(value.blend(high, value.compare(GT, high)), low);
    }
}
