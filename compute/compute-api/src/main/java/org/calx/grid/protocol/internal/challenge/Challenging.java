package org.calx.grid.protocol.internal.challenge;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.service.method.Field;

/** The messages of a challenge. An agent fetches it, commits to all rows of its answer, and opens those that the venue then draws. */
public final class Challenging {
    /** How long the work takes at the measured speed. */
    public static final long WORK_S = 30;

    /** How long an agent works before it gives up, from when it has the challenge. */
    public static final long MAX_WORK_S = 52;

    /** How many rows are opened. An answer that lacks half passes once in 65,536 times. */
    public static final int OPENED_ROWS = 16;

    /** The highest speed that an agent may state, which bounds the work. */
    public static final int MAX_TOPS = 20_000;

    private Challenging() {}

    /** Asks for a node's challenge. Poll one node of the cluster every two seconds. */
    public record PollChallenge(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field(value = "The node's name.", max = 100) String node,

            @Field(value = "The versions of its software, such as `kernel` and `runc`.", max = 16)
            Map<String, String> versions,

            @Field(
                    value =
                            "How fast its slowest GPU has done a challenge's work. Below its graded TFLOPS, those count.",
                    unit = "TOPS",
                    min = 0,
                    max = MAX_TOPS)
            Optional<Integer> measuredTops) {}

    /** What a node should compute now. */
    public record OpenChallenge(
            @Field("The work; absent if there is none.") Optional<MatrixProduct> product,

            @Field("The lease whose devices should answer; 0 for the idle ones.")
            long leaseId,

            @Field("All nodes of its cluster that have a challenge now.")
            List<String> challengedNodes) {}

    /** Ends the timed part of a challenge. Only the first call counts. */
    public record CommitRows(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field(value = "The node's name.", max = 100) String node,
            @Field("The challenge's seed.") long seed,

            @Field(
                    value = "The root of the rows' hash tree, in hex; absent if the devices ran out of time or memory.",
                    max = 64)
            Optional<String> root) {}

    /** The rows to open. */
    public record DrawnRows(
            @Field("Their numbers, counted through all devices.")
            List<Long> rows) {}

    /** One row of an answer. */
    public record OpenedRow(
            @Field(value = "Its sums, and then its path in the hash tree, in base64.", max = 3_200)
            String data) {}

    /** Opens the drawn rows. */
    public record OpenRows(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field(value = "The node's name.", max = 100) String node,
            @Field("The challenge's seed.") long seed,

            @Field(value = "The rows, in the order in which they were drawn.", max = OPENED_ROWS)
            List<OpenedRow> rows) {}

    /** The last challenge of one node or several. Units that have neither passed nor failed are not proved. */
    public record ChallengeResult(
            @Field("The GPUs or cores that answered correctly and in time.")
            int provedUnits,

            @Field("Those that were wrong or too slow.") int failedUnits,

            @Field(value = "When it was sent, in real time; the oldest of several.", unit = "seconds")
            long timeS) {
        /** Adds the result of other nodes. */
        public ChallengeResult plus(ChallengeResult other) {
            return new ChallengeResult(
                    provedUnits + other.provedUnits, failedUnits + other.failedUnits, Math.min(timeS, other.timeS));
        }
    }
}
