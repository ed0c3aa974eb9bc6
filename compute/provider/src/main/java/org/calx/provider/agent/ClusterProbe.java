package org.calx.provider.agent;

import java.util.List;
import java.util.Optional;
import org.calx.provider.ToolException;
import org.calx.provider.grade.Measurement;
import org.calx.provider.internal.cluster.ClusterEngine;
import org.calx.provider.internal.cluster.ServerHardware;
import org.calx.provider.telemetry.ToolOutput;

/** Asks each server of a cluster for its telemetry and measurement. */
record ClusterProbe(ClusterEngine engine) implements Probe {
    @Override
    public Reading read(String node, long nowS) {
        try {
            ServerHardware.Telemetry telemetry = engine.hardware(node).telemetry();
            return new Reading(
                    telemetry.outputs().stream().map(ToolOutput::parse).toList(),
                    telemetry.gaps(),
                    telemetry.driverFault());
        } catch (ToolException e) {
            return new Reading(List.of(), List.of(e.getMessage()));
        }
    }

    @Override
    public Optional<Measurement> measurement(String node) {
        return engine.hardware(node).measurement();
    }

    @Override
    public Optional<String> processor(String node) {
        try {
            return Optional.of(engine.hardware(node).processor());
        } catch (ToolException _) {
            return Optional.empty();
        }
    }
}
