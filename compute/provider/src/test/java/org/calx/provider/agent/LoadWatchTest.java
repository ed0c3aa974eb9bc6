package org.calx.provider.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.calx.grid.api.JobLoads.JobLoad;
import org.calx.provider.engine.Footprint;
import org.calx.provider.telemetry.ToolOutput;
import org.junit.jupiter.api.Test;

class LoadWatchTest {
    private static final List<Reading> NODE = List.of(new Reading(List.of(ToolOutput.parse("""
        pci.bus_id, name, utilization.gpu [%], memory.used [MiB], memory.total [MiB], power.draw [W]
        00000000:18:00.0, NVIDIA H100 80GB HBM3, 100 %, 60000 MiB, 80000 MiB, 650.25 W
        00000000:2A:00.0, NVIDIA H100 80GB HBM3, 3 %, 79000 MiB, 80000 MiB, 120.00 W
        00000000:3A:00.0, NVIDIA H100 80GB HBM3, 50 %, 20000 MiB, 80000 MiB, 349.75 W
        """)), List.of()));

    @Test
    void aJobSeesItsOwnGpusAndNoneOfItsNeighbours() {
        assertThat(load("0000:18:00", "0000:3a:00").readings())
                .map(Optional::orElseThrow)
                .containsExactly(75, 50, 1_000, 250, 4_096);
    }

    @Test
    void gpusThatAreMissingOrNotItsOwnGiveNoReading() {
        assertThat(load().gpuPercent()).isEmpty();
        assertThat(load("0000:18:00", "0000:5d:00").powerW()).isEmpty();
    }

    private static JobLoad load(String... gpus) {
        return LoadWatch.load(new Footprint(0, 4_096, List.of(gpus)), NODE, Optional.of(250));
    }
}
