package org.calx.provider.agent;

import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Work;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Run;
import org.calx.provider.engine.Trial;
import org.calx.provider.internal.cluster.Ranks;
import org.calx.service.method.ApiJson;
import tools.jackson.databind.JsonNode;

/**
 * Makes the engine follow the venue's plan. Each {@link #cycle} compares the two and does what is missing, so a step that
 * fails is tried again, and a killed agent has nothing to recover. Without the venue, leases run on until their end.
 */
final class Agent implements AutoCloseable {

    /** A job's start takes a cycle each to fetch, pull, submit and relay. */
    private static final int HURRIED_CYCLES = 15;

    private final Engine engine;
    private final Link link;
    private final InstantSource clock;
    private final Path journalFile;
    private final Journal journal;
    private final Stamps stamps;
    private final Nodes nodes;
    private final Jobs jobs;
    private final Ranks ranks;
    private final ServerSync syncing;
    private final InstanceDisks disks;
    private final Deliveries deliveries;
    private final Outputs outputs;
    private final WorkingFolders folders;
    private final Sessions sessions;
    private final IdleWatch idleWatch;
    private final LoadWatch loadWatch;
    private List<String> features;
    private Set<String> unproven = Set.of();
    private final int heartbeatS;
    private final Steps steps = new Steps();
    private final Holdings holdings;

    private Work.Plan plan;
    private List<Syncing.Session> connections = List.of();
    private Map<Long, Syncing.Details> details = Map.of();
    private List<Run> runs = List.of();
    private JsonNode saved;
    private long revision;

    private long usageS;
    private long nowS;

    /** The venue's own time at the last sync. The estimate {@link #nowS} can step back behind it, and so before a lease's start. */
    private long syncedS;

    private int hurriedCycles;
    /** Whether the last sync failed, so that the venue may mean other leases by the same numbers. */
    private boolean isOutOfSync;

    Agent(Engine engine, Probe probe, Link venue, Path folder, int heartbeatS, InstantSource clock) {
        this.engine = engine;
        this.clock = clock;
        this.heartbeatS = heartbeatS;
        journalFile = Journal.file(folder);
        journal = Disk.load(journalFile, Journal.class).orElseGet(Journal::new);
        stamps = new Stamps(folder, engine, journal);
        link = venue.stampedBy(stamps);
        nodes = new Nodes(engine, probe, journal, folder, heartbeatS);
        disks = new InstanceDisks(engine, link, journal.meter(), folder);
        folders = new WorkingFolders(engine, link, stamps, folder);
        jobs = new Jobs(engine, link, folder, disks);
        ranks = new Ranks(engine, folder);
        syncing = new ServerSync(folder, ranks);
        holdings = new Holdings(engine, journal, folder);
        deliveries = new Deliveries(engine, journal, holdings);
        sessions = new Sessions(engine, link);
        idleWatch = new IdleWatch(engine);
        loadWatch = new LoadWatch(engine);
        outputs = new Outputs(engine, link, folder, clock);
        // The machine may have been restarted, and lost its GPUs.
        journal.deliveries().values().forEach(delivery -> delivery.proven = null);
    }

    /** Ends its transfers, which the next agent resumes. */
    @Override
    public void close() {
        ranks.close();
        jobs.close();
        outputs.close();
        folders.close();
        sessions.close();
        nodes.care().close();
    }

    /** Whether the engine holds no lease. */
    boolean isIdle() {
        return journal.leases().isEmpty();
    }

    /** The leases that buyers may reach. */
    Set<Long> reachable() {
        return holdings.confirmed().stream()
                .filter(leaseId -> journal.leases().get(leaseId).endS() > nowS)
                .filter(leaseId -> !stamps.replaced().contains(leaseId))
                .collect(Collectors.toSet());
    }

    Stamps stamps() {
        return stamps;
    }

    Ranks ranks() {
        return ranks;
    }

    Nodes nodes() {
        return nodes;
    }

    /** Keeps features of the engine from being offered. */
    void setUnproven(Set<String> failed) {
        features = failed.equals(unproven) ? features : null;
        unproven = failed;
    }

    void forgetFeatures() {
        features = null;
    }

    /** Whether a job is new, so that the next cycle should come soon. */
    boolean isHurried() {
        return hurriedCycles > 0;
    }

    void cycle() {
        hurriedCycles = Math.max(0, hurriedCycles - 1);
        isOutOfSync = !steps.attempt("get work", this::fetchPlan);
        nowS = venueS();
        steps.attempt("register nodes", () -> nodes.register(link, nowS));
        // Runs are read before nodes, so that a job that has died with its node is not taken for its own failure.
        boolean hasRuns = steps.attempt("read the accounting", this::readRuns);
        boolean watched = steps.attempt("watch nodes", () -> nodes.watch(this::venueS));
        if (watched) {
            steps.attempt("report health", () -> nodes.report(link));
        }
        if (watched && hasRuns) {
            steps.attempt("follow the plan", this::reconcile);
        }
        steps.attempt("report idle leases", () -> idleWatch.report(link, runs, nodes.readings(), clock.instant()));
        steps.attempt(
                "report loads",
                () -> loadWatch.report(link, reported(), nodes.readings().values(), clock.instant()));
        steps.attempt("save working folders", () -> folders.upload(nowS));
        if (nowS - usageS >= heartbeatS) {
            steps.attempt("report usage", this::reportUsage);
        }
        steps.attempt("save the journal", this::save);
    }

    /** Meters the time since the last cycle as the cycles that a simulation or a rehearsal has skipped would have. */
    void meterSkippedTime() {
        nodes.onSkip(venueS());
        Meter.stepsS(nowS, venueS()).forEach(atS -> deliveries.meter(List.of(), nodes, atS));
        Meter.stepsS(nowS, venueS()).filter(_ -> !isOutOfSync).forEach(disks::meter);
    }

    /** Ends every job and lease, for a provider that leaves. Repeat it until {@link #isIdle}. */
    void vacate() {
        isOutOfSync = false;
        nowS = venueS();
        plan = new Work.Plan(List.of(), List.of());
        if (steps.attempt("read the accounting", this::readRuns)) {
            steps.attempt("follow the plan", this::reconcile);
        }
        steps.attempt("report usage", this::reportUsage);
        steps.attempt("save the journal", this::save);
    }

    private long venueS() {
        return clock.instant().getEpochSecond() + journal.clock().offsetS;
    }

    private void fetchPlan() {
        features = features == null
                ? Outputs.features(engine).stream()
                        .filter(feature -> !unproven.contains(feature))
                        .toList()
                : features;
        Instant before = clock.instant();
        Syncing.Synced synced =
                syncing.call(link, new Syncing.Sync(link.secret(), revision, deliveries.faults(), features));
        Work.Update update = synced.update();
        boolean maySkip = journal.clock().isRehearsal() && venueS() - nowS <= Meter.MAX_UNWATCHED_S;
        journal.clock().observe(before, update.nowS(), clock.instant());
        syncedS = update.nowS();
        if (maySkip) {
            meterSkippedTime();
        }
        if (features.contains(Syncing.DISKS)) {
            steps.attempt("sync disks", () -> disks.sync(update.plan().isPresent(), update.nowS()));
        }
        holdings.sync(link, update.plan().isPresent(), update.nowS());
        Optional<Work.Plan> admitted = update.plan().map(this::admit);
        // What is withheld must be offered again.
        revision = admitted.equals(update.plan()) ? update.revision() : 0;
        if (admitted.filter(next ->
                        plan == null ? !next.jobs().isEmpty() : !plan.jobs().containsAll(next.jobs()))
                .isPresent()) {
            hurriedCycles = HURRIED_CYCLES;
        }
        plan = admitted.orElse(plan);
        Optional.ofNullable(plan).ifPresent(current -> jobs.onPlan(current, isOutOfSync));
        connections = synced.sessions();
        nodes.setVoided(synced.voided());
        if (update.plan().isPresent()) {
            details = synced.details().stream().collect(Collectors.toMap(Syncing.Details::jobId, each -> each));
        }
        for (long leaseId : synced.unreported()) {
            if (!journal.leases().containsKey(leaseId)) {
                journal.meter().close(leaseId, update.nowS());
                usageS = 0;
            }
        }
    }

    private Work.Plan admit(Work.Plan offered) {
        List<JobKey> undelivered = new ArrayList<>(outputs.packed());
        jobs.kept().forEach(run -> undelivered.add(run.job()));
        return stamps.admit(link, offered, undelivered);
    }

    private void readRuns() {
        List<Run> own = engine.runs();
        nodes.onRuns(own, nowS);
        runs = journal.clock().venue(ranks.join(own, nodes::isInDoubt, journal::awaitsPacking));
    }

    private List<Run> reported() {
        return runs.stream().filter(ranks::reports).toList();
    }

    private void reconcile() {
        Map<Long, Assignment> wanted = (plan == null
                        ? List.copyOf(journal.leases().values())
                        : plan.leases())
                .stream()
                        .filter(lease -> hasBegun(lease) && nowS < lease.endS())
                        .collect(Collectors.toMap(Assignment::leaseId, lease -> lease));
        Map<Long, String> gpuFaults = nodes.leaseFaults();
        deliveries.onGpuFaults(gpuFaults, nodes.checkedS(), nowS);
        deliveries.meter(runs, nodes, nowS);
        Set<JobKey> ordered = (plan == null
                        ? runs.stream().map(Run::job)
                        : plan.jobs().stream().map(JobKey::of))
                .filter(job -> wanted.containsKey(job.leaseId()))
                .collect(Collectors.toSet());
        Set<Long> busy = new HashSet<>();
        for (Run run : runs) {
            boolean isWantedTrial =
                    Trial.isTrial(run.job()) && wanted.containsKey(run.job().leaseId());
            if (!run.hasEnded() && !ordered.contains(run.job()) && !isWantedTrial) {
                busy.add(run.job().leaseId());
                steps.attempt("cancel " + run.job().name(), () -> engine.cancel(run.job()));
            }
        }
        new RunReports(jobs, journal, nodes, steps, this::reportUsage).send(reported(), plan, gpuFaults.keySet(), nowS);
        steps.attempt(
                "save checkpoints",
                () -> outputs.checkpoint(plan == null ? List.of() : plan.jobs(), reported(), details));
        busy.addAll(new EndedRuns(engine, journal, outputs, nodes, steps, this::save).collect(runs, wanted.keySet()));
        sessions.follow(connections.stream()
                .filter(session -> wanted.containsKey(session.leaseId())
                        && holdings.confirmed().contains(session.leaseId()))
                .toList());
        Set<Long> held = new HashSet<>(engine.held());
        held.addAll(journal.leases().keySet());
        held.stream()
                .filter(leaseId -> !wanted.containsKey(leaseId) && !busy.contains(leaseId))
                .forEach(leaseId -> steps.attempt("release lease " + leaseId, () -> release(leaseId)));
        journal.deliveries()
                .keySet()
                .removeIf(leaseId ->
                        !wanted.containsKey(leaseId) && !journal.leases().containsKey(leaseId));

        for (Assignment lease : holdings.inOrder(wanted.values(), nowS)) {
            folders.forget(lease.leaseId());
            if (!busy.contains(lease.leaseId())) {
                List<Run> own = runs.stream()
                        .filter(run -> run.job().leaseId() == lease.leaseId())
                        .toList();
                steps.attempt(
                        "serve lease " + lease.leaseId(),
                        () -> deliveries.conclude(lease.leaseId(), serve(lease, own, gpuFaults.get(lease.leaseId()))));
            }
        }
    }

    private boolean hasBegun(Assignment lease) {
        return lease.startS() <= (journal.leases().containsKey(lease.leaseId()) ? Math.max(nowS, syncedS) : nowS);
    }

    private void release(long leaseId) {
        if (!folders.pack(leaseId, runs)) {
            return;
        }
        reported().stream()
                .filter(run -> run.job().leaseId() == leaseId
                        && journal.attempts().containsKey(run.job().name()))
                .forEach(jobs::keep);
        // The engine forgets the lease's accounting, so what was metered from it must be safe first.
        save();
        holdings.release(leaseId);
        folders.forget(leaseId);
        journal.attempts()
                .keySet()
                .removeIf(name -> JobKey.parse(name).orElseThrow().leaseId() == leaseId);
        journal.meter().close(leaseId, nowS);
        usageS = 0;
    }

    /** Holds a lease and starts its jobs. @return why it does not work, or null */
    private String serve(Assignment lease, List<Run> own, String gpuFault) {
        try {
            if (!holdings.hold(lease, nowS, () -> deliveries.meter(lease, nodes, nowS))) {
                return gpuFault;
            }
        } catch (ToolException e) {
            return "the engine cannot hold it: " + e.getMessage();
        }
        if (gpuFault != null || plan == null || journal.hasFailed(lease.slots())) {
            return gpuFault;
        }
        try {
            if (!nodes.care().isPending(lease.leaseId(), nowS) && deliveries.prove(lease, own, nowS)) {
                // The lease works again, even if a job must wait for the venue.
                deliveries.conclude(lease.leaseId(), null);
                new Submissions(jobs, ranks, outputs, journal, details, this::save, nowS)
                        .submit(lease, plan.jobs(), own);
            }
        } catch (ToolException e) {
            if (own.stream().anyMatch(run -> run.state() == Run.State.RUNNING)) {
                throw e;
            }
            deliveries.fail(lease, "the engine cannot start a job: " + e.getMessage(), nowS);
        }
        return deliveries.stall(lease, own, nowS).orElse(null);
    }

    private void reportUsage() {
        if (isOutOfSync) {
            throw new ToolException("usage waits until the venue has confirmed the leases");
        }
        stamps.replaced().forEach(journal.meter()::forget);
        journal.reportUsage(link, clock, this::save, stamps::onConfirmed);
        usageS = nowS;
    }

    private void save() {
        JsonNode state = ApiJson.MAPPER.valueToTree(journal);
        if (!state.equals(saved)) {
            Disk.save(journalFile, state);
            saved = state;
        }
    }
}
