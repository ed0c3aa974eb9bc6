package org.calx.maker;

import org.calx.pricing.numeric.SymmetricRoot;

/**
 * How far from its value each option is quoted when vega is held in several buckets, after B. Baldacci, P. Bergault and O. Guéant, "Algorithmic
 * market making for options", arXiv 1907.12433: vegas are taken as constant, so that all positions count by their vega alone. The paper has one
 * volatility; here each bucket has its own, with covariance Σ, and none of them drifts.
 *
 * <p>A trade of option i adds its vega w to a bucket and comes {@code A exp(-k δ)} times a second at a distance of δ points. Long before the end, what
 * it is worth to hold the vegas V, v(V), solves
 *
 * <pre>γ/2 V'ΣV + constant = sum over options and sides of A w / (k e) exp(-k (v(V) - v(V ± w)) / w)</pre>
 *
 * and the best distance is {@code 1/k + (v(V) - v(V ± w)) / w}. With the exponential taken to its square, {@code v = -V'MV} and {@code M D M = γΣ/8},
 * where D has, for each bucket, the sum of {@code A w k / e}.
 */
final class VegaSkew {
    /** A bucket without vega would take for ever to trade back. */
    private static final double LEAST_TURNOVER = 1e-9;

    private final double base;
    private final double[] leans;
    private final double[] sizeCosts;

    /**
     * Solves for one picture. Vegas are in any one unit, for which the model's aversion holds.
     *
     * @param correlation of the buckets' volatilities, without negative eigenvalues
     * @param turnover for each bucket the sum, over its options, of the vega of a trade times their share of the model's intensity
     * @param held vega of each bucket, signed
     */
    VegaSkew(InventoryQuotes model, double[][] correlation, double[] turnover, double[] held) {
        int size = held.length;
        double[] roots = new double[size];
        for (int b = 0; b < size; b++) {
            roots[b] = Math.sqrt(Math.max(LEAST_TURNOVER, turnover[b]) * model.intensity() * model.decay() / Math.E);
        }
        double[][] scaled = new double[size][size];
        for (int b = 0; b < size; b++) {
            for (int c = 0; c < size; c++) {
                scaled[b][c] = correlation[b][c] * (roots[b] * roots[c]);
            }
        }
        double[][] root = SymmetricRoot.of(scaled);
        double risk = model.deviation() * Math.sqrt(model.riskAversion() / 8);
        base = 1 / model.decay();
        leans = new double[size];
        sizeCosts = new double[size];
        for (int b = 0; b < size; b++) {
            sizeCosts[b] = risk * root[b][b] / (roots[b] * roots[b]);
            for (int c = 0; c < size; c++) {
                leans[b] += 2 * risk * root[b][c] / (roots[b] * roots[c]) * held[c];
            }
        }
    }

    /** Points below the value to buy at. @param vega of a trade in the option */
    double bid(int bucket, double vega) {
        return base + sizeCosts[bucket] * vega + leans[bucket];
    }

    /** Points above the value to sell at. */
    double ask(int bucket, double vega) {
        return base + sizeCosts[bucket] * vega - leans[bucket];
    }
}
