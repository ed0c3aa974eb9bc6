package org.calx.provider.agent;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.calx.provider.ToolException;

/**
 * Asks NVIDIA's management library, which comes with the driver, for attestation reports. No command-line tool of the driver prints them.
 * The offsets are those of {@code nvml.h}. Only a stand-in for the library has been called.
 *
 * @param library its name or path
 */
record Nvml(String library) {
    static final Nvml SYSTEM = new Nvml("libnvidia-ml.so.1");

    private static final int UUID_BYTES = 96;

    /** Both structures have the size of what is wanted as their second integer. */
    private static final int SIZE_OFFSET = 4;

    private static final int CHAIN_OFFSET = 8 + 0x1000;
    private static final int CHAIN_BYTES = 0x1400;
    private static final int NONCE_OFFSET = 12;
    private static final int REPORT_OFFSET = NONCE_OFFSET + 32;
    private static final int REPORT_BYTES = 0x2000;
    private static final int CONTROLLER_REPORT_BYTES = 0x1000;

    /** One GPU's certificates in PEM, and its signed report. */
    record Evidence(String uuid, String certificates, byte[] report) {}

    /**
     * The evidence of each GPU that gives any. A GPU before Hopper gives none, nor does one that is not in confidential computing mode.
     *
     * @throws ToolException if the driver fails
     */
    @SuppressWarnings("restricted")
    List<Evidence> evidence(byte[] nonce) {
        SymbolLookup symbols;
        try {
            // The library starts threads, so it is never unloaded.
            symbols = SymbolLookup.libraryLookup(library, Arena.global());
        } catch (IllegalArgumentException notInstalled) {
            return List.of();
        }
        if (symbols.find("nvmlDeviceGetConfComputeGpuAttestationReport").isEmpty()) {
            return List.of();
        }
        require(symbols, "nvmlInit_v2");
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment result = arena.allocate(ADDRESS);
            require(symbols, "nvmlDeviceGetCount_v2", result);
            int count = result.get(JAVA_INT, 0);
            List<Evidence> all = new ArrayList<>();
            for (int index = 0; index < count; index++) {
                if (call(symbols, "nvmlDeviceGetHandleByIndex_v2", index, result) == 0) {
                    read(symbols, arena, result.get(ADDRESS, 0), nonce).ifPresent(all::add);
                }
            }
            return all;
        } finally {
            // Open device files would keep the GPUs from being reset.
            call(symbols, "nvmlShutdown");
        }
    }

    private static Optional<Evidence> read(SymbolLookup symbols, Arena arena, MemorySegment gpu, byte[] nonce) {
        MemorySegment uuid = arena.allocate(UUID_BYTES);
        MemorySegment chain = arena.allocate(CHAIN_OFFSET + CHAIN_BYTES, Integer.BYTES);
        MemorySegment report = arena.allocate(REPORT_OFFSET + REPORT_BYTES + CONTROLLER_REPORT_BYTES, Integer.BYTES);
        MemorySegment.copy(nonce, 0, report, JAVA_BYTE, NONCE_OFFSET, nonce.length);
        if (call(symbols, "nvmlDeviceGetUUID", gpu, uuid, UUID_BYTES) != 0
                || call(symbols, "nvmlDeviceGetConfComputeGpuCertificate", gpu, chain) != 0
                || call(symbols, "nvmlDeviceGetConfComputeGpuAttestationReport", gpu, report) != 0) {
            return Optional.empty();
        }
        String pem = new String(field(chain, CHAIN_OFFSET, CHAIN_BYTES), US_ASCII).replace("\0", "");
        return Optional.of(new Evidence(uuid.getString(0), pem, field(report, REPORT_OFFSET, REPORT_BYTES)));
    }

    private static byte[] field(MemorySegment structure, int offset, int maxBytes) {
        return structure
                .asSlice(offset, Math.clamp(structure.get(JAVA_INT, SIZE_OFFSET), 0, maxBytes))
                .toArray(JAVA_BYTE);
    }

    private static void require(SymbolLookup symbols, String function, Object... arguments) {
        int status = call(symbols, function, arguments);
        if (status != 0) {
            throw new ToolException(function + " failed with status " + status);
        }
    }

    /** Calls a function whose arguments are integers and pointers, and returns its status. */
    @SuppressWarnings({"restricted", "unchecked"})
    private static int call(SymbolLookup symbols, String function, Object... arguments) {
        MemoryLayout[] layouts = Arrays.stream(arguments)
                .map(argument -> argument instanceof Integer ? JAVA_INT : ADDRESS)
                .toArray(MemoryLayout[]::new);
        MethodHandle handle = Linker.nativeLinker()
                .downcallHandle(symbols.findOrThrow(function), FunctionDescriptor.of(JAVA_INT, layouts))
                .asSpreader(Object[].class, arguments.length);
        return (Integer)
                MethodHandleProxies.asInterfaceInstance(Function.class, handle).apply(arguments);
    }
}
