package org.calx.pricing.tick;

import org.calx.pricing.vanilla.Kernels;

/**
 * Black-76 with delta, gamma, vega and theta for the options of one future, without a logarithm for each and with twice the lanes of double
 * precision. All kernels give the same bits and allocate nothing. One thread at a time.
 */
public interface TickKernel {
    /** No price is further from Black-76 than so much of forward and strike together; the worst of 20 million random options was 3.2e-7. */
    double PRICE_ERROR = 5e-7;

    /** No move along a smile takes a volatility lower. */
    float LEAST_VOLATILITY = 0.01f;

    /** A new one: in vectors where the JVM has their module. */
    static TickKernel fastest() {
        return Kernels.hasVectors() ? Kernels.vector("TickStages", TickKernel.class) : new ScalarTickKernel();
    }

    /**
     * Values the rows from {@code from} to before {@code to}, and perhaps more of its block.
     *
     * @param from the first of a block
     * @param seenForward that they were set with
     * @param forward positive
     */
    void value(TickColumns options, int from, int to, double seenForward, double forward);
}
