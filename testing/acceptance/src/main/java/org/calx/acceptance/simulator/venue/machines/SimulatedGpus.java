package org.calx.acceptance.simulator.venue.machines;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.calx.grid.protocol.Work.Slot;
import org.calx.provider.grade.Measurement;
import org.calx.provider.telemetry.Report;
import org.calx.provider.telemetry.ToolOutput;

/** What the tools of a simulated node report. */
final class SimulatedGpus {
    static final int PER_NODE = 8;

    private static final double TFLOPS = 790;
    private static final double MEMORY_GBPS = 3_900;
    private static final double ALL_REDUCE_GBPS = 460;
    private static final long REGRADE_S = 10 * Draws.DAY_S;

    private SimulatedGpus() {}

    /** Whether a cluster has a driver for CUDA 12.8. The others have 12.2. */
    static boolean hasNewDriver(String cluster) {
        return cluster.hashCode() % 2 == 0;
    }

    static Report telemetry(String cluster, String node, String model) {
        return ToolOutput.parse(IntStream.range(0, PER_NODE)
                .mapToObj(gpu -> "%s, NVIDIA %s, GPU-%s-%s-%s, 81559 MiB, 400 W, %s\n"
                        .formatted(
                                gpu,
                                model + " 80GB HBM3",
                                cluster,
                                node,
                                gpu,
                                hasNewDriver(cluster) ? "570.86.15" : "535.104.05"))
                .collect(Collectors.joining(
                        "", "index, name, uuid, memory.total [MiB], power.draw [W], driver_version\n", "")));
    }

    /** The provider measures its nodes again long before their grades expire. */
    static Measurement measurement(long nowS) {
        return new Measurement(TFLOPS, MEMORY_GBPS, ALL_REDUCE_GBPS, nowS - nowS % REGRADE_S);
    }

    /** What the check of a grade prints. */
    static String benchmarkOutput(List<Slot> slots) {
        return slots.stream()
                .map(slot -> "measured " + slot.node() + ":" + (" " + TFLOPS + " " + MEMORY_GBPS).repeat(slot.units())
                        + "\n")
                .collect(Collectors.joining());
    }
}
