package org.calx.provider.agent;

import java.util.Optional;
import org.calx.provider.grade.Measurement;

/** Where a node's telemetry and measurement come from. */
interface Probe {
    Reading read(String node, long nowS);

    /** Whether it knows, without running a tool, that a node has changed since a reading. */
    default boolean isOutdated(String node, Reading reading) {
        return false;
    }

    /** The last result of {@code calx provider grade} on the node. */
    Optional<Measurement> measurement(String node);

    /** The kind of its processor, such as {@code x86_64}, if that is known. */
    default Optional<String> processor(String node) {
        return Optional.empty();
    }
}
