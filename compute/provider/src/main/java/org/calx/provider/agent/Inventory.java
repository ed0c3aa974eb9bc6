package org.calx.provider.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Enrolment.Grade;
import org.calx.grid.protocol.Enrolment.NodeSpec;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.engine.Engine;
import org.calx.provider.grade.Grading;
import org.calx.provider.grade.Measurement;
import org.calx.provider.telemetry.Gpu;
import org.calx.provider.telemetry.Metric;

/**
 * The checks of one node, and what it can be sold as.
 *
 * @param spec empty if a check failed, or the node has no valid grade
 */
record Inventory(List<Check> checks, Optional<NodeSpec> spec) {
    private static final int MIN_CORES_PER_GPU = 2;

    static Inventory of(Engine.Node node, Probe probe, long nowS) {
        Reading reading = probe.read(node.name(), nowS);
        List<Gpu> gpus = reading.gpus();
        List<Check> checks = new ArrayList<>();
        boolean up = node.availability() == Engine.Availability.UP;
        checks.add(Check.advise(
                node.name() + " state",
                up,
                up ? "up" : node.reason(),
                "up",
                "repair it, then run calx provider resume " + node.name()));
        reading.gaps()
                .forEach(gap -> checks.add(Check.require(
                        node.name() + " telemetry",
                        false,
                        gap,
                        "a fresh, whole output",
                        "run the tool on the node and read its error")));
        reading.reports()
                .forEach(report -> report.findings().forEach(finding -> checks.add(Check.of(node.name(), finding))));
        Long memoryMib = reading.all(Metric.MEMORY_MIB)
                .map(sizes -> (long) sizes.min().orElseThrow())
                .orElse(null);
        List<String> uuids = gpus.stream()
                .map(gpu -> uuid(node, gpu))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        boolean cores = node.gpus() == 0 && gpus.isEmpty();
        if (!cores) {
            gpuChecks(node, gpus, uuids.size(), memoryMib, checks);
        }
        String model =
                cores ? Enrolment.CPU : gpus.isEmpty() ? null : gpus.getFirst().product();
        int units = cores ? node.cores() : uuids.size();
        if (model == null || units == 0 || checks.stream().anyMatch(check -> check.status() == Check.Status.FAIL)) {
            return new Inventory(checks, Optional.empty());
        }
        Optional<Grade> grade = measurement(probe, node.name(), checks)
                .map(measured -> Grading.grade(model, units, memoryMib, measured))
                .filter(graded -> graded.expiresS() > nowS);
        checks.add(Check.advise(
                node.name() + " grade",
                grade.isPresent(),
                units + " x " + model + ", " + grade.map(Inventory::describe).orElse("not measured"),
                "a measurement of the last " + Grading.VALIDITY.toDays() + " days",
                probe instanceof FolderProbe folder
                        ? "on the idle node: calx provider grade --json > "
                                + folder.folder().resolve(node.name()).resolve(FolderProbe.GRADE)
                        : "calx provider join measures it"));
        Optional<Long> memory = cores ? Optional.of(node.memoryMib()) : Optional.ofNullable(memoryMib);
        return new Inventory(
                checks, grade.map(graded -> new NodeSpec(node.name(), model, units, memory, uuids, graded)));
    }

    /** Ascend's tool prints no UUID, so a chip is known by its place in its machine. */
    private static String uuid(Engine.Node node, Gpu gpu) {
        if (gpu.text(Metric.UUID) != null || !"huawei".equals(gpu.vendor()) || gpu.text(Metric.PCI_BUS_ID) == null) {
            return gpu.text(Metric.UUID);
        }
        String place = Disk.text(Path.of("/etc/machine-id")).orElse("") + " " + node.name() + " "
                + gpu.text(Metric.PCI_BUS_ID);
        return "NPU-" + UUID.nameUUIDFromBytes(place.getBytes(UTF_8));
    }

    private static Optional<Measurement> measurement(Probe probe, String node, List<Check> checks) {
        try {
            return probe.measurement(node)
                    .filter(measured -> measured.tflops() > 0
                            && measured.memoryGbps() > 0
                            && Double.isFinite(Grading.standardUnits(measured)));
        } catch (ToolException e) {
            checks.add(Check.require(
                    node + " measurement",
                    false,
                    e.getMessage(),
                    "the output of calx provider grade --json",
                    "measure again"));
            return Optional.empty();
        }
    }

    private static String describe(Grade grade) {
        return "class " + grade.gradeClass() + ", " + grade.standardUnits().toPlainString()
                + " standard units each, until " + Instant.ofEpochSecond(grade.expiresS());
    }

    private static void gpuChecks(Engine.Node node, List<Gpu> gpus, int uuids, Long memoryMib, List<Check> checks) {
        String name = node.name();
        checks.add(Check.require(
                name + " GPUs",
                uuids > 0 && uuids == node.gpus(),
                uuids + " UUIDs in its telemetry",
                node.gpus() + ", as the engine has",
                uuids == 0
                        ? "save nvidia-smi -q -x, or the vendor's equivalent, in the node's telemetry folder"
                        : "turn off time-slicing, and give the engine every GPU"));
        List<String> products = gpus.stream().map(Gpu::product).distinct().toList();
        checks.add(
                Check.require(
                        name + " model",
                        products.size() == 1 && products.getFirst() != null,
                        products,
                        "one known model",
                        "update the driver so that it names the card, and rent out one model only; on a single machine, choose with --cards"));
        boolean mig = gpus.stream().anyMatch(gpu -> gpu.is(Metric.MIG_ENABLED));
        checks.add(
                Check.require(name + " MIG", !mig, mig ? "enabled" : "not enabled", "whole GPUs", "nvidia-smi -mig 0"));
        int minCores = MIN_CORES_PER_GPU * uuids;
        checks.add(Check.advise(
                name + " cores", node.cores() >= minCores, node.cores(), minCores + ", to feed the GPUs", "add cores"));
        if (memoryMib != null) {
            long minMib = memoryMib * uuids * 7 / 10;
            checks.add(Check.advise(
                    name + " memory",
                    node.memoryMib() >= minMib,
                    node.memoryMib() + " MiB",
                    minMib + " MiB, 70 % of the GPUs'",
                    "add memory"));
        }
    }
}
