package org.calx.provider.engine.local;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import org.calx.provider.ToolException;
import org.calx.provider.internal.NativeLibrary;

/** A program that fills the memory of NVIDIA GPUs with zeros, through the driver's own library. Only a stand-in for that has been called. */
final class GpuWipe {
    private static final long MIB = 1 << 20;
    private static final long MAX_BLOCK_BYTES = 1024 * MIB;
    private static final long MIN_BLOCK_BYTES = 2 * MIB;

    /** What the driver and this program's own context may keep. More means that another process still has memory. */
    private static final long MAX_KEPT_BYTES = 1536 * MIB;

    private GpuWipe() {}

    /** Takes PCI addresses, and fails after printing why one was not cleared. */
    static void main(String[] addresses) {
        try (Arena arena = Arena.ofConfined()) {
            NativeLibrary cuda = NativeLibrary.open("libcuda.so.1")
                    .orElseThrow(() -> new ToolException("libcuda.so.1 is not installed"));
            cuda.require("cuInit", 0);
            for (String address : addresses) {
                wipe(cuda, arena, address);
            }
        } catch (ToolException e) {
            System.out.println(e.getMessage());
            throw e;
        }
    }

    private static void wipe(NativeLibrary cuda, Arena arena, String address) {
        MemorySegment result = arena.allocate(JAVA_LONG);
        MemorySegment totalBytes = arena.allocate(JAVA_LONG);
        cuda.require("cuDeviceGetByPCIBusId", result, arena.allocateFrom(address));
        cuda.require("cuDevicePrimaryCtxRetain", result, result.get(JAVA_INT, 0));
        cuda.require("cuCtxSetCurrent", result.get(ADDRESS, 0));
        cuda.require("cuMemGetInfo_v2", result, totalBytes);
        long leftBytes = totalBytes.get(JAVA_LONG, 0);
        for (long bytes = MAX_BLOCK_BYTES; bytes >= MIN_BLOCK_BYTES; bytes /= 2) {
            while (bytes <= leftBytes && cuda.call("cuMemAlloc_v2", result, bytes) == 0) {
                cuda.require("cuMemsetD32_v2", result.get(JAVA_LONG, 0), 0, bytes / Integer.BYTES);
                leftBytes -= bytes;
            }
        }
        cuda.require("cuCtxSynchronize");
        if (leftBytes > MAX_KEPT_BYTES) {
            throw new ToolException(leftBytes / MIB + " MiB are in use");
        }
    }
}
