package org.calx.federation;

import java.security.SecureRandom;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.hipparchus.special.Erf;

/** (ε, δ)-differential privacy for a provider's whole data in one round, by the analytic Gaussian mechanism (Balle and Wang, ICML 2018). */
public record Privacy(double epsilon, double delta) {
    private static final int BISECTIONS = 100;

    /** The smallest noise deviation that is enough for a contribution of length 1. */
    public double deviation() {
        double low = 1e-3;
        double high = 1e6;
        for (int step = 0; step < BISECTIONS; step++) {
            double middle = Math.sqrt(low * high);
            double leak = normal(0.5 / middle - epsilon * middle)
                    - Math.exp(epsilon) * normal(-0.5 / middle - epsilon * middle);
            if (leak > delta) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return high;
    }

    /**
     * Scales the sums to length 1, which weighs the provider's offers equally, and adds this provider's part of the noise. Every product
     * gets noise, so every product counts as sold and the counts say nothing.
     *
     * @param minContributors the fewest providers whose parts must add up to the whole noise
     */
    PriceSums protect(PriceSums own, int minContributors) {
        RandomGenerator random = new SecureRandom();
        double[] sums = own.all();
        double length =
                Math.max(1, Math.sqrt(Arrays.stream(sums).map(sum -> sum * sum).sum()));
        double part = deviation() / Math.sqrt(minContributors);
        Arrays.setAll(sums, at -> sums[at] / length + part * random.nextGaussian());
        return new PriceSums(sums);
    }

    /** A ridge penalty of the size of the noise in the sums of all products. */
    double penalty(int products) {
        return deviation() * Math.sqrt(products);
    }

    private static double normal(double value) {
        return Erf.erfc(-value / Math.sqrt(2)) / 2;
    }
}
