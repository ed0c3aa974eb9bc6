package org.calx.provider.agent;

import java.util.List;
import java.util.Optional;
import org.calx.provider.agent.internal.SteppedAgent;
import org.calx.provider.grade.Measurement;

/** Reads the hardware of a {@link SteppedAgent}. */
record GivenProbe(SteppedAgent.Hardware hardware) implements Probe {
    @Override
    public Reading read(String node, long nowS) {
        return new Reading(List.of(hardware.telemetry().apply(node)), List.of());
    }

    @Override
    public boolean isOutdated(String node, Reading reading) {
        return !reading.equals(read(node, 0));
    }

    @Override
    public Optional<Measurement> measurement(String node) {
        return Optional.of(hardware.measurement().apply(node));
    }
}
