package org.calx.provider.agent;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.calx.api.internal.env.Environment;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.protocol.Benchmark;
import org.calx.grid.protocol.Syncing;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.engine.local.Machine;
import org.calx.provider.grade.GpuBenchmark;
import org.calx.provider.grade.Measurement;
import org.calx.provider.internal.vm.Hypervisor;
import org.calx.provider.telemetry.Metric;

/**
 * Measures this machine: its GPUs in the pinned image, or failing that with the machine's own PyTorch.
 *
 * @param folder the agent's
 */
record Grader(Tools tools, Path folder, Site site) {
    private static final System.Logger LOG = System.getLogger(Grader.class.getName());
    private static final Duration CPU_MEASUREMENT = Duration.ofSeconds(1);

    void setImage(String image) {
        if (!image.matches("[a-z0-9][\\w./:@-]{0,499}")) {
            throw new UserError(
                    ExitCode.USAGE,
                    "--grade-image must be an image such as mirror.example/pytorch/pytorch:2.7.1, not " + image);
        }
        Disk.write(Disk.folder(folder, "rwx------").resolve("grade-image"), image);
    }

    /** The pinned image is for NVIDIA's GPUs on x86-64. Others need the provider to name one. */
    private Optional<String> image(Engine engine) {
        boolean fits = tools.find("nvidia-smi").isPresent() && "amd64".equals(System.getProperty("os.arch"));
        return Disk.text(folder.resolve("grade-image"))
                .or(() -> Optional.of(Benchmark.IMAGE).filter(_ -> fits))
                .filter(_ -> engine.features().contains(Syncing.IMAGE));
    }

    /** Whether the engine's GPUs can be measured. */
    List<Check> checks(Engine engine) {
        return image(engine)
                .map(name -> List.of(Check.require("grading", true, "in the image " + name, "PyTorch", null)))
                .orElseGet(() ->
                        GpuBenchmark.checks(tools, engine.nodes().getFirst().gpus()));
    }

    /**
     * Measures the idle machine.
     *
     * @throws ToolException if no way works
     */
    Measurement measure() {
        Machine machine = new GpuChoice(tools, folder).machine(site.cores()).withWholeCores(site.cores());
        if (machine.gpus().isEmpty() || !Machine.isRoot()) {
            return outside(machine);
        }
        Engine engine = site.trialEngine(tools, folder);
        Engine.Node node = engine.nodes().getFirst();
        boolean hasNccl = node.gpus() > 1 && tools.find("npu-smi").isEmpty();
        Optional<String> image = image(engine);
        if (image.isPresent()) {
            try {
                LOG.log(Level.INFO, "measuring the GPUs in " + image.get() + "; the first pull takes some minutes");
                return GpuBenchmark.measure(new SelfTest(engine, node, Benchmark.IMAGE)::output, node.gpus(), hasNccl);
            } catch (ToolException | InvalidJobException e) {
                String reason = "cannot measure the GPUs in an image: " + e.getMessage();
                if (GpuBenchmark.checks(tools, node.gpus()).getFirst().status() != Check.Status.PASS) {
                    throw new ToolException(reason + "; --grade-image names a mirror, or another image with PyTorch");
                }
                LOG.log(Level.WARNING, reason);
            }
        }
        SelfTest job = new SelfTest(engine, node, null);
        if (job.output("! python3 -I -c 'import torch' 2>/dev/null || echo able\n")
                .endsWith("able")) {
            return GpuBenchmark.measure(job::output, node.gpus(), hasNccl);
        }
        LOG.log(Level.WARNING, "jobs lack PyTorch, so the grade is measured outside the sandbox and cannot be checked");
        return outside(machine);
    }

    /** Measures this machine, unless it was measured after this time. */
    void renew(long dueS) {
        Probe probe = site.probe(tools, folder);
        if (probe instanceof LocalProbe
                && (dueS == Long.MAX_VALUE
                        || probe.measurement(LocalEngine.NODE)
                                .filter(old -> old.measuredS() > dueS)
                                .isEmpty())) {
            Measurement measured = measure();
            Disk.delete(topsFile(folder));
            try {
                measureTops().ifPresent(tops -> Disk.save(topsFile(folder), tops));
            } catch (ToolException | InvalidJobException e) {
                LOG.log(Level.WARNING, "cannot time a challenge, so the grade sets its size: " + e.getMessage());
            }
            Disk.save(Disk.folder(folder, "rwx------").resolve(FolderProbe.GRADE), measured);
        }
    }

    /** The file in an agent's folder that has the result of {@link #measureTops}. */
    static Path topsFile(Path folder) {
        return folder.resolve("challenge-tops.json");
    }

    /** Returns the idle GPUs' speed at a challenge's work; empty if this machine has none that answer challenges. */
    Optional<Integer> measureTops() {
        return GpuCare.controlOf(site.engine(tools, folder))
                .filter(gpus -> !gpus.addresses().isEmpty() && !new Hypervisor(tools, folder).isOn())
                .map(gpus -> new GpuSolver(gpus.challengeEngine(gpus.addresses()), folder)
                        .measureTops(gpus.addresses().size(), gpuMemoryMib()));
    }

    /** Returns the memory of the smallest GPU. */
    long gpuMemoryMib() {
        return site.probe(tools, folder)
                .read(LocalEngine.NODE, Environment.now().getEpochSecond())
                .all(Metric.MEMORY_MIB)
                .map(each -> (long) each.min().orElseThrow())
                .orElseThrow(() -> new ToolException("the driver states no GPU's memory"));
    }

    private Measurement outside(Machine machine) {
        return new LocalProbe(tools, folder, site.cores() > 0)
                .measure(machine.cores().size(), CPU_MEASUREMENT);
    }
}
