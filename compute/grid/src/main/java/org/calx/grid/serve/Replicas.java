package org.calx.grid.serve;

import static org.calx.grid.serve.ReplicaCounts.isMissing;
import static org.calx.grid.serve.ReplicaCounts.wanted;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Tasks.Task;
import org.calx.grid.api.internal.Batching.Batch;
import org.calx.grid.api.internal.Batching.RunBatch;
import org.calx.grid.api.internal.Serving.ReplicaState;
import org.calx.grid.api.internal.Serving.ReplicaView;
import org.calx.grid.job.Batches;
import org.calx.grid.job.TaskRunner;
import org.calx.grid.job.workloads.Accidents;
import org.calx.grid.job.workloads.FailedStarts;
import org.calx.grid.market.Renewals;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.protocol.internal.FailureCause;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Deployment;
import org.calx.grid.state.Deployment.Replica;
import org.calx.grid.state.Digests;
import org.calx.grid.state.Job;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Ownership;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Parties;
import org.calx.grid.state.parts.Transactions;
import org.calx.grid.state.parts.Workloads;
import org.calx.service.account.Notice;
import org.calx.service.method.ApiException;

/** Keeps each service's replicas running: it checks them, replaces those that fail, and rolls out updates. */
final class Replicas {
    /** A service halts after this many failures for each wanted replica. */
    static final int MAX_TRIES = 3;

    private static final long PAUSE_S = 10;
    private static final long REFUSAL_PAUSE_S = 60;
    /** The pause after a host has failed again. Each try uses up an hour's allowance, as running would. */
    private static final long HOST_PAUSE_S = Amounts.HOUR_S;

    private static final long MAX_DRAIN_S = 300;

    /** How long new replicas avoid a cluster at which one has failed. */
    private static final long AVOID_S = Duration.ofDays(1).toSeconds();

    /** Each costs a search of the market for a replica that waits. */
    private static final int MAX_AVOIDED = 4;

    /** How long a provider may take to start a replica, which includes pulling its image. */
    private static final long MAX_START_S = Amounts.HOUR_S;

    private final Transactions transactions;
    private final GridClock clock;
    private final Parties parties;
    private final Table<Lease> leases;
    private final Workloads workloads;
    private final TaskRunner tasks;
    private final Endpoints endpoints;
    private final ServiceBudgets budgets;
    private final Batches batches;
    private final Map<Long, ReplicaHealth> healthByJob = new HashMap<>();
    private final Map<Long, Long> stoppedSByJob = new HashMap<>();
    private final Map<Long, Autoscaler> scalers = new HashMap<>();

    Replicas(
            Transactions transactions,
            GridClock clock,
            Parties parties,
            Table<Lease> leases,
            Workloads workloads,
            TaskRunner tasks,
            Endpoints endpoints,
            ServiceBudgets budgets) {
        this.transactions = transactions;
        this.clock = clock;
        this.parties = parties;
        this.leases = leases;
        this.workloads = workloads;
        this.tasks = tasks;
        this.endpoints = endpoints;
        this.budgets = budgets;
        batches = new Batches(tasks);
    }

    void doWork() {
        for (long id :
                workloads.deployments().open().stream().map(each -> each.id).toList()) {
            // A rejected start reloads all documents.
            Deployment service = workloads.deployments().get(id);
            List.copyOf(service.replicas).forEach(replica -> watch(service, replica));
            if (budgets.isDue(service)) {
                change(() -> budgets.update(service));
            }
            scale(service);
            drain(service);
            if (isMissing(service) && halt(service).isEmpty() && clock.realS() >= service.retryS) {
                tryStart(service);
            } else if (!service.isHalted && halt(service).isPresent()) {
                change(() -> notifyHalt(service));
            }
        }
        healthByJob.keySet().removeIf(jobId -> workloads.jobs().get(jobId) == null);
        stoppedSByJob.keySet().removeIf(jobId -> workloads.jobs().get(jobId) == null);
        scalers.keySet().removeIf(id -> workloads.deployments().get(id) == null);
    }

    private void change(Runnable work) {
        transactions.transact(() -> {
            work.run();
            return null;
        });
    }

    /** A notice holds no text of a customer's, so it names no service. */
    private void notifyHalt(Deployment service) {
        service.isHalted = true;
        parties.notifier()
                .add(
                        service.accountId,
                        "service " + service.id + " halted " + service.starts,
                        Notice.of(Notice.Topic.RENTAL_ENDING).inState("service_halted"));
    }

    private void watch(Deployment service, Replica replica) {
        Job job = workloads.jobs().get(replica.jobId);
        if (job == null) {
            change(() -> onEnded(service, replica));
            return;
        }
        if (job.leaseId != replica.leaseId) {
            change(() -> replica.leaseId = job.leaseId);
        }
        Lease lease = leases.get(job.leaseId);
        if (lease != null && lease.preemptedS > 0) {
            change(() -> retire(service, replica, "it was preempted"));
            return;
        }
        if (lease != null && !job.hasRun && clock.nowS() >= clock.outages().endS(lease.startS, MAX_START_S)) {
            change(() -> fail(service, replica, "its provider has not started it within an hour"));
            return;
        }
        long nowS = clock.realS();
        if (lease != null && job.hasRun && job.state != JobState.RUNNING) {
            // No health check reaches it. A new attempt may have to pull its image on another node.
            long stoppedS = stoppedSByJob.computeIfAbsent(job.id, _ -> nowS);
            if (Accidents.isBroken(lease, clock.nowS())
                    || nowS - stoppedS >= (job.interruptedS > 0 ? replica.check.failureS() : MAX_START_S)) {
                change(() -> fail(service, replica, "it was interrupted, and has not started again"));
            }
            return;
        }
        stoppedSByJob.remove(job.id);
        if (lease != null && isReady(replica) && replica.isLeaving != Renewals.isLeaving(lease, clock.nowS())) {
            change(() -> replica.isLeaving = !replica.isLeaving);
        }
        checkHealth(service, replica, job);
    }

    private void checkHealth(Deployment service, Replica replica, Job job) {
        long nowS = clock.realS();
        endpoints.target(job).ifPresent(target -> {
            ReplicaHealth health = healthByJob.compute(
                    job.id,
                    (_, old) -> old != null && old.attempt == job.attempt ? old : new ReplicaHealth(job.attempt, nowS));
            boolean isProven = health.poll(replica.check, nowS, () -> {
                Map<String, String> variables = new HashMap<>(job.env);
                tasks.secrets().open(job).ifPresent(variables::putAll);
                return endpoints
                        .relay()
                        .probe(ReplicaHealth.probe(replica.check, variables), target, replica.check.port());
            });
            if (health.isReady() && replica.version > service.servedVersion) {
                change(() -> service.servedVersion = replica.version);
            }
            if (isProven && replica.version == service.version && service.failures > 0 && !hasFailed(service)) {
                change(() -> service.failures = 0);
            }
            health.failure(replica.check, nowS).ifPresent(reason -> change(() -> fail(service, replica, reason)));
        });
    }

    private void onEnded(Deployment service, Replica replica) {
        Job job = workloads.jobs().find(replica.jobId).orElseThrow();
        if (job.state == JobState.CANCELLED) {
            retire(service, replica, Objects.requireNonNullElse(job.message, "it was cancelled"));
            service.retryS = clock.realS() + PAUSE_S;
        } else {
            fail(
                    service,
                    replica,
                    job.exitCode != null ? "it exited with code " + job.exitCode : String.valueOf(job.message));
        }
    }

    private void fail(Deployment service, Replica replica, String reason) {
        boolean wasStable = health(replica).filter(ReplicaHealth::isStable).isPresent();
        Lease own = leases.get(replica.leaseId);
        // An accident is no sign of a broken file, and must not halt the service.
        boolean isAccident =
                own != null && (Accidents.isBroken(own, clock.nowS()) || Accidents.isDown(own, clock.nowS()));
        Job job = workloads.jobs().find(replica.jobId).orElseThrow();
        if (FailedStarts.isHostFault(job)
                && (job.failureCause == FailureCause.HOST || replica.version == service.servedVersion)) {
            service.retryS = clock.realS()
                    + (own != null && service.failedS.containsKey(own.clusterId) ? HOST_PAUSE_S : PAUSE_S);
        } else if (!wasStable && !isAccident && replica.version == service.version && replica.drainingS == 0) {
            service.failures++;
            service.retryS = clock.realS() + PAUSE_S * Math.ceilDiv(service.failures, Math.max(1, wanted(service)));
        }
        if (replica.version == service.version) {
            service.failedS.values().removeIf(timeS -> clock.realS() - timeS >= AVOID_S);
            leases.find(job.leaseId).ifPresent(lease -> service.failedS.put(lease.clusterId, clock.realS()));
        }
        retire(service, replica, reason);
    }

    /** The latest first, so that the clusters take turns when all have failed. */
    private List<Long> avoided(Deployment service) {
        return service.failedS.entrySet().stream()
                .filter(failure -> clock.realS() - failure.getValue() < AVOID_S)
                .sorted(Map.Entry.<Long, Long>comparingByValue().reversed())
                .limit(MAX_AVOIDED)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Ends a replica's job, and with it the lease. */
    void retire(Deployment service, Replica replica, String reason) {
        Job job = workloads.jobs().find(replica.jobId).orElseThrow();
        if (job.isOpen()) {
            tasks.jobs().cancel(job);
            job.message = "ended by its service: " + reason;
        }
        service.replicas.remove(replica);
        if (job.leaseId != 0) {
            service.unsettled.add(job.leaseId);
        }
        if (replica.drainingS == 0) {
            service.lastJobId = job.id;
            service.message = "job " + job.id + " has ended: " + reason;
        }
    }

    private void scale(Deployment service) {
        int wanted = scalers.computeIfAbsent(service.id, _ -> new Autoscaler())
                .wanted(
                        service.spec.scaling(),
                        service.wanted,
                        endpoints.requests(service.accountId, service.endpoint()),
                        clock.realS());
        if (wanted != service.wanted) {
            change(() -> service.wanted = wanted);
        }
    }

    private void drain(Deployment service) {
        Set<Replica> surplus = ReplicaCounts.surplus(service, this::isReady);
        long nowS = clock.realS();
        for (Replica replica : List.copyOf(service.replicas)) {
            if (surplus.contains(replica)) {
                change(() -> replica.drainingS = nowS);
            } else if (replica.drainingS != 0
                    && (endpoints.relay().openRequests(replica.jobId) == 0
                            || nowS - replica.drainingS >= MAX_DRAIN_S)) {
                change(() -> retire(service, replica, "it is no longer needed"));
            }
        }
    }

    private static boolean hasFailed(Deployment service) {
        return service.failures >= MAX_TRIES * Math.max(1, wanted(service));
    }

    /** Why a missing replica is not started until the buyer acts. */
    Optional<String> halt(Deployment service) {
        if (!isMissing(service)) {
            return Optional.empty();
        }
        if (parties.ownership().isPaused(service)) {
            return Optional.of(Ownership.ORPHANED);
        }
        if (hasFailed(service)) {
            return Optional.of(service.failures
                    + " replicas have failed, so no more start until you serve the file again; " + service.message);
        }
        return Optional.of("its budget of "
                        + Amounts.decimal(service.budgetMicros).toPlainString() + " does not cover another replica")
                .filter(_ -> budgets.freeMicros(service) < service.firstMicros);
    }

    private void tryStart(Deployment service) {
        try {
            change(() -> {
                parties.actor().set(service.accountId, service.userId);
                startMissing(service);
            });
        } catch (ApiException e) {
            Deployment stored = workloads.deployments().get(service.id);
            change(() -> {
                stored.message = "no replica can start: " + e.reason();
                stored.failures +=
                        GridErrors.LIMIT_REACHED.equals(e.error()) || GridErrors.OVER_BUDGET.equals(e.error()) ? 0 : 1;
                stored.retryS = clock.realS() + REFUSAL_PAUSE_S;
            });
        }
    }

    /** Queues jobs, which get their leases once there are machines and money. */
    void startMissing(Deployment service) {
        Map<String, String> secrets = service.sealedSecrets == null
                ? Map.of()
                : tasks.secrets()
                        .open(Services.purpose(service), service.sealedSecrets)
                        .orElseThrow(() -> GridErrors.WRONG_STATE.because("the venue has lost the key to its secrets"));
        Batch batch = new Batch(
                new Task(
                        service.file,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(service.env),
                        Optional.of(secrets)),
                Optional.empty(),
                true,
                Optional.of(Amounts.decimal(service.maxPriceMicros)),
                Optional.empty());
        while (isMissing(service) && halt(service).isEmpty()) {
            // Longer than any id of a caller's.
            String requestId = Digests.hex("service " + service.id) + "." + ++service.starts;
            Job job = batches.run(
                    service.accountId,
                    new RunBatch(
                            requestId,
                            batch,
                            Optional.of(Amounts.decimal(service.firstMicros)),
                            Optional.ofNullable(service.archive),
                            Optional.empty()));
            job.name = service.name;
            job.endpoint = null;
            job.avoidedClusters = avoided(service);
            service.isHalted = false;
            job.serviceId = service.id;
            Replica replica = new Replica();
            replica.jobId = job.id;
            replica.version = service.version;
            replica.check = service.spec.check();
            service.replicas.add(replica);
        }
    }

    private Optional<ReplicaHealth> health(Replica replica) {
        return Optional.ofNullable(healthByJob.get(replica.jobId));
    }

    /** Whether it may take requests. */
    boolean isReady(Replica replica) {
        Job job = workloads.jobs().get(replica.jobId);
        return job != null
                && job.state == JobState.RUNNING
                && replica.drainingS == 0
                && health(replica)
                        .filter(health -> health.attempt == job.attempt && health.isReady())
                        .isPresent();
    }

    ReplicaView view(Replica replica) {
        Job job = workloads.jobs().find(replica.jobId).orElseThrow();
        ReplicaState state = replica.drainingS != 0
                ? ReplicaState.DRAINING
                : isReady(replica)
                        ? ReplicaState.READY
                        : health(replica).filter(ReplicaHealth::wasReady).isPresent()
                                ? ReplicaState.UNHEALTHY
                                : job.leaseId == 0 ? ReplicaState.WAITING : ReplicaState.STARTING;
        return new ReplicaView(
                job.id,
                replica.version,
                state,
                health(replica).flatMap(ReplicaHealth::reason).or(() -> job.view()
                        .message()));
    }
}
