package org.calx.provider.agent;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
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
        ClusterEngine engine = new ClusterEngine(
                tools, folder.resolve("leases"), new ClusterSettings(servers, keyFile, headId, Set.of()));
        if (engine.held().stream().anyMatch(leaseId -> leaseId != SelfTest.LEASE_ID)) {
            throw new UserError(ExitCode.CONFLICT, "the servers can change only while the cluster holds no lease");
        }
        List<Engine.Node> nodes = engine.nodes();
        Provider.require(nodes.stream()
                .map(node -> Check.require(
                        node.name(),
                        node.availability() == Engine.Availability.UP,
                        node.reason(),
                        "every server is up",
                        "run calx provider serve on it, with the same key"))
                .toList());
        Set<String> features =
                new TreeSet<>(engine.hardware(nodes.getFirst().name()).provenFeatures());
        for (Engine.Node node : nodes) {
            Set<String> own = engine.hardware(node.name()).provenFeatures();
            Provider.require(List.of(Check.require(
                    node.name() + " features",
                    own.equals(features),
                    new TreeSet<>(own),
                    features + ", as on the first server",
                    "set up all servers alike")));
        }
        String interconnect =
                Interconnect.describe(new SelfTest(engine, nodes, null, SelfTest.LEASE_ID).output(Interconnect.SCRIPT));
        Disk.save(ClusterSettings.file(folder), new ClusterSettings(servers, keyFile, headId, features));
        return interconnect;
    }
}
