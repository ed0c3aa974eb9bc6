package org.calx.venue.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.agrona.IoUtil;
import org.calx.annotation.Internal;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.app.UserError;
import org.calx.cluster.internal.BackupMark;
import org.calx.service.supervisor.AdminClient;
import org.calx.support.s3.FileHolds;
import org.calx.support.s3.PlaceMark;
import org.calx.venue.Deployment;
import org.calx.venue.JavaCommand;
import org.calx.venue.JsonFile;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueProcess;
import org.calx.venue.folder.LiveMark;
import org.calx.venue.settings.ArchiveSettings;
import org.calx.venue.settings.Upkeep;

/**
 * Takes the backups of {@code venue.conf} while {@code calx up} runs. Each is a process of its own: it cannot exhaust the venue's heap, and
 * closing a file in the venue's process would release that process's locks on it.
 *
 * <p>In a grown venue the first two hosts each take their own. So none has to take over, and none touches the other's files.
 */
@Internal
public final class BackupSchedule implements AutoCloseable {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(15);
    private static final Duration RETRY = Duration.ofMinutes(5);
    private static final Duration MAX_DELAY = Duration.ofHours(6);

    /** What {@code calx status} reads. @param error of the last attempt; empty if it succeeded */
    record State(long overdueEpochSecond, String error) {}

    /** Writes one backup. */
    public interface Writer {
        void write(Path file) throws IOException, InterruptedException;
    }

    private final VenueFolder folder;
    private final Upkeep.Backups settings;
    private final BackupShelf shelf;
    private final Writer writer;
    private final Consumer<String> notices;
    private final Thread thread =
            Environment.thread(Thread.ofPlatform().daemon().name("backups").unstarted(this::run));
    private Instant due;

    public BackupSchedule(VenueFolder folder, Upkeep.Backups settings, Writer writer, Consumer<String> notices) {
        this.folder = folder;
        this.settings = settings;
        this.writer = writer;
        this.notices = notices;
        shelf = new BackupShelf(folder, settings.folder());
    }

    /**
     * Starts the schedule, if this machine takes backups. A backup that is due is taken at once.
     *
     * @param mainClass of the {@code calx} command
     * @return what stops it
     */
    public static Runnable start(VenueFolder folder, String mainClass, Consumer<String> notices) {
        Optional<Upkeep.Backups> settings = settings(folder);
        if (settings.isEmpty()) {
            LogHold.set(folder, false, notices);
            IoUtil.deleteIfExists(BackupShelf.note(folder).toFile());
            IoUtil.deleteIfExists(stateFile(folder).toFile());
            return () -> {};
        }
        BackupSchedule schedule = new BackupSchedule(
                folder, settings.get(), file -> runCommand(folder, mainClass, settings.get(), file), notices);
        schedule.plan(Environment.now());
        schedule.thread.start();
        return schedule::close;
    }

    public static Optional<Upkeep.Backups> settings(VenueFolder folder) {
        return Upkeep.read(folder).backups().filter(_ -> ArchiveSettings.isTaker(folder));
    }

    /** How far this machine's slowest ready node is, which a backup that begins now will have; empty if none is ready. */
    private Optional<BackupMark> present() {
        Deployment deployment = Deployment.inForce(folder);
        return deployment.localNodes(folder).stream()
                .flatMap(node -> AdminClient.status(
                        deployment.admin(Deployment.Admin.NODE, node).toString())
                        .stream())
                .filter(status -> status.path("ready").asBoolean(false))
                .map(status -> new BackupMark(
                        status.path("commitPosition").asLong(0),
                        status.path("lastEventSequence").asLong(0)))
                .min(Comparator.comparingLong(BackupMark::event));
    }

    public void plan(Instant now) {
        LogHold.set(folder, !LiveMark.isCopy(folder), notices);
        Instant next = shelf.newest(now)
                .filter(_ -> shelf.isClaimed())
                .map(last -> last.plus(settings.every()))
                .orElse(now);
        due = next.isBefore(now) ? now : next;
        save(ColdGaps.problem(folder).orElse(""));
    }

    private void run() {
        Waits.repeat(CHECK_INTERVAL, () -> step(Environment.now()));
    }

    /** Takes a backup if one is due. A copy takes none, because it would replace the live venue's. */
    public void step(Instant now) throws InterruptedException {
        // A clock that was set back must not put off the next backup.
        if (now.isBefore(due) && !now.plus(settings.every()).isBefore(due)) {
            return;
        }
        try {
            Optional<String> gap = Optional.empty();
            if (!LiveMark.isCopy(folder)) {
                LogHold.set(folder, true, notices);
                shelf.claim(folder.allNodeData().stream()
                        .anyMatch(node -> BackupMark.read(node).event() > 0));
                Optional<BackupMark> mark = folder.allNodeData().isEmpty() ? Optional.empty() : present();
                Optional<String> unheld = HeldFiles.forBackup(folder, shelf.owner(), now, FileHolds.NO_EXPIRY);
                shelf.add(now, writer);
                for (Path node : mark.isPresent() ? folder.allNodeData() : List.<Path>of()) {
                    mark.get().write(node);
                }
                gap = ColdGaps.problem(folder).map(text -> text + ", none of which is deleted meanwhile");
                gap.ifPresent(notices);
                shelf.keepNewest(gap.isEmpty() ? settings.keep() : Integer.MAX_VALUE);
                if (unheld.isEmpty()) {
                    HeldFiles.use(folder, holds -> holds.release(shelf::hasDropped));
                }
                gap = gap.or(() -> unheld);
                due = now.plus(settings.every());
            } else {
                due = now.plus(CHECK_INTERVAL);
            }
            save(gap.orElse(""));
        } catch (IOException | UncheckedIOException | IllegalStateException | UserError e) {
            String error = "the scheduled backup of %s failed: %s"
                    .formatted(
                            now.truncatedTo(ChronoUnit.SECONDS),
                            e.getClass() == IOException.class ? e.getMessage() : e);
            if (error.contains("Read-only file system")) {
                error += "; under systemd, add " + settings.folder() + " to the unit's ReadWritePaths";
            }
            notices.accept(error);
            due = now.plus(min(settings.every(), RETRY));
            save(error);
        }
    }

    /** On a full disk the state stays as it was, and soon says that a backup is overdue. */
    private void save(String error) {
        try {
            JsonFile.write(
                    stateFile(folder),
                    new State(due.plus(min(settings.every(), MAX_DELAY)).getEpochSecond(), error));
        } catch (UserError e) {
            notices.accept(e.getMessage());
        }
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private static void runCommand(VenueFolder folder, String mainClass, Upkeep.Backups settings, Path file)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(
                List.of("backup", folder.path().toString(), "--out", file.toString(), "--keep-files=0"));
        settings.recipients().forEach(key -> arguments.addAll(List.of("--recipient", key)));
        if (settings.isIncremental()) {
            arguments.addAll(List.of(
                    "--pieces",
                    new BackupShelf(folder, settings.folder()).pieces().toString()));
        }
        runCalx(folder, mainClass, "backup", arguments);
    }

    /**
     * Runs a command in a process of its own, which takes none of the venue's heap.
     *
     * @param name names its file in the folder {@code log}
     * @throws IOException with the command's last line, if it fails
     */
    public static void runCalx(VenueFolder folder, String mainClass, String name, List<String> arguments)
            throws IOException, InterruptedException {
        Path log = Files.createDirectories(folder.logs()).resolve(name + ".log");
        // A reader that follows the log notices a new file, but may miss a truncation.
        Files.deleteIfExists(log);
        Process process = new ProcessBuilder(
                        new JavaCommand(mainClass, Deployment.inForce(folder).heapBytes())
                                .of(new VenueProcess("backup", Deployment.Admin.SERVICE, 0, arguments, "", ""))
                                .command())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            int exitCode = process.waitFor();
            if (exitCode != 0) {
                List<String> lines = Files.readAllLines(log);
                throw new IOException(
                        lines.isEmpty()
                                ? "exit code " + exitCode
                                : lines.getLast().replaceFirst("^calx: ", ""));
            }
        } finally {
            process.destroy();
        }
    }

    /** Why a running venue's backups need an operator; empty if they do not. */
    public static Optional<String> problem(VenueFolder folder, Instant now) {
        return JsonFile.read(stateFile(folder), State.class).flatMap(state -> {
            if (!state.error().isEmpty()) {
                return Optional.of(state.error());
            }
            Optional<String> unmounted = PlaceMark.problemOfFolder(BackupShelf.note(folder));
            if (unmounted.isPresent()) {
                return unmounted;
            }
            return now.getEpochSecond() > state.overdueEpochSecond()
                    ? Optional.of("overdue: the scheduled backup, since "
                            + Instant.ofEpochSecond(state.overdueEpochSecond()) + "; see "
                            + folder.logs().resolve("backup.log"))
                    : Optional.empty();
        });
    }

    private static Path stateFile(VenueFolder folder) {
        return folder.run().resolve("backups.json");
    }

    @Override
    public void close() {
        thread.interrupt();
        Waits.untilInterrupted(thread::join);
    }
}
