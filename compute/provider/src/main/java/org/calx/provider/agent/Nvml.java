package org.calx.provider.agent;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.calx.provider.ToolException;
import org.calx.provider.internal.NativeLibrary;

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
    List<Evidence> evidence(byte[] nonce) {
        NativeLibrary nvml = NativeLibrary.open(library).orElse(null);
        if (nvml == null || !nvml.has("nvmlDeviceGetConfComputeGpuAttestationReport")) {
            return List.of();
        }
        nvml.require("nvmlInit_v2");
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment result = arena.allocate(ADDRESS);
            nvml.require("nvmlDeviceGetCount_v2", result);
            int count = result.get(JAVA_INT, 0);
            List<Evidence> all = new ArrayList<>();
            for (int index = 0; index < count; index++) {
                if (nvml.call("nvmlDeviceGetHandleByIndex_v2", index, result) == 0) {
                    read(nvml, arena, result.get(ADDRESS, 0), nonce).ifPresent(all::add);
                }
            }
            return all;
        } finally {
            // Open device files would keep the GPUs from being reset.
            nvml.call("nvmlShutdown");
        }
    }

    private static Optional<Evidence> read(NativeLibrary nvml, Arena arena, MemorySegment gpu, byte[] nonce) {
        MemorySegment uuid = arena.allocate(UUID_BYTES);
        MemorySegment chain = arena.allocate(CHAIN_OFFSET + CHAIN_BYTES, Integer.BYTES);
        MemorySegment report = arena.allocate(REPORT_OFFSET + REPORT_BYTES + CONTROLLER_REPORT_BYTES, Integer.BYTES);
        MemorySegment.copy(nonce, 0, report, JAVA_BYTE, NONCE_OFFSET, nonce.length);
        if (nvml.call("nvmlDeviceGetUUID", gpu, uuid, UUID_BYTES) != 0
                || nvml.call("nvmlDeviceGetConfComputeGpuCertificate", gpu, chain) != 0
                || nvml.call("nvmlDeviceGetConfComputeGpuAttestationReport", gpu, report) != 0) {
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
}
