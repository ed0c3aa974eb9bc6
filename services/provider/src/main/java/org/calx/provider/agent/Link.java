package org.calx.provider.agent;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Gatherers;
import org.calx.api.client.SigningKey;
import org.calx.grid.protocol.AgentApi;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Enrolment.NodeSpec;
import org.calx.grid.protocol.Enrolment.Outcome;
import org.calx.grid.protocol.Enrolment.Rejection;
import org.calx.grid.protocol.Health;
import org.calx.grid.protocol.Signatures;
import org.calx.grid.protocol.Usage;

/** The venue, with the cluster's credentials: it signs, and splits what is too large for one call. */
record Link(AgentApi api, String secret, long clusterId, SigningKey key) {
    private static final System.Logger LOG = System.getLogger(Link.class.getName());

    List<Rejection> register(List<NodeSpec> nodes) {
        return inBatches(
                nodes,
                Enrolment.MAX_NODES_PER_CALL,
                batch -> api.register(new Enrolment.Register(
                        secret,
                        batch.stream()
                                .map(node -> Signatures.sign(key, clusterId, node))
                                .toList())));
    }

    List<Rejection> heartbeat(List<Health.NodeHealth> nodes) {
        return inBatches(nodes, Health.MAX_NODES_PER_CALL, batch -> api.heartbeat(new Health.Heartbeat(secret, batch)));
    }

    void report(Usage.Report report) {
        api.reportUsage(new Usage.ReportUsage(secret, report, Signatures.sign(key, clusterId, report)))
                .rejected()
                .forEach(rejected ->
                        LOG.log(Level.WARNING, "usage of " + rejected.name() + " is not paid: " + rejected.reason()));
    }

    private static <T> List<Rejection> inBatches(List<T> items, int size, Function<List<T>, Outcome> call) {
        return items.stream()
                .gather(Gatherers.windowFixed(size))
                .flatMap(batch -> call.apply(batch).rejected().stream())
                .toList();
    }
}
