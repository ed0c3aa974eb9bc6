package org.calx.grid.client;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.calx.api.client.SigningKey;
import org.calx.grid.protocol.AgentApi;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Enrolment.Grade;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Enrolment.Join;
import org.calx.grid.protocol.Enrolment.NodeSpec;
import org.calx.grid.protocol.Enrolment.Outcome;
import org.calx.grid.protocol.Enrolment.Price;
import org.calx.grid.protocol.Enrolment.Register;
import org.calx.grid.protocol.Enrolment.SetPrice;
import org.calx.grid.protocol.Enrolment.SignedNode;
import org.calx.grid.protocol.Health;
import org.calx.grid.protocol.Health.Heartbeat;
import org.calx.grid.protocol.Health.NodeHealth;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.grid.protocol.Signatures;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Usage;
import org.calx.grid.protocol.Usage.Complete;
import org.calx.grid.protocol.Usage.Interval;
import org.calx.grid.protocol.Usage.Report;
import org.calx.grid.protocol.Usage.ReportUsage;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.JobOrder;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.protocol.Work.Plan;
import org.calx.grid.protocol.Work.ReportJob;
import org.calx.grid.protocol.Work.Slot;
import org.calx.grid.protocol.Work.Update;
import org.calx.grid.protocol.internal.Drawing;
import org.calx.grid.state.Digests;

/** A cluster without machines, for demos, benchmarks and tests. It reports what it was assigned as used, and never runs a command. */
public final class SimulatedCluster {
    private static final int GPUS_PER_NODE = 8;
    private static final int BUSY_W = 600;
    private static final int IDLE_W = 90;
    private static final long JOB_S = 3;
    private static final long GRADE_LIFE_S = Duration.ofDays(89).toSeconds();
    private static final byte[] JOB_OUTPUT =
            "This machine is simulated, so the command was not run.\n".getBytes(StandardCharsets.UTF_8);

    private final AgentApi api;
    private final String secret;
    private final SigningKey key;
    private final Map<String, NodeState> nodes = new LinkedHashMap<>();
    private final Map<String, Long> energyJ = new HashMap<>();
    private final Map<Long, Long> jobStartsS = new HashMap<>();
    private final List<String> features;
    private Syncing.Synced lastSync;
    private long clusterId;
    private Plan plan = new Plan(List.of(), List.of());
    private long revision;
    private long reportedS;
    private long sequence;

    /** @param secret the cluster's secret, from which its signing key is derived too */
    public SimulatedCluster(AgentApi api, String secret) {
        this(api, secret, List.of(Drawing.FEATURE));
    }

    /** Creates a cluster that offers these features of {@link Syncing}, which its caller must then simulate. */
    public SimulatedCluster(AgentApi api, String secret, List<String> features) {
        this.features = List.copyOf(features);
        this.api = api;
        this.secret = secret;
        key = SigningKey.ofSeed(Digests.sha256().digest(("key " + secret).getBytes(StandardCharsets.UTF_8)));
    }

    /** Joins, or finds the cluster that joined with this secret. @return its number */
    public long join(String token, String name, String region) {
        clusterId = api.join(
                        new Join(token, secret, key.publicKey().hex(), name, region, "simulated", "infiniband", true))
                .clusterId();
        return clusterId;
    }

    /** Registers nodes of eight GPUs, named {@code n1} and so on, and prices them. */
    public void offer(int count, GradeClass gradeClass, BigDecimal standardUnits, Price price) {
        Grade grade = grade(gradeClass, standardUnits);
        List<SignedNode> signed = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String name = "n" + (nodes.size() + 1);
            List<String> uuids = IntStream.range(0, Enrolment.CPU.equals(price.model()) ? 0 : GPUS_PER_NODE)
                    .mapToObj(gpu -> "SIM-" + clusterId + "-" + name + "-" + gpu)
                    .toList();
            signed.add(Signatures.sign(
                    key, clusterId, new NodeSpec(name, price.model(), GPUS_PER_NODE, Optional.empty(), uuids, grade)));
            nodes.put(name, NodeState.HEALTHY);
        }
        inBatches(signed, Enrolment.MAX_NODES_PER_CALL, batch -> api.register(new Register(secret, batch)));
        api.setPrice(new SetPrice(secret, price));
    }

    /** Registers an H100 node of grade A with these GPUs, as after a repair or a new measurement. */
    public Outcome replace(String node, List<String> uuids) {
        NodeSpec spec =
                new NodeSpec(node, "H100", uuids.size(), Optional.empty(), uuids, grade(GradeClass.A, BigDecimal.ONE));
        nodes.putIfAbsent(node, NodeState.HEALTHY);
        return api.register(new Register(secret, List.of(Signatures.sign(key, clusterId, spec))));
    }

    private Grade grade(GradeClass gradeClass, BigDecimal standardUnits) {
        long nowS = sync(0).nowS();
        return new Grade(
                gradeClass,
                1,
                standardUnits,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                nowS,
                nowS + GRADE_LIFE_S);
    }

    /** Sets what the next heartbeats say of a node. */
    public void set(String node, NodeState state) {
        nodes.replace(node, state);
    }

    /** What it was last told to run. */
    public Plan plan() {
        return plan;
    }

    /** Returns the venue's last answer to a request for work; null before the first. */
    public Syncing.Synced lastSync() {
        return lastSync;
    }

    /** Reports the time since the last call and the nodes' health, and takes the new plan. */
    public void tick() {
        meter();
        plan.jobs().forEach(job -> run(job, reportedS));
    }

    /** The same, but leaves the jobs to the caller. */
    public void meter() {
        Update update = sync(revision);
        reportUsage(update.nowS());
        long elapsedS = reportedS == 0 ? 0 : update.nowS() - reportedS;
        nodes.keySet().forEach(node -> energyJ.merge(node, elapsedS * powerW(node), Long::sum));
        reportedS = update.nowS();
        revision = update.revision();
        plan = update.plan().orElse(plan);
        heartbeat();
    }

    /** Reports the nodes' health alone. */
    public void heartbeat() {
        List<NodeHealth> health = nodes.entrySet().stream()
                .map(node -> health(node.getKey(), node.getValue()))
                .toList();
        inBatches(health, Health.MAX_NODES_PER_CALL, batch -> api.heartbeat(new Heartbeat(secret, batch)));
    }

    /** Asks for the plan, and ignores the answer. */
    public void poll() {
        sync(revision);
    }

    /** Signs and sends any usage. */
    public Outcome report(List<Interval> intervals, List<Complete> complete) {
        sequence = Math.max(sequence + 1, reportedS * 1000);
        Report report = new Report(sequence, intervals, complete);
        return api.reportUsage(new ReportUsage(secret, report, Signatures.sign(key, clusterId, report)));
    }

    private Update sync(long knownRevision) {
        lastSync = api.sync(new Syncing.Sync(secret, knownRevision, List.of(), features));
        return lastSync.update();
    }

    private void reportUsage(long nowS) {
        List<Assignment> running = plan.leases().stream()
                .filter(lease -> nowS > Math.max(reportedS, lease.startS()))
                .toList();
        List<Interval> intervals = running.stream()
                .flatMap(lease -> lease.slots().stream()
                        .filter(slot -> nodes.get(slot.node()) != NodeState.FAILED)
                        .map(slot -> new Interval(
                                lease.leaseId(),
                                slot.node(),
                                reportedS,
                                nowS,
                                slot.units(),
                                Optional.of((nowS - reportedS) * slot.units() * BUSY_W))))
                .toList();
        List<Complete> complete = running.stream()
                .map(lease -> new Complete(lease.leaseId(), nowS))
                .toList();
        if (!complete.isEmpty() && Math.max(intervals.size(), complete.size()) <= Usage.MAX_ITEMS_PER_CALL) {
            report(intervals, complete);
        } else {
            inBatches(intervals, Usage.MAX_ITEMS_PER_CALL, batch -> report(batch, List.of()));
            inBatches(complete, Usage.MAX_ITEMS_PER_CALL, batch -> report(List.of(), batch));
        }
    }

    private NodeHealth health(String node, NodeState state) {
        if (state == NodeState.FAILED) {
            return NodeHealth.of(node, state, "Xid 79 (injected)");
        }
        int busy = busyGpus(node);
        return new NodeHealth(
                node,
                state,
                Optional.empty(),
                Optional.of(busy == 0 ? 34 : 62),
                Optional.of(powerW(node)),
                Optional.of(95 * busy / GPUS_PER_NODE),
                Optional.of(80 * busy / GPUS_PER_NODE),
                Optional.ofNullable(energyJ.get(node)));
    }

    private int powerW(String node) {
        return GPUS_PER_NODE * IDLE_W + busyGpus(node) * (BUSY_W - IDLE_W);
    }

    private int busyGpus(String node) {
        return Math.min(
                GPUS_PER_NODE,
                plan.leases().stream()
                        .filter(lease -> lease.startS() <= reportedS)
                        .flatMap(lease -> lease.slots().stream())
                        .filter(slot -> slot.node().equals(node))
                        .mapToInt(Slot::units)
                        .sum());
    }

    private void run(JobOrder job, long nowS) {
        boolean done = nowS - jobStartsS.computeIfAbsent(job.jobId(), _ -> nowS) >= JOB_S;
        api.reportJob(new ReportJob(
                secret,
                job.jobId(),
                job.attempt(),
                done ? JobState.SUCCEEDED : JobState.RUNNING,
                Optional.of(0).filter(_ -> done),
                Optional.empty(),
                0,
                Base64.getEncoder().encodeToString(JOB_OUTPUT)));
        jobStartsS.keySet().removeIf(id -> done && id == job.jobId());
    }

    private static <T> void inBatches(List<T> items, int size, Consumer<List<T>> action) {
        for (int i = 0; i < items.size(); i += size) {
            action.accept(items.subList(i, Math.min(items.size(), i + size)));
        }
    }
}
