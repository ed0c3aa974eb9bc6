package org.calx.provider.agent;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.protocol.Syncing;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.internal.cluster.ClusterEngine;
import org.calx.provider.internal.cluster.ClusterSettings;
import org.calx.provider.internal.cluster.Interconnect;
import org.calx.provider.internal.network.PrivateNetwork;

/** Makes an agent's folder the head of some servers. */
record ClusterSetup(Tools tools, Path folder) {
    /** Runs a job across all servers, saves them only if that works, and returns the interconnect that it has measured. */
    String connect(List<String> servers, Path keyFile) {
        long hosts = servers.stream()
                .map(server -> ClusterSettings.address(server).getAddress())
                .distinct()
                .count();
        if (hosts != servers.size() || hosts < 2 || hosts > PrivateNetwork.MAX_NODES) {
            throw new UserError(
                    ExitCode.USAGE, "--servers needs from 2 to " + PrivateNetwork.MAX_NODES + " different addresses");
        }
        if (!Disk.exists(ClusterSettings.file(folder))
                && (Disk.exists(Membership.file(folder)) || Disk.exists(folder.resolve("agent.lock")))) {
            throw new UserError(
                    ExitCode.CONFLICT, folder + " belongs to other machines; give the cluster another --dir");
        }
        String headId =
                Membership.key(Disk.folder(folder, "rwx------")).publicKey().hex();
        Optional<ClusterSettings> working = ClusterSettings.load(folder).filter(this::isWorking);
        working.ifPresent(old -> requireIdleLeavers(old, servers));
        // A running head would release a lease that it finds among its own.
        Path leases = folder.resolve(working.isPresent() ? "joining" : "leases");
        ClusterEngine engine =
                new ClusterEngine(tools, leases, new ClusterSettings(servers, keyFile, headId, Set.of()));
        List<Engine.Node> nodes = engine.nodes();
        Provider.require(nodes.stream()
                .map(node -> Check.require(
                        node.name(),
                        node.availability() == Engine.Availability.UP,
                        node.reason(),
                        "every server is up",
                        "run calx provider serve on it, with the same key"))
                .toList());
        Set<String> features = commonFeatures(
                engine, nodes, working.map(ClusterSettings::features).orElse(Set.of()));
        for (Engine.Node node : nodes) {
            if (working.filter(old -> !names(old.servers()).contains(node.name()))
                    .isPresent()) {
                new SelfTest(engine, node, null).briefOutput("");
                engine.hardware(node.name()).measure(Long.MAX_VALUE);
            }
        }
        long leaseId = working.isPresent() ? SelfTest.SHARING_LEASE_ID : SelfTest.LEASE_ID;
        String interconnect =
                Interconnect.describe(new SelfTest(engine, nodes, null, leaseId).output(Interconnect.SCRIPT));
        Disk.save(ClusterSettings.file(folder), new ClusterSettings(servers, keyFile, headId, features));
        return interconnect;
    }

    /** Whether the head runs, or has buyers' leases. */
    private boolean isWorking(ClusterSettings old) {
        try (FileChannel _ = RunningAgent.lock(folder)) {
            return engine(old).held().stream().anyMatch(leaseId -> leaseId != SelfTest.LEASE_ID);
        } catch (IOException | UserError isLocked) {
            return true;
        }
    }

    private ClusterEngine engine(ClusterSettings settings) {
        return new ClusterEngine(tools, folder.resolve("leases"), settings);
    }

    private void requireIdleLeavers(ClusterSettings old, List<String> servers) {
        for (String node : names(old.servers())) {
            if (!names(servers).contains(node) && engine(old).isRented(node)) {
                throw new UserError(
                        ExitCode.CONFLICT, node + " has a lease; unlist it, and let it leave when that has ended");
            }
        }
    }

    private static List<String> names(List<String> servers) {
        return servers.stream()
                .map(server -> ClusterSettings.address(server).getHostString())
                .toList();
    }

    /** What all servers have. They must be alike but for RDMA, and have all that a working cluster offers. */
    private static Set<String> commonFeatures(ClusterEngine engine, List<Engine.Node> nodes, Set<String> offered) {
        Set<String> required = new TreeSet<>();
        nodes.forEach(node -> required.addAll(engine.hardware(node.name()).provenFeatures()));
        Set<String> common = new TreeSet<>(required);
        required.remove(Syncing.RDMA);
        required.addAll(offered);
        for (Engine.Node node : nodes) {
            Set<String> own = engine.hardware(node.name()).provenFeatures();
            Provider.require(List.of(Check.require(
                    node.name() + " features",
                    own.containsAll(required),
                    new TreeSet<>(own),
                    required + ", as on other servers",
                    "set up all servers alike")));
            common.retainAll(own);
        }
        return common;
    }
}
