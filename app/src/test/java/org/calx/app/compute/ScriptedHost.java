package org.calx.app.compute;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.Running;
import org.calx.testkit.process.ScriptedDriver;
import tools.jackson.databind.JsonNode;

/** A provider's machine with scripted GPUs. Its agent is a process of {@code calx provider run}, and its containers are real. */
final class ScriptedHost implements AutoCloseable {
    private static final int GPUS = 4;

    final String name;
    final ScriptedDriver driver;
    final StoryCustomer owner;
    private final Path folder;
    private final Map<String, String> environment;
    private Running agent;

    ScriptedHost(String name, StoryCustomer owner, String registry) {
        this.name = name;
        this.owner = owner;
        folder = Disk.folder(owner.home.resolve("agent"), "rwx------");
        driver = new ScriptedDriver(owner.home.resolve("driver"), GPUS);
        driver.grade(folder);
        Path registries = owner.home.resolve("registries.conf");
        Disk.write(registries, "[[registry]]\nlocation = \"" + registry + "\"\ninsecure = true\n");
        environment = new HashMap<>(owner.environment);
        environment.putAll(driver.environment());
        environment.put("CONTAINERS_REGISTRIES_CONF", registries.toString());
    }

    /** Joins the venue, and starts the agent. */
    void join(String url, int price) {
        String token =
                owner.call("grid.create_join_token", Map.of()).get("token").asString();
        provider("join --url %s --token %s --name %s --price %d --no-outbound".formatted(url, token, name, price));
        powerOn();
    }

    /** Runs a subcommand of {@code calx provider}, which must succeed. */
    void provider(String words) {
        try (Running command = start(words)) {
            assertThat(command.exitCode())
                    .as("%s %s", command.output(), command.errors())
                    .isZero();
        }
    }

    private Running start(String words) {
        List<String> arguments = new ArrayList<>(List.of(("provider " + words).split(" ")));
        arguments.addAll(List.of("--dir", folder.toString()));
        return Launcher.start(environment, arguments.toArray(String[]::new));
    }

    void awaitOffer() {
        Poll.slowlyUntil(name + " offers tested GPUs", () -> owner.rpc
                .call("public/grid.get_prices", Map.of(), JsonNode.class)
                .valueStream()
                .anyMatch(offer -> offer.get("provider").asString().equals(name)
                        && offer.findValuesAsString("cuda_check").contains("passed")));
    }

    boolean isLastNotification(String state) {
        List<JsonNode> all = owner.notifications("node");
        return !all.isEmpty() && all.getLast().get("state").asString().equals(state);
    }

    void setAll(ScriptedDriver.Condition condition) {
        for (int gpu = 0; gpu < GPUS; gpu++) {
            driver.set(gpu, condition);
        }
    }

    /** Kills the agent and every workload. A supervisor dies before its container, and so records no exit code. */
    void powerOff() {
        agent.kill();
        List<Path> runs = Disk.list(folder.resolve("leases")).stream()
                .filter(lease -> lease.getFileName().toString().matches("\\d+"))
                .flatMap(lease -> Disk.list(lease).stream())
                .filter(run -> Disk.exists(run.resolve("container.pid")))
                .toList();
        for (Path run : runs) {
            process(run.resolve("start"))
                    .filter(_ -> !Disk.exists(run.resolve("end")))
                    .ifPresent(supervisor -> Stream.concat(
                                    Stream.of(supervisor), process(run.resolve("container.pid")).stream())
                            .forEach(ProcessHandle::destroyForcibly));
        }
        driver.reboot();
    }

    private static Optional<ProcessHandle> process(Path pidFile) {
        return Disk.text(pidFile).flatMap(text -> ProcessHandle.of(Long.parseLong(text.split(" ")[0])));
    }

    /** Starts the agent, as systemd does at a boot. */
    void powerOn() {
        agent = start("run --vacate");
        agent.awaitLine("the agent is running");
    }

    @Override
    public String toString() {
        return name + ": " + (agent == null ? "" : String.join("\n", agent.errors()));
    }

    @Override
    public void close() {
        if (agent != null) {
            if (!agent.isAlive()) {
                // Only an agent unmounts its leases.
                powerOn();
            }
            agent.terminate();
            agent.exitCode();
        }
        Tools.system()
                .run(
                        "rm",
                        "-rf",
                        "--one-file-system",
                        "/run/calx-"
                                + Integer.toHexString(folder.resolve("images").hashCode()));
        owner.close();
    }
}
