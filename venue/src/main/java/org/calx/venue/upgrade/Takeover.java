package org.calx.venue.upgrade;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.api.internal.env.Waits;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueHealth;
import org.calx.venue.VenueProcess;

/** Has the new build's {@code calx up} take a running venue over, and reports its steps. */
final class Takeover {
    private static final long CHECK_NS = Duration.ofMillis(200).toNanos();
    private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(5);

    private final VenueFolder folder;
    private final Consumer<String> report;
    private ProcessHandle supervisor;
    private List<String> unreadyBefore;
    private int reported;

    Takeover(VenueFolder folder, Consumer<String> report) {
        this.folder = folder;
        this.report = report;
    }

    /** @throws UserError if it fails, once the old build is ready again */
    void run(Launch old, Launch next) {
        supervisor = ProcessHandle.of(old.pid()).orElseThrow();
        unreadyBefore = Upgrade.unready(folder);
        List<String> upgrading =
                Stream.concat(up(next).stream(), Stream.of(Upgrade.UP_OPTION)).toList();
        Handover.Stage first = old.takesHandover() ? Handover.Stage.REQUESTED : Handover.Stage.REPLACING;
        new Handover(first, old.pid(), up(old), upgrading, List.of()).begin(folder);
        if (!old.takesHandover()) {
            // Asked to stop, it would stop every node. Killed, it leaves its processes running.
            supervisor.destroyForcibly();
            await(() -> !isAlive(), ANSWER_TIMEOUT);
            start(upgrading);
        } else if (!await(() -> state().stage() != Handover.Stage.REQUESTED, ANSWER_TIMEOUT)) {
            Handover.remove(folder);
            throw new UserError(ExitCode.UNAVAILABLE, "calx up does not answer; nothing was changed");
        }
        while (isAlive() && !follow().stage().isOver()) {
            LockSupport.parkNanos(CHECK_NS);
        }
        if (!state().stage().isOver()) {
            start(Handover.rollBack(folder, "the new build's calx up has ended"));
        }
        Handover end = follow();
        Handover.remove(folder);
        if (end.stage() == Handover.Stage.FAILED) {
            await(() -> !isAlive() || isReady(), RESTART_TIMEOUT);
            throw new UserError(
                    ExitCode.FAILED,
                    end.notes().getLast()
                            + (isReady() ? ", and runs" : ", but is not ready; see calx status " + folder.path()));
        }
    }

    /** It runs as the primary already, so it need not wait for another site. */
    private List<String> up(Launch launch) {
        return VenueProcess.areGatewaysOff(folder)
                ? launch.command("up", folder.path().toString(), "--alone", "--no-gateway")
                : launch.command("up", folder.path().toString(), "--alone");
    }

    private void start(List<String> command) {
        Path log = folder.logs().resolve("up.log");
        supervisor = Launch.startDetached(command, log).toHandle();
        report.accept("calx up now runs in the background as process " + supervisor.pid() + " and writes to " + log);
    }

    /** A process that has exited and is not reaped yet has no command. Neither has one, for a moment, that replaces its program. */
    private boolean isAlive() {
        return supervisor.isAlive() && await(() -> supervisor.info().command().isPresent(), Duration.ofSeconds(2));
    }

    /** The old build stops what is left and then starts its own processes, so only its children count. */
    private boolean isReady() {
        Set<Long> own = Stream.concat(Stream.of(supervisor), supervisor.children())
                .map(ProcessHandle::pid)
                .collect(Collectors.toSet());
        return unreadyBefore.containsAll(Upgrade.unready(folder))
                && VenueHealth.of(folder).processes().stream()
                        .allMatch(process -> process.pid() == null || own.contains(process.pid()));
    }

    private Handover state() {
        return Handover.read(folder)
                .orElseThrow(() -> new UserError(
                        ExitCode.CONFLICT,
                        "another calx up has started the venue meanwhile; run calx venue upgrade again"));
    }

    private Handover follow() {
        Handover state = state();
        int steps = state.notes().size() - (state.stage() == Handover.Stage.FAILED ? 1 : 0);
        state.notes().subList(reported, steps).forEach(report);
        reported = steps;
        return state;
    }

    private static boolean await(BooleanSupplier condition, Duration timeout) {
        return Waits.until(condition, timeout, CHECK_NS);
    }
}
