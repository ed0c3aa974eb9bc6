package org.calx.provider.internal.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.provider.grade.Measurement;

/** What a server knows of its own hardware. */
public interface ServerHardware {
    /** What the vendors' tools have printed, and why some of them have not answered. */
    record Telemetry(List<String> outputs, List<String> gaps, String driverFault) {}

    /** Runs the vendors' tools. */
    Telemetry telemetry();

    /** The result of the last {@link #measure}. */
    Optional<Measurement> measurement();

    /** Measures the idle server, unless it has been measured after this time. */
    void measure(long dueS);

    /** The kind of its processor. */
    String processor();

    /** The features that have worked in a trial job. */
    Set<String> provenFeatures();
}
