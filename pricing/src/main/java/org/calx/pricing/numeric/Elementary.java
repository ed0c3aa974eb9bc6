package org.calx.pricing.numeric;

import static org.calx.pricing.numeric.Coefficients.*;

/**
 * Logarithm of a ratio, normal density and Mills' ratio in the operations of the vector kernel, one by one.
 *
 * <p>They use additions, multiplications, divisions and fused multiply-adds alone, all of which IEEE 754 fixes to the last
 * bit, so every machine and both kernels give the same result.
 */
public final class Elementary {
    private Elementary() {}

    /** {@code ln(a / b)} for normal positive numbers; exact to rounding also where a and b are close. */
    public static double logRatio(double a, double b) {
        long octaves = octaves(a, b);
        double raised = raised(b, octaves);
        return logOf((a - raised) / (a + raised), octaves);
    }

    /** The power of two that brings b nearest to a by their bits: between 2/3 and 3/2 of it. Both are normal and positive. */
    public static long octaves(double a, double b) {
        return (Double.doubleToRawLongBits(a) - Double.doubleToRawLongBits(b) + HALF_OCTAVE_BITS) >> 52;
    }

    /** A normal number times a power of two. */
    public static double raised(double x, long octaves) {
        return Double.longBitsToDouble(Double.doubleToRawLongBits(x) + (octaves << 52));
    }

    /** {@code octaves ln(2) + ln((1 + s) / (1 - s))} for |s| <= 1/5. */
    public static double logOf(double s, double octaves) {
        return Math.fma(octaves, LN2_HIGH, s * logSeries(s * s));
    }

    private static double logSeries(double w) {
        double square = w * w;
        double even = Math.fma(LOG_6, square, LOG_4);
        even = Math.fma(even, square, LOG_2);
        even = Math.fma(even, square, LOG_0);
        double odd = Math.fma(LOG_7, square, LOG_5);
        odd = Math.fma(odd, square, LOG_3);
        odd = Math.fma(odd, square, LOG_1);
        return Math.fma(odd, w, even);
    }

    /** {@code exp(x)} for -708 <= x <= 708. */
    public static double exp(double x) {
        double shifted = Math.fma(x, LOG2_E, ROUNDER);
        double n = shifted - ROUNDER;
        double r = Math.fma(n, -LN2_LOW, Math.fma(n, -LN2_HIGH, x));
        long scale = (Double.doubleToRawLongBits(shifted) + 1023) << 52;
        return expSeries(r) * Double.longBitsToDouble(scale);
    }

    private static double expSeries(double r) {
        double square = r * r;
        double even = Math.fma(EXP_10, square, EXP_8);
        even = Math.fma(even, square, EXP_6);
        even = Math.fma(even, square, EXP_4);
        even = Math.fma(even, square, EXP_2);
        even = Math.fma(even, square, EXP_0);
        double odd = Math.fma(EXP_11, square, EXP_9);
        odd = Math.fma(odd, square, EXP_7);
        odd = Math.fma(odd, square, EXP_5);
        odd = Math.fma(odd, square, EXP_3);
        odd = Math.fma(odd, square, EXP_1);
        return Math.fma(odd, r, even);
    }

    /** The standard normal density for |x| <= 37.5, as a power of two. */
    public static double density(double x) {
        double square = x * x;
        double shifted = Math.fma(square, -HALF_LOG2_E, ROUNDER);
        double p = densitySeries(Math.fma(square, -HALF_LOG2_E, ROUNDER - shifted));
        return Double.longBitsToDouble(Double.doubleToRawLongBits(p) + (Double.doubleToRawLongBits(shifted) << 52));
    }

    /** The constant term comes last, so that the others' rounding counts little. */
    private static double densitySeries(double r) {
        double square = r * r;
        double fourth = square * square;
        double high = Math.fma(r, DENSITY_10, Math.fma(square, DENSITY_11, DENSITY_9));
        double middle = Math.fma(high, fourth, cubic(r, DENSITY_5, DENSITY_6, DENSITY_7, DENSITY_8));
        double low = Math.fma(middle, fourth, cubic(r, DENSITY_1, DENSITY_2, DENSITY_3, DENSITY_4));
        return Math.fma(low, r, DENSITY_0);
    }

    /** The numerator of Mills' ratio {@code N(-x) / n(x)}, x >= 0. */
    public static double aboveMills(double x) {
        double fourth = x * x * (x * x);
        double high = Math.fma(x, ABOVE_9, ABOVE_8);
        double middle = Math.fma(high, fourth, cubic(x, ABOVE_4, ABOVE_5, ABOVE_6, ABOVE_7));
        return Math.fma(middle, fourth, cubic(x, ABOVE_0, ABOVE_1, ABOVE_2, ABOVE_3));
    }

    /** The denominator of Mills' ratio. */
    public static double belowMills(double x) {
        double fourth = x * x * (x * x);
        double high = Math.fma(x, BELOW_9, Math.fma(x * x, BELOW_10, BELOW_8));
        double middle = Math.fma(high, fourth, cubic(x, BELOW_4, BELOW_5, BELOW_6, BELOW_7));
        return Math.fma(middle, fourth, cubic(x, BELOW_0, BELOW_1, BELOW_2, BELOW_3));
    }

    /** Four terms as a sum of powers, in which a vector's coefficient is an operand in memory and needs no instruction of its own. */
    private static double cubic(double x, double c0, double c1, double c2, double c3) {
        return Math.fma(x, c1, Math.fma(x * x, c2, Math.fma(x * x * x, c3, c0)));
    }
}
