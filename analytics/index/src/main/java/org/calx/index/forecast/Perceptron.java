package org.calx.index.forecast;

import java.util.random.RandomGenerator;

/**
 * A network with one hidden layer of rectified linear units and one output. It is trained on the Huber loss by Adam with weight decay
 * (Loshchilov and Hutter, 2019), and predicts with a running average of its weights, which removes the noise of the last batches.
 */
final class Perceptron {
    private static final int HIDDEN = 96;
    private static final int BATCH = 64;
    private static final float HUBER = 0.05f;
    private static final float MOMENTUM = 0.9f;
    private static final float SQUARES_KEPT = 0.995f;
    private static final float AVERAGE_KEPT = 0.99f;
    private static final float WEIGHT_DECAY = 0.25f;

    private final int inputs;

    /** A row for each input, then the hidden biases, then the output weights. */
    private final float[][] weights;

    private final float[][] averaged;
    private final float[][] gradient;
    private final float[][] momentum;
    private final float[][] squares;
    private final float[] hidden = new float[HIDDEN];
    private long samples;

    Perceptron(int inputs, RandomGenerator random) {
        this.inputs = inputs;
        weights = new float[inputs + 2][HIDDEN];
        averaged = new float[inputs + 2][HIDDEN];
        gradient = new float[inputs + 2][HIDDEN];
        momentum = new float[inputs + 2][HIDDEN];
        squares = new float[inputs + 2][HIDDEN];
        for (int row = 0; row < weights.length; row++) {
            for (int unit = 0; unit < HIDDEN; unit++) {
                weights[row][unit] = (float) (random.nextGaussian() * (row > inputs ? 0.02 : 0.1));
            }
        }
    }

    float predict(float[] row) {
        return output(averaged, row);
    }

    void train(float[] row, float target, float rate) {
        float slope = Math.clamp((output(weights, row) - target) / HUBER, -1, 1);
        add(gradient[inputs + 1], hidden, slope);
        float[] outputWeights = weights[inputs + 1];
        for (int unit = 0; unit < HIDDEN; unit++) {
            hidden[unit] = Math.signum(hidden[unit]) * outputWeights[unit] * slope;
        }
        add(gradient[inputs], hidden, 1);
        for (int input = 0; input < inputs; input++) {
            add(gradient[input], hidden, row[input]);
        }
        if (++samples % BATCH == 0) {
            for (int at = 0; at < weights.length; at++) {
                step(at, rate);
            }
        }
    }

    private float output(float[][] layers, float[] row) {
        System.arraycopy(layers[inputs], 0, hidden, 0, HIDDEN);
        for (int input = 0; input < inputs; input++) {
            add(hidden, layers[input], row[input]);
        }
        float[] outputWeights = layers[inputs + 1];
        float sum = 0;
        for (int unit = 0; unit < HIDDEN; unit++) {
            hidden[unit] = Math.max(0, hidden[unit]);
            sum += hidden[unit] * outputWeights[unit];
        }
        return sum;
    }

    private void step(int at, float rate) {
        float[] weight = weights[at];
        float[] slope = gradient[at];
        float[] mean = momentum[at];
        float[] square = squares[at];
        float[] average = averaged[at];
        for (int unit = 0; unit < HIDDEN; unit++) {
            // The tiny term keeps the sums of dead units out of the subnormal range, where arithmetic is slow.
            float value = slope[unit] + 1e-12f;
            mean[unit] = MOMENTUM * mean[unit] + (1 - MOMENTUM) * value;
            square[unit] = SQUARES_KEPT * square[unit] + (1 - SQUARES_KEPT) * value * value;
            weight[unit] -=
                    rate * (mean[unit] / ((float) Math.sqrt(square[unit]) + 1e-4f) + WEIGHT_DECAY * weight[unit]);
            average[unit] = AVERAGE_KEPT * average[unit] + (1 - AVERAGE_KEPT) * weight[unit];
            slope[unit] = 0;
        }
    }

    private static void add(float[] sums, float[] values, float factor) {
        if (factor != 0) {
            for (int unit = 0; unit < HIDDEN; unit++) {
                sums[unit] += factor * values[unit];
            }
        }
    }
}
