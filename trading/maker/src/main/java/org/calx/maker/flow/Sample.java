package org.calx.maker.flow;

import java.util.Arrays;

/** The mean of independent values, such as the paired differences of an experiment, and their standard deviation. */
public record Sample(int size, double mean, double deviation) {
    public static Sample of(double... values) {
        double mean = Arrays.stream(values).average().orElse(0);
        double squares =
                Arrays.stream(values).map(each -> (each - mean) * (each - mean)).sum();
        return new Sample(values.length, mean, Math.sqrt(squares / Math.max(1, values.length - 1)));
    }

    /** The mean in standard errors; 0 if the values do not vary. */
    public double t() {
        return deviation > 0 ? mean / deviation * Math.sqrt(size) : 0;
    }
}
