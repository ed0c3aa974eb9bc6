package org.calx.federation;

import java.util.Arrays;
import org.hipparchus.linear.Array2DRowRealMatrix;
import org.hipparchus.linear.ArrayRealVector;
import org.hipparchus.linear.EigenDecompositionSymmetric;
import org.hipparchus.linear.RealMatrix;
import org.hipparchus.linear.RealVector;

/**
 * A ridge regression of the log price per GPU-hour.
 *
 * @param coefficients the intercept, spot, the log of the GPU count, then one for each model
 */
public record PriceModel(double[] coefficients) {
    static final int FIRST_MODEL = 3;

    public static PriceModel fit(PriceSums sums, double penalty) {
        return new PriceModel(new double[FIRST_MODEL + sums.products() / 2]).corrected(sums, penalty);
    }

    /** The fit to these sums that is shrunk towards this model instead of zero. */
    public PriceModel corrected(PriceSums sums, double penalty) {
        int size = coefficients.length;
        RealMatrix products = new Array2DRowRealMatrix(size, size);
        RealVector target = new ArrayRealVector(size);
        for (int product = 0; product < sums.products(); product++) {
            double[] sum = sums.of(product);
            int model = FIRST_MODEL + product / 2;
            int[] flags = product % 2 == 1 ? new int[] {0, 1, model} : new int[] {0, model};
            for (int flag : flags) {
                Arrays.stream(flags).forEach(other -> products.addToEntry(flag, other, sum[0]));
                products.addToEntry(flag, 2, sum[1]);
                products.addToEntry(2, flag, sum[1]);
                target.addToEntry(flag, sum[3]);
            }
            products.addToEntry(2, 2, sum[2]);
            target.addToEntry(2, sum[4]);
        }
        RealVector result = new ArrayRealVector(coefficients);
        RealVector left = target.subtract(products.operate(result));
        EigenDecompositionSymmetric eigen = new EigenDecompositionSymmetric(products);
        for (int at = 0; at < size; at++) {
            RealVector direction = eigen.getEigenvector(at);
            // Privacy noise can make an eigenvalue negative, which no data can.
            double step = direction.dotProduct(left) / (Math.max(0, eigen.getEigenvalue(at)) + penalty);
            result = result.add(direction.mapMultiply(step));
        }
        return new PriceModel(result.toArray());
    }

    public double logPrice(int model, boolean isSpot, double gpus) {
        return coefficients[0]
                + (isSpot ? coefficients[1] : 0)
                + coefficients[2] * Math.log(gpus)
                + coefficients[FIRST_MODEL + model];
    }
}
