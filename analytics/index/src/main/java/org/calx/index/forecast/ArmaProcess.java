package org.calx.index.forecast;

/** An ARMA process that has seen observations: how likely they were, and what follows. */
interface ArmaProcess {

    /** Takes the observations in order. */
    ArmaProcess observe(double[] values);

    /** Variance of the errors by maximum likelihood. */
    double errorVariance();

    /** Logarithm of the likelihood at that variance. */
    double logLikelihood();

    /** Expected values of the steps after the last observation; the process goes on to there. */
    double[] forecast(int horizon);
}
