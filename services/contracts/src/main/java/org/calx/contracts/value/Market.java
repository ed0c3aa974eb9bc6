package org.calx.contracts.value;

/**
 * The model of a Monte Carlo price: each index is lognormal without drift, and fixes once a day.
 *
 * @param second null if the payoff reads one index
 * @param correlation of the daily moves of the two
 */
public record Market(Index first, Index second, double correlation) {

    /**
     * One index.
     *
     * @param forwardMicros the expected value of each future fixing
     * @param volatility yearly, of the logarithm
     * @param knownMicros the period's fixings so far
     */
    public record Index(long forwardMicros, double volatility, long[] knownMicros) {}
}
