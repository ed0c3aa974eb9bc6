package org.calx.grid.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Optional;
import org.calx.annotation.Internal;
import org.calx.grid.api.Running.JobView;
import org.calx.service.method.Field;
import org.jspecify.annotations.NullMarked;

/** What jobs use of their machines. A missing reading is unknown, never zero. */
@Internal
@NullMarked
public final class JobLoads {
    /** Max jobs in one {@link ReportLoads}. */
    public static final int MAX_JOBS = 1_000;

    private JobLoads() {}

    /** What a job uses. */
    public record JobLoad(
            @Field(value = "Mean activity of its GPUs.", unit = "percent", min = 0, max = 100)
            Optional<Integer> gpuPercent,

            @Field(value = "The share of their memory in use.", unit = "percent", min = 0, max = 100)
            Optional<Integer> gpuMemoryPercent,

            @Field(value = "Their power together.", unit = "W", min = 0)
            Optional<Integer> powerW,

            @Field(value = "Its CPU time; 100 for each busy thread.", unit = "percent", min = 0)
            Optional<Integer> cpuPercent,

            @Field(value = "The resident memory of its processes.", unit = "MiB", min = 0)
            Optional<Integer> memoryMib) {
        /** The number of readings. */
        public static final int READINGS = 5;

        /** Takes the readings in the order of the fields. */
        public static JobLoad of(List<Optional<Integer>> readings) {
            return new JobLoad(readings.get(0), readings.get(1), readings.get(2), readings.get(3), readings.get(4));
        }

        /** Returns the readings in the order of the fields. */
        public List<Optional<Integer>> readings() {
            return List.of(gpuPercent, gpuMemoryPercent, powerW, cpuPercent, memoryMib);
        }
    }

    /** What a running job uses now. */
    public record ReportedLoad(
            @Field("The job's number.") long jobId,
            @Field("Its readings.") JobLoad load) {}

    /** Reports what a cluster's running jobs use. */
    public record ReportLoads(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field(value = "The jobs.", max = MAX_JOBS) List<ReportedLoad> jobs) {}

    /** What a job used at one time. */
    public record JobLoadPoint(
            @Field(value = "When.", unit = "seconds") long timeS,
            @JsonUnwrapped JobLoad load) {}

    /** What a job has used, in all its attempts. */
    public record JobUsage(
            @Field("The job.") JobView job,
            @Field("Whether its machines are simulated.") boolean simulated,

            @Field("Whether its provider reports only whole nodes, whose readings include any other work on them.")
            boolean isOfNodes,

            @Field("The last readings.") JobLoad latest,

            @Field("The mean of the points, each weighted by the time that it stands for.")
            JobLoad mean,

            @Field("The highest of each reading.") JobLoad peak,

            @Field("Oldest first, and further apart as an attempt gets older.")
            List<JobLoadPoint> points) {}
}
