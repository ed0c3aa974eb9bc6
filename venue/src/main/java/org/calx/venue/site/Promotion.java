package org.calx.venue.site;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.calx.api.internal.env.Waits;
import org.calx.api.internal.file.DurableFiles;
import org.calx.api.internal.file.StrictFiles;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.cluster.Fence;
import org.calx.cluster.LogPromotion;
import org.calx.cluster.LoggedCommand;
import org.calx.cluster.StoppedNode;
import org.calx.model.GapKind;
import org.calx.service.supervisor.AdminClient;
import org.calx.service.supervisor.Supervisor;
import org.calx.venue.Deployment;
import org.calx.venue.JsonFile;
import org.calx.venue.RegisteredService;
import org.calx.venue.SiteState;
import org.calx.venue.Sites;
import org.calx.venue.VenueDefinition;
import org.calx.venue.VenueFile;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueProcess;
import org.calx.venue.backup.Restore;
import org.calx.venue.backup.restore.LossMark;
import org.calx.venue.folder.LiveMark;
import tools.jackson.databind.JsonNode;

/** Makes a standby the primary. If it is interrupted, running it again goes on where it was. */
public final class Promotion {
    private static final Duration CATCH_UP = Duration.ofSeconds(60);

    /** Without the old site's link no last cut comes, but its nodes still send the end of the log. */
    private static final Duration LOG_ONLY = Duration.ofSeconds(3);

    private static final Duration FOLLOWER_STOP = Duration.ofMinutes(2);
    private static final Duration OPENING = Duration.ofMinutes(10);
    private static final long RETRY_NS = Duration.ofMillis(200).toNanos();

    /** The decision, which is saved before anything is removed. */
    record Decision(LogPromotion.Fork fork, long dropped) {}

    private final VenueFolder folder;
    private final Sites sites;
    private final CutStore copies;
    private final Consumer<String> notices;

    public Promotion(VenueFolder folder, Consumer<String> notices) {
        this.folder = folder;
        this.notices = notices;
        sites = Sites.require(folder);
        copies = new CutStore(folder);
    }

    /**
     * Fences the old site and makes this folder a venue's. A running {@code calx up} then opens it.
     *
     * @param force go on although the old site cannot be fenced or does not hand over everything
     * @throws UserError if it cannot be done; the message says whether the old site still runs
     */
    public PromotionReport run(boolean force) {
        LiveMark.refuseCopy(folder, "be promoted");
        if (!SiteState.isStandby(folder)) {
            throw new UserError(
                    ExitCode.CONFLICT,
                    "site " + sites.self().name() + " is no standby; promote takes the standby's folder");
        }
        // A second promotion that outlasted the first would cut the open venue's log back to the fork.
        try (FileChannel lock = FileChannel.open(
                CutStore.createPrivate(folder.site()).resolve("promotion.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                throw new OverlappingFileLockException();
            }
            return runAlone(force);
        } catch (OverlappingFileLockException e) {
            throw new UserError(ExitCode.CONFLICT, "another calx venue site promote is at work on " + folder.path(), e);
        } catch (IOException e) {
            throw new UserError(ExitCode.FAILED, folder.site() + " cannot be written: " + e, e);
        }
    }

    private PromotionReport runAlone(boolean force) {
        SiteState state = SiteState.of(folder, sites);
        OldSite old = new OldSite(folder, sites.other(), state.epoch());
        if (state.role() != SiteState.Role.PROMOTING) {
            SiteReport.requireRole(folder, sites, SiteState.Role.STANDBY);
            checkFolder(folder);
            boolean isFenced = suspend(old, force);
            state = state.with(SiteState.Role.PROMOTING)
                    .with(isFenced ? SiteState.Other.IDLE : SiteState.Other.UNFENCED);
            state.save(folder);
        }
        if (!await(FOLLOWER_STOP, () -> !StoppedNode.isInUse(folder.nodeData(0)))) {
            throw new UserError(
                    ExitCode.CONFLICT,
                    "another process still uses " + folder.nodeData(0) + "; stop it and promote again");
        }
        try {
            CutStore.Applied applied;
            Decision decision;
            try (LogPromotion log = LogPromotion.open(folder.nodeData(0));
                    copies) {
                copies.recover();
                applied = copies.applied().orElseThrow();
                decision = decide(log, applied);
                log.truncate(decision.fork());
            }
            // A fence in the copy proves nothing by itself: it may be an earlier one, which was lifted.
            boolean isAtEnd =
                    state.other() == SiteState.Other.IDLE && decision.fork().hasFence() && !applied.hasDiverged();
            install(
                    VenueFile.read(folder),
                    applied.cut(),
                    !isAtEnd || !applied.cut().isFinal());
            if (!isAtEnd) {
                LossMark.write(folder, GapKind.TAKEOVER);
            }
            IoUtil.deleteIfExists(LiveMark.timelineFile(folder).toFile());
            return finish(state, old, applied, decision, isAtEnd);
        } catch (IOException | IllegalStateException e) {
            throw new UserError(
                    ExitCode.FAILED,
                    "the promotion has stopped, and goes on if you run it again: " + e.getMessage(),
                    e);
        }
    }

    /** Finds what would keep the venue closed while the old site is still untouched. */
    static void checkFolder(VenueFolder folder) {
        CutStore.Applied applied = new CutStore(folder)
                .applied()
                .orElseThrow(() -> new UserError(
                        ExitCode.CONFLICT,
                        "this standby has no copy of the stores and keys yet; see calx venue site status"));
        for (RegisteredService service : VenueFile.read(folder).services()) {
            if (applied.cut().stores().containsKey(service.name())) {
                Restore.requireUnused(service.name(), service.store().orElseThrow());
            }
        }
    }

    /** @return whether the old site takes no commands any more */
    private boolean suspend(OldSite old, boolean force) {
        String name = "site " + old.site().name();
        SiteReport report = SiteReport.of(folder);
        String age = " The copy here is " + report.lagMs() / 1_000 + " s old.";
        if (!old.canBeFenced()) {
            require(
                    force,
                    name + " cannot be fenced: a majority of its nodes does not answer. It may still be trading."
                            + " Cut it off from customers or switch it off, then run again with --force." + age);
            return false;
        }
        // One that is only slow catches up once the primary is suspended.
        boolean isFollowing = report.problem() == null
                || Follower.BEHIND.equals(report.problem()) && report.lagMs() < CATCH_UP.toMillis() / 2;
        require(
                force || isFollowing,
                name + " still runs, and this standby is not up to date: " + report.problem()
                        + ". Wait, or accept a loss with --force." + age);
        if (!old.fence(Fence.of(Fence.Stage.SUSPEND))) {
            require(force, name + " stopped answering while it was being fenced; run again, or with --force");
            return false;
        }
        notices.accept(name + " is suspended; taking its last commands and changes");
        boolean hasLinks = SiteState.ask(folder, old.site()).isPresent()
                && SiteState.ask(folder, sites.self()).isPresent();
        boolean isComplete = await(hasLinks ? CATCH_UP : LOG_ONLY, () -> SiteState.ask(folder, sites.self())
                .filter(status -> status.path("complete").asBoolean(false))
                .isPresent());
        require(
                force || isComplete,
                name + " is suspended, but this standby has not got everything; see calx venue site status."
                        + " Run again, accept a loss with --force, or resume that site with calx venue site unfence there");
        return true;
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new UserError(ExitCode.UNAVAILABLE, otherwise);
        }
    }

    private Decision decide(LogPromotion log, CutStore.Applied applied) throws IOException {
        Path file = folder.site().resolve("decision.json");
        Optional<Decision> earlier = JsonFile.read(file, Decision.class);
        if (earlier.isPresent()) {
            return earlier.get();
        }
        // A store that lacks one of its service's commands would send it again.
        Predicate<LoggedCommand.Header> mayKeep = command -> !applied.hasDiverged()
                && (command.isHousekeeping() || !applied.cut().senders().contains(command.senderId()));
        long[] dropped = {0};
        LogPromotion.Fork fork;
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(droppedFile()))) {
            fork = log.findFork(applied.cut().event(), mayKeep, LostCommands.filter(Long.MAX_VALUE, lost -> {
                out.println(lost.json());
                dropped[0]++;
            }));
            if (out.checkError()) {
                throw new IOException(droppedFile() + " cannot be written");
            }
        }
        JsonFile.sync(droppedFile());
        Decision decision = new Decision(fork, dropped[0]);
        JsonFile.write(file, decision);
        return decision;
    }

    private Path droppedFile() {
        return folder.site().resolve("dropped.jsonl");
    }

    private void install(VenueDefinition venue, Cut cut, boolean mayBeBehind) throws IOException {
        for (RegisteredService service : venue.services()) {
            Path copy = copies.copyOf(service.name());
            if (cut.stores().containsKey(service.name()) && StrictFiles.existsUnchecked(copy)) {
                Restore.installStore(copy, service.name(), service.store().orElseThrow(), mayBeBehind);
                Files.deleteIfExists(copy);
            }
        }
        Files.createDirectories(folder.powerPrices());
        Path first = folder.nodeData(0);
        for (int node : venue.deployment().localNodes(folder)) {
            if (node > 0 && !StrictFiles.existsUnchecked(folder.nodeData(node))) {
                Path next = folder.site().resolve("node");
                IoUtil.delete(next.toFile(), false);
                try (Stream<Path> files = Files.walk(first)) {
                    for (Path file : files.toList()) {
                        Files.copy(file, next.resolve(first.relativize(file).toString()));
                    }
                }
                DurableFiles.publish(next, folder.nodeData(node));
            }
        }
    }

    private PromotionReport finish(
            SiteState state, OldSite old, CutStore.Applied applied, Decision decision, boolean isAtEnd) {
        LogPromotion.Fork fork = decision.fork();
        String digest = SiteReport.text(fork.digest());
        boolean isFenced = state.other() == SiteState.Other.IDLE;
        if (isFenced) {
            old.fence(new Fence(Fence.Stage.STOP, fork.event(), digest));
        }
        new SiteState(state.name(), SiteState.Role.PRIMARY, state.epoch() + 1, state.other(), fork.event(), digest)
                .save(folder);
        List<String> lacks = new ArrayList<>(sites.missingServices(folder));
        sites.pinned().paths().stream()
                .filter(path -> !sites.pinned().allows(sites.self())
                        || sites.withholds()
                                && !StrictFiles.existsUnchecked(folder.path().resolve(path)))
                .forEach(lacks::add);
        PromotionReport report = new PromotionReport(
                state.name(),
                old.site().name(),
                state.epoch() + 1,
                isFenced,
                fork.event(),
                fork.timestampNs() == 0
                        ? null
                        : Instant.EPOCH.plusNanos(fork.timestampNs()).toString(),
                digest,
                applied.verifiedEvent() == fork.event(),
                isAtEnd,
                decision.dropped(),
                droppedFile().toString(),
                isAtEnd && applied.cut().isFinal()
                        ? null
                        : Instant.ofEpochMilli(applied.asOfMs()).toString(),
                lacks);
        JsonFile.write(folder.site().resolve("promotion.json"), report);
        return report;
    }

    /** Waits for the running {@code calx up} to open the venue. @return what the operator has to do; empty once it is open */
    public Optional<String> awaitOpen() {
        String path = VenueFolder.quoted(folder.path());
        if (sites.self().deployment().localNodes(folder).size()
                < sites.self().nodes().size()) {
            return Optional.of(
                    "Copy " + path
                            + " to the site's other machines, as docs/operating/second-site.md describes, and run calx up on each.");
        }
        BooleanSupplier isDown = () ->
                Supervisor.pidFile(folder.run(), Supervisor.NAME).running().isEmpty();
        BooleanSupplier isOpen = () -> {
            List<VenueProcess> processes = VenueProcess.all(folder);
            boolean gatewaysOff = VenueProcess.areGatewaysOff(folder);
            return processes.stream().anyMatch(process -> process.kind() == Deployment.Admin.GATEWAY)
                    && processes.stream()
                            .filter(process -> process.kind() != Deployment.Admin.MAKER)
                            .filter(process -> !(gatewaysOff && process.needsGateway()))
                            .allMatch(process -> AdminClient.isReady(process.admin()));
        };
        // Between following and opening, the supervisor is gone for a moment.
        await(OPENING, () -> isOpen.getAsBoolean() || !await(LOG_ONLY, () -> !isDown.getAsBoolean()));
        if (isOpen.getAsBoolean()) {
            return VenueProcess.areGatewaysOff(folder)
                    ? Optional.of(
                            "The venue runs without a gateway. To let customers in, stop it and run: calx up " + path)
                    : Optional.empty();
        }
        return Optional.of(
                isDown.getAsBoolean()
                        ? "Open the venue with: calx up " + path
                        : "The venue is not open yet; see: calx status " + path);
    }

    private static boolean await(Duration timeout, BooleanSupplier condition) {
        return Waits.until(condition, timeout, RETRY_NS);
    }

    /**
     * Lets a site that was suspended for a promotion go on.
     *
     * @param force go on although the other site does not answer
     * @throws UserError unless the other site answers that it is still the standby
     */
    public static void unfence(VenueFolder folder, boolean force) {
        Sites sites = Sites.require(folder);
        SiteState state = SiteState.of(folder, sites);
        Fence fence = SiteState.fence(folder)
                .orElseThrow(() -> new UserError(ExitCode.CONFLICT, "site " + state.name() + " is not fenced"));
        Optional<JsonNode> answer = SiteState.ask(folder, sites.other());
        boolean isStandby = answer.filter(
                        status -> "standby".equals(status.path("role").asString(""))
                                && status.path("epoch").asLong(-1) == state.epoch())
                .isPresent();
        String other = "site " + sites.other().name();
        if (fence.stage() == Fence.Stage.STOP || answer.isPresent() && !isStandby) {
            throw new UserError(ExitCode.CONFLICT, other + " has been promoted, or is being promoted");
        }
        require(
                force || isStandby,
                other
                        + " does not answer. If it is lost, or you are sure that it has not been promoted, run again with --force");
        folder.allNodeData().forEach(Fence.of(Fence.Stage.LIFTED)::write);
    }
}
