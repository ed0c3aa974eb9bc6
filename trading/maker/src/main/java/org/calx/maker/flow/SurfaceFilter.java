package org.calx.maker.flow;

/**
 * A Kalman filter of one product's {@link SurfaceShift}. An order with weight w is an observation with variance R / w. Without orders the
 * shift returns to zero, and it does so at once as far as the marks move, since they then carry the news. Updates allocate nothing.
 */
public final class SurfaceFilter {
    private static final int STATES = 4;
    private static final double LOG_TWO = StrictMath.log(2);

    /** Prior deviations of level, skew, curvature and term, as shares of the model's. */
    private static final double[] PRIOR = {1, 0.25, 0.15, 0.25};

    /** A move of the marks by this share of the model's deviation halves the shift. */
    private static final double NEWS_SHARE = 0.25;

    /** Shifts are whole tenths of a point, so the surface is not refitted for less. */
    private static final double STEPS_PER_POINT = 10;

    private final FlowModel model;
    private final double[] state = new double[STATES];
    private final double[] covariance = new double[STATES * STATES];
    private final double[] gain = new double[STATES];
    private long nowNs;
    private double lastWeight;
    private double markPoints = Double.NaN;

    public SurfaceFilter(FlowModel model) {
        this.model = model;
        fade(0);
    }

    /** Lets time pass. @param newMarkPoints the product's at-the-money volatility by the marks */
    public void advance(long timeNs, double newMarkPoints) {
        if (timeNs <= nowNs && newMarkPoints == markPoints) {
            return;
        }
        double seconds = Math.max(0, timeNs - nowNs) / 1e9;
        double news =
                Double.isNaN(markPoints) ? 0 : (newMarkPoints - markPoints) / (NEWS_SHARE * model.deviationPoints());
        nowNs = Math.max(nowNs, timeNs);
        markPoints = newMarkPoints;
        fade(StrictMath.exp(-LOG_TWO * seconds / model.halfLifeSeconds()) / (1 + news * news));
    }

    private void fade(double kept) {
        for (int row = 0; row < STATES; row++) {
            state[row] *= kept;
            for (int column = 0; column < STATES; column++) {
                covariance[row * STATES + column] *= kept * kept;
            }
            double prior = PRIOR[row] * model.deviationPoints();
            covariance[row * STATES + row] += (1 - kept * kept) * prior * prior;
        }
    }

    /**
     * Takes an order. A buyer who paid less than the filter believes says nothing, and neither does a seller who got more. The variance
     * grows with the surprise, so a trade far from the market moves the surface less than one near it.
     *
     * @return how far the volatility of its option moved, in points
     */
    public double add(FlowOrder order) {
        return add(order, model.weight(order));
    }

    double add(FlowOrder order, double weight) {
        advance(order.timeNs, order.markPoints);
        double surprise = order.observedPoints - points(order.moneyness, order.tenor);
        lastWeight = surprise * order.sign > 0 ? weight : 0;
        double variance = model.noisePoints() * model.noisePoints() + surprise * surprise;
        return update(order.moneyness, order.tenor, surprise, variance, lastWeight);
    }

    /** The weight that the last order got. */
    public double lastWeight() {
        return lastWeight;
    }

    double update(double moneyness, double tenor, double surprise, double variance, double weight) {
        if (weight == 0) {
            return 0;
        }
        for (int row = 0; row < STATES; row++) {
            gain[row] = load(covariance, row * STATES, moneyness, tenor);
        }
        double own = load(gain, 0, moneyness, tenor);
        double total = own + variance / weight;
        for (int row = 0; row < STATES; row++) {
            state[row] += gain[row] / total * surprise;
            for (int column = 0; column < STATES; column++) {
                covariance[row * STATES + column] -= gain[row] * gain[column] / total;
            }
        }
        return own / total * surprise;
    }

    /** The unlimited shift at one place. */
    public double points(double moneyness, double tenor) {
        return load(state, 0, moneyness, tenor);
    }

    private static double load(double[] values, int at, double moneyness, double tenor) {
        return values[at] + moneyness * (values[at + 1] + moneyness * values[at + 2]) + tenor * values[at + 3];
    }

    /** The shift, scaled down so that it is nowhere more than {@code maxPoints}. */
    public SurfaceShift shift(double maxPoints) {
        double bound = Math.abs(state[0]) + Math.abs(state[1]) + Math.abs(state[2]) + Math.abs(state[3]);
        double scale = bound > maxPoints ? maxPoints / bound : 1;
        return new SurfaceShift(
                steps(scale * state[0]), steps(scale * state[1]), steps(scale * state[2]), steps(scale * state[3]));
    }

    private static double steps(double points) {
        return (long) (points * STEPS_PER_POINT) / STEPS_PER_POINT;
    }
}
