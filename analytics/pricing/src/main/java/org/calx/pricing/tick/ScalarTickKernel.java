package org.calx.pricing.tick;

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

import org.calx.pricing.numeric.Elementary;

/** Option by option. As {@code K n(d2) = F n(d1)}, one density serves both tails and every Greek. */
public final class ScalarTickKernel implements TickKernel {

    @Override
    public void value(TickColumns options, int from, int to, double seenForward, double forward) {
        float logMove = (float) Elementary.logRatio(forward, seenForward);
        float fall = (float) (1 - forward / seenForward);
        for (int row = from; row < to; row++) {
            value(options.cells(), place(row), (float) forward, logMove, fall);
        }
    }

    private static void value(float[] cells, int at, float forward, float logMove, float fall) {
        float moved = Math.fma(cells[at + SLOPE], fall, cells[at + VOLATILITY]);
        float volatility = moved > LEAST_VOLATILITY ? moved : LEAST_VOLATILITY;
        float root = cells[at + ROOT_EXPIRY];
        float deviation = volatility * root;
        float inverse = 1 / deviation;
        float first = Math.fma(cells[at + MONEYNESS] + logMove, inverse, deviation * 0.5f);
        float second = first - deviation;
        float density = density(first);
        float scaled = density * forward;
        cells[at + GAMMA] = density * inverse * (1 / forward);
        cells[at + VEGA] = scaled * root;
        cells[at + THETA] = scaled * (volatility * volatility * inverse * -0.5f);

        // A probability is its tail, or 1 less it where the option's sign times the score's is 1.
        float sign = cells[at + SIGN];
        float in1 = sign * Math.copySign(1, first);
        float in2 = sign * Math.copySign(1, second);
        float probability = Math.fma(in1, 0.5f - density * mills(first), 0.5f);
        float half = cells[at + STRIKE] * -0.5f;
        float owed = Math.fma(in2, Math.fma(scaled, mills(second), half), half);
        cells[at + DELTA] = sign * probability;
        float price = sign * Math.fma(probability, forward, owed);
        cells[at + PRICE] = price > 0 ? price : 0;
    }

    private static float density(float score) {
        float whole = score * score;
        float square = whole < GREATEST_SQUARE ? whole : GREATEST_SQUARE;
        float shifted = Math.fma(square, -HALF_LOG2_E, ROUNDER);
        float r = Math.fma(square, -HALF_LOG2_E, ROUNDER - shifted);
        float p = Math.fma(r, DENSITY_5, DENSITY_4);
        p = Math.fma(p, r, DENSITY_3);
        p = Math.fma(p, r, DENSITY_2);
        p = Math.fma(p, r, DENSITY_1);
        p = Math.fma(p, r, DENSITY_0);
        return Float.intBitsToFloat(Float.floatToRawIntBits(p) + (Float.floatToRawIntBits(shifted) << FRACTION_BITS));
    }

    private static float mills(float score) {
        float t = 1 / Math.fma(Math.abs(score), MILLS_SCALE, 1);
        float p = Math.fma(t, MILLS_5, MILLS_4);
        p = Math.fma(p, t, MILLS_3);
        p = Math.fma(p, t, MILLS_2);
        return Math.fma(p, t, MILLS_1) * t;
    }
}
