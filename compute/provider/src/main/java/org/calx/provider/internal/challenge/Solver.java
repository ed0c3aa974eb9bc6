package org.calx.provider.internal.challenge;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.calx.api.internal.env.Environment;
import org.calx.grid.protocol.internal.challenge.MatrixProduct;
import org.calx.grid.protocol.internal.challenge.RowTree;
import org.calx.provider.ToolException;
import org.calx.provider.internal.NativeLibrary;

/** Computes one challenge on all its cores at once. */
public record Solver(MatrixProduct product, BooleanSupplier isStopped) {
    static final String THREAD_NAME = "calx-solver";

    /**
     * Returns the answer; empty if the work is stopped.
     *
     * @param devices the kernel's numbers of cores; if they are too few, they share the work
     */
    public Optional<RowTree> solve(List<String> devices) {
        List<CompletableFuture<Optional<ByteBuffer>>> parts = new ArrayList<>();
        while (parts.size() < product.devices()) {
            int part = parts.size();
            String device = devices.get(part % devices.size());
            parts.add(CompletableFuture.supplyAsync(
                    () -> onCore(part, Integer.parseInt(device)),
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
}
