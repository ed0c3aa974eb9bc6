package org.calx.fleet.health;

/** What a {@link NodeTwin} can find in telemetry. */
public enum Anomaly {
    /** At or above 85 °C for a minute. A reason to look, since cards have their own limits, at which the hardware slows them. */
    OVERHEATING(0),
    /** For five minutes, 12 °C hotter than this node has been at the same power. */
    COOLING_DEGRADED(25),
    /** The energy counter has not advanced for two minutes, so the other readings are old too. */
    STALE_EXPORTER(30),
    /** For an hour, full activity at steady power with almost no memory in use. A reason to look, not proof of abuse. */
    MINING_LIKE(0);

    private final int healthPenalty;

    Anomaly(int healthPenalty) {
        this.healthPenalty = healthPenalty;
    }

    /** Points that it takes off the health index. */
    int healthPenalty() {
        return healthPenalty;
    }
}
