package org.calx.provider.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Health.NodeHealth;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.engine.local.Machine;
import org.calx.provider.internal.vm.Hypervisor;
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
    void aTenantsXidIsBilledAndAHardwareOneFailsTheNodeUntilItRestarts() throws IOException {
        String crash = "[1.0] NVRM: Xid (PCI:0000:3b:00): 31, pid=1, MMU Fault\n";
        save("kernel.log", crash);
        assertThat(judge(nowS).state()).isEqualTo(NodeState.TENANT_FAULT);
        assertThat(judge(nowS).state()).isEqualTo(NodeState.HEALTHY);

        save("kernel.log", crash + "[2.0] NVRM: Xid (PCI:0000:3b:00): 119, Timeout\n");
        assertThat(judge(nowS).state()).isEqualTo(NodeState.FAILED);
        assertThat(judge(nowS).state()).isEqualTo(NodeState.FAILED);

        save("kernel.log", "");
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
        assertThat(judge(nowS).reason()).contains("1 of 2 GPUs answer; remedy: restart the machine");
    }

    @Test
    void aNodeThatHasTurnedMigOnFailsWithTheRemedy() throws IOException {
        save(
                "gpus.csv",
                HEADER.replace("\n", ", mig.mode.current\n")
                        + FIRST.replace("\n", ", Disabled\n")
                        + SECOND.replace("\n", ", Enabled\n"));

        assertThat(judge(nowS).state()).isEqualTo(NodeState.FAILED);
        assertThat(judge(nowS).reason().orElseThrow()).contains("MIG is enabled", "nvidia-smi -mig 0");
    }

    @Test
    void aSwappedGpuNeedsANewGrade() throws IOException {
        new GradedGpus(folder).remember(inventory(NODE, nowS).spec().stream().toList());
        save("gpus.csv", HEADER + SECOND + FIRST);
        assertThat(changes()).isEmpty();

        save("gpus.csv", HEADER + FIRST + SECOND.replace("GPU-b", "GPU-c"));
        assertThat(changes().get("n1")).startsWith("GPU-b has gone");
        save("grade.json", "{\"tflops\": 750, \"memory_gbps\": 3000, \"measured_s\": " + (nowS + 1) + "}");
        assertThat(changes()).isEmpty();
    }

    @Test
    void aGradeEndsWhenTenantsMoveIntoGuestsOrOutOfThem() throws IOException {
        for (Hypervisor.Mode mode : List.of(Hypervisor.Mode.KVM, Hypervisor.Mode.OFF)) {
            new GradedGpus(folder)
                    .remember(inventory(NODE, nowS).spec().stream().toList());
            assertThat(changes()).isEmpty();

            new Hypervisor(Tools.system(), folder).choose(mode);

            assertThat(changes().get("n1")).startsWith("--vm has changed");
            long laterS = nowS + 1 + mode.ordinal();
            save("grade.json", "{\"tflops\": 750, \"memory_gbps\": 3000, \"measured_s\": " + laterS + "}");
            assertThat(changes()).isEmpty();
        }
    }

    private Map<String, String> changes() {
        return new GradedGpus(folder)
                .changes(inventory(NODE, nowS).spec().stream().toList());
    }

    private Inventory inventory(Engine.Node node, long atS) {
        return Inventory.of(node, new FolderProbe(folder), atS);
    }

    private NodeHealth judge(long atS) {
        return judge(NODE, new FolderProbe(folder).read("n1", atS), atS);
    }

    /** As on a cluster, where no probe runs. */
    private NodeHealth judge(Engine.Node node, Reading reading, long atS) {
        watch.of("n1").observe(node, 2, reading, watch.openXids("n1", reading), Map.of(), atS);
        new GpuCare(null).advance(watch.of("n1"), atS);
        return watch.judge(node, reading, 2, _ -> false, atS);
    }

    @Test
    void aSlowdownFailsTheNodeOnlyOnceItLasts() throws IOException {
        String slowed = "uuid, name, clocks_event_reasons.hw_slowdown\nGPU-a, H100, Active\nGPU-b, H100, Not Active\n";
        save("gpus.csv", slowed);
        assertThat(judge(nowS).state()).isEqualTo(NodeState.DRAINING);
        assertThat(judge(nowS + 300).state()).isEqualTo(NodeState.FAILED);
        save("gpus.csv", slowed.replace(", Active", ", Not Active"));
        assertThat(judge(nowS + 310).state()).isEqualTo(NodeState.HEALTHY);
    }

    @Test
    void aReleasedAgentsFaultIsFoundAgainAndItsDrainIsUndone() throws IOException {
        String xid = "[2.0] NVRM: Xid (PCI:0000:3b:00): 119, Timeout";
        Disk.save(
                folder.resolve("watch.json"),
                Map.of("faults", Map.of("n1", "Xid 119"), "seen_xids", Map.of("n1", List.of(xid))));
        save("kernel.log", xid);
        NodeWatch older =
                Disk.load(folder.resolve("watch.json"), NodeWatch.class).orElseThrow();
        assertThat(older.openXids("n1", new FolderProbe(folder).read("n1", nowS)))
                .hasSize(1);
        assertThat(older.of("n1").drainedByAgent).isTrue();
    }

    private void save(String name, String text) throws IOException {
        Files.writeString(folder.resolve("n1").resolve(name), text);
    }

    @Test
    void aContextSwitchTimeoutIsTheTenants() throws IOException {
        save("kernel.log", "[1.0] NVRM: Xid (PCI:0000:3b:00): 109, pid=1, CTX SWITCH TIMEOUT\n");
        assertThat(judge(nowS).state()).isEqualTo(NodeState.TENANT_FAULT);
    }

    @Test
    void anEngineWithoutTheSoldGpusFailsTheNode() {
        Engine.Node rebooted = new Engine.Node("n1", 0, 16, 256_000, Engine.Availability.UP, "");
        assertThat(judge(rebooted, new FolderProbe(folder).read("n1", nowS), nowS)
                        .reason()
                        .orElseThrow())
                .contains("the engine has 0 of the 2 GPUs that are sold");
    }

    @Test
    void aHungDriverFailsTheNodeWithTheKernelsReason() throws IOException {
        save("nvidia-smi", "#!/bin/sh\nexec tail -f /dev/null\n");
        save("dmesg", "#!/bin/sh\necho '[2.0] NVRM: Xid (PCI:0000:3b:00): 119, Timeout'\n");
        Disk.list(folder.resolve("n1")).forEach(file -> file.toFile().setExecutable(true));
        Tools tools = new Tools(Map.of("PATH", folder.resolve("n1") + ":/usr/bin:/bin"), Duration.ofSeconds(3));
        NodeHealth health = judge(NODE, new LocalProbe(tools, folder, false).read("n1", nowS), nowS);
        assertThat(health.state()).isEqualTo(NodeState.FAILED);
        assertThat(health.reason().orElseThrow()).contains("Xid 119", "nvidia-smi did not answer");
    }

    @Test
    void aFaultOfOneGpuConcernsOnlyTheLeaseThatHasIt() throws IOException {
        Path information = Files.createDirectories(folder.resolve("proc/driver/nvidia/gpus/0000:3b:00.0"))
                .resolve("information");
        Files.writeString(information, "Model: \t\t NVIDIA H100\nDevice Minor: \t 1\n");
        Machine machine = new Machine(
                List.of(0, 1), List.of(folder.resolve("dev/nvidia0"), folder.resolve("dev/nvidia1")), 128, 10);
        for (int gpu = 0; gpu < 2; gpu++) {
            Disk.save(
                    Disk.folder(folder.resolve("leases/1" + gpu), "rwx------").resolve("holding.json"),
                    Map.of("units", List.of(gpu)));
        }
        Journal journal = new Journal();
        journal.units().put(LocalEngine.NODE, new Journal.Units(2, true));
        save("kernel.log", "[2.0] NVRM: Xid (PCI:0000:3b:00): 48, Double Bit ECC\n");
        Files.move(folder.resolve("n1"), folder.resolve(LocalEngine.NODE));
        Nodes nodes = new Nodes(
                new LocalEngine(Tools.system(), folder.resolve("leases"), machine),
                new FolderProbe(folder),
                journal,
                folder,
                10);

        nodes.watch(() -> nowS);

        assertThat(nodes.leaseFaults()).containsOnlyKeys(11L);
        assertThat(nodes.leaseFaults().get(11L)).contains("Xid 48");
        assertThat(journal.meter().isFailed(LocalEngine.NODE)).isFalse();
    }

    @Test
    void aFailureIsDatedByTheEnginesAnswer() {
        AtomicLong timeS = new AtomicLong(nowS);
        Engine slow = (Engine)
                Proxy.newProxyInstance(Engine.class.getClassLoader(), new Class<?>[] {Engine.class}, (_, _, _) -> {
                    timeS.addAndGet(3);
                    return List.of(new Engine.Node("n1", 2, 16, 256_000, Engine.Availability.DOWN, "killed"));
                });
        Journal journal = new Journal();
        journal.units().put("n1", new Journal.Units(2, true));

        new Nodes(slow, new FolderProbe(folder), journal, folder, 10).watch(timeS::get);

        assertThat(journal.meter().failuresS().get("n1")).containsExactly(nowS + 3);
    }
}
