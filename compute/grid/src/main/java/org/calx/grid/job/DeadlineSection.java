package org.calx.grid.job;

import static org.calx.grid.job.JobYaml.at;
import static org.calx.grid.job.JobYaml.matching;
import static org.calx.grid.job.JobYaml.scalar;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.Quote;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.internal.Batching;
import org.calx.grid.api.internal.Batching.Batch;
import org.calx.grid.job.TaskFile.Member;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.JobDeadline;
import org.calx.grid.state.Wish;
import org.snakeyaml.engine.v2.nodes.Node;

/** Reads the deadline of a job file that has one. Each method throws {@link IllegalArgumentException} saying what is wrong. */
record DeadlineSection(Map<String, Node> fields, Map<String, Node> resources) {
    static final String KEY = "deadline";
    static final String POLICY_KEY = "deadline_policy";

    /** Keeps the fallback within the days that a job can give back without a fee. */
    private static final int MAX_HOURS = 500;

    /** Each job is booked in the call that submits it. */
    private static final int MAX_JOBS = 100;

    private static final long MAX_AHEAD_S = Duration.ofDays(366).toSeconds();

    /** Empty if the file has no deadline. */
    static Optional<DeadlineSection> of(Map<String, Node> fields, Map<String, Node> resources) {
        if (fields.containsKey(POLICY_KEY) && !fields.containsKey(KEY)) {
            throw at(fields.get(POLICY_KEY), "deadline_policy needs a deadline");
        }
        return Optional.of(new DeadlineSection(fields, resources)).filter(_ -> fields.containsKey(KEY));
    }

    /** Rejects what does not go with a deadline. */
    void check(Batch batch, Wish wish, List<Member> members, long nowS) {
        Node node = fields.get(KEY);
        if (wish.leaseId() != 0) {
            throw at(node, "deadline is for a job that rents its machines, not for one on a lease");
        }
        if (batch.task().hours().isEmpty() && !resources.containsKey("hours")) {
            throw at(node, "deadline needs the time that the work takes; give hours in resources, or --hours");
        }
        if (batch.budget().isPresent()
                || wish.choices().stream().anyMatch(each -> each.demand().flexibleHours() > 0)) {
            throw at(node, "a job with a deadline takes no budget or flexible_hours; limit its cost with max_price");
        }
        if (members.size() > MAX_JOBS
                || wish.choices().getFirst().demand().hours().compareTo(BigDecimal.valueOf(MAX_HOURS)) > 0) {
            throw at(node, "a deadline is for at most " + MAX_JOBS + " jobs of at most " + MAX_HOURS + " hours");
        }
        read(wish, members.getFirst(), nowS);
    }

    static Stream<String> writtenVolumes(Member member) {
        return member.spec().data().volumes().values().stream()
                .distinct()
                .filter(name -> !member.mounts().readOnly().contains(name));
    }

    /** A new deadline, without its budget, for one job of a checked file. */
    JobDeadline read(Wish wish, Member member, long nowS) {
        Demand demand = wish.choices().getFirst().demand();
        JobDeadline deadline = new JobDeadline();
        deadline.dueS = dueS(nowS);
        deadline.workS =
                demand.hours().multiply(BigDecimal.valueOf(Amounts.HOUR_S)).longValue();
        deadline.mayUseSpot = savesCheckpoints(member)
                && (wish.choices().stream().anyMatch(each -> each.demand().tier() == Tier.SPOT)
                        || demand.tier() == Tier.STANDARD
                                && !resources.containsKey("tier")
                                && !resources.containsKey("use_spot"));
        deadline.isLearned = fields.containsKey(POLICY_KEY)
                && matching(fields.get(POLICY_KEY), POLICY_KEY, "(learned)|tuned", "learned or tuned")
                                .group(1)
                        != null;
        long earliestS = nowS + deadline.fallbackS();
        if (deadline.dueS < earliestS || deadline.dueS > nowS + MAX_AHEAD_S) {
            throw at(
                    fields.get(KEY),
                    "deadline must be within a year, and not before " + Instant.ofEpochSecond(earliestS)
                            + ", which allows for its hours and its start");
        }
        return deadline;
    }

    private long dueS(long nowS) {
        Node node = fields.get(KEY);
        String text = scalar(node, KEY);
        try {
            return text.matches("[\\d.]+ ?[smhd]")
                    ? nowS + JobSpec.seconds(node, KEY)
                    : OffsetDateTime.parse(text.replaceFirst(" ", "T")
                                    .replace(" ", "")
                                    .replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2"))
                            .toEpochSecond();
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    at(
                                    node,
                                    "deadline must be a time from now such as 36h, or one with its zone such as 2027-03-01T09:00Z")
                            .getMessage(),
                    e);
        }
    }

    /** What a quote says of the deadline. */
    static String describe(JobDeadline deadline, Member member, Quote fallback, long nowS) {
        String reserved = deadline.describe() + "; hours from " + Instant.ofEpochSecond(fallback.startS())
                + " are reserved for it, and their rent is held";
        if (!savesCheckpoints(member)) {
            return reserved + "; it takes no spot hours, since it saves no checkpoints at the venue";
        }
        return !deadline.mayUseSpot
                ? reserved
                : reserved
                        + (fallback.startS() > nowS
                                ? "; until then it takes spot hours where they are cheaper"
                                : "; waiting for spot hours would not pay");
    }

    /** Whether the venue sees when the job's work is saved. */
    private static boolean savesCheckpoints(Member member) {
        JobSpec spec = member.spec();
        return !"0".equals(spec.env().get(Batching.CHECKPOINT_VARIABLE))
                && (!spec.outputs().isEmpty() && spec.data().outputsTo().isEmpty()
                        || writtenVolumes(member).findAny().isPresent());
    }
}
