package org.calx.grid.job;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Tasks.JobStatus;
import org.calx.grid.api.Tasks.Outputs;
import org.calx.grid.api.Tasks.Ticket;
import org.calx.grid.protocol.Pieces;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;
import org.calx.grid.state.Texts;
import org.calx.service.method.ApiException;

/** Who may read and write which of jobs' files, and which archive holds a job's outputs. */
public record JobFiles(Grid grid, FileStore files) {

    /** Lets a buyer upload folders. */
    public Ticket uploadTicket(int accountId) {
        return new Ticket(files.ticket(accountId, FileStore.FOLDERS, true));
    }

    /** Lets the cluster that runs a job read its folder, or move its outputs. */
    public Ticket ticket(Cluster cluster, Syncing.GetTicket request) {
        Job job = latest(cluster, request.jobId(), request.attempt());
        if (request.outputs()
                ? job.outputs.isEmpty() || job.outputsAttempt == job.attempt
                : job.archive == null || !job.isOpen()) {
            throw GridErrors.NOT_FOUND.because("job " + job.id + " has no such files to move");
        }
        return new Ticket(files.ticket(
                job.accountId, request.outputs() ? FileStore.outputsOf(job.id) : FileStore.FOLDERS, request.outputs()));
    }

    /** Makes an uploaded archive the job's outputs, and deletes the earlier one. A repeat changes nothing. */
    public Job report(Cluster cluster, Syncing.ReportOutputs report) {
        Job job = latest(cluster, report.jobId(), report.attempt());
        if (job.outputsAttempt == job.attempt) {
            return job;
        }
        String space = FileStore.outputsOf(job.id);
        Optional<List<Pieces.Piece>> pieces = report.archive().map(id -> files.pieces(job.accountId, space, id)
                .orElseThrow(() -> ApiException.invalid("archive", "is not the id of a complete upload")));
        grid.changed(job).outputsAttempt = job.attempt;
        job.outputsNote = report.note().map(Texts::line).orElse(null);
        job.outputsArchive = report.archive().orElse(job.outputsArchive);
        pieces.ifPresent(all ->
                job.outputsBytes = all.stream().mapToLong(Pieces.Piece::bytes).sum());
        sweep(job);
        return job;
    }

    private void sweep(Job job) {
        String space = FileStore.outputsOf(job.id);
        Set<String> kept = new HashSet<>();
        if (job.outputsArchive != null) {
            kept.add(job.outputsArchive);
            files.pieces(job.accountId, space, job.outputsArchive)
                    .orElse(List.of())
                    .forEach(piece -> kept.add(piece.sha256()));
        }
        grid.sql().afterCommit(() -> files.retain(job.accountId, space, kept));
    }

    Job latest(Cluster cluster, long jobId, int attempt) {
        return grid.jobs
                .find(jobId)
                .filter(job -> job.attempt == attempt && clusterOf(job).id == cluster.id)
                .orElseThrow(() ->
                        GridErrors.NOT_FOUND.because("the cluster has no attempt " + attempt + " of job " + jobId));
    }

    private Cluster clusterOf(Job job) {
        return grid.cluster(grid.leases.find(job.leaseId).orElseThrow().clusterId);
    }

    /** What a job's buyer sees of its results. */
    public JobStatus status(Job job) {
        return new JobStatus(
                job.view(),
                job.state != JobState.RUNNING && job.isDelivering(),
                clusterOf(job).isSilent(),
                Optional.ofNullable(job.outputsArchive)
                        .map(id -> new Outputs(
                                id, job.outputsBytes, files.ticket(job.accountId, FileStore.outputsOf(job.id), false))),
                Optional.ofNullable(job.outputsNote));
    }

    /** Deletes the outputs of a job that is over, and takes no more. */
    public void delete(Job job) {
        if (job.isOpen()) {
            throw GridErrors.WRONG_STATE.because(
                    "job " + job.id + " is not over, and may need its outputs to start again");
        }
        grid.changed(job).outputsArchive = null;
        job.outputsAttempt = job.attempt;
        job.outputsNote = "they were deleted";
        sweep(job);
    }

    /** Deletes old files, on a thread of its own. */
    public void prune() {
        Set<Integer> busy = grid.jobs.open().stream()
                .filter(job -> job.archive != null)
                .map(job -> job.accountId)
                .collect(Collectors.toSet());
        Set<String> open = grid.jobs.open().stream()
                .map(job -> FileStore.outputsOf(job.id))
                .collect(Collectors.toSet());
        Thread.ofVirtual().start(() -> files.prune(busy, open, Instant.now()));
    }
}
