package org.calx.grid.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.service.method.Field;

/** What buyers send and see when the service reads their job files, and when they move those jobs' files. */
public final class Tasks {
    /** With its variables, a file of this length fits a gateway message. */
    public static final int MAX_FILE_CHARS = 40_000;

    private Tasks() {}

    /** A job file, and what its buyer adds to it. */
    public record Task(
            @Field(value = "The job file's text, in Calx's format or SkyPilot's.", min = 1, max = MAX_FILE_CHARS)
            String file,

            @Field("The lease to run on, in place of the file's resources.")
            Optional<Long> leaseId,

            @Field(value = "Replaces the file's `resources.hours`.", unit = "hours", min = 0, max = 8_784)
            Optional<BigDecimal> hours,

            @Field("Variables that are added to the file's, or replace them.")
            Optional<Map<String, String>> env,

            @Field("Variables that the venue stores encrypted and masks in the output. The provider can read them.")
            Optional<Map<String, String>> secrets) {}

    /** What running a task takes. Nothing is reserved. */
    public record TaskPlan(
            @Field("The working folder to upload, as the file names it.")
            Optional<String> folder,

            @Field("True if that path starts at the job file, false if at the current folder.")
            boolean isBesideFile,

            @Field(
                    "True to upload it as a tar archive with `get_upload_ticket`; false if the cluster takes only a zip archive from `upload_folder`.")
            boolean takesTar,

            @Field("The machines to rent; absent on a lease.")
            Optional<Renting.Demand> demand,

            @Field("Their best match that can run the job.") Optional<Renting.Quote> quote) {}

    /** Runs a task. */
    public record RunTask(
            @Field(value = "The caller's id of this request. A repeat returns the first job.", min = 1, max = 64)
            String requestId,

            @JsonUnwrapped Task task,

            @Field(value = "The quoted price.", min = 0, max = 100_000)
            Optional<BigDecimal> maxPrice,

            @Field(value = "The id of the folder's tar archive.", min = 64, max = 64)
            Optional<String> archive,

            @Field(value = "SHA-256 of the folder's zip archive.", min = 64, max = 64)
            Optional<String> folderSha256) {}

    /** Access to bulk data for an hour or for one SSH connection, or until its API key ends or the service restarts. */
    public record Ticket(
            @Field("The value of the header `Calx-Ticket` in requests below `/data/grid/`.")
            String ticket) {}

    /** A job's outputs. */
    public record Outputs(
            @Field("The id of their tar archive.") String archive,
            @Field(value = "Its size.", unit = "bytes") long bytes,
            @Field("Reads it.") String ticket) {}

    /** A job with its results. */
    public record JobStatus(
            @Field("The job.") Running.JobView job,

            @Field("Whether its provider has yet to send the end of its output, or its outputs.")
            boolean isDelivering,

            @Field("Whether that provider's agent is silent.")
            boolean isProviderAway,

            @Field("Those of the last attempt that returned any.")
            Optional<Outputs> outputs,

            @Field(
                    "Which outputs are missing, and why. With `is_delivering`: why they wait at the provider, which retries.")
            Optional<String> note) {}

    /** Opens an SSH connection to a lease. */
    public record OpenSsh(
            @Field("The lease's number.") long leaseId,

            @Field(value = "The OpenSSH public key that may log in, as in a `.pub` file.", max = 4_000)
            String publicKey) {}

    /** Asks for an SSH connection to one of a lease's jobs. */
    public record OpenJobSsh(
            @Field("The lease's number.") long leaseId,
            @Field("The number of a job that runs on it.") long jobId,

            @Field(value = "The OpenSSH public key that may log in, as in a `.pub` file.", max = 4_000)
            String publicKey) {}

    /** What a cluster's jobs may use. */
    public record Features(
            @Field("The cluster's name.") String provider,

            @Field("Such as `image`, `files`, `network` and `ssh`.")
            List<String> features) {}

    /** A folder that outlives jobs. */
    public record VolumeView(
            @Field("Its name.") String name,

            @Field(value = "The size of its archive.", unit = "bytes")
            long bytes,

            @Field("The last job that was given it; 0 after an upload.")
            long jobId,

            @Field("Whether that job still has it.") boolean isInUse) {}

    /** Names a volume. */
    public record VolumeName(
            @Field(value = "Its name.", max = 60) String name) {}

    /** Sets when an idle lease is released. */
    public record Autostop(
            @Field("The lease's number.") long leaseId,

            @Field(
                    value = "How long it may go without a job or an SSH connection; absent for ever.",
                    unit = "minutes",
                    min = 1,
                    max = 43_200)
            Optional<Integer> idleMinutes) {}

    /** A party's word in a dispute. */
    public record Claim(
            @Field("The lease's number.") long leaseId,
            @Field(value = "Why.", min = 1, max = 500) String reason) {}

    /** Repeats the benchmark of a lease's nodes. */
    public record CheckLease(
            @Field(value = "The caller's id of this request. A repeat returns the first job.", min = 1, max = 64)
            String requestId,

            @Field("The lease's number.") long leaseId) {}
}
