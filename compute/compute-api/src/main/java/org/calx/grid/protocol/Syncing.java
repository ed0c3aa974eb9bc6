package org.calx.grid.protocol;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.annotation.Internal;
import org.calx.service.method.Field;

/** The call that an agent repeats: it says what it cannot deliver, and gets its work. It extends {@link Work.GetWork}. */
public final class Syncing {
    /** Max characters of a reason. */
    public static final int MAX_REASON_CHARS = 400;

    /** Max faults in one {@link Sync}; this many fit a gateway message. */
    public static final int MAX_FAULTS = 100;

    /** The feature of running a job in the buyer's OCI image. */
    public static final String IMAGE = "image";

    /** The feature of fetching a folder, and returning outputs, as tar archives in the venue's store of files. */
    public static final String FILES = "files";

    /** The feature of giving a job its rank and its nodes' addresses, and of relaying its output to the very end. */
    public static final String RANKS = "ranks";

    /** The feature of letting a lease's holder in by SSH. */
    public static final String SSH = "ssh";

    /** The feature of letting jobs connect to the internet. */
    public static final String NETWORK = "network";

    /** The feature of reading inputs from S3, and of writing outputs to it. */
    public static final String S3 = "s3";

    /** The feature of restoring a job's volumes, and of saving them when it ends. */
    public static final String VOLUMES = "volumes";

    /** The feature of running a job on a part of its lease, beside others. */
    public static final String PARTS = "parts";

    /** The feature of keeping a job's working folder and writable layer on a disk that outlives its lease. */
    public static final String DISKS = "disks";

    /** The feature of connecting to a port of a running job. */
    public static final String PORTS = "ports";

    /** The feature of running each job and login on a kernel of its own. */
    public static final String OWN_KERNEL = "own-kernel";

    /** The feature of running each job and login in a virtual machine. */
    public static final String VM = "vm";

    /** The feature of giving a job on several whole nodes RDMA adapters, with their libraries. */
    @Internal
    public static final String RDMA = "rdma";

    /** The feature of having {@link #ENTRY_POINT_PROGRAM} in a job's image. */
    public static final String ENTRY_POINT = "entry-point";

    /** Runs the image's entry point in its {@code WORKDIR}. Arguments replace the image's {@code CMD}. */
    public static final String ENTRY_POINT_PROGRAM = "/.calx/entrypoint";

    /** Begins the message of a job that failed before any of its code ran, and that another host may be able to run. */
    public static final String HOST_FAULT = "the host could not start it: ";

    /** Begins the note of a {@link ReportOutputs} if something that the job wrote will never arrive. */
    public static final String LOST = "not saved: ";

    private Syncing() {}

    /** The answer to an agent that could not deliver an attempt's outputs. */
    public record Deferral(
            @Field("False if they have arrived, the buyer has deleted them, or a later attempt's have replaced them.")
            boolean isWanted,

            @Field(value = "The room that the buyer has at the venue.", unit = "bytes")
            long freeBytes) {}

    /** A volume in a job. */
    public record Mount(
            @Field("The volume's name.") String volume,
            @Field("Its folder in the working folder.") String path,

            @Field("The archive of its contents; absent if it is new.")
            Optional<String> archive) {}

    /** Names one of a job's volumes, or its new contents. */
    public record VolumeCall(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field("The job's number.") long jobId,
            @Field("The attempt, which must be the latest.") int attempt,
            @Field(value = "The volume's name.", max = 60) String volume,

            @Field(
                    value = "The uploaded archive that replaces its contents; absent to get only a ticket.",
                    min = 64,
                    max = 64)
            Optional<String> archive) {}

    /** An SSH connection that a buyer has opened. The agent ends it when it is no longer listed. */
    public record Session(
            @Field("Its lease.") long leaseId,

            @Field(
                    "The OpenSSH public key that may log in. A comment `calx-LEASE-JOB-ATTEMPT` names the job to log in to.")
            String publicKey,

            @Field("The ticket of the agent's end of the tunnel.")
            String ticket) {}

    /** What a job needs beyond its {@link Work.JobOrder}. */
    public record Details(
            @Field("The job's number.") long jobId,
            @Field("The OCI image to run in.") Optional<String> image,
            @Field("The archive of its working folder.") Optional<String> folder,

            @Field("The paths in its working folder to return when an attempt ends.")
            List<String> outputs,

            @Field("The archive of an earlier attempt's outputs, to unpack before it starts.")
            Optional<String> checkpoint,

            @Field("The S3 address of each path that it reads.")
            Map<String, String> inputs,

            @Field("The S3 address that takes its outputs in place of the venue.")
            Optional<String> outputsTo,

            @Field("Its volumes.") List<Mount> volumes,

            @Field("How many of its lease's GPUs or cores it uses; 0 for all.")
            int units) {

        /** Whether anything is collected when an attempt ends. */
        public boolean hasResults() {
            return !outputs.isEmpty() || !volumes.isEmpty();
        }

        /** Whether anything is fetched before it starts, or removed afterwards. */
        public boolean hasFiles() {
            return hasResults() || folder.isPresent() || !inputs.isEmpty() || units > 0;
        }
    }

    /** Asks for access to a job's files. */
    public record GetTicket(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field("The job's number.") long jobId,
            @Field("The attempt, which must be the latest.") int attempt,

            @Field("True to read and write its outputs, false to read its folder.")
            boolean outputs) {}

    /** Ends the delivery of an attempt's outputs. */
    public record ReportOutputs(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field("The job's number.") long jobId,
            @Field("The attempt, which must be the latest.") int attempt,

            @Field(value = "The uploaded archive; absent to keep an earlier attempt's.", min = 64, max = 64)
            Optional<String> archive,

            @Field(value = "What is missing, and why.", max = MAX_REASON_CHARS)
            Optional<String> note) {}

    /** A lease that the engine cannot deliver now. The agent reports no usage for it. */
    public record Fault(
            @Field("The lease's number.") long leaseId,

            @Field(value = "What is wrong, for the buyer.", min = 1, max = MAX_REASON_CHARS)
            String reason) {}

    /** Asks for the cluster's work. Poll about once a second. */
    public record Sync(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field("The revision that the agent has; 0 for none.")
            long revision,

            @Field(value = "All present faults. A lease that is not listed works.", max = MAX_FAULTS)
            List<Fault> faults,

            @Field(value = "What its jobs may use, such as `image`, `files` and `ranks`.", max = 64)
            List<String> features) {}

    /** The answer to {@link Sync}. */
    public record Synced(
            @Field("The plan, and the venue's clock.") Work.Update update,

            @Field(
                    "Leases that have left the plan, and whose usage is not complete. Complete those that the engine never held.")
            List<Long> unreported,

            @Field("Of the plan's jobs that have any; empty without a plan.")
            List<Details> details,

            @Field("All open SSH connections.") List<Session> sessions,

            @Field("The nodes whose grades a failed check has voided.")
            List<String> voided) {}
}
