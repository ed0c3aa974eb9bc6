package org.calx.provider.agent;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.app.UserError;
import org.calx.grid.protocol.internal.challenge.Challenging;
import org.calx.grid.protocol.internal.challenge.MatrixProduct;
import org.calx.grid.protocol.internal.challenge.RowTree;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.grade.Measurement;
import org.calx.provider.internal.gpu.GpuControl;
import org.calx.provider.internal.vm.Hypervisor;
import org.jspecify.annotations.NullMarked;

/**
 * Tries what the agent does with this machine's NVIDIA GPUs: probe, grade, challenge and reset. It saves no grade.
 *
 * @param folder the agent's
 */
@NullMarked
record GpuSelfTest(Tools tools, Path folder, Site site, GpuControl gpus) {
    private static final long RESET_POLL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final String NEEDS_IDLE = "stop the agent when it has no lease, and run this again";

    /** One step's failure does not keep the others from running. */
    List<Check> run() {
        List<Check> checks = new ArrayList<>(List.of(new CudaTrial(gpus, gpus.addresses()).check()));
        // An agent could give the GPUs to a tenant meanwhile.
        try (FileChannel _ = RunningAgent.lock(Disk.folder(folder, "rwx------"))) {
            if (site.engine(tools, folder).held().isEmpty()) {
                checks.addAll(attempt("grade", this::gradeAndChallenge));
                checks.add(reset());
            } else {
                checks.add(skipped("the machine holds a lease"));
            }
        } catch (UserError | IOException e) {
            checks.add(skipped(String.valueOf(e.getMessage())));
        }
        return checks;
    }

    private static Check skipped(String reason) {
        return Check.advise("grade, challenge and reset", false, "not tried: " + reason, "idle GPUs", NEEDS_IDLE);
    }

    private static List<Check> attempt(String name, Supplier<List<Check>> step) {
        try {
            return step.get();
        } catch (ToolException | InvalidJobException e) {
            return List.of(Check.require(name, false, e.getMessage(), "it runs to its end", "fix what it names"));
        }
    }

    private List<Check> gradeAndChallenge() {
        Measurement measured = new Grader(tools, folder, site).measure();
        String found =
                String.format(Locale.ROOT, "%.0f TFLOPS, memory %.0f GB/s", measured.tflops(), measured.memoryGbps())
                        + (measured.allReduceGbps() == null
                                ? ""
                                : ", all-reduce " + Math.round(measured.allReduceGbps()) + " GB/s");
        List<Check> checks = new ArrayList<>();
        checks.add(Check.require("grade", measured.tflops() > 0, found, "right products", "replace the faulty GPU"));
        checks.addAll(attempt("challenge", () -> List.of(challenge(measured.tflops()))));
        return checks;
    }

    /** Sizes, times and checks it as the venue does. */
    private Check challenge(double tflops) {
        String required = "the right answer within " + Challenging.MAX_WORK_S + " s";
        String remedy = "none is needed to sell these GPUs, but they stay unproved";
        if (new Hypervisor(tools, folder).isOn()) {
            return Check.advise("challenge", false, GpuSolver.NO_GUESTS, required, remedy);
        }
        Grader grader = new Grader(tools, folder, site);
        int tops = grader.measureTops().orElseThrow(() -> new ToolException("the driver lists no GPU"));
        int count = gpus.addresses().size();
        MatrixProduct product = MatrixProduct.forGpus(1, count, Math.max(tflops, tops), grader.gpuMemoryMib());
        if (!GpuSolver.canFinish(product, tops)) {
            return Check.advise("challenge", false, tops + " TOPS are too few for the grade", required, remedy);
        }
        long startNs = Environment.nanoTime();
        RowTree rows = new GpuSolver(gpus.challengeEngine(gpus.addresses()), folder)
                .solve(product, () -> false)
                .orElseThrow(() -> new ToolException("the GPUs lack the free memory for a challenge"))
                .rows();
        String root = rows.root();
        long tookS = TimeUnit.NANOSECONDS.toSeconds(Environment.nanoTime() - startNs);
        boolean isRight = LongStream.rangeClosed(1, count)
                .map(gpu -> gpu * product.rows() - 1)
                .allMatch(row -> RowTree.verify(
                        product,
                        root,
                        row,
                        MatrixProduct.BLOCKS - 1,
                        Base64.getDecoder().decode(rows.open(row).data())));
        String found = tops + " TOPS, answered " + (isRight ? "rightly" : "wrongly") + " in " + tookS + " s";
        return Check.advise("challenge", isRight && tookS <= Challenging.MAX_WORK_S, found, required, remedy);
    }

    private Check reset() {
        List<String> all = gpus.addresses();
        gpus.clear(all);
        while (!gpus.clearing().isEmpty()) {
            Waits.parkNanos(RESET_POLL_NS);
        }
        Set<String> reset = gpus.takeResets();
        String remedy = "stop the programs that keep the GPUs open, such as a display server or DCGM";
        if (!gpus.uncleared().isEmpty()) {
            String reasons = String.join("; ", gpus.uncleared().values());
            return Check.require("reset", false, reasons, "a reset, or else overwritten memory", remedy);
        }
        String found = reset.size() + " of " + all.size() + " GPUs were reset";
        return Check.advise("reset", reset.containsAll(all), found, "a reset, which some faults need", remedy);
    }
}
