package org.calx.provider.agent;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import org.calx.provider.Tools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a stand-in for the driver's library, whose structures a C compiler lays out. */
class NvmlTest {
    /** The second GPU is not in confidential computing mode. The first one's report is the nonce. */
    private static final String LIBRARY = """
        #include <stdio.h>
        #include <string.h>
        typedef struct { unsigned size, attestationSize; unsigned char chain[0x1000], attestationChain[0x1400]; } Certificate;
        typedef struct { unsigned hasCec, size, cecSize; unsigned char nonce[0x20], report[0x2000], cecReport[0x1000]; } Report;
        int nvmlInit_v2(void) { return 0; }
        int nvmlShutdown(void) { return 0; }
        int nvmlDeviceGetCount_v2(unsigned *count) { *count = 2; return 0; }
        int nvmlDeviceGetHandleByIndex_v2(unsigned index, long *gpu) { *gpu = 100 + index; return 0; }
        int nvmlDeviceGetUUID(long gpu, char *uuid, unsigned length) { snprintf(uuid, length, "GPU-%ld", gpu); return 0; }
        int nvmlDeviceGetConfComputeGpuCertificate(long gpu, Certificate *out) {
          out->attestationSize = 6; memcpy(out->attestationChain, "chain", 6); return gpu == 100 ? 0 : 3;
        }
        int nvmlDeviceGetConfComputeGpuAttestationReport(long gpu, Report *out) {
          out->size = 32; memcpy(out->report, out->nonce, 32); memset(out->cecReport, 1, sizeof out->cecReport); return 0;
        }
        """;

    @Test
    void theGpusThatCanAttestAnswerTheNonce(@TempDir Path folder) {
        assumeTrue(Tools.system().find("cc").isPresent(), "needs a C compiler");
        String library = folder.resolve("libnvidia-ml.so.1").toString();
        byte[] nonce = "0123456789abcdef0123456789ABCDEF".getBytes(US_ASCII);
        assertThat(new Nvml(library + ".absent").evidence(nonce)).isEmpty();
        Tools.system().run(List.of("cc", "-shared", "-fPIC", "-x", "c", "-o", library, "-"), LIBRARY);

        assertThat(new Nvml(library).evidence(nonce)).singleElement().satisfies(gpu -> {
            assertThat(gpu.uuid()).isEqualTo("GPU-100");
            assertThat(gpu.certificates()).isEqualTo("chain");
            assertThat(gpu.report()).isEqualTo(nonce);
        });
    }
}
