package org.calx.provider.engine.slurm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Run;

/**
 * Gives a job time to save a checkpoint. Cancelling one on several nodes would also signal its {@code srun}, which then kills every task
 * at once, so at first only the tasks get SIGTERM. In Apptainer that signal would end the FUSE process that serves the image, so those
 * tasks get SIGURG, which the container turns into SIGTERM for its own processes.
 *
 * @param folder the engine's, where that time is noted
 */
record SlurmGrace(Tools tools, Path folder) {
    private static final long GRACE_S = 30;

    /**
     * Starts that time if the job's tasks run.
     *
     * @param id Slurm's
     * @return whether the job should be left alone for now
     */
    boolean lasts(JobKey job, String id, int nodes, boolean isInApptainer) {
        if (id.isEmpty() || nodes == 1 && !isInApptainer) {
            return false;
        }
        long nowS = Instant.now().getEpochSecond();
        Optional<Long> sinceS = Disk.load(note(job), Long.class);
        if (sinceS.isPresent()) {
            return nowS - sinceS.get() < GRACE_S;
        }
        Optional<List<String>> tasks = nodes == 1 ? runningJob(id) : firstStep(id);
        tasks.ifPresent(target -> {
            Disk.save(note(job), nowS);
            List<String> command =
                    new ArrayList<>(List.of("scancel", isInApptainer ? "--signal=URG" : "--signal=TERM"));
            command.addAll(target);
            tools.attempt(command, "");
        });
        return tasks.isPresent();
    }

    private Optional<List<String>> runningJob(String id) {
        String running = tools.attempt(List.of("squeue", "-h", "-t", "R", "-j", id, "-o", "%A"), "")
                .text();
        return running.isBlank() ? Optional.empty() : Optional.of(List.of("--full", id));
    }

    /** The first step that is no login is the batch script's. */
    private Optional<List<String>> firstStep(String id) {
        return tools.attempt(List.of("squeue", "-h", "-s", "-j", id, "-o", "%i %j"), "")
                .text()
                .lines()
                .filter(line -> line.matches("\\d+\\.\\d+ bash"))
                .map(line -> List.of(line.split(" ")[0]))
                .findFirst();
    }

    /** Slurm takes a job that has ended in that time for one that exited by itself. */
    Run correct(Run run) {
        return run.state() == Run.State.EXITED && Files.exists(note(run.job()))
                ? new Run(run.job(), Run.State.CANCELLED, null, run.startS(), run.endS(), run.units())
                : run;
    }

    void release(long leaseId) {
        Disk.list(folder).stream()
                .filter(file -> JobKey.parse(file.getFileName().toString())
                        .filter(job -> job.leaseId() == leaseId)
                        .isPresent())
                .forEach(Disk::delete);
    }

    private Path note(JobKey job) {
        return folder.resolve(job.name());
    }
}
