package org.calx.provider.grade;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.grid.protocol.Benchmark;
import org.calx.provider.Check;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.telemetry.Report;
import org.calx.provider.telemetry.ToolOutput;
import org.calx.provider.telemetry.UnreadableOutput;

/** Measures idle GPUs with PyTorch, which calls the vendor's BLAS on CUDA and ROCm, and links with nccl-tests where that is installed. Never yet run on a GPU. */
public final class GpuBenchmark {

    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private GpuBenchmark() {}

    /** Whether this machine has the programs that measure its GPUs. */
    public static List<Check> checks(Tools tools, int gpus) {
        boolean torch = tools.find("python3").isPresent()
                && tools.attempt(
                                        List.of(
                                                "python3",
                                                "-c",
                                                "import importlib.util as u; exit(not u.find_spec('torch'))"),
                                        "")
                                .status()
                        == 0;
        return List.of(
                Check.require(
                        "PyTorch",
                        torch,
                        torch ? "installed" : "python3 cannot import torch",
                        "it measures the GPUs, unless an image does",
                        "run this as root with Docker or Podman; or make a venv with a PyTorch for this driver, and put its bin on the PATH"));
    }

    /** @throws ToolException if a tool is missing, sees other GPUs than the driver, or gets wrong results */
    public static Measurement measure(Tools shortTools, int gpus) {
        checks(shortTools, gpus).stream()
                .filter(check -> check.remedy() != null)
                .findFirst()
                .ifPresent(check -> {
                    throw new ToolException(check.name() + ": " + check.found() + "; remedy: " + check.remedy());
                });
        Tools tools = new Tools(shortTools.environment(), TIMEOUT);
        return measure(
                script -> tools.run(List.of("/bin/sh", "-e"), script.replace("python3 -I", "python3")),
                gpus,
                tools.find("npu-smi").isEmpty());
    }

    /** The same in any environment, such as a job's. @param shell runs a script and returns its output @param hasNccl whether links are measured */
    public static Measurement measure(UnaryOperator<String> shell, int gpus, boolean hasNccl) {
        List<String[]> rows = shell.apply(Benchmark.command(Benchmark.GPUS))
                .lines()
                .filter(line -> line.matches("\\d+\\.\\d+ \\d+\\.\\d+"))
                .map(line -> line.split(" "))
                .toList();
        if (rows.size() != gpus) {
            throw new ToolException(
                    "PyTorch measured " + rows.size() + " of " + gpus + " GPUs; install a build for this driver");
        }
        return new Measurement(
                slowest(rows, 0),
                slowest(rows, 1),
                gpus < 2 || !hasNccl ? null : allReduceGbps(shell, gpus),
                Instant.now().getEpochSecond());
    }

    private static double slowest(List<String[]> rows, int column) {
        return rows.stream()
                .mapToDouble(row -> Double.parseDouble(row[column]))
                .min()
                .orElseThrow();
    }

    private static double allReduceGbps(UnaryOperator<String> shell, int gpus) {
        String output =
                shell.apply("if command -v all_reduce_perf >/dev/null; then exec all_reduce_perf -b 1G -e 4G -f 2 -g "
                        + gpus + "; fi\n" + Benchmark.command(Benchmark.ALL_REDUCE));
        Matcher byTorch = Pattern.compile("(?m)^all-reduce (\\d+\\.\\d+)$").matcher(output);
        if (byTorch.find()) {
            return Double.parseDouble(byTorch.group(1));
        }
        try {
            Report report = ToolOutput.parse(output);
            if (report.collective() == null || !report.findings().isEmpty()) {
                throw new ToolException("all_reduce_perf got no result, or wrong ones");
            }
            return report.collective().busGbPerS();
        } catch (UnreadableOutput e) {
            throw new ToolException("read the output of all_reduce_perf", e);
        }
    }
}
