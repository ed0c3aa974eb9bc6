package org.calx.provider.engine;

import java.util.List;
import org.calx.annotation.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * What a running job has of its machine.
 *
 * @param cpuMs the CPU time that its processes have used so far
 * @param memoryMib the sum of their resident memory
 * @param gpus the PCI addresses of its GPUs, as far as the driver states them
 */
@Internal
@NullMarked
public record Footprint(long cpuMs, long memoryMib, List<String> gpus) {}
