package org.calx.grid.api.internal;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.api.Renting.Paging;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.api.Tasks.Task;
import org.calx.grid.api.Tasks.TaskPlan;
import org.calx.service.method.Field;

/** Job files as arrays, as jobs that wait, and with local files beside their folder. */
public final class Batching {
    /** Max jobs of an array. */
    public static final int MAX_JOBS = 1_000;

    /** The feature of giving a job a volume that is not saved afterwards, and of unpacking its folder over its volumes. */
    public static final String SHARED_VOLUMES = "shared-volumes";

    /** The variable with the names of the volumes that a job only reads, separated by spaces. */
    public static final String READ_ONLY_VARIABLE = "CALX_READ_ONLY_VOLUMES";

    /** The variable with the seconds between a running job's checkpoints, if its file sets them; 0 for none. */
    public static final String CHECKPOINT_VARIABLE = "CALX_CHECKPOINT_S";

    private Batching() {}

    /** A job file, and how to run it. */
    public record Batch(
            @JsonUnwrapped Task task,

            @Field(
                    value =
                            "Replaces the file's `array`: one number of jobs, or items such as `LR=0.1,0.01` with a job for each combination.",
                    max = 20)
            Optional<List<String>> array,

            @Field(
                    value = "Whether to wait for machines, at no cost, if none are free at the price.",
                    byDefault = "false")
            boolean mayWait,

            @Field(
                    value = "The highest price of a GPU-hour or core-hour, if that is below the file's.",
                    min = 0,
                    max = 100_000)
            Optional<BigDecimal> maxPrice,

            @Field(value = "Lets each job's own lease renew up to this cost.", min = 0, max = 1_000_000_000)
            Optional<BigDecimal> budget,

            @Field(
                    "An earlier array. Its jobs whose latest run has failed or was cancelled replace the file's `array`.")
            Optional<Long> rerunFailed) {
        /** Creates a batch that is no rerun. */
        public Batch(
                Task task,
                Optional<List<String>> array,
                boolean mayWait,
                Optional<BigDecimal> maxPrice,
                Optional<BigDecimal> budget) {
            this(task, array, mayWait, maxPrice, budget, Optional.empty());
        }
    }

    /** A file or folder of the buyer's that goes into the job's archive. */
    public record LocalMount(
            @Field("Its path as the job file names it, which starts where the folder's does.")
            String source,

            @Field("Its path in the archive. With a slash at the end, it keeps its name in that folder.")
            String path) {}

    /** What running a batch takes. Nothing is reserved. */
    public record BatchPlan(
            @JsonUnwrapped TaskPlan plan,
            @Field("What to upload beside the folder.") List<LocalMount> uploads,
            @Field("How many jobs.") int jobs,

            @Field("The most that each can cost without a renewal; absent on a lease.")
            Optional<BigDecimal> maxTotal,

            @Field("For jobs that are queued: the given `budget`, or for a file without hours a week's rent.")
            Optional<BigDecimal> budget,

            @Field("Whether they go into the account's queue, and get their leases later.")
            boolean isQueued,

            @Field("What the buyer should know first, such as why they would wait.")
            List<String> notes) {}

    /** Runs a batch. */
    public record RunBatch(
            @Field(value = "The caller's id of this request. A repeat returns the first answer.", min = 1, max = 64)
            String requestId,

            @JsonUnwrapped Batch batch,

            @Field(value = "The plan's `max_total`.", min = 0, max = 1_000_000_000)
            Optional<BigDecimal> maxTotal,

            @Field(value = "The id of the tar archive of the folder and the uploads.", min = 64, max = 64)
            Optional<String> archive,

            @Field(value = "SHA-256 of their zip archive.", min = 64, max = 64)
            Optional<String> folderSha256) {}

    /** Names an array. */
    public record ArrayId(
            @Field("The number of its first job.") long arrayId) {}

    /** Selects jobs. */
    public record GetJobRuns(
            @Field("Only the array that starts with this job.")
            Optional<Long> arrayId,

            @JsonUnwrapped Paging paging) {}

    /** A job with its time and cost. */
    public record JobRun(
            @JsonUnwrapped JobView job,
            @Field("The first job of its array.") Optional<Long> arrayId,
            @Field("The variables that its array gave it.") Map<String, String> variables,

            @Field(value = "When its last attempt started.", unit = "seconds")
            Optional<Long> startedS,

            @Field(value = "How long it has run; on a lease of the buyer's, its last attempt.", unit = "seconds")
            long runS,

            @Field("What its own lease has cost so far, or else its share of the lease's rent.")
            BigDecimal cost,

            @Field("Its `CALX_ARRAY_INDEX`.") Optional<Integer> arrayIndex,
            @Field("The latest job that has run it again.") Optional<Long> rerunJobId) {}

    /** A page of jobs with their times and costs. */
    public record JobRunPage(
            @Field("Newest first.") List<JobRun> jobs,
            @Field("Absent on the last page.") Optional<String> continuation) {}
}
