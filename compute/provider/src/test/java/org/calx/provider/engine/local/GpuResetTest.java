package org.calx.provider.engine.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.calx.provider.Tools;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.ScriptedDriver;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stand-in rejects a reset in persistence mode, as NVIDIA/NVSentinel 1690 reports of the real driver. */
@Tag("system")
class GpuResetTest {
    private static final List<String> GPUS = List.of("0000:30:00.0", "0000:31:00.0");

    private Tools tools = Tools.system();

    @Test
    void eachGpuKeepsItsPersistenceModeWhetherItsResetWorksOrNot(@TempDir Path folder) {
        assumeTrue(Machine.isRoot() && tools.find("cc").isPresent(), "needs root and a C compiler");
        ScriptedDriver driver = new ScriptedDriver(folder, 2);
        driver.environment().forEach((name, value) -> tools = tools.with(name, value));
        tools.run("nvidia-smi", "-i", GPUS.getLast(), "-pm", "0");
        assertThat(tools.attempt(List.of("nvidia-smi", "--gpu-reset", "-i", GPUS.getFirst()), "")
                        .text())
                .contains("In use by another client");

        assertThat(clean(folder).succeeded()).containsExactlyInAnyOrder(0, 1);
        assertThat(GPUS).map(this::mode).containsExactly("Enabled", "Disabled");

        driver.set(1, ScriptedDriver.Condition.LOST);
        assertThat(clean(folder).succeeded()).isEmpty();
        assertThat(mode(GPUS.getFirst())).isEqualTo("Enabled");
    }

    @Test
    void aGpuThatAProgramKeepsOpenIsNotReset(@TempDir Path folder) throws IOException {
        assumeTrue(Machine.isRoot() && tools.find("cc").isPresent(), "needs root and a C compiler");
        new ScriptedDriver(folder, 2).environment().forEach((name, value) -> tools = tools.with(name, value));

        try (InputStream _ = Files.newInputStream(folder.resolve("dev/nvidia1"))) {
            assertThat(clean(folder).succeeded()).isEmpty();
        }

        assertThat(GPUS).map(this::mode).containsOnly("Enabled");
    }

    private GpuReset clean(Path folder) {
        GpuReset reset = new GpuReset(tools, Machine.detect(tools, 0), folder.resolve("leases"));
        reset.clean(List.of(0, 1));
        Poll.until("the GPUs are cleared", () -> !reset.isClearing(0) && !reset.isClearing(1));
        return reset;
    }

    private String mode(String gpu) {
        return tools.run("nvidia-smi", "--query-gpu=persistence_mode", "--format=csv,noheader", "-i", gpu)
                .strip();
    }
}
