package org.calx.venue.backup.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.app.UserError;
import org.calx.venue.VenueFolder;
import org.calx.venue.backup.ArchiveState;
import org.calx.venue.backup.BackupSchedule;
import org.calx.venue.settings.ArchiveSettings;
import org.calx.venue.settings.Safety;
import org.calx.venue.settings.Upkeep;
import org.calx.venue.status.DrillState;

/**
 * Runs the restore drills while {@code calx up} runs, each in a process of its own.
 *
 * @param mainClass of the {@code calx} command
 * @param notices takes what the operator should know, a line each
 */
public record DrillSchedule(VenueFolder folder, String mainClass, Consumer<String> notices) {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    /**
     * Starts the schedule.
     *
     * @param startCopies starts the archive and the backups, and returns what stops them. It is called at once, and again if an archive is
     *     set up while the venue runs
     * @return what stops all three
     */
    public Runnable start(Supplier<Runnable> startCopies) {
        IoUtil.delete(RestoreDrill.scratch(folder).toFile(), true);
        boolean hadArchive = ArchiveSettings.read(folder).isPresent();
        AtomicReference<Runnable> stopCopies = new AtomicReference<>(startCopies.get());
        Runnable restartCopies = () -> {
            stopCopies.getAndSet(() -> {}).run();
            stopCopies.set(startCopies.get());
        };
        Thread thread = Environment.start(
                Thread.ofPlatform().daemon().name("drills").unstarted(() -> run(hadArchive, restartCopies)));
        return () -> {
            thread.interrupt();
            Waits.untilInterrupted(() -> Waits.join(thread, STOP_TIMEOUT));
            stopCopies.get().run();
        };
    }

    private void run(boolean hadArchive, Runnable restartCopies) {
        try {
            Optional<Duration> interval = interval();
            while (interval.isEmpty()) {
                Waits.sleep(CHECK_INTERVAL);
                interval = interval();
            }
            if (!hadArchive) {
                restartCopies.run();
            }
            long startMs = Environment.currentTimeMillis();
            while (true) {
                Waits.sleep(CHECK_INTERVAL);
                drillIfDue(interval.get(), startMs);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the time between drills, once the venue has an archive and the key for them. */
    private Optional<Duration> interval() {
        try {
            return Files.exists(DrillState.keyFile(folder))
                    ? ArchiveSettings.read(folder)
                            .map(_ -> Safety.read(Upkeep.ofOwnSite(folder)).drillEvery())
                    : Optional.empty();
        } catch (UserError _) {
            // The file is being edited.
            return Optional.empty();
        }
    }

    private void drillIfDue(Duration interval, long startMs) throws InterruptedException {
        Instant now = Environment.now();
        boolean isCurrent = ArchiveState.read(folder)
                .filter(state -> state.event() > 0 && state.error().isEmpty())
                .isPresent();
        if (!isCurrent || !DrillState.read(folder).isDue(interval, now, startMs)) {
            return;
        }
        try {
            BackupSchedule.runCalx(
                    folder,
                    mainClass,
                    "drill",
                    List.of("backup", "drill", folder.path().toString()));
        } catch (IOException e) {
            notices.accept("the restore drill has failed: " + e.getMessage());
            // A process that was killed has recorded nothing. If this write fails too, the drill becomes overdue.
            CloseHelper.quietClose(() -> RestoreDrill.recordFailure(folder, String.valueOf(e.getMessage())));
        }
    }
}
