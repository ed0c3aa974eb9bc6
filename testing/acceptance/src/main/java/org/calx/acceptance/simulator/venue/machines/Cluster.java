package org.calx.acceptance.simulator.venue.machines;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.api.client.SigningKey;
import org.calx.grid.client.DataLink;
import org.calx.grid.client.Rpc;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Signatures;
import org.calx.grid.protocol.Usage;
import org.calx.grid.state.Digests;
import org.calx.provider.Disk;
import org.calx.provider.agent.Provider;
import org.calx.provider.agent.internal.SteppedAgent;
import org.calx.provider.engine.Run;
import org.calx.service.method.ApiJson;
import tools.jackson.databind.JsonNode;

/** A customer's machines with their agent. Its files lie outside the venue, so it remembers what the venue forgets. */
final class Cluster {
    static final String REGION = "DE";

    final String name;
    final Customer owner;
    final List<String> nodes;
    final String secret;
    final SimulatedEngine engine;
    final AgentProcess agent;
    final Runnable beforeCycle;

    /** The end of its last announced maintenance. */
    long maintenanceEndS;

    private final World world;
    private final Path folder;
    private final Enrolment.Joined joined;

    /** When its provider removed it and stopped its agent; 0 until then. */
    private long leftS;

    /** Joins the venue, and starts the agent, which registers the nodes. */
    Cluster(Turn turn, String name, int nodeCount, Runnable beforeCycle) {
        this.name = name;
        this.beforeCycle = beforeCycle;
        world = turn.world();
        owner = turn.customer();
        nodes = IntStream.rangeClosed(1, nodeCount).mapToObj(node -> "n" + node).toList();
        secret = Digests.hex(name);
        folder = Disk.folder(world.setup().scratch().resolve(name), "rwx------");
        engine = new SimulatedEngine(world, name, nodes, folder.resolve("inboxes"));
        String token =
                turn.call("private/grid.create_join_token", "").get("token").asString();
        // It joins as a real cluster, because no index counts the rentals of a simulated one.
        Enrolment.Join join = new Enrolment.Join(
                token,
                secret,
                world.venue().run(() -> key().publicKey().hex()),
                name,
                REGION,
                "simulated",
                "infiniband",
                false);
        joined = owner.api().call("public/grid.agent_join", join, Enrolment.Joined.class);
        agent = new AgentProcess(world, this);
    }

    /** Reports an interval past the agent, with the cluster's own key. */
    void report(long sequence, Usage.Interval interval) {
        Usage.Report report = new Usage.Report(sequence, List.of(interval), List.of());
        String signature = world.venue().run(() -> Signatures.sign(key(), id(), report));
        owner.api()
                .call(
                        "public/grid.agent_report_usage",
                        ApiJson.MAPPER.<JsonNode>valueToTree(new Usage.ReportUsage(secret, report, signature)));
    }

    private SigningKey key() {
        try {
            return SigningKey.open(folder.resolve("signing.key"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    SteppedAgent newAgent(Rpc rpc, DataLink data) {
        String model = Draws.model(world);
        return Provider.stepped(
                folder,
                new SteppedAgent.Hardware(
                        engine,
                        node -> engine.gpus.telemetry(node, model),
                        _ -> SimulatedGpus.measurement(world.now().getEpochSecond())),
                new SteppedAgent.Access(rpc, data, secret, joined));
    }

    long id() {
        return joined.clusterId();
    }

    boolean hasLeft() {
        return leftS > 0;
    }

    long leftS() {
        return leftS;
    }

    /** Whether the agent and all nodes work. */
    boolean isWhole() {
        return agent.isOn() && engine.gpus.areHealthy() && nodes.stream().noneMatch(engine.truth()::isDown);
    }

    /** Gives a node's GPUs a fault until {@link #repair}, and kills what runs on those that stop working. */
    void breakGpus(String node, SimulatedGpus.Fault fault) {
        Truth truth = engine.truth();
        long nowS = world.now().getEpochSecond();
        engine.gpus.fail(node, fault);
        if (engine.gpus.hasDriverFault(node)) {
            engine.fail(node);
        } else if (fault == SimulatedGpus.Fault.LOST) {
            truth.loseGpu(node, nowS);
            engine.running()
                    .filter(run -> engine.gpus.hasLostGpu(run.key.leaseId()))
                    .forEach(run -> run.end(Run.State.LOST, nowS));
        }
        agent.wake();
    }

    void switchOff() {
        agent.switchOff();
        nodes.forEach(engine::fail);
    }

    /** Repairs all nodes, and starts the agent if it is off. */
    void repair() {
        if (!hasLeft()) {
            nodes.forEach(engine::repair);
            if (!agent.isOn()) {
                agent.switchOn();
            }
            agent.wake();
        }
    }

    void leave() {
        switchOff();
        leftS = world.now().getEpochSecond();
    }
}
