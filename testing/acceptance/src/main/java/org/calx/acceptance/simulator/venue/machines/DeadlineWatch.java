package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.calx.acceptance.simulator.venue.LoggedEvent;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.api.event.ExchangeEvent;
import org.calx.provider.engine.Run;
import org.calx.service.money.journal.PostedEntry;
import tools.jackson.databind.JsonNode;

/** A job with a deadline costs no more than its quote. It is done in time unless machines or the venue fail, or its owner ends it. */
final class DeadlineWatch implements Check {
    private final Scene scene;
    private final List<Promised> open = new ArrayList<>();

    /** The accounts that supervision may have restricted, whose jobs then do not start. */
    private final Set<Integer> investigated = new HashSet<>();

    private record Promised(Workload job, long dueS, BigDecimal maxTotal, boolean wasBlocked) {}

    DeadlineWatch(Scene scene) {
        this.scene = scene;
    }

    void add(Workload job, long dueS, BigDecimal maxTotal) {
        open.add(new Promised(job, dueS, maxTotal, isBlocked(job.owner().accountId())));
    }

    /** The exchange holds no rent of an account whose kill switch the venue has pulled. */
    private boolean isBlocked(int accountId) {
        for (LoggedEvent logged : scene.world.venue().events().reversed()) {
            if (logged.event() instanceof ExchangeEvent.KillSwitchSet set && set.accountId() == accountId) {
                return set.byVenue();
            }
        }
        return false;
    }

    @Override
    public void onStoreBack(String service, List<PostedEntry> lost) {
        open.removeIf(each -> scene.store.jobs.get(each.job.jobId()) == null);
    }

    @Override
    public void onCall(Call call) {
        if ("private/supervision.open_case".equals(call.method())) {
            investigated.add(call.params().path("account_id").asInt(0));
        }
    }

    @Override
    public void daily() {
        open.removeIf(each -> each.job.owner().hasLeft()
                || scene.nowS() > each.dueS && scene.judges("deadline-jobs", each.job) && isOver(each));
    }

    private boolean isOver(Promised promised) {
        Workload job = promised.job;
        JsonNode view = job.owner().api().readAll(GRID + "get_job_runs", "jobs", "").stream()
                .filter(each -> each.get("job_id").asLong() == job.jobId())
                .findFirst()
                .orElseThrow();
        BigDecimal lateTax = scene.deals.lateTax(stored -> stored.id == job.jobId());
        if (Money.exceeds(view.get("cost").decimalValue(), promised.maxTotal.add(lateTax))) {
            scene.violate(
                    Promise.QUOTE_IS_KEPT,
                    "deadline-job-above-quote",
                    job,
                    "has cost " + view.get("cost") + " of " + promised.maxTotal);
        }
        boolean isOnTime = scene.runsOf(job.program()).stream()
                .anyMatch(run -> run.state() == Run.State.EXITED && run.endS() <= promised.dueS);
        if (scene.judgesUnless("deadline-missed", !isOnTime && isExcused(promised, view)) && !isOnTime) {
            scene.violate(Promise.QUOTE_IS_KEPT, "deadline-missed", job, "is late: " + view);
        }
        return !JobUsers.isOpen(view);
    }

    private boolean isExcused(Promised promised, JsonNode view) {
        Workload job = promised.job;
        boolean isOwnWish = scene.history
                .callsOf(job.owner(), "cancel_job", "release")
                .map(Call::params)
                .anyMatch(params -> params.path("job_id").asLong(0) == job.jobId()
                        || params.path("lease_id").equals(view.get("lease_id")));
        return isOwnWish
                || promised.wasBlocked
                || investigated.contains(job.owner().accountId())
                || !scene.history.wasCalm(job.submittedS(), promised.dueS)
                || scene.clusters.truths().anyMatch(truth -> truth.wasDown(job.submittedS(), promised.dueS));
    }
}
