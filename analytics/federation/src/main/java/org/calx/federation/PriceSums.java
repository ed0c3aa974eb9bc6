package org.calx.federation;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * All that the price model needs from any number of offers. A product is a GPU model, on demand or spot. With c the log of an offer's GPU
 * count and y the log of its price, each product has the sums of 1, c, c², y and cy.
 */
public final class PriceSums {
    static final int FIELDS = 5;

    /** Sums travel as integers of this many units. Fifty providers with five million offers each stay below 2^63. */
    private static final double UNITS = 1L << 27;

    private final double[] sums;

    /**
     * One price.
     *
     * @param model its number in the plan
     * @param pricePerGpuHour above 0
     */
    public record Offer(int model, boolean isSpot, double gpus, double pricePerGpuHour) {
        int product() {
            return 2 * model + (isSpot ? 1 : 0);
        }
    }

    PriceSums(double[] sums) {
        this.sums = sums;
    }

    public static PriceSums of(int models, List<Offer> offers) {
        double[] sums = new double[2 * models * FIELDS];
        for (Offer offer : offers) {
            double count = Math.log(offer.gpus());
            double price = Math.log(offer.pricePerGpuHour());
            double[] terms = {1, count, count * count, price, count * price};
            for (int field = 0; field < FIELDS; field++) {
                sums[offer.product() * FIELDS + field] += terms[field];
            }
        }
        return new PriceSums(sums);
    }

    static PriceSums ofVector(int products, long[] vector, List<Integer> released) {
        double[] sums = new double[products * FIELDS];
        Arrays.setAll(sums, at -> released.contains(at / FIELDS) ? vector[products + at] / UNITS : 0);
        return new PriceSums(sums);
    }

    /** The products that enough providers sell, by a sum of their vectors. */
    static List<Integer> withSellers(int products, long[] total, int minSellers) {
        return IntStream.range(0, products)
                .filter(product -> total[product] >= minSellers)
                .boxed()
                .toList();
    }

    /** A flag for each product that has offers, then the sums. */
    long[] vector() {
        int products = products();
        long[] vector = new long[products + sums.length];
        Arrays.setAll(vector, at -> at >= products ? Math.round(sums[at - products] * UNITS) : offers(at) != 0 ? 1 : 0);
        return vector;
    }

    int products() {
        return sums.length / FIELDS;
    }

    double offers(int product) {
        return sums[product * FIELDS];
    }

    double[] of(int product) {
        return Arrays.copyOfRange(sums, product * FIELDS, (product + 1) * FIELDS);
    }

    double[] all() {
        return sums.clone();
    }
}
