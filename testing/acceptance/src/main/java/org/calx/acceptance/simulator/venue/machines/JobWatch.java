package org.calx.acceptance.simulator.venue.machines;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.calx.acceptance.simulator.venue.rent.Hours;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.protocol.Work.Slot;
import org.calx.grid.state.Job;
import org.calx.grid.state.Lease;
import org.calx.provider.engine.Run;
import org.calx.service.method.ApiJson;
import org.calx.service.money.journal.PostedEntry;
import tools.jackson.databind.JsonNode;

/** A job runs until it is done, its hours end or its owner ends it, and the venue tells the truth about it. */
final class JobWatch implements Check {
    private static final String NOT_RESTARTED = "job-not-restarted";
    private static final String CUT_BETWEEN_LEASES = "job-cut-between-leases";
    private static final String IDLE_HOURS = "own-hours-idle";

    /** How long an agent takes to follow the venue, at most. */
    private static final long LAG_S = 120;

    /** How long a job waits for its volume, also if its lease starts later. */
    private static final long MAX_WAIT_S = 7 * Draws.DAY_S;

    private final Scene scene;
    private final List<Workload> open = new ArrayList<>();

    JobWatch(Scene scene) {
        this.scene = scene;
    }

    void add(Workload job) {
        open.add(job);
    }

    /** Checks that a quote sells no machines to a customer who has idle ones that could run the workload. */
    void onQuoted(Turn turn, Object workload, int gpus, long hours, JsonNode quoted) {
        if (quoted.hasNonNull("own_hours")
                && quoted.at("/own_hours/held").decimalValue().signum() == 0) {
            return;
        }
        long nowS = scene.nowS();
        scene.liveLeases(turn)
                .filter(lease -> lease.tier() != Tier.SPOT
                        && lease.gpus() >= gpus
                        && lease.resalePrice().isEmpty()
                        && !scene.isOfJob(lease))
                .filter(lease -> lease.startS() < nowS - LAG_S && lease.endS() >= nowS + hours * Draws.HOUR_S)
                .filter(lease -> scene.judgesIfCalm(IDLE_HOURS, lease.provider(), lease.startS(), nowS)
                        && takesNewWork(lease)
                        && isIdle(lease)
                        && !hasNewNeighbour(turn, lease))
                .filter(lease -> !quoted.hasNonNull("own_hours")
                        || !isLentAt(lease, quoted.at("/own_hours/until_s").asLong()))
                .filter(lease -> scene.history
                        .callsOn(lease.leaseId(), "run_job", "submit_job", "check_lease")
                        .noneMatch(call -> call.time().getEpochSecond() > nowS - LAG_S))
                .findFirst()
                .ifPresent(lease -> scene.violate(
                        Promise.HOURS_ARE_PAID_AND_USABLE,
                        IDLE_HOURS,
                        turn.customer(),
                        "pays for new machines for %s while lease %s is idle".formatted(workload, lease.leaseId()),
                        "no-lease-named"));
    }

    /** Whether an older workload will have moved to a lease by a time, because the hours that it uses now end first. */
    private boolean isLentAt(LeaseView lease, long atS) {
        return scene.store
                .leases
                .all()
                .filter(Lease::isLive)
                .flatMap(other -> other.placements.stream())
                .flatMap(node -> node.draws.stream())
                .anyMatch(draw -> draw.leaseId() == lease.leaseId() && draw.unitsAt(atS) > 0);
    }

    /** A node that is hot, has only just recovered or is about to go into maintenance gets no new workloads. */
    private boolean takesNewWork(LeaseView lease) {
        long nowS = scene.nowS();
        var calendar = scene.store.clusters.get(scene.store.leases.get(lease.leaseId()).clusterId).calendar;
        return lease.nodes().stream()
                        .noneMatch(slot -> calendar.hasMaintenance(slot.node(), nowS - LAG_S, nowS + Draws.HOUR_S))
                && scene
                        .world
                        .incidents()
                        .since(Instant.ofEpochSecond(nowS - Draws.DAY_S), Incident.Kind.PROVIDER)
                        .stream()
                        .noneMatch(fault -> fault.target().equals(Breakdowns.GPUS + lease.provider()));
    }

    /** Whether its owner has just started something on its node, which may take its GPUs before the engine knows. */
    private boolean hasNewNeighbour(Turn turn, LeaseView lease) {
        return scene.history
                .calls("run_job", "start_instance")
                .filter(call -> call.customer() == turn.customer()
                        && call.time().getEpochSecond() > scene.nowS() - LAG_S
                        && call.result().path("lease_id").asLong(0) > 0)
                .map(call -> scene.deals.read(
                        turn.customer(), call.result().get("lease_id").asLong()))
                .filter(other -> other.provider().equals(lease.provider()))
                .flatMap(other -> other.nodes().stream())
                .anyMatch(slot ->
                        lease.nodes().stream().anyMatch(own -> own.node().equals(slot.node())));
    }

    private boolean isIdle(LeaseView lease) {
        return scene.clusters
                        .named(lease.provider())
                        .orElseThrow()
                        .engine
                        .idleUnits(scene.deals.of(lease.leaseId()).place())
                == lease.gpus();
    }

    /** Goes on with the jobs whose runs the store still knows. Lost ones are open items. */
    @Override
    public void onStoreBack(String service, List<PostedEntry> lost) {
        for (Workload job : open.stream().filter(this::wasLost).toList()) {
            open.remove(job);
            scene.world.tally().excused("jobs");
        }
    }

    private boolean wasLost(Workload job) {
        return scene.store.jobs.get(job.jobId()) == null
                || scene.runsOf(job.program()).stream()
                        .anyMatch(run -> scene.history.wasLost(run.startS)
                                || !run.isRunning() && scene.history.wasLost(run.endS()));
    }

    @Override
    public void daily() {
        open.removeIf(job -> job.owner().hasLeft() || scene.judges("jobs", job) && isOver(job));
    }

    private boolean isOver(Workload job) {
        JsonNode status = job.status();

        JsonNode view = status.get("job");
        JobState state = ApiJson.MAPPER.treeToValue(view.get("state"), JobState.class);
        List<Execution> runs = scene.runsOf(job.program());
        Deal deal = scene.deals.of(view.get("lease_id").asLong());
        if (runs.size() > 1
                && runs.getFirst().endS() - runs.getFirst().startS > LAG_S
                && scene.judgesIfCalm("job-interruption", runs.getFirst().startS, runs.getFirst().startS)
                && !scene.history.hasHeardOfInterruption(job.owner(), job.submittedS())) {
            scene.violate(
                    Promise.WORK_KEEPS_RUNNING, "owner-not-notified", job, "started again without a notification");
        }
        if (!state.isFinal() || status.get("is_delivering").asBoolean()) {
            scene.files.onProgress(job, status);
            checkOpen(job, state, view, runs, deal);
            return false;
        }
        if (state == JobState.FAILED
                && !scene.history.hasHeard(job.owner(), "job_ended", job.jobId(), job.submittedS())) {

            scene.violate(Promise.WORK_KEEPS_RUNNING, "owner-not-notified", job, "failed without a notification");
        }
        Execution last = runs.isEmpty() ? null : runs.getLast();
        boolean isDone = last != null && last.state() == Run.State.EXITED;
        if (state == JobState.SUCCEEDED && !(isDone && job.program().exitCode() == 0)
                || runs.stream().anyMatch(Execution::isRunning)) {
            scene.violate(
                    Promise.ANSWER_IS_FINAL,
                    "wrong-job-state",
                    job,
                    "is shown as " + state + ", which its program is not");
        } else if (isDone) {
            scene.files.onDone(job, status, last, state == JobState.SUCCEEDED);
        } else if (last != null && deal.view != null) {
            checkCutShort(job, state, view, last, deal);
        } else if (state == JobState.FAILED
                && deal.view != null
                && scene.judgesUnless(
                        "job-cannot-start", hasWaitedInVain(job, deal.stored()) || hadBrokenGpus(job, deal))) {
            scene.violate(
                    Promise.HOURS_ARE_PAID_AND_USABLE,
                    "job-cannot-start",
                    job,
                    "failed: " + view.get("message"),
                    scene.history.circumstances(0, scene.nowS()));
        }
        return true;
    }

    /** A job can wait for its volume, for a deadline's machines, or until its lease is over or given away. */
    private boolean hasWaitedInVain(Workload job, Lease lease) {
        Job stored = scene.store.jobs.get(job.jobId());
        boolean hasWaited = stored.endedS > Math.max(job.submittedS(), lease.startS) + LAG_S;
        return lease.transfer != null
                || lease.origin != Lease.Origin.JOB && !hasHoursAfter(lease, stored.endedS)
                || job.volume() != null && stored.endedS >= job.submittedS() + MAX_WAIT_S
                || hasWaited
                        && (job.volume() != null
                                || stored.deadline != null
                                || lease.endS >= lease.startS + job.limitS());
    }

    /** A job that cannot rent other machines fails while those of its lease are broken and not billed. */
    private boolean hadBrokenGpus(Workload job, Deal deal) {
        long endedS = scene.store.jobs.get(job.jobId()).endedS;
        return deal.stored().renewal == null
                && scene.wasDown(deal.view.provider(), endedS, endedS)
                && Hours.usedUnitS(deal.stored(), endedS - LAG_S, endedS) == 0;
    }

    /** A lease that was rejected, or given up before its start, has no hours although its end lies ahead. */
    private static boolean hasHoursAfter(Lease lease, long timeS) {
        return lease.state != LeaseState.REJECTED && lease.endS > Math.max(lease.startS, timeS);
    }

    private void checkOpen(Workload job, JobState state, JsonNode view, List<Execution> runs, Deal deal) {
        long sinceS = scene.nowS() - Draws.DAY_S / 2;
        if (deal.view == null
                || job.submittedS() > sinceS
                || !scene.judgesIfCalm("job-stuck", deal.view.provider(), sinceS, scene.nowS())) {
            return;
        }
        boolean hasRested =
                scene.executions().noneMatch(run -> run.key.leaseId() == deal.place() && run.endS() > sinceS);
        boolean shouldRun = state == JobState.RUNNING
                || state == JobState.QUEUED
                        && deal.view.startS() < sinceS
                        && deal.view.tier() != Tier.SPOT
                        && !runs.isEmpty();
        if (hasRested && shouldRun) {
            scene.violate(
                    Promise.WORK_KEEPS_RUNNING,
                    "job-stuck",
                    job,
                    "is %s, and its working machines have been idle for half a day: %s"
                            .formatted(state, view.get("message")));
        }
    }

    private boolean isOwnWish(Workload job, Deal deal, long endS) {
        return scene.history
                .callsOf(job.owner(), "cancel_job", "release")
                .anyMatch(call ->
                        Math.abs(call.time().getEpochSecond() - endS) < LAG_S || isDelayedWish(call, job, deal));
    }

    /** Whether a call ended this job during a fault, so that its agent heard of that later. */
    private boolean isDelayedWish(Call call, Workload job, Deal deal) {
        long atS = call.time().getEpochSecond();
        return (call.params().path("job_id").asLong(0) == job.jobId()
                        || call.params().path("lease_id").asLong(0) == deal.id())
                && !scene.history.wasCalm(atS, atS);
    }

    /** Whether its owner has parted with hours that it used, so that its lease has ended early. */
    private boolean hasGivenHoursAway(Workload job, Deal deal, long endS) {
        return deal.view.endS() <= endS + LAG_S
                && scene.history
                        .callsOf(job.owner(), "sell", "resell", "set_idle_floor", "transfer_lease", "release")
                        .anyMatch(call -> deal.lenderIds.contains(
                                call.params().path("lease_id").asLong(0)));
    }

    private boolean wasRentedSince(Deal deal, long timeS) {
        return scene.history
                .calls("rent")
                .anyMatch(call -> call.result().path("lease_id").asLong(0) == deal.id()
                        && call.time().getEpochSecond() >= timeS);
    }

    private void checkCutShort(Workload job, JobState state, JsonNode view, Execution last, Deal deal) {
        String message = view.path("message").asString("");
        LeaseView lease = deal.view;
        if (last.state() == Run.State.LOST) {
            // A job whose lease is over has nothing to start again on.
            boolean isBack = scene.clusters.named(lease.provider()).orElseThrow().engine.truth().downtimes.stream()
                    .anyMatch(down -> down.fromS() == last.endS() && down.toS() <= lease.endS());
            if (state == JobState.FAILED && isBack) {
                scene.violate(
                        Promise.WORK_KEEPS_RUNNING,
                        NOT_RESTARTED,
                        job,
                        "failed on paid machines that work again: " + message,
                        "same-node",
                        job.hasOutputs() ? "checkpoint" : "no-checkpoint");
            }
            return;
        }
        long endS = last.endS();
        boolean isExcused = isOwnWish(job, deal, endS)
                || hasGivenHoursAway(job, deal, endS)
                || lease.tier() == Tier.SPOT
                || !scene.history.wasCalm(Math.min(endS, lease.endS()), endS)
                || view.get("attempt").asInt() > last.key.attempt();
        if (!scene.judgesUnless("job-cut-short", isExcused)) {
            return;
        }
        if (endS < Math.max(lease.endS(), lease.startS() + job.limitS()) - LAG_S) {
            scene.violate(
                    Promise.WORK_KEEPS_RUNNING, "job-cut-short", job, "was ended within its paid hours: " + message);
        } else if (!scene.isOfJob(lease) && deal.buyer == job.owner()) {
            scene.deals
                    .all()
                    .filter(next -> next.buyer == job.owner()
                            && next.view.startS() == lease.endS()
                            && !scene.isOfJob(next.view))
                    .filter(next -> !wasRentedSince(next, endS))
                    .filter(next -> scene.history
                            .callsOn(next.id(), "transfer_lease")
                            .findAny()
                            .isEmpty())
                    .filter(next -> scene.clusters
                            .named(lease.provider())
                            .orElseThrow()
                            .engine
                            .truth()
                            .had(next.place(), neededToContinue(last), endS + LAG_S))
                    .findFirst()
                    .ifPresent(next -> scene.violate(
                            Promise.WORK_KEEPS_RUNNING,
                            CUT_BETWEEN_LEASES,
                            job,
                            "was ended, and its folder deleted, although lease %s continues lease %s on its node"
                                    .formatted(next.id(), deal.id()),
                            deal.isOfContract() && next.isOfContract() ? "contract" : "rentals"));
        }
    }

    /** A run's GPUs, and those of its neighbours in the same lease that have gone on after its end. */
    private List<Slot> neededToContinue(Execution ended) {
        List<Slot> taken = scene.executions()
                .filter(run -> run.key.leaseId() == ended.key.leaseId()
                        && run.startS < ended.endS()
                        && run.endS() > ended.endS())
                .flatMap(run -> run.slots.stream())
                .toList();
        return ended.slots.stream()
                .map(slot -> new Slot(
                        slot.node(),
                        slot.units()
                                + taken.stream()
                                        .filter(other -> other.node().equals(slot.node()))
                                        .mapToInt(Slot::units)
                                        .sum()))
                .toList();
    }
}
