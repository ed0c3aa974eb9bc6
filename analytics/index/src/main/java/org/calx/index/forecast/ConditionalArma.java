package org.calx.index.forecast;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * An ARMA process whose values and errors before the first observation are taken as 0 (Box and Jenkins' conditional likelihood). A step costs as much
 * as there are weights, where the exact filter costs the square of the season, and over many seasons the two agree.
 */
final class ConditionalArma implements ArmaProcess {
    private final int[] pastValues;
    private final double[] phi;
    private final int[] pastErrors;
    private final double[] theta;
    private double[] values = new double[0];
    private double[] errors = new double[0];

    /** Weights of past values and of past errors, by lag from 1. */
    ConditionalArma(double[] autoregression, double[] movingAverage) {
        this.pastValues = lags(autoregression);
        this.phi = Arrays.stream(pastValues)
                .mapToDouble(lag -> autoregression[lag - 1])
                .toArray();
        this.pastErrors = lags(movingAverage);
        this.theta = Arrays.stream(pastErrors)
                .mapToDouble(lag -> movingAverage[lag - 1])
                .toArray();
    }

    private static int[] lags(double[] weights) {
        return IntStream.rangeClosed(1, weights.length)
                .filter(lag -> weights[lag - 1] != 0)
                .toArray();
    }

    @Override
    public ArmaProcess observe(double[] observed) {
        values = observed;
        errors = new double[observed.length];
        for (int at = 0; at < observed.length; at++) {
            errors[at] = observed[at] - expected(at);
        }
        return this;
    }

    private double expected(int at) {
        double expected = 0;
        for (int i = 0; i < pastValues.length && pastValues[i] <= at; i++) {
            expected += phi[i] * values[at - pastValues[i]];
        }
        for (int i = 0; i < pastErrors.length && pastErrors[i] <= at; i++) {
            expected += theta[i] * errors[at - pastErrors[i]];
        }
        return expected;
    }

    @Override
    public double errorVariance() {
        double squares = 0;
        for (double error : errors) {
            squares += error * error;
        }
        return squares / errors.length;
    }

    @Override
    public double logLikelihood() {
        return -0.5 * errors.length * (Math.log(2 * Math.PI * errorVariance()) + 1);
    }

    @Override
    public double[] forecast(int horizon) {
        int from = values.length;
        values = Arrays.copyOf(values, from + horizon);
        errors = Arrays.copyOf(errors, from + horizon);
        for (int at = from; at < values.length; at++) {
            values[at] = expected(at);
        }
        return Arrays.copyOfRange(values, from, values.length);
    }
}
