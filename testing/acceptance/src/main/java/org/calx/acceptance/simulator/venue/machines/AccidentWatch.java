package org.calx.acceptance.simulator.venue.machines;

import java.util.List;
import org.calx.acceptance.simulator.venue.rent.Hours;
import org.calx.acceptance.simulator.venue.rent.Mirror;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.grid.api.Instancing.InstanceState;
import org.calx.grid.state.Account;
import org.calx.grid.state.Instance;
import org.calx.grid.state.Job;
import org.calx.grid.state.Lease;
import org.calx.service.money.journal.PostedEntry;
import org.calx.service.store.Transaction;

/** Only its owner's limits end a renewing job or instance, and all leases of a job stay within its one budget. */
record AccidentWatch(Scene scene) implements Check {
    private static final String ENDED = "ended-by-accident";
    private static final String OVERSPENT = "job-above-budget";

    @Override
    public void onCommit(String service, Transaction sql, List<PostedEntry> entries) {
        if (JournalFeed.GRID.equals(service)) {
            scene.store.jobs.changes().forEach(this::checkJob);
            scene.store.instances.changes().forEach(this::checkInstance);
        }
    }

    private void checkJob(Mirror.Change<Job> change) {
        Job before = change.before();
        Job job = change.after();
        if (before == null
                || !before.isOpen()
                || job.serviceId != 0
                || job.orphanedS != 0
                || !job.isCutShort && !job.isWaiting()) {
            return;
        }
        Lease lease = scene.store.leases.get(before.leaseId);
        if (lease == null || !hasExpiredWithinLimits(lease)) {
            return;
        }
        Instance instance = scene.store.instances.get(job.instanceId);
        scene.world.tally().judged(ENDED);
        if (instance == null ? job.isCutShort : instance.orphanedS == 0 && !lease.use.isInterrupted) {
            scene.violate(
                    Promise.WORK_KEEPS_RUNNING,
                    ENDED,
                    "job " + job.id,
                    "has ended within its limits: " + lease.renewal.problem);
        }
    }

    /** An instance that its owner stops has no message. */
    private void checkInstance(Mirror.Change<Instance> change) {
        Instance instance = change.after();
        Lease lease = change.before() == null ? null : scene.store.leases.get(change.before().leaseId);
        boolean isStoppedByVenue = instance.state == InstanceState.STOPPED
                && instance.message != null
                && instance.isPlaced()
                && !instance.isDiskMissing;
        if (isStoppedByVenue
                && lease != null
                && lease.use.isInterrupted
                && lease.renewal != null
                && scene.store.jobs.get(instance.jobId).isCutShort) {
            scene.violate(
                    Promise.WORK_KEEPS_RUNNING,
                    ENDED,
                    "instance " + instance.name,
                    "does not wait: " + instance.message);
        }
    }

    private boolean hasExpiredWithinLimits(Lease lease) {
        if (!lease.use.hasExpired
                || lease.origin != Lease.Origin.JOB
                || lease.renewal == null
                || lease.use.placeId != 0) {
            return false;
        }
        Account owner = scene.store.account(lease.accountId);
        long neededMicros =
                Hours.rentMicros(lease, lease.startS, lease.endS) + 2 * lease.units * lease.renewal.priceMicros;
        boolean isPriceUnchanged = lease.renewal.rise == null
                && !lease.hasOfferPrice
                && lease.heldTaxBps.isEmpty()
                && lease.addedTaxMicros == 0;
        return isPriceUnchanged
                && !lease.use.isOwnHoursOnly
                && neededMicros <= lease.renewal.budgetMicros
                && owner.budgetMicros == null
                && !owner.userBudgetsMicros.containsKey(lease.userId);
    }

    @Override
    public void daily() {
        scene.history
                .calls("run_batch")
                .filter(call -> call.isOk() && call.params().has("budget"))
                .forEach(this::checkBudget);
    }

    private void checkBudget(Call call) {
        long jobId = call.result().get("job_id").asLong();
        List<Lease> leases = scene.store
                .leases
                .all()
                .filter(lease -> lease.use.jobId == jobId)
                .toList();
        boolean wasRaised = leases.stream().anyMatch(lease -> scene.history
                .callsOn(lease.id, "set_renewal", "extend")
                .findAny()
                .isPresent());
        boolean wasLost =
                scene.history.faults(call.time().getEpochSecond(), scene.nowS()).anyMatch(History::isLoss);
        if (!scene.judgesUnless(OVERSPENT, wasRaised || wasLost)) {
            return;
        }
        long billedMicros = leases.stream()
                .mapToLong(lease -> lease.billedMicros - lease.addedTaxMicros)
                .sum();
        if (Money.exceeds(
                Money.ofMicros(billedMicros), call.params().get("budget").decimalValue())) {
            scene.violate(
                    Promise.QUOTE_IS_KEPT,
                    OVERSPENT,
                    "job " + jobId,
                    "has cost %s with a budget of %s"
                            .formatted(
                                    Money.ofMicros(billedMicros), call.params().get("budget")));
        }
    }
}
