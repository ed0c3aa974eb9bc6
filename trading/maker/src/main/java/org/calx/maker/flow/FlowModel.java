package org.calx.maker.flow;

import org.calx.api.internal.hash.Hashes;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * How orders are weighed, and how the filter takes them.
 *
 * @param zeroPoints the trees' estimate up to which an order has weight 0
 * @param rangePoints how much higher the estimate must be for weight 1
 * @param deviationPoints how far the true volatility usually is from the marks
 * @param halfLifeSeconds of a shift without new orders, in log time
 * @param noisePoints the deviation of an order with weight 1 from the true volatility
 * @param validated whether it beat the marks on orders that it was not fitted to; only then can it be armed
 */
public record FlowModel(
        double zeroPoints,
        double rangePoints,
        double deviationPoints,
        double halfLifeSeconds,
        double noisePoints,
        boolean validated,
        OrderTrees trees) {
    /** Equal weights, for a maker in shadow mode that has no model yet. */
    public static final FlowModel UNTRAINED = new FlowModel(0, 1, 2, 60, 10, false, OrderTrees.EQUAL);

    private static final double MIN = 1e-9;
    private static final double MAX = 1e12;
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    public FlowModel {
        for (double value : new double[] {rangePoints, deviationPoints, halfLifeSeconds, noisePoints}) {
            if (!(value >= MIN && value <= MAX) || !Double.isFinite(zeroPoints)) {
                throw new IllegalArgumentException("a model's range, deviation, half-life and noise must be positive");
            }
        }
    }

    /** @throws IllegalArgumentException if the text is no model */
    public static FlowModel ofJson(String json) {
        try {
            FlowModel model = JSON.readValue(json, FlowModel.class);
            if (model != null) {
                return model;
            }
        } catch (JacksonException _) {
            // falls through to the same rejection
        }
        throw new IllegalArgumentException("is not a model that calx maker train wrote");
    }

    /** One line, exact to the last bit. */
    public String json() {
        return JSON.writeValueAsString(this);
    }

    /** The SHA-256 of {@link #json}, which is that of the model's file. */
    public String sha256() {
        return Hashes.sha256Hex(json());
    }

    /** From 0 to 1. */
    public double weight(FlowOrder order) {
        return Math.clamp((trees.estimate(order) - zeroPoints) / rangePoints, 0, 1);
    }

    public FlowModel withFilter(double newDeviationPoints, double newHalfLifeSeconds, double newNoisePoints) {
        return new FlowModel(
                zeroPoints,
                rangePoints,
                Math.clamp(newDeviationPoints, MIN, MAX),
                Math.clamp(newHalfLifeSeconds, MIN, MAX),
                Math.clamp(newNoisePoints, MIN, MAX),
                validated,
                trees);
    }

    /** The same model for a market in which everything takes {@code factor} times as long. */
    public FlowModel slowed(double factor) {
        return withFilter(deviationPoints, halfLifeSeconds * factor, noisePoints);
    }

    public FlowModel withValidated(boolean isValidated) {
        return new FlowModel(
                zeroPoints, rangePoints, deviationPoints, halfLifeSeconds, noisePoints, isValidated, trees);
    }

    /** Models are equal if their files are; arrays would compare by identity. */
    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof FlowModel model && json().equals(model.json());
    }

    @Override
    public int hashCode() {
        return json().hashCode();
    }
}
