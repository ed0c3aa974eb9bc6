package org.calx.provider.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.calx.provider.internal.CudaProbe;
import org.junit.jupiter.api.Test;

/** Which GPUs a probe blames when it stops early. */
class CudaTrialTest {
    private static final List<String> GPUS = List.of("a", "b", "c");

    @Test
    void aGpuThatHangsIsBlamedAlone() {
        String output = String.join("\n", CudaProbe.CALLING, CudaProbe.INITIALISED, "a 0");
        assertThat(CudaTrial.parse(GPUS, output)).isEqualTo(Map.of("a", 0, "b", -1));
    }

    @Test
    void aDriverThatHangsFailsEveryGpu() {
        assertThat(CudaTrial.parse(GPUS, CudaProbe.CALLING)).isEqualTo(Map.of("a", -1, "b", -1, "c", -1));
    }
}
