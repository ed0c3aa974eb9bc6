package org.calx.provider.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Rent;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.protocol.internal.Availability;
import org.calx.grid.protocol.internal.GpuHealth.GpuState;
import org.calx.grid.protocol.internal.GpuHealth.GpuStatus;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.engine.local.Machine;
import org.calx.provider.internal.TrialImage;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.ScriptedDriver;
import org.calx.testkit.process.ScriptedDriver.Condition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The agent and the market on a scripted driver, with probes in real containers. Two H100s are for rent beside a card for the screen. */
@Tag("system")
class GpuHostTest extends AgentTestBase {
    private ScriptedDriver driver;
    private Tools tools;

    @Override
    Engine engine(Tools system) {
        assumeTrue(
                Machine.isRoot()
                        && system.find("cc").isPresent()
                        && system.find("podman").isPresent(),
                "needs root, a C compiler and Podman");
        driver = new ScriptedDriver(Disk.folder(folder, "rwxr-xr-x").resolve("driver"), 3);
        driver.set(2, Condition.DISPLAY);
        driver.grade(folder);
        tools = system;
        driver.environment().forEach((name, value) -> tools = tools.with(name, value));
        tools = new GpuChoice(tools, folder).choose(List.of("0", "1"));
        return new LocalEngine(tools, folder.resolve("leases"), new GpuChoice(tools, folder).machine(0));
    }

    @Override
    String model() {
        return "H100";
    }

    @Override
    Probe probe() {
        return new LocalProbe(tools, folder, false);
    }

    @Override
    @AfterEach
    void vacate() {
        super.vacate();
        if (agent != null) {
            Poll.until("the GPUs are left alone", () -> !agent.nodes().care().isBusy());
            tools.run(
                    "rm",
                    "-rf",
                    "--one-file-system",
                    "/run/calx-" + Integer.toHexString(folder.resolve("images").hashCode()));
        }
    }

    @Test
    void everyFaultIsNotifiedIsNotBilledAndEndsByItself() {
        LeaseView neighbour = rent("neighbour");
        live(0);
        assertThat(cudaChecks()).containsExactly("passed");

        driver.set(2, Condition.LOST);
        driver.set(0, Condition.THROTTLED);
        driver.set(1, Condition.HOT);
        live(200);
        assertThat(states()).containsExactly(GpuState.WITHHELD, GpuState.READY);
        assertThat(usedS(lease)).isEqualTo(200);

        driver.set(0, Condition.LOST);
        live(30);
        assertThat(states()).containsExactly(GpuState.UNUSABLE, GpuState.READY);
        assertThat(usedS(lease)).isEqualTo(200);
        assertThat(usedS(neighbour)).isEqualTo(230);

        driver.set(0, Condition.MISMATCHED);
        live(30);
        assertThat(node().withdrawn().orElseThrow()).contains("version mismatch", "restart the machine");

        driver.reboot();
        driver.set(0, Condition.FABRIC_DOWN);
        driver.set(1, Condition.FABRIC_DOWN);
        restartAgent();
        live(30);
        assertThat(node().withdrawn().orElseThrow())
                .contains("nvidia-fabricmanager")
                .doesNotContain("mismatch");

        driver.reboot();
        live(HEARTBEAT_S);
        live(20);
        assertThat(node().withdrawn()).isEmpty();
        assertThat(usedS(lease)).isEqualTo(220);
        assertThat(usedS(neighbour)).isEqualTo(250);
        List<String> notices = store.transact(sql -> sql.query(
                "SELECT name FROM calx_notice WHERE account = ? ORDER BY rowid",
                row -> row.getString(1).split(" ")[2],
                SELLER));
        assertThat(notices).containsExactly("NODE_WITHHELD", "GPU_UNUSABLE", "NODE_FAILED", "NODE_EARNING");
    }

    @Test
    void aLeaseWaitsForCudaAndAResetHoldsNothingUp() throws Exception {
        live(0);
        try (AutoCloseable _ = driver.delayResets()) {
            driver.logXid(1, 119);
            pass(200);
            assertThat(usedS(lease)).isEqualTo(200);
            assertThat(states()).containsExactly(GpuState.READY, GpuState.UNUSABLE);
        }
        live(0);
        assertThat(node().withdrawn()).isEmpty();

        driver.set(1, Condition.CUDA_BROKEN);
        lease = rent("broken");
        JobView job = submit("echo ran", Optional.empty());
        live(30);
        live(HEARTBEAT_S);
        assertThat(view(job).message().orElseThrow()).contains("CUDA fails with error 999");
        assertThat(log(job)).isEmpty();
        assertThat(usedS(lease)).isZero();

        driver.set(1, Condition.WELL);
        live(70);
        await(() -> log(job).length > 0);
    }

    @Test
    void aJobFindsTheDriverWhateverItsVariablesSayAndAnUntestedHostIsSold() {
        live(0);
        Engine trials = new LocalEngine(tools, folder.resolve("trials"), new GpuChoice(tools, folder).machine(0));
        String output =
                new SelfTest(trials, trials.nodes().getFirst(), TrialImage.NAME).briefOutput("""
        LD_LIBRARY_PATH=/opt/app/lib LD_PRELOAD=libcuda.so cat /proc/self/maps
        cat /usr/share/glvnd/egl_vendor.d/*; echo /dev/nvidia?
        """ + ScriptedDriver.WORK);
        assertThat(output).contains("/lib/libcuda.so.", "libEGL_nvidia").endsWith("/dev/nvidia0 /dev/nvidia1");
        assertThatThrownBy(() -> new GpuChoice(tools, folder).choose(List.of("3")))
                .hasMessageContaining("no GPU 3");

        Disk.write(folder.resolve("driver/lib/libcuda.so.1"), "no library");
        restartAgent();
        live(0);
        assertThat(cudaChecks()).containsExactly("unknown");
    }

    /** Each step plays a public bug report, named by its repository at NVIDIA and its number. */
    @Test
    void faultsThatUsersOfNvidiasToolsHaveReported() throws Exception {
        live(0);
        driver.logXid(0, 69);
        live(30);
        assertThat(states())
                .as("k8s-device-plugin 189: Xid 69 takes a GPU away for good")
                .containsExactly(GpuState.READY, GpuState.READY);

        driver.set(1, Condition.ECC_ERROR);
        live(30);
        assertThat(states())
                .as("k8s-device-plugin 267: a GPU with an uncorrectable error gets work")
                .containsExactly(GpuState.READY, GpuState.UNUSABLE);

        driver.set(1, Condition.CUDA_BROKEN);
        restartAgent();
        live(30);
        assertThat(states())
                .as("go-dcgm 52: one GPU without a context fails its neighbour too")
                .containsExactly(GpuState.READY, GpuState.UNUSABLE);

        driver.set(1, Condition.INIT_BROKEN);
        restartAgent();
        live(30);
        assertThat(states())
                .as("libnvidia-container 103: CUDA has an unknown error until a reboot")
                .containsExactly(GpuState.UNUSABLE, GpuState.UNUSABLE);
        driver.reboot();
        restartAgent();
        live(30);
        assertThat(node().withdrawn()).isEmpty();

        JobView job = submit("echo ran; sleep 600", Optional.empty());
        await(() -> log(job).length > 0);
        try (AutoCloseable _ = driver.delayResets()) {
            driver.logXid(0, 48);
            pass(30);
            restartAgent();
            pass(30);
            assertThat(states())
                    .as("k8s-device-plugin 111: a restart forgets a double-bit error")
                    .containsExactly(GpuState.UNUSABLE, GpuState.READY);
        }
    }

    private LeaseView rent(String name) {
        return buyer.call(
                "rent", new Rent(name, Demand.of(model(), 1, BigDecimal.ONE, Tier.STANDARD)), LeaseView.class);
    }

    /** Lets time pass, and then lets probes and resets end. */
    private void live(int seconds) {
        pass(seconds);
        for (int calmCycles = 0;
                calmCycles < 2;
                calmCycles = agent.nodes().care().isBusy() ? 0 : calmCycles + 1) {
            Poll.until("the GPUs are left alone", () -> !agent.nodes().care().isBusy());
            cycle();
        }
    }

    private long usedS(LeaseView which) {
        return buyer.lease(which.leaseId()).usedS();
    }

    private Availability.NodeOffer node() {
        return link.rpc()
                .call(
                        "public/grid.agent_get_offer",
                        new Availability.AgentCluster(SECRET),
                        Availability.ClusterOffer.class)
                .nodes()
                .getFirst();
    }

    private List<GpuState> states() {
        return node().gpus().orElseThrow().stream().map(GpuStatus::state).toList();
    }

    private List<String> cudaChecks() {
        return link.rpc()
                .call("public/grid.get_prices", Map.of(), JsonNode.class)
                .findValuesAsString("cuda_check");
    }
}
