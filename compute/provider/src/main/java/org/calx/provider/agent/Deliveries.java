package org.calx.provider.agent;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Metering;
import org.calx.grid.protocol.Work.Slot;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.Job;
import org.calx.provider.engine.Run;
import org.calx.provider.engine.Trial;
import org.calx.provider.engine.local.LocalEngine;

/** Finds the leases that the engine does not deliver. Their time is metered as nothing, and their buyers get the reason. */
record Deliveries(Engine engine, Journal journal, Holdings holdings) {
    private static final System.Logger LOG = System.getLogger(Deliveries.class.getName());

    /** Between a failure and the next trial. */
    private static final long RETRY_S = 30;

    /** How long a scheduler may take to start a job on idle machines. */
    private static final long MAX_WAIT_S = 60;

    /** A trial that takes longer has hung. */
    private static final long MAX_TRIAL_S = 300;

    Delivery of(long leaseId) {
        return journal.deliveries().computeIfAbsent(leaseId, _ -> new Delivery());
    }

    /**
     * Runs a trial job on a lease that is billed while idle, unless a job has run on it since it last failed.
     *
     * @param runs the lease's
     * @return whether it may get the tenant's jobs
     */
    boolean prove(Assignment lease, List<Run> runs, long nowS) {
        Delivery delivery = of(lease.leaseId());
        if (runs.stream().anyMatch(run -> !Trial.isTrial(run.job()) && run.state() == Run.State.RUNNING)) {
            pass(delivery, lease);
        }
        if (!holdings.usable(lease, nowS).equals(lease.slots()) && delivery.failure == null) {
            // The workloads that have its units prove them.
            delivery.trialS = 0;
            return true;
        }
        if (lease.slots().equals(delivery.proven)) {
            return true;
        }
        if (delivery.failure != null && delivery.trialS == 0 && nowS - delivery.failedS < RETRY_S) {
            return false;
        }
        if (lease.metering() == Metering.JOB) {
            return true;
        }
        if (engine instanceof LocalEngine
                && engine.usedByLogins().contains(lease.leaseId())
                && engine.features().contains(Syncing.VM)) {
            // The tenant works in a guest that has booted with the lease's GPUs. A trial would end it.
            pass(delivery, lease);
            return true;
        }
        if (delivery.trialS == 0) {
            delivery.trial++;
            delivery.trialS = nowS;
        }
        Job trial = Trial.job(Engine.withSlots(lease, holdings.usable(lease, nowS)), delivery.trial, "");
        Run run = runs.stream()
                .filter(each -> each.job().equals(trial.key()))
                .findFirst()
                .orElse(null);
        if (run == null) {
            engine.submit(lease, trial);
        } else if (run.hasEnded()) {
            Trial.failure(engine, run)
                    .ifPresentOrElse(reason -> fail(lease, reason, nowS), () -> pass(delivery, lease));
        } else if (run.state() == Run.State.RUNNING
                && nowS - Math.max(delivery.trialS, Objects.requireNonNullElse(run.startS(), 0L)) > MAX_TRIAL_S) {
            engine.cancel(run.job());
        }
        return lease.slots().equals(delivery.proven);
    }

    private static void pass(Delivery delivery, Assignment lease) {
        delivery.proven = lease.slots();
        delivery.failure = null;
        delivery.trialS = 0;
    }

    /** The engine has failed to run a job. The time since its trial began was not delivered either. */
    void fail(Assignment lease, String reason, long nowS) {
        Delivery delivery = of(lease.leaseId());
        if (delivery.trialS > 0) {
            journal.meter().erase(lease, delivery.trialS, nowS);
        }
        delivery.proven = null;
        delivery.failure = reason;
        delivery.failedS = nowS;
        delivery.trialS = 0;
    }

    /** Why the engine starts no job on the idle lease, once that has lasted. @param runs the lease's */
    Optional<String> stall(Assignment lease, List<Run> runs, long nowS) {
        Delivery delivery = of(lease.leaseId());
        Optional<Run> waiting = runs.stream()
                .filter(run -> run.state() == Run.State.QUEUED)
                .findFirst()
                .filter(_ -> runs.stream().noneMatch(run -> run.state() == Run.State.RUNNING));
        Engine.Wait wait = waiting.map(run -> engine.waiting(run.job())
                        .orElse(new Engine.Wait(Engine.Wait.Cause.ENGINE, "it gives no reason")))
                .filter(found -> found.cause() == Engine.Wait.Cause.ENGINE
                        || Trial.isTrial(waiting.get().job()))
                .orElse(null);
        delivery.waitingS = wait == null ? 0 : delivery.waitingS == 0 ? nowS : delivery.waitingS;
        if (wait == null || nowS - delivery.waitingS < MAX_WAIT_S) {
            return Optional.empty();
        }
        String reason = "the engine does not start its jobs: " + wait.reason();
        if (delivery.fault == null) {
            journal.meter().erase(lease, delivery.trialS > 0 ? delivery.trialS : delivery.waitingS, nowS);
        }
        // The buyer may cancel the job, which must not make the lease look sound.
        delivery.proven = null;
        delivery.failure = reason;
        return Optional.of(reason);
    }

    /** Sets a lease's fault. @param reason null to leave only the failure of its last trial or job */
    void conclude(long leaseId, String reason) {
        Delivery delivery = of(leaseId);
        String fault = reason != null ? reason : delivery.failure;
        if (fault != null && !fault.equals(delivery.fault)) {
            LOG.log(Level.WARNING, "lease " + leaseId + " is not delivered, and not paid: " + fault);
        }
        delivery.fault = fault;
    }

    /** Sets the faults of leases whose GPUs have become unusable, and takes back the time since those were last known to work. */
    void onGpuFaults(Map<Long, String> reasons, long fromS, long nowS) {
        List<Long> fresh =
                reasons.keySet().stream().filter(leaseId -> !hasFault(leaseId)).toList();
        reasons.forEach(this::conclude);
        for (Assignment lease : journal.leases().values()) {
            boolean isLender = !holdings.without(lease, nowS, fresh::contains).equals(lease.slots());
            if (fresh.contains(lease.leaseId()) || isLender) {
                journal.meter()
                        .lower(
                                lease,
                                delivered(lease.leaseId(), holdings.without(lease, nowS, this::hasFault)),
                                fromS,
                                nowS);
            }
        }
    }

    /** The slots as they are metered: without units while the lease has a fault. */
    List<Slot> delivered(long leaseId, List<Slot> slots) {
        return !hasFault(leaseId)
                ? slots
                : slots.stream().map(slot -> new Slot(slot.node(), 0)).toList();
    }

    private boolean hasFault(long leaseId) {
        return journal.deliveries().containsKey(leaseId) && of(leaseId).fault != null;
    }

    List<Syncing.Fault> faults() {
        return journal.deliveries().entrySet().stream()
                .filter(entry -> entry.getValue().fault != null)
                .limit(Syncing.MAX_FAULTS)
                .map(entry -> new Syncing.Fault(entry.getKey(), Jobs.brief(entry.getValue().fault)))
                .toList();
    }

    /** Meters what each lease and run has been delivered until now. */
    void meter(List<Run> runs, Nodes nodes, long nowS) {
        journal.leases().values().forEach(lease -> meter(lease, nodes, nowS));
        for (Run run : runs) {
            Assignment lease = journal.leases().get(run.job().leaseId());
            Journal.Attempt attempt = journal.attempts().get(run.job().name());
            if (lease != null && attempt != null && lease.metering() == Metering.JOB) {
                // The meter's lag must not carry the last seconds of a fault over to the time after it.
                long untilS = hasFault(lease.leaseId()) ? nowS + Meter.ACCOUNTING_LAG_S : nowS;
                journal.meter().run(run, delivered(lease.leaseId(), attempt.slots()), untilS, nodes);
            }
        }
    }

    /** Meters a lease that is billed while idle. Units are not delivered either while the workload that draws them has a fault. */
    void meter(Assignment lease, Nodes nodes, long nowS) {
        if (lease.metering() == Metering.RESERVATION) {
            journal.meter()
                    .reservation(
                            lease,
                            delivered(lease.leaseId(), holdings.without(lease, nowS, this::hasFault)),
                            nowS,
                            nodes);
        }
    }
}
