package org.calx.maker.flow;

/** An order that has traded an option. Mutable, so that a running maker reuses one. */
public final class FlowOrder {
    static final int FACTORS = Factor.values().length;

    /** Log time. */
    public long timeNs;

    public int productId;

    /** 1 if it bought, -1 if it sold. */
    public int sign;

    /** The option's place on the surface, as {@link SurfaceShift} defines it. */
    public double moneyness;

    public double tenor;

    /** The traded volatility less that of the surface without the flow's shift. */
    public double observedPoints;

    /** The product's at-the-money volatility by the venue's marks. */
    public double markPoints;

    /** Single precision hides the last bits of the Greeks, in which processors may differ. */
    final float[] factors = new float[FACTORS];

    public void set(Factor factor, double value) {
        factors[factor.ordinal()] = (float) value;
    }

    public double get(Factor factor) {
        return factors[factor.ordinal()];
    }

    public FlowOrder copy() {
        FlowOrder copy = new FlowOrder();
        copy.timeNs = timeNs;
        copy.productId = productId;
        copy.sign = sign;
        copy.moneyness = moneyness;
        copy.tenor = tenor;
        copy.observedPoints = observedPoints;
        copy.markPoints = markPoints;
        System.arraycopy(factors, 0, copy.factors, 0, FACTORS);
        return copy;
    }
}
