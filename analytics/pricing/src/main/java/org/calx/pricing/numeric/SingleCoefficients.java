package org.calx.pricing.numeric;

/**
 * Polynomials of single precision that a scalar and a vector kernel share, so that both give the same bits.
 *
 * <p>{@code MILLS}: Mills' ratio {@code N(-x) / n(x)} in powers of {@code 1 / (1 + MILLS_SCALE x)}, which gives N within 7.5e-8: Abramowitz and Stegun,
 * <i>Handbook of Mathematical Functions</i>, 26.2.17. {@code DENSITY}: {@code 2^r / sqrt(2 pi)} for |r| &le; 1/2, a Chebyshev interpolant.
 */
public final class SingleCoefficients {
    public static final float MILLS_SCALE = 0.2316419f;
    public static final float MILLS_1 = 0.319381530f;
    public static final float MILLS_2 = -0.356563782f;
    public static final float MILLS_3 = 1.781477937f;
    public static final float MILLS_4 = -1.821255978f;
    public static final float MILLS_5 = 1.330274429f;

    public static final float DENSITY_0 = 0.39894232f;
    public static final float DENSITY_1 = 0.2765257f;
    public static final float DENSITY_2 = 0.095834345f;
    public static final float DENSITY_3 = 0.022142721f;
    public static final float DENSITY_4 = 0.0038601782f;
    public static final float DENSITY_5 = 0.00053421815f;

    /** Scores beyond 8 have its density, 5e-15, so that no product is subnormal, which takes a processor a hundred times as long. */
    public static final float GREATEST_SQUARE = 64;

    /** Added to and taken from a float to round it to a whole number, whose low bits it then carries. */
    public static final float ROUNDER = 0x1.8p23f;

    /** Of a float, below its exponent. */
    public static final int FRACTION_BITS = 23;

    /** Of {@code -x^2 / 2} as a power of two. */
    public static final float HALF_LOG2_E = (float) Coefficients.HALF_LOG2_E;

    private SingleCoefficients() {}
}
