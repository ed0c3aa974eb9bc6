package org.calx.grid.serve;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.calx.grid.api.internal.Needing.Startup;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.relay.Probe;
import org.calx.grid.relay.Target;
import org.calx.grid.state.Instance;
import org.calx.grid.state.Job;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Transactions;

/** Finds out whether an instance that runs also works: one of its ports takes connections, or without ports its command goes on. */
public final class Startups {
    private static final long COMMAND_S = 5;

    /** Without a command, its owner may mean to start the server by hand. */
    private static final long ENTRY_POINT_S = 20;

    /** Long enough to download and load a model. */
    private static final long SERVER_S = Duration.ofMinutes(20).toSeconds();

    private static final long LATE_CHECK_S = 15;

    private final Transactions transactions;
    private final GridClock clock;
    private final Table<Job> jobs;
    private final Endpoints endpoints;
    private final Map<Target, Check> checks = new HashMap<>();

    private record Check(CompletableFuture<Probe.Result> result, int turn, long timeS, boolean wasUnreachable) {}

    /** Watches this grid's instances. */
    public Startups(Transactions transactions, GridClock clock, Table<Job> jobs, Endpoints endpoints) {
        this.transactions = transactions;
        this.clock = clock;
        this.jobs = jobs;
        this.endpoints = endpoints;
    }

    /** Call it every second. */
    public void doWork() {
        Map<Target, Check> earlier = Map.copyOf(checks);
        checks.clear();
        for (Job job : jobs.open().stream().filter(this::awaitsPort).toList()) {
            endpoints.target(job).ifPresent(target -> checks.put(target, advance(job, target, earlier.get(target))));
        }
    }

    private Check advance(Job job, Target target, Check last) {
        Probe.Health health = last != null && last.result.state() == Future.State.SUCCESS
                ? last.result.resultNow().health()
                : null;
        if (health == Probe.Health.HEALTHY) {
            transactions.transact(() -> job.readyAttempt = job.attempt);
            return last;
        }
        if (last != null
                && (!last.result.isDone() || ageS(job) > SERVER_S && clock.nowS() - last.timeS < LATE_CHECK_S)) {
            return last;
        }
        int turn = last == null ? 0 : (last.turn + 1) % job.ports.size();
        int port = List.copyOf(job.ports.values()).get(turn);
        return new Check(
                endpoints.relay().probe(Probe.CONNECTION, target, port),
                turn,
                clock.nowS(),
                health == Probe.Health.UNREACHABLE);
    }

    private long ageS(Job job) {
        return clock.nowS() - job.startedS;
    }

    private static boolean isWatched(Job job) {
        return job != null
                && job.state == JobState.RUNNING
                && job.readyAttempt != null
                && job.readyAttempt != job.attempt;
    }

    private boolean awaitsPort(Job job) {
        return isWatched(job) && !job.ports.isEmpty() && endpoints.relay().port() != 0;
    }

    /** Empty if an instance works, or does not run. */
    public Optional<Startup> of(Instance instance) {
        Job job = jobs.get(instance.jobId);
        if (!isWatched(job)) {
            return Optional.empty();
        }
        boolean hasCommand = !instance.command.isBlank();
        if (awaitsPort(job) && hasCommand) {
            return Optional.of(ageS(job) < SERVER_S ? Startup.PENDING : Startup.OVERDUE);
        }
        return Optional.of(Startup.PENDING)
                .filter(_ -> awaitsPort(job) ? ageS(job) < ENTRY_POINT_S : hasCommand && ageS(job) < COMMAND_S);
    }

    /** Why an instance's URLs do not work yet. */
    public Optional<String> note(Instance instance) {
        return Optional.ofNullable(jobs.get(instance.jobId))
                .filter(this::awaitsPort)
                .map(job -> endpoints
                                .target(job)
                                .map(checks::get)
                                .filter(Check::wasUnreachable)
                                .isPresent()
                        ? "its provider's agent has not reached the venue's relay yet"
                        : "nothing listens on port " + String.join(" or ", job.ports.keySet()) + " yet");
    }
}
