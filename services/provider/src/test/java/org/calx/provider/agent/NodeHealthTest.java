package org.calx.provider.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Health.NodeHealth;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.provider.Check;
import org.calx.provider.engine.Engine;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What scan and the agent make of a node's telemetry folder. */
class NodeHealthTest {
    private static final Engine.Node NODE = new Engine.Node("n1", 2, 16, 256_000, Engine.Availability.UP, "");
    private static final String HEADER = "uuid, name, memory.total [MiB], temperature.gpu, power.draw [W]\n";
    private static final String FIRST = "GPU-a, NVIDIA H100 80GB HBM3, 81559, 40, 100.4\n";
    private static final String SECOND = "GPU-b, NVIDIA H100 80GB HBM3, 81559, 70, 600.4\n";

    private final long nowS = Instant.now().getEpochSecond();
    private final NodeWatch watch = new NodeWatch();

    @TempDir
    private Path folder;

    @BeforeEach
    void saveAHealthyNode() throws IOException {
        Files.createDirectory(folder.resolve("n1"));
        save("gpus.csv", HEADER + FIRST + SECOND);
        save("grade.json", "{\"tflops\": 750, \"memory_gbps\": 3000, \"measured_s\": " + nowS + "}");
    }

    @Test
    void aHealthyNodeIsSoldByItsUuidsUntilItsGradeExpires() throws IOException {
        assertThat(inventory(NODE, nowS).spec()).hasValueSatisfying(spec -> {
            assertThat(spec.uuids()).containsExactly("GPU-a", "GPU-b");
            assertThat(spec.grade().gradeClass()).isEqualTo(GradeClass.A);
        });
        NodeHealth health = judge(nowS);
        assertThat(health.powerW()).contains(701);
        assertThat(health.temperatureC()).contains(70);
        assertThat(health.utilisationPercent()).isEmpty();

        save("grade.json", "{\"tflops\": 750, \"memory_gbps\": 3000, \"measured_s\": " + (nowS - 31 * 86_400) + "}");
        assertThat(inventory(NODE, nowS).spec()).isEmpty();
    }

    @Test
    void timeSlicedGpusFailTheScanWithARemedy() {
        Inventory inventory = inventory(new Engine.Node("n1", 20, 16, 256_000, Engine.Availability.UP, ""), nowS);

        assertThat(inventory.spec()).isEmpty();
        assertThat(inventory.checks())
                .filteredOn(check -> check.status() == Check.Status.FAIL)
                .singleElement()
                .satisfies(check -> assertThat(check.toText()).contains("2 UUIDs", "required: 20", "time-slicing"));
    }

    @Test
    void aTenantsXidIsBilledAndAHardwareOneFailsTheNodeUntilItIsResumed() throws IOException {
        String crash = "[1.0] NVRM: Xid (PCI:0000:3b:00): 31, pid=1, MMU Fault\n";
        save("kernel.log", crash);
        assertThat(judge(nowS).state()).isEqualTo(NodeState.TENANT_FAULT);
        assertThat(judge(nowS).state()).isEqualTo(NodeState.HEALTHY);

        save("kernel.log", crash + "[2.0] NVRM: Xid (PCI:0000:3b:00): 119, Timeout\n");
        assertThat(judge(nowS).state()).isEqualTo(NodeState.FAILED);
        assertThat(judge(nowS).state()).isEqualTo(NodeState.FAILED);

        watch.faults().remove("n1");
        assertThat(judge(nowS).state()).isEqualTo(NodeState.HEALTHY);
        save("kernel.log", "[3.0] NVRM: Xid (PCI:0000:3b:00): 119, Timeout\n");
        assertThat(judge(nowS).state()).isEqualTo(NodeState.FAILED);
    }

    @Test
    void staleReadingsAreNotReportedAndAMissingGpuFailsTheNode() throws IOException {
        assertThat(judge(nowS + 600))
                .returns(NodeState.DRAINING, NodeHealth::state)
                .satisfies(health -> assertThat(health.powerW()).isEmpty());

        save("gpus.csv", HEADER + FIRST);
        assertThat(judge(nowS).reason()).contains("1 of 2 GPUs answer");
    }

    private Inventory inventory(Engine.Node node, long atS) {
        return Inventory.of(node, new FolderProbe(folder), atS);
    }

    private NodeHealth judge(long atS) {
        return watch.judge(NODE, new FolderProbe(folder).read("n1", atS), 2);
    }

    private void save(String name, String text) throws IOException {
        Files.writeString(folder.resolve("n1").resolve(name), text);
    }
}
