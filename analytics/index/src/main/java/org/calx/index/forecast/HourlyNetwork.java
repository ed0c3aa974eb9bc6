package org.calx.index.forecast;

import static org.calx.index.forecast.DayRows.HOURS;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One neural network for all hours, which learns what a regression cannot: that the same change in load moves the price more when supply
 * is short. Each day it continues training on random hours of the past, recent ones more often.
 */
final class HourlyNetwork implements DayModel {
    private static final int FIRST_EPOCHS = 12;
    private static final int DAILY_SAMPLES = 1_280;
    private static final float FIRST_RATE = 0.003f;
    private static final float DAILY_RATE = 0.0015f;

    private static final double RECENT_SHARE = 0.35;
    private static final double RECENT_MEAN_DAYS = 90;

    /** The network forecasts the distance from this share of yesterday's scaled price. */
    private static final float PERSISTENCE = 0.5f;

    private final DayRows rows;
    private final float noise;
    private final SplittableRandom random;
    private final Perceptron network;
    private final List<float[][]> inputs = new ArrayList<>();
    private final List<double[]> targets = new ArrayList<>();

    /** @param noise the width of the uniform noise on the inputs, which keeps the network from memorising days */
    HourlyNetwork(DayRows rows, float noise, long seed) {
        this.noise = noise;
        this.rows = rows;
        random = new SplittableRandom(seed);
        network = new Perceptron(rows.hourly(DayRows.FIRST_DAY)[0].length, random);
    }

    @Override
    public double[] forecast(int day) {
        boolean isFirst = inputs.isEmpty();
        for (int past = DayRows.FIRST_DAY + inputs.size(); past < day; past++) {
            inputs.add(rows.hourly(past));
            targets.add(rows.target(past));
        }
        int days = inputs.size();
        int samples = isFirst ? FIRST_EPOCHS * days * HOURS : Math.min(DAILY_SAMPLES, 2 * days);
        float[] noisy = new float[inputs.getFirst()[0].length];
        int continuous = noisy.length - DayRows.FLAGS;
        for (int sample = 0; sample < samples; sample++) {
            int past = random.nextDouble() < RECENT_SHARE
                    ? days - 1 - (int) (random.nextExponential() * RECENT_MEAN_DAYS) % days
                    : random.nextInt(days);
            int hour = random.nextInt(HOURS);
            float[] row = inputs.get(past)[hour];
            for (int at = 0; at < row.length; at++) {
                noisy[at] = at < continuous ? row[at] + noise * (random.nextFloat() - 0.5f) : row[at];
            }
            network.train(
                    noisy, (float) targets.get(past)[hour] - PERSISTENCE * row[0], isFirst ? FIRST_RATE : DAILY_RATE);
        }
        float[][] today = rows.hourly(day);
        double[] prices = new double[HOURS];
        for (int hour = 0; hour < HOURS; hour++) {
            prices[hour] = rows.day(day).scale().back(network.predict(today[hour]) + PERSISTENCE * today[hour][0]);
        }
        return prices;
    }
}
