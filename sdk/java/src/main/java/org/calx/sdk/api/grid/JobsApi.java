package org.calx.sdk.api.grid;

import java.util.List;
import org.calx.sdk.Request;
import tools.jackson.core.type.TypeReference;

/** Generated requests: jobs. */
public final class JobsApi {
    private JobsApi() {}

    /** Reports the leases that the cluster cannot deliver, and returns its work. */
    public static Request<Synced> agentSync(String secret, long revision, List<Fault> faults, List<String> features) {
        return Request.of("public/grid.agent_sync", Synced.class)
                .with("secret", secret)
                .with("revision", revision)
                .with("faults", faults)
                .with("features", features);
    }

    /** Checks a job file, and returns what to upload and the quote of its machines. Optional: lease_id, hours, env, secrets. */
    public static Request<TaskPlan> planJob(String file) {
        return Request.of("private/grid.plan_job", TaskPlan.class).with("file", file);
    }

    /** Runs a job file on a lease, or on machines that are rented for it. Optional: lease_id, hours, env, secrets, max_price, archive, folder_sha256. */
    public static Request<JobView> runJob(String requestId, String file) {
        return Request.of("private/grid.run_job", JobView.class)
                .with("request_id", requestId)
                .with("file", file);
    }

    /** Returns a ticket for uploading jobs' folders. */
    public static Request<Ticket> getUploadTicket() {
        return Request.of("private/grid.get_upload_ticket", Ticket.class);
    }

    /** Returns a job with its outputs. */
    public static Request<JobStatus> getJob(long jobId) {
        return Request.of("private/grid.get_job", JobStatus.class).with("job_id", jobId);
    }

    /** Deletes the outputs of a job that is over, also those that wait at its provider. */
    public static Request<JobStatus> deleteOutputs(long jobId) {
        return Request.of("private/grid.delete_outputs", JobStatus.class).with("job_id", jobId);
    }

    /** Opens a tunnel to a shell in a running lease, with the access rules of {@code open_ssh}. */
    public static Request<Ticket> openTerminal(long leaseId, long columns, long rows) {
        return Request.of("private/grid.open_terminal", Ticket.class)
                .with("lease_id", leaseId)
                .with("columns", columns)
                .with("rows", rows);
    }

    /** Returns a ticket for a job's folder or outputs. */
    public static Request<Ticket> agentGetTicket(String secret, long jobId, long attempt, boolean outputs) {
        return Request.of("public/grid.agent_get_ticket", Ticket.class)
                .with("secret", secret)
                .with("job_id", jobId)
                .with("attempt", attempt)
                .with("outputs", outputs);
    }

    /** Names the archive of an attempt's outputs. Optional: archive, note. */
    public static Request<JobId> agentReportOutputs(String secret, long jobId, long attempt) {
        return Request.of("public/grid.agent_report_outputs", JobId.class)
                .with("secret", secret)
                .with("job_id", jobId)
                .with("attempt", attempt);
    }

    /** Lists what each cluster's jobs may use. */
    public static Request<List<Features>> getFeatures() {
        return Request.of("public/grid.get_features", new TypeReference<List<Features>>() {});
    }

    /** Opens a tunnel to an SSH server in a running lease. Optional: rank. */
    public static Request<Ticket> openSsh(long leaseId, String publicKey) {
        return Request.of("private/grid.open_ssh", Ticket.class)
                .with("lease_id", leaseId)
                .with("public_key", publicKey);
    }

    /** Opens a tunnel to an SSH server in a given running job. Optional: rank. */
    public static Request<Ticket> openJobSsh(long leaseId, long jobId, String publicKey) {
        return Request.of("private/grid.open_job_ssh", Ticket.class)
                .with("lease_id", leaseId)
                .with("job_id", jobId)
                .with("public_key", publicKey);
    }
}
