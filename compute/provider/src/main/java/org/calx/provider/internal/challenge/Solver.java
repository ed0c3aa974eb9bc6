package org.calx.provider.internal.challenge;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.calx.api.internal.env.Environment;
import org.calx.grid.protocol.internal.challenge.MatrixProduct;
import org.calx.grid.protocol.internal.challenge.RowTree;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.internal.NativeLibrary;

/**
 * Computes one challenge on all its devices at once. The program for GPUs has never run on one.
 *
 * @param folder where the GPUs' rows are written
 */
public record Solver(Tools tools, Path folder, MatrixProduct product, BooleanSupplier isStopped) {
    static final String THREAD_NAME = "calx-solver";

    private static final int OUT_OF_MEMORY = 3;
    private static final long POLL_MS = 20;

    private static final String PROGRAM = """
        import sys, torch
        seed, device, rows, depth, width = map(int, sys.argv[1].split())
        def mix(words, bits): return words ^ ((words >> bits) & ((1 << 64 - bits) - 1))
        def vectors(matrix, first, count):
            counters = torch.arange(count * depth // 8, device="cuda") + ((matrix << 44) + first * depth // 8)
            words = counters * (0x9E3779B97F4A7C15 - 2**64) + seed
            words = mix(words, 30) * (0xBF58476D1CE4E5B9 - 2**64)
            words = mix(words, 27) * (0x94D049BB133111EB - 2**64)
            return mix(words, 31).view(torch.int8).view(count, depth)
        try:
            blocks = [vectors(2 * device + 1, block * width, width).t() for block in range(256)]
            for first in range(0, rows, 4096):
                left = vectors(2 * device, first, min(4096, rows - first))
                sums = torch.stack([torch._int_mm(left, block).abs().sum(1) for block in blocks], 1)
                sys.stdout.buffer.write(sums.cpu().numpy().astype("<u4").tobytes())
        except torch.cuda.OutOfMemoryError:
            sys.exit(3)
        """;

    /**
     * Returns the answer; empty if the work is stopped, or a GPU lacks the memory.
     *
     * @param devices the UUIDs of GPUs, or the kernel's numbers of cores; if they are too few, they share the work
     */
    public Optional<RowTree> solve(List<String> devices, boolean areGpus) {
        List<CompletableFuture<Optional<ByteBuffer>>> parts = new ArrayList<>();
        while (parts.size() < product.devices()) {
            int part = parts.size();
            String device = devices.get(part % devices.size());
            parts.add(CompletableFuture.supplyAsync(
                    () -> areGpus ? onGpu(part, device) : onCore(part, Integer.parseInt(device)),
                    work -> Environment.start(
                            Thread.ofPlatform().daemon().name(THREAD_NAME).unstarted(work))));
        }
        CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new)).join();
        List<ByteBuffer> answers =
                parts.stream().flatMap(part -> part.join().stream()).toList();
        return Optional.of(new RowTree(product, answers)).filter(_ -> answers.size() == parts.size());
    }

    private Optional<ByteBuffer> onCore(int part, int core) {
        BitSet cores = new BitSet();
        cores.set(core);
        MemorySegment mask = Arena.ofAuto().allocateFrom(ValueLayout.JAVA_LONG, cores.toLongArray());
        int status = NativeLibrary.open("libc.so.6")
                .map(libc -> libc.call("sched_setaffinity", 0, mask.byteSize(), mask))
                .orElse(-1);
        if (status != 0) {
            throw new ToolException("cannot keep a thread on core " + core);
        }
        return product.solve(part, isStopped);
    }

    private Optional<ByteBuffer> onGpu(int part, String uuid) {
        Path output = folder.resolve("challenge-" + part);
        Path log = folder.resolve("challenge.log");
        String shape =
                product.seed() + " " + part + " " + product.rows() + " " + product.depth() + " " + product.width();
        try {
            Process process = tools.with("CUDA_VISIBLE_DEVICES", uuid)
                    .builder(List.of("python3", "-I", "-c", PROGRAM, shape))
                    .redirectOutput(output.toFile())
                    .redirectError(log.toFile())
                    .start();
            try (FileChannel rows = FileChannel.open(output)) {
                Files.delete(output);
                while (!process.waitFor(POLL_MS, TimeUnit.MILLISECONDS)) {
                    if (isStopped.getAsBoolean()) {
                        return Optional.empty();
                    }
                }
                return switch (process.exitValue()) {
                    case 0 -> Optional.of(rows.map(FileChannel.MapMode.READ_ONLY, 0, rows.size()));
                    case OUT_OF_MEMORY -> Optional.empty();
                    default -> throw new ToolException("GPUs need python3 with PyTorch and NumPy; see " + log);
                };
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException | InterruptedException e) {
            throw new ToolException("compute on " + uuid, e);
        }
    }
}
