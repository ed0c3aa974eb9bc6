package org.calx.provider.agent;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.grid.protocol.Benchmark;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.internal.challenge.Challenging;
import org.calx.grid.protocol.internal.challenge.MatrixProduct;
import org.calx.grid.protocol.internal.challenge.RowTree;
import org.calx.provider.ToolException;
import org.calx.provider.engine.Engine;
import org.calx.provider.internal.CudaProbe;
import org.jspecify.annotations.NullMarked;

/**
 * Computes a challenge on GPUs, as a job in the environment in which they were graded. It has never run on a GPU.
 *
 * @param engines makes an engine that has only those GPUs
 * @param folder the agent's
 */
@NullMarked
record GpuSolver(Supplier<Engine> engines, Path folder) {
    /** Why a machine with virtual machines answers none. */
    static final String NO_GUESTS = "a guest starts too slowly for a challenge";

    /** Python that writes each part's rows to a file, and prints how long the slowest part took once its matrices were ready. */
    static final String PROGRAM = """
        import concurrent.futures, os, time, torch
        seed, parts, rows, depth, width = map(int, os.environ["CHALLENGE"].split())
        def mix(words, bits): return words ^ ((words >> bits) & ((1 << 64 - bits) - 1))
        def solve(part):
            device = f"cuda:{part % torch.cuda.device_count()}"
            def vectors(matrix, first, count):
                counters = torch.arange(count * depth // 8, device=device) + ((matrix << 44) + first * depth // 8)
                words = counters * (0x9E3779B97F4A7C15 - 2**64) + seed
                words = mix(words, 30) * (0xBF58476D1CE4E5B9 - 2**64)
                words = mix(words, 27) * (0x94D049BB133111EB - 2**64)
                return mix(words, 31).view(torch.int8).view(count, depth)
            blocks = [vectors(2 * part + 1, block * width, width).t() for block in range(256)]
            torch._int_mm(vectors(2 * part, 0, 32), blocks[0]).cpu()
            start = time.perf_counter()
            with open(f"rows-{part}", "wb") as out:
                for first in range(0, rows, 4096):
                    left = vectors(2 * part, first, min(4096, rows - first))
                    sums = torch.stack([torch._int_mm(left, block).abs().sum(1) for block in blocks], 1)
                    out.write(sums.cpu().numpy().astype("<u4").tobytes())
            return time.perf_counter() - start
        try:
            with concurrent.futures.ThreadPoolExecutor(parts) as threads:
                print("seconds %f" % max(threads.map(solve, range(parts))))
        except torch.cuda.OutOfMemoryError:
            print("out of memory")
        """;

    private static final Pattern SECONDS = Pattern.compile("(?m)^seconds (\\d+\\.\\d+)$");

    /** Some seconds of work for an H100. */
    private static final int TIMED_ROWS = 32_768;

    /** What the start of the container and of PyTorch, and the hash of the rows, may take of an agent's time. */
    private static final long OVERHEAD_S = 15;

    /** The rows, and the seconds of the work alone. */
    record Answer(RowTree rows, double workS) {}

    /** Whether GPUs of a measured speed can finish a challenge in time. */
    static boolean canFinish(MatrixProduct product, int tops) {
        return product.secondsAt(tops) <= Challenging.MAX_WORK_S - OVERHEAD_S;
    }

    /**
     * Returns the speed of the slowest GPU, in trillions of operations a second.
     *
     * @throws ToolException if the program fails
     */
    int measureTops(int gpus, long memoryMib) {
        MatrixProduct shape = MatrixProduct.forGpus(1, gpus, 1, memoryMib);
        MatrixProduct timed = new MatrixProduct(1, gpus, TIMED_ROWS, shape.depth(), shape.width());
        Answer answer = solve(timed, () -> false)
                .orElseThrow(() -> new ToolException("the GPUs lack the free memory for a challenge"));
        return Math.clamp(Math.round(timed.secondsAt(1) / answer.workS), 1, Challenging.MAX_TOPS);
    }

    /**
     * Returns the answer; empty if the work is stopped, or a GPU lacks the memory. Too few GPUs share the work.
     *
     * @throws ToolException if the program fails
     */
    Optional<Answer> solve(MatrixProduct product, BooleanSupplier isStopped) {
        String script = "export CHALLENGE='%s %s %s %s %s'\n"
                        .formatted(product.seed(), product.devices(), product.rows(), product.depth(), product.width())
                + Benchmark.command(PROGRAM);
        // The last challenge may still be stopping in the same engine.
        synchronized (GpuSolver.class) {
            Engine engine = engines.get();
            boolean hasImage = engine.features().containsAll(List.of(Syncing.IMAGE, Benchmark.IMAGE_FEATURE));
            return new SelfTest(
                            engine, engine.nodes().getFirst(), hasImage ? Benchmark.IMAGE : null, CudaProbe.LEASE_ID)
                    .collect(script, isStopped, (output, work) -> read(product, output, work));
        }
    }

    private Optional<Answer> read(MatrixProduct product, String output, Path work) {
        Matcher seconds = SECONDS.matcher(output);
        if (!seconds.find()) {
            return Optional.empty();
        }
        List<ByteBuffer> parts = new ArrayList<>();
        Path copy = folder.resolve("challenge-rows");
        try {
            while (parts.size() < product.devices()) {
                // A mapping of the job's own file would keep its file system from being unmounted.
                Files.copy(work.resolve("rows-" + parts.size()), copy, StandardCopyOption.REPLACE_EXISTING);
                try (FileChannel rows = FileChannel.open(copy)) {
                    Files.delete(copy);
                    parts.add(rows.map(
                            FileChannel.MapMode.READ_ONLY, 0, (long) product.rows() * MatrixProduct.ROW_BYTES));
                }
            }
        } catch (IOException e) {
            throw new ToolException("read the rows of a challenge", e);
        }
        return Optional.of(new Answer(new RowTree(product, parts), Double.parseDouble(seconds.group(1))));
    }
}
